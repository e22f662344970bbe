"""Yearly data submissions from cancer coordination centres (3Cs) and healthcare facilities.

Staff open a Collection, which makes one request (Submission) to each expected organisation. Each organisation
fills in one form through a personal link: its figures, and the confirmation and review of its tumour boards.
Indicator values are only written when staff validate the figures. The entry points are in services.py.

A submission accepts no file, because a 3C's report or workbook could contain patient data.
"""
