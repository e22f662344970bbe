"""Sentinels: a correspondent in each facility says, by a personal link, what goes wrong in cancer care.

A Cycle has one Answer for each organisation asked, empty until somebody answers: silence is never « nothing
to report ». What is typed is read by staff alone; the public reads a synthesis that names no facility.
"""
