"""Directories of care services: supportive care, home care, fertility preservation…

A single model, `CareService`, stores every kind of service, and `kinds.py` declares the fields of each kind.
`search.py` and `needs.py` implement the public search, `public/` the pages, and `backoffice.py` the staff
screens. A service's directory contact updates it through an e-mailed link (`ContactLink`), without an
account.

Patients choose their need from a list, because guessing it from a sentence is often wrong. Within 30 km, the
services that are free and open to all come first. Distances are straight lines, for lack of open data on road
times, and home care is matched by the towns that it serves.

Community professionals apply themselves, with no organisation or account. Their link withdraws the entry at
once, without the authority. They never appear in newsletters or feeds, which cannot be recalled.
"""
