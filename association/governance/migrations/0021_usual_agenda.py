from django.db import migrations, models
from django.db.models import F

FORMER_TITLES = [
    "Approbation du procès-verbal de la séance précédente",
    "Rapport moral",
    "Ratification des cooptations",
    "Mouvements des adhérents",
    "Parole des associations de patients",
    "Rapport du trésorier et du commissaire aux comptes",
    "Approbation des comptes, quitus et affectation du résultat",
    "Programme de travail",
    "Budget et cotisations",
    "Questions diverses",
    "Date de la prochaine assemblée générale",
]


def add_regulated_agreements(apps, schema_editor):
    """Add the item to the usual agenda of each assembly that still has the proposed one."""
    for body in apps.get_model("governance", "Body").objects.filter(kind="assembly"):
        items = body.usual_items.order_by("order", "pk")
        if [item.title for item in items] == FORMER_TITLES:
            order = items.get(title="Programme de travail").order
            items.filter(order__gte=order).update(order=F("order") + 1)
            body.usual_items.create(title="Conventions réglementées", kind="decision", minutes=5, order=order)


def rename_posts(apps, schema_editor):
    """Name the posts after their office in the elections that nobody has voted in."""
    candidates = apps.get_model("governance", "Candidate").objects.filter(
        resolution__state="prepared", resolution__ballots=None, post_name__startswith="Siège ("
    )
    for candidate in candidates:
        candidate.post_name = candidate.post_name.removeprefix("Siège (").replace(")", "", 1)
        candidate.post_name = candidate.post_name[:1].upper() + candidate.post_name[1:]
        candidate.save(update_fields=["post_name"])


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0020_single_paper_count'),
    ]

    operations = [
        migrations.AlterField(
            model_name='ruleset',
            name='election_method',
            field=models.CharField(choices=[('people', 'des candidats individuels'), ('winner', 'des listes\xa0: celle qui l’emporte a tous les sièges'), ('average', 'des listes, à la proportionnelle, à la plus forte moyenne'), ('remainder', 'des listes, à la proportionnelle, au plus fort reste')], default='people', max_length=10, verbose_name='mode d’élection'),
        ),
        migrations.RunPython(add_regulated_agreements, migrations.RunPython.noop),
        migrations.RunPython(rename_posts, migrations.RunPython.noop),
    ]
