"""Tumour boards (réunions de concertation pluridisciplinaire, RCP) and their sessions."""
