"""The faults that a simulation injects. The random seed determines the fault schedule. Start at nemesis.py."""
