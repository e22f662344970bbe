"""Readers of bank statements: CSV, OFX, ISO 20022 CAMT.052, .053 and .054, and CFONB 120."""
