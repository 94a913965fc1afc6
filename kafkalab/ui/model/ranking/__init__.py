"""The ranked list of findings, from which every banner and mark in the app is drawn. Start at ranked_list.py."""
