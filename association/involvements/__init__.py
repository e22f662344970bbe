"""The ways in which a person or an organisation takes part in the network. This app has no table.

Each app declares its own in its `involvements.py` modules (registry.py), under a system check (checks.py).
A `Story` reads them for one record and one user (story.py).
"""
