"""Authentication and authorization. Start at mechanism.py for SASL, and at authorizer.py for ACLs."""
