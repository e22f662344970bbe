"""Facilities authorised to treat cancer, those associated with them, and their 3C."""
