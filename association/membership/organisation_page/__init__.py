"""The page of a member, which its representatives and contacts open by a personal link.

A contact is an e-mail address with a role, not a `Person`: it has no account and no vote. `get_access()`
decides which parts each reader sees. An app adds to its yearly statement with
`Involvement.get_year_facts()`.
"""
