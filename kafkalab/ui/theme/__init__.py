"""Colors, fonts and the formatting of text. Start at tokens.py. Text from outside is displayed through plain_text.py."""
