"""The fields and tags that a network adds to its organisations and people.

`CustomField` holds their definitions. Their values are in one JSON column of the record, `custom_values`, so
a list needs no join, and the trash, merges and imports save and restore them like any other column.

`forms`, `lists` and `imports` add them to a record's form, to a list and to an import format.
"""
