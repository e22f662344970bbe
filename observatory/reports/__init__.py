"""The yearly activity report and dashboard.

A `Report` is the working draft: chapter texts, highlights and accounts. `content.py` combines it with the
indicator figures. An `Edition` freezes that content and its PDF permanently, with a checksum. The web page,
the PDF, the Word file and the CSV are all generated from the edition's content.
"""
