"""Who may read a document or an image: a file is public only while something public uses it.

`references` finds the files of a record, and `uses` stores them each time that it is saved. `access` decides
from these uses, `signed_urls` opens a draft's files to chosen readers, and `services` manages public links.
"""
