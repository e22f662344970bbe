"""Pure business rules about people, which use no database, clock or request.

They cover name comparison, duplicate scoring, RPPS numbers, the validity of declarations of
interests, imported affiliations and staff ranks.
"""
