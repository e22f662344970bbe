"""Keep the trigram index for similar words only.

On the bare column, PostgreSQL may also choose it to look up exact words while the table has no statistics,
as on a new site. A thousand words then take seconds. It cannot do so with an index on an expression.
"""

from django.db import migrations


def replace_index(schema_editor, expression):
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.execute("DROP INDEX search_word_trigrams")
        schema_editor.execute(
            f"CREATE INDEX search_word_trigrams ON search_searchword USING gin ({expression} gin_trgm_ops)"
        )


def index_expression(apps, schema_editor):
    replace_index(schema_editor, "lower(word)")


def index_column(apps, schema_editor):
    replace_index(schema_editor, "word")


class Migration(migrations.Migration):
    dependencies = [("search", "0005_inverted_index")]
    operations = [migrations.RunPython(index_expression, index_column)]
