"""Audits of practice: the adherence criteria of a guideline, measured on a sample. Counts only."""
