"""The Access view: what the authorizer has refused, and the ACLs."""
