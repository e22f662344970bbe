"""Let a logo stand for the network's name, and remove the focal points that no editor chose."""

import django.db.models.deletion
from django.db import migrations, models


def keep_name_beside_symbols(apps, schema_editor):
    """Keep the name beside a logo that is in use, unless it is wide enough to be a name."""
    rows = apps.get_model("pages", "NetworkSettings").objects.using(schema_editor.connection.alias)
    rows.filter(logo__width__lt=2 * models.F("logo__height")).update(logo_has_name=False)


def remove_default_focal_points(apps, schema_editor):
    """Remove the focal area that upright and square images received when they were added."""
    images = apps.get_model("wagtailimages", "Image").objects.using(schema_editor.connection.alias)
    shares = {"x": ("width", 0.5), "y": ("height", 0.24), "width": ("width", 0.32), "height": ("height", 0.32)}
    defaults = images.filter(height__gte=models.F("width"))
    for name, (side, share) in shares.items():
        value = models.F(side) * share
        defaults = defaults.filter(**{f"focal_point_{name}__range": (value - 2, value + 2)})
    defaults.update(**{f"focal_point_{name}": None for name in shares})


class Migration(migrations.Migration):

    dependencies = [
        ('pages', '0008_newsletter_form'),
        ('wagtailimages', '0027_image_description'),
    ]

    operations = [
        migrations.AddField(
            model_name='networksettings',
            name='logo_has_name',
            field=models.BooleanField(default=True, help_text='Décochez si le logo n’est qu’un symbole\xa0: le nom sera écrit à côté.', verbose_name='le logo contient le nom du réseau'),
        ),
        migrations.AlterField(
            model_name='networksettings',
            name='logo',
            field=models.ForeignKey(blank=True, help_text='Par défaut\xa0: le logo de Maillage. Choisissez un fichier PNG, sans marge autour du dessin.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='logo'),
        ),
        migrations.RunPython(keep_name_beside_symbols, migrations.RunPython.noop),
        migrations.RunPython(remove_default_focal_points, migrations.RunPython.noop),
    ]
