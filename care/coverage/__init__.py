"""Gaps in the region's care supply, and the register of needs submitted to the health authority.

`measures.RegionalCoverage` computes how many inhabitants live far from each kind of care.
`RegionalNeed` records a
need that the network found or that a member submitted in Mon espace. `services.py` answers needs and sends
them to the authority or to INCa.
"""
