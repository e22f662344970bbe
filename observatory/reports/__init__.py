"""The activity report and the dashboard of a year.

A Report is the workshop: texts, stars, accounts. `content.py` puts them together with the figures; an Edition
keeps that content and its PDF for ever, with a checksum. The web page, the PDF and the CSV all read it.
"""
