"""Leads from the cards of terms to their lessons, and adds the terms to the palette."""
