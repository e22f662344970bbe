"""« Votre année avec le réseau »: a member's statement for one calendar year, and the grid of all members.

It is written from `Involvement.get_year_facts()`, and names no module.
"""
