"""A broker in ZooKeeper mode. Start at election.py, where one becomes the controller. pusher.py then informs the others."""
