"""The site-wide search: its index, its facets and its results page.

Pages and documents are indexed here. Other apps register a Source (registry.py) in their search.py. A source
yields only what the public may read today, so the index holds nothing private.

DocumentText holds the text of public files, from which passages.py picks the page to show.
SearchEntry is the index, and SearchWord the vocabulary used for spelling correction. Entries are updated when
a change is committed. The whole index is also compared with its sources every night, because some content
changes with the date alone.
"""
