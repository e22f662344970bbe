"""The imports of organisations, facilities and licences.

Licences are the authority's own decisions, so they go through no validation batch. Staff state that they
checked the changes before the import writes them.
"""
