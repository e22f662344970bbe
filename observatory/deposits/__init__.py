"""Files of counts: the gate, what they would change, and recording them.

Nothing of a file is written before the gate (`gate.py`, `rules/`) has passed it, and then only numbers, dates
and the boards of the directory. The shared import is not used: it stores a file before reading it. Between
the upload and the confirmation, what was read travels in the page itself (`drafts.py`).
"""
