"""The directories of care: where the region discusses cases, and who is authorised to treat what.

`entries/` is what every directory shares: an entry, its changes and who accepts them, its confirmation,
errors reported on it. `boards/` are the tumour boards (RCP), `facilities/` the authorised facilities.

The row of an entry holds what the public reads. What somebody wants it to say instead is a Change, until the
network has checked it and, for the supply of care, until the health authority has validated it (circular
DHOS/CNAMTS/INCA/2007/357).
"""
