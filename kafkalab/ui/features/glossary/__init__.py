"""Shows glossary definitions in popups that link to lessons, and adds the glossary terms to the command palette. Start at feature.py."""
