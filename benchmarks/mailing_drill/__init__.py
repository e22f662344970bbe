"""Crash drill that kills sender processes during a campaign, then counts lost and duplicate e-mails.

It is used by `make drill-newsletter`, by the benchmark of newsletters and by the tests.
"""
