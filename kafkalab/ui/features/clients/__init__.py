"""The client pages: activity, requests, errors and code samples. Start at feature.py."""
