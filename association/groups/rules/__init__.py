"""The business rules of the working groups, as pure functions that do not query the database.

They cover status periods, the states of a meeting and composition statistics.
"""
