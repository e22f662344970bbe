"""Statistics about the working groups on a given day: composition and attendance.

These modules run the queries and leave the calculations to `groups.rules`. `on=None` means today.
"""
