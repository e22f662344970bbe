"""Yearly data submissions from cancer coordination centres (3Cs) and healthcare facilities.

Staff open a Collection, which creates one Submission per expected organisation. Each organisation
fills in its form through a personal link. What it enters stays in the Submission: indicator values are only
written when staff validate it. The entry points are in services.py.
"""
