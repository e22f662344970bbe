"""What the observatory holds of people: professionals who deposit, answer, explain. Never a patient."""

from cms.privacy.handling import Erasure, declare_table, declare_without_people, until
from cms.privacy.retention import declare_retention
from observatory.models import Difficulty, RefusedFile

ARCHIVED = {
    "why": "Suivre l’activité des RCP et les difficultés des soins dans la région",
    "kept": "Sans limite\u00a0: archives de l’association",
    "erasure": Erasure.ANONYMISE,
}


def by_account(model, what, column, describe, **others):
    declare_table(
        model, what, **ARCHIVED | others, account=(column,), cleared={column: None}, describe=describe
    )


by_account(
    "observatory.Extract",
    "Comptes de RCP déposés par la personne",
    "received_by",
    {"Déposé le": "received_on"},
)
by_account(
    "observatory.Bulletin",
    "Bulletins d’activité publiés par la personne",
    "published_by",
    {"Publié le": "published_on"},
)
by_account(
    "observatory.BoardAlias",
    "Noms de RCP notés par la personne, ou qui la citent",
    "noted_by",
    {"Nom": "name"},
    texts=("name",),
)
by_account(
    "observatory.RefusedFile",
    "Fichiers de la personne qui ont été refusés",
    "sent_by",
    {"Le": "at", "Motif": "rule"},
    kept="Un an",
)
by_account(
    "observatory.Alert", "Alertes expliquées par la personne, ou qui la citent", "explained_by",
    {"Où": "label", "Explication": "explanation"}, texts=("explanation", "public_note"),
)  # fmt: skip
by_account(
    "observatory.Cycle", "Synthèses des sentinelles publiées par la personne, ou qui la citent",
    "published_by",
    {"Point du": "opened_on", "Synthèse": "text"}, texts=("text",),
)  # fmt: skip
declare_table(
    "observatory.Answer",
    "Réponses de sentinelle données ou notées par la personne",
    **ARCHIVED,
    person=("sentinel__person",),
    account=("noted_by",),
    describe={"Structure": "organisation", "Répondu le": "answered_at"},
)
declare_table(
    "observatory.Difficulty",
    "Difficultés signalées par la personne, ou qui la citent",
    **ARCHIVED | {"kept": "Deux ans pour le texte"},
    person=("answer__sentinel__person",),
    texts=("text",),
    describe={"Thème": "theme", "Gravité": "severity", "Précisions": "text"},
)


def forget_sentinels(rows, subject):
    """Their own roles go; where they were proposed as a successor, they are not any more."""
    rows = rows.model.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    rows.filter(person=subject.person_id).delete()
    rows.update(successor_name="", successor_email="")


declare_table(
    "observatory.Sentinel",
    "Structures dont la personne est la sentinelle, ou le relais proposé",
    why=ARCHIVED["why"],
    kept="Aussi longtemps que la fiche de la personne",
    erasure=Erasure.DELETE,
    person=("person",),
    address=("successor_email",),
    texts=("successor_name",),
    hidden=("link_key",),
    erase=forget_sentinels,
    tie=until("end_on"),
    describe={"Structure": "organisation", "Rôle": "role", "Depuis le": "start_on", "Jusqu’au": "end_on"},
)
declare_table(
    "observatory.Forwarding",
    "Transmissions aux autorités faites par la personne, envoyées à elle, ou qui la citent",
    **ARCHIVED,
    account=("by",),
    address=("address",),
    texts=("text",),
    cleared={"address": ""},
    describe={"Le": "on", "À": "authority", "Message": "text"},
)
declare_table(
    "observatory.Lesson",
    "Retours d’expérience dont la personne a la charge, ou qui la citent",
    **ARCHIVED,
    person=("responsible",),
    texts=("title", "finding", "action", "outcome"),
    cleared={"responsible": None},
    tie=until("done_on"),
    describe={"Constat": "title", "Suite": "action", "Pour le": "due_on"},
)
declare_without_people(
    "observatory", ObservatorySettings="the address of a function", ExcludedPeriod="days, and why"
)

declare_retention(
    "observatory.refused_files",
    "Traces des fichiers de comptes refusés",
    months=12,
    basis="Délibération CNIL n° 2021-122\u00a0: journaux, six à douze mois",
    due=lambda cutoff: RefusedFile.objects.filter(at__lt=cutoff),
)
declare_retention(
    "observatory.difficulties",
    "Textes des sentinelles (le thème et la gravité restent)",
    months=24,
    basis="Le temps d’un retour d’expérience (RGPD, art. 5.1.e)",
    due=lambda cutoff: Difficulty.objects.filter(answer__answered_at__lt=cutoff).exclude(text=""),
    purge=lambda rows: rows.update(text=""),
)
