"""The site-wide search: its index, its facets and its results page.

Pages and documents are indexed here. Other apps register a Source (registry.py) in their search.py. A source
yields only what the public may read today, so the index holds nothing private.

DocumentText holds the text of public files. SearchEntry has a row for each result, SearchTerm is the inverted
index, and SearchWord the vocabulary used for spelling correction. Entries are updated when a change is
committed. The whole index is also compared with its sources after an upgrade, and every night because some
content changes with the date alone.

A search reads its query (spelling.py), scores the entries with BM25 (scoring.py, relevance.py), then applies
its filters (ranking.py).

BM25 is computed here over one plain table, so that SQLite and PostgreSQL rank alike and a long text is scored
by section. `lay_terms.txt` applies to every site, and `default_synonyms.txt` starts the table that staff
edit. Add a line for a kind of words, never for one query, and check it with `make bench-search`.
"""
