"""Back-office views for people.

`people.PersonViewSet` is the entry point and lists the actions available on a person. The package also has
the views for declarations of interests, and parts that other apps reuse: `choosers`,
`fields`, `sections` and `term_actions`.
"""
