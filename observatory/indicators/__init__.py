"""Yearly indicators (`Indicator`), with their versioned definitions, recorded values and targets.

The regional value of an indicator is, in order of priority: the value that staff entered; the value computed
from the other apps (`sources/`); the pooled submissions of the 3Cs or facilities. Only `figures.py` makes
this choice, for both the back office and the reports.

A 3C's declared yearly total replaces its meetings, and every breakdown has a row for the difference
(`get_declared_gaps()`). A total states the share of the expected fortnights that it covers, which may be
understated because boards have no start date.

A trend (`Figure.comparison`) compares equal periods and the same boards or organisations. It is computed from
the two rounded values printed with it. That of a mean is a difference, because a percentage would mostly
measure rounding.

Counts under five are masked, although no regulation sets a threshold for such totals. Comparing two editions
of one year could still reveal a cell, so whoever corrects an edition must check.
"""
