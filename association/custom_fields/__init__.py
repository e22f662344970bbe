"""The fields and tags that a network adds to its organisations and people.

`CustomField` holds their definitions. Their values are in one JSON column of the record, `custom_values`, so
a list needs no join, and the trash, merges and imports save and restore them like any other column.

`forms`, `lists` and `imports` add them to a record's form, to a list and to an import format.

Write values with `rules.update_values()`, and show them with `record.describe_custom_values()`. A filter
reads the whole table, which is acceptable for tens of thousands of people. A tag is a custom field too,
because django-taggit would need its own code for merges, imports and their undoing.
"""
