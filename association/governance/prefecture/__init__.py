"""Declarations to the préfecture: law of 1 July 1901, article 5, and decree of 16 August 1901, article 3.

An association declares within three months any change of its officers or of its statutes. The changes are
computed from mandates, decisions and founding texts. Only the declarations made are stored.
"""
