"""Public directories of the region's cancer care: tumour boards, authorised facilities and care services.

`entries/` holds what all directories share: the `Entry` base model, change requests and their approval,
confirmations and error reports. `boards/` holds the tumour boards (`TumorBoard`, RCP in French),
`facilities/` the authorised facilities, and `care_services/` supportive care and other services
(`CareService`). `coverage/` reports unmet regional needs, and `sharing/` publishes leaflets, feeds and open
data.

The row of an entry holds the published values. A requested edit is stored as a `Change` until the network has
checked it and, if it affects the care offered, until the health authority has validated it (circular
DHOS/CNAMTS/INCA/2007/357).

Contacts for professionals have their own columns rather than a flag, so that no order of accepting changes
makes one public. They are shown to people whose record the network has verified: an account is not enough.
"""
