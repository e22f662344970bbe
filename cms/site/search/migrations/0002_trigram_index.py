from django.db import migrations

from cms.site.search import trigrams


class Migration(migrations.Migration):
    dependencies = [("search", "0001_initial")]
    operations = [migrations.RunPython(trigrams.create, trigrams.drop)]
