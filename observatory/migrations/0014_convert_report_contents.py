"""Give old editions the keys of today's, and take an unchecked promise out of the proposed chapters."""

import hashlib
import json
from copy import deepcopy

from django.core.exceptions import ObjectDoesNotExist
from django.db import migrations

FULL_LEGEND = (
    "Un tiret signale une valeur inconnue, ou deux années qui ne peuvent pas être comparées ; un "
    "astérisque, un chiffre partiel. « 8 sur 9 » remplace un pourcentage de base inférieure à 20. "
    "« Masqué » : moins de cinq patients, ou un nombre qui permettrait de les retrouver. « Rupture de "
    "série » : la définition de l’indicateur a changé."
)


def convert_content(stored):
    content = {"other_figures": [], "legend": FULL_LEGEND} | deepcopy(stored)
    figures = list(content["headlines"])
    for chapter in content["chapters"]:
        figures += chapter["figures"]
        for table in chapter["tables"]:
            for curve in table.get("curves", ()):
                compared = curve.get("like_for_like")
                curve.setdefault("caption", f"À périmètre égal : {compared}" if compared else "")
    for figure in figures:
        figure.setdefault("base", figure["terms"])
    return content


def compute_checksum(content, pdf):
    serialized = json.dumps(content, sort_keys=True, ensure_ascii=False).encode()
    return hashlib.sha256(serialized + hashlib.sha256(pdf).digest()).hexdigest()


def get_new_checksum(apps, edition, content):
    """Return the checksum of a converted content. An edition that already failed its check keeps failing."""
    documents = apps.get_model("documents", "IssuedDocument").objects
    versions = documents.filter(kind="observatory.edition", object_id=edition.pk)
    try:
        with versions.latest("version").file.open("rb") as file:
            pdf = file.read()
    except FileNotFoundError, ObjectDoesNotExist:
        return edition.sha256
    if compute_checksum(edition.content, pdf) != edition.sha256:
        return edition.sha256
    return compute_checksum(content, pdf)


def convert_editions(apps, schema_editor):
    editions = apps.get_model("observatory", "Edition").objects
    for pk in list(editions.values_list("pk", flat=True)):
        edition = editions.get(pk=pk)
        content = convert_content(edition.content)
        if content != edition.content:
            checksum = get_new_checksum(apps, edition, content)
            editions.filter(pk=pk).update(content=content, sha256=checksum, published_sha256=edition.sha256)


def drop_proposed_outlook(apps, schema_editor):
    chapters = apps.get_model("observatory", "Chapter").objects
    chapters.filter(topic="perspectives", written_at=None, text__contains="poursuivra ses").update(text="")


class Migration(migrations.Migration):
    dependencies = [("observatory", "0013_open_trial_counts")]

    operations = [
        migrations.RunPython(convert_editions, migrations.RunPython.noop),
        migrations.RunPython(drop_proposed_outlook, migrations.RunPython.noop),
    ]
