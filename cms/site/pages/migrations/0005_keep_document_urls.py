"""Give a public link to every document that is public, so that the upgrade closes no address.

cms.site.pages.files.services.index_files_after_migrate then removes the links that are not needed.
"""

from django.db import migrations


def keep_document_urls(apps, schema_editor):
    alias = schema_editor.connection.alias
    file_use = apps.get_model("pages", "FileUse")
    documents = apps.get_model("wagtaildocs", "Document").objects.using(alias)
    restrictions = apps.get_model("wagtailcore", "CollectionViewRestriction").objects.using(alias)
    for path in restrictions.values_list("collection__path", flat=True):
        documents = documents.exclude(collection__path__startswith=path)
    links = [file_use(document=document, source="upgrade") for document in documents.order_by("pk")]
    file_use.objects.using(alias).bulk_create(links, ignore_conflicts=True)


class Migration(migrations.Migration):
    dependencies = [("pages", "0004_file_uses")]

    operations = [migrations.RunPython(keep_document_urls, migrations.RunPython.noop)]
