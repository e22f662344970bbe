"""Duplicate records: detection, comparison, merging and undoing a merge.

The models are PossibleDuplicate and Merge. The entry points are scan(), merge() and
undo() in services/.

Each app declares in its merging.py which records can be merged and what happens to each table that refers to
them (registry.py). An undeclared table fails the tests and aborts the merge. Only its own service writes a
state, an end or an amount (steps.ServiceStep).

A merge records its writes and the previous values in a journal. Undoing replays the journal backwards, and is
rejected if one of the rows has changed since, or if a service issued something.
"""
