"""Who may read a document or an image: a file is public only while something public uses it.

`references` finds the files of a record, and `uses` stores them each time that it is saved. `access` decides
from these uses, `signed_urls` opens a draft's files to chosen readers, and `services` manages public links.

A page type declares nothing. Another model that shows files to visitors registers a `FileSource` in its
file_sources.py, and a block that stores links in a new way needs a line in
`cms/site/pages/link_extraction.py`. To show a draft to somebody without a session, pass its HTML through
`sign_file_urls()`.
"""
