"""Reads, searches, decodes, produces and exports records over the Kafka protocol, without Qt.

Start at record.py, and then at ``reading``. ``formats`` decodes, ``search`` filters, and exchange.py has what ``Lab`` offers.

README.md has the details.
"""
