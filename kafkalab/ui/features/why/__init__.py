"""The *Why?* feature. It uses recorded events to explain the cause of an election, a rebalance or an error. It also explains record counts,
such as the number of lost records. Start at feature.py.
"""
