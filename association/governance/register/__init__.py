"""The register of deliberations: approved minutes, numbered and sealed, and its public pages.

The seal of each `RegisterEntry` is a hash of the minutes, the decisions and the previous seal. `manage.py
verify_register` checks this chain in the database or in an exported copy: somebody who can rewrite the whole
database cannot rewrite copies stored elsewhere. `GovernancePage` publishes the bodies and their public
decisions.

The chain follows the dates of approval, whereas numbers follow the dates of the meetings. No blockchain,
notary or timestamping service is used: the chain and copies held by several people detect any change.
"""
