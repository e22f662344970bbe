"""The yearly activity report and dashboard.

A `Report` is the working draft: chapter texts, highlights and accounts. `content.py` combines it with the
indicator figures. An `Edition` freezes that content and its PDF permanently, with a checksum. The web page,
the PDF, the Word file and the CSV are all generated from the edition's content.

That content is formatted text, with small counts already masked and a copy of its pictures. Typst draws the
charts and maps, and the Word file gets them as pictures. An edition may be published before the assembly's
vote, which often comes months after the authority's deadline. A chapter is never deleted: it is left out, and
keeps its text.
"""
