"""Readers of bank statements: CSV, XLSX, OFX, ISO 20022 CAMT.052, .053 and .054, CFONB 120, and ZIP."""
