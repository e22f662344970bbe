from django.db import migrations

from cms.site.pages import initial_data, search_config


class Migration(migrations.Migration):
    dependencies = [("pages", "0001_initial")]
    operations = [
        migrations.RunPython(search_config.create, search_config.drop),
        migrations.RunPython(initial_data.create_themes, migrations.RunPython.noop),
        migrations.RunPython(initial_data.create_news_categories, migrations.RunPython.noop),
    ]
