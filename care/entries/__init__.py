"""Code shared by the directories of tumour boards (RCP), associated sites and care services.

`Entry` is the parent model of every directory entry. An edit is a `Change`: a directory contact proposes it,
staff check it and, for the care supply itself, the health authority validates it in a `ValidationBatch`. The
entry points are `services/changes.py` and `services/batches.py`. The package also handles periodic
confirmations (`EntryConfirmation`) and errors reported by visitors (`ErrorReport`).

A change concerns one field, so the authority can accept changes one by one. It validates exactly what it
read, and later edits wait for the next batch.
"""
