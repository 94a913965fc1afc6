"""The client-facing part of a ZooKeeper server: znodes, sessions, watches and ACLs. It is a state machine replicated by ZAB. Start at
server.py.
"""
