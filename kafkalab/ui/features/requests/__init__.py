"""The Requests page: client requests and broker responses. Start at feature.py."""
