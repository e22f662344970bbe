"""A fictitious followed network and its recent publications, at URLs that do not resolve."""

from datetime import timedelta

from django.utils import timezone

from knowledge.models import OtherNetwork, SharedItem

Kind = SharedItem.Kind
SITE = "https://reseau-voisin.invalid/"
LICENCE = "Reproduction autorisée avec mention de la source"
#: (kind, URL path, title, summary, text, age in days).
PUBLISHED = (
    (
        Kind.GUIDELINE,
        "referentiels/nodule-surrenalien/",
        "Bilan d’un nodule surrénalien",
        "Les examens à réunir avant de demander un avis.",
        "<h2>Bilan</h2><p>Le bilan est décrit ici.</p>",
        3,
    ),
    (
        Kind.NEWS,
        "actualites/une-permanence-de-plus/",
        "Une permanence téléphonique de plus pour les infirmières de ville",
        "Deux soirs par semaine, une infirmière de coordination répond à ses collègues de ville.",
        "<p>La permanence a lieu le mardi et le jeudi.</p>",
        8,
    ),
    (
        Kind.DOCUMENT,
        "documents/12/preparer-son-retour.pdf",
        "Préparer son retour à la maison",
        "",
        "",
        15,
    ),
)


def create_followed_network():
    network = OtherNetwork.objects.create(name="Réseau voisin", url=SITE, read_at=timezone.now())
    rights = {"credit": f"Source : {network}", "licence": LICENCE}
    SharedItem.objects.bulk_create(
        SharedItem(
            network=network,
            kind=kind,
            url=f"{SITE}{address}",
            title=title,
            summary=summary,
            text=text,
            published_on=timezone.localdate() - timedelta(days=ago),
            **rights,
        )
        for kind, address, title, summary, text, ago in PUBLISHED
    )
