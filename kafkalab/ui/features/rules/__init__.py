"""Rules that break single requests, and the requests that they hold."""
