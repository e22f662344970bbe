"""Joining the network: online applications, founding texts, their signatures, and signature campaigns.

The public form creates an Application. Its contact confirms it with a button on the page of an e-mailed link,
then staff turn it into a candidate Membership. Once admitted, the member receives a SigningLink, which works
as long as its recipient represents the organisation. A SignatureCampaign asks every member to sign a new
version of a FoundingText: each of its SigningLinks is a request (`request_kinds.py`).
"""
