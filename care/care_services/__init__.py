"""Directories of care services: supportive care, home care, fertility preservation…

A single model, `CareService`, stores every kind of service, and `kinds.py` declares the fields of each kind.
`search.py` and `needs.py` implement the public search, `public/` the pages, and `backoffice.py` the staff
screens. A service's directory contact updates it through an e-mailed link (`ContactLink`), without an
account.
"""
