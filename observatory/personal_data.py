"""Personal data declarations for the observatory, which holds data on professionals and never on patients."""

from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import (
    Erasure,
    IdentityColumns,
    active_until,
    declare_no_personal_data,
    declare_table,
)
from observatory.models import Difficulty, EditionDelivery
from observatory.submissions.request_kinds import SubmissionLink

ARCHIVE_RETENTION_POLICY = {
    "purpose": "Suivre l’activité des RCP et les difficultés des soins dans la région",
    "retention": "Sans limite : archives de l’association",
    "erasure": Erasure.ANONYMISE,
}


def declare_account_table(model, what, column, describe, **others):
    """Declare an archived table whose `column` refers to a user account and is cleared on erasure."""
    declare_table(
        model,
        what,
        **ARCHIVE_RETENTION_POLICY | others,
        account=(column,),
        anonymous_values={column: None},
        export_columns=describe,
    )


declare_account_table(
    "observatory.Extract",
    "Chiffres d’activité des RCP transmis par la personne",
    "received_by",
    {"Transmis le": "received_on"},
)
declare_account_table(
    "observatory.Bulletin",
    "Bulletins d’activité publiés par la personne",
    "published_by",
    {"Publié le": "published_on"},
)
declare_account_table(
    "observatory.Alert", "Alertes expliquées par la personne, ou qui la citent", "explained_by",
    {"Lieu": "label", "Explication": "explanation"}, texts=("explanation", "public_note"),
)  # fmt: skip
declare_account_table(
    "observatory.Cycle", "Synthèses des sentinelles publiées par la personne, ou qui la citent",
    "published_by",
    {"Enquête du": "opened_on", "Synthèse": "text"}, texts=("text",),
)  # fmt: skip
declare_table(
    "observatory.Answer",
    "Réponses de sentinelle données ou saisies par la personne",
    **ARCHIVE_RETENTION_POLICY,
    person=("sentinel__person",),
    account=("noted_by",),
    export_columns={"Structure": "organisation", "Répondu le": "answered_at"},
)
declare_table(
    "observatory.Difficulty",
    "Difficultés signalées par la personne, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY | {"retention": "Deux ans pour le texte"},
    person=("answer__sentinel__person",),
    texts=("text",),
    export_columns={"Thème": "theme", "Gravité": "severity", "Précisions": "text"},
)


def erase_sentinels(rows, subject):
    """Delete the subject's sentinel roles, and clear the rows that propose them as a successor."""
    rows = rows.model.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    rows.filter(person=subject.person_id).delete()
    rows.update(successor_name="", successor_email="")


declare_table(
    "observatory.Sentinel",
    "Structures dont la personne est la sentinelle, ou le remplaçant proposé",
    purpose=ARCHIVE_RETENTION_POLICY["purpose"],
    retention="Aussi longtemps que la fiche de la personne",
    erasure=Erasure.DELETE,
    person=("person",),
    address=("successor_email",),
    texts=("successor_name",),
    erase=erase_sentinels,
    active_filter=active_until("end_on"),
    export_columns={
        "Structure": "organisation",
        "Rôle": "role",
        "Depuis le": "start_on",
        "Jusqu’au": "end_on",
    },
    identities=(IdentityColumns("successor_email", name=("successor_name",), details=("organisation",)),),
)
declare_table(
    "observatory.Forwarding",
    "Transmissions aux autorités faites par la personne, envoyées à elle, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY,
    account=("by",),
    address=("address",),
    texts=("text",),
    anonymous_values={"address": ""},
    export_columns={"Date": "on", "À": "authority", "Message": "text"},
)
declare_table(
    "observatory.Lesson",
    "Retours d’expérience dont la personne a la charge, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY,
    person=("responsible",),
    texts=("title", "finding", "action", "outcome"),
    anonymous_values={"responsible": None},
    active_filter=active_until("done_on"),
    export_columns={"Constat": "title", "Action": "action", "Échéance": "due_on"},
)
declare_account_table(
    "observatory.IndicatorValue", "Valeurs d’indicateurs saisies par la personne, ou qui la citent",
    "recorded_by",
    {"Indicateur": "indicator__label", "Année": "year", "Commentaire": "comment"}, texts=("source",
    "comment"),
)  # fmt: skip
declare_table(
    "observatory.Definition",
    "Définitions d’indicateurs qui citent la personne",
    **ARCHIVE_RETENTION_POLICY,
    texts=("details", "source", "adopted_by"),
    export_columns={"Indicateur": "indicator__label", "Précisions": "details", "Adoptée par": "adopted_by"},
)


def erase_from_submissions(rows, subject):
    mentions = Mentions(subject)
    rows = rows.model.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    addressed = rows.filter(address__in=subject.emails)
    for submission in addressed:
        SubmissionLink.revoke(submission)
    addressed.update(address="")
    mentions.redact_rows(rows, "cells", "comment", "report_url", "requested_corrections")


declare_table(
    "observatory.Submission",
    "Données d’une structure : envoyées à la personne, saisies ou relues par elle, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY,
    account=("decided_by", "noted_by"),
    is_staff_work=True,
    address=("address",),
    texts=("cells", "comment", "report_url", "requested_corrections"),
    erase=erase_from_submissions,
    export_columns={"Structure": "organisation", "Année": "collection__year", "Texte": "comment"},
)
declare_table(
    "observatory.PracticeAudit",
    "Audits dont la méthode cite la personne",
    **ARCHIVE_RETENTION_POLICY,
    texts=("title", "method"),
    export_columns={"Audit": "title", "Méthode": "method"},
)
declare_table(
    "observatory.Chapter",
    "Chapitres du rapport d’activité confiés à la personne, écrits par elle, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY,
    account=("owner", "written_by"),
    is_staff_work=True,
    texts=("title", "text"),
    export_columns={"Année": "report__year", "Chapitre": "title", "Texte": "text"},
)
declare_table(
    "observatory.Highlight",
    "Faits marquants d’un rapport qui citent la personne",
    **ARCHIVE_RETENTION_POLICY,
    texts=("title",),
    export_columns={"Année": "year", "Fait": "title"},
)
declare_table(
    "observatory.Edition",
    "Rapports et tableaux de bord validés par la personne, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY | {"erasure": Erasure.KEEP},
    reason="Le réseau doit conserver le rapport d’activité tel qu’il a été remis.",
    account=("frozen_by",),
    texts=("content", "reason"),
    export_columns={"Nature": "kind", "Année": "year", "Validée le": "frozen_on"},
)
declare_table(
    "observatory.EditionDelivery",
    "Rapports envoyés à la personne, ou demandés par elle",
    **ARCHIVE_RETENTION_POLICY | {"retention": "Un an pour une demande ; sinon, comme preuve de l’envoi"},
    address=("address",),
    texts=("name",),
    anonymous_values={"address": "", "name": ""},
    is_history=True,
    export_columns={"Année": "edition__year", "Adresse": "address", "Nom": "name", "Date": "asked_on"},
)
declare_retention(
    "observatory.requests",
    "Auteurs des demandes de rapport (la date de la demande est conservée)",
    months=12,
    basis="Le temps de prouver la remise (RGPD, art. 5.1.e)",
    find_expired=lambda cutoff: EditionDelivery.objects.filter(
        to=EditionDelivery.RecipientType.REQUEST, asked_on__lt=cutoff
    ).exclude(address=""),
    purge=lambda rows: rows.update(address="", name=""),
)
declare_no_personal_data(
    "observatory",
    ObservatorySettings="the address of a function",
    Indicator="the name of a figure",
    FinanceLine="a line of the accounts",
    ExcludedPeriod="days, and why",
    Annex="the accounts of the association, published as they are",
)

declare_retention(
    "observatory.difficulties",
    "Textes des sentinelles (le thème et la gravité restent)",
    months=24,
    basis="Le temps d’un retour d’expérience (RGPD, art. 5.1.e)",
    find_expired=lambda cutoff: Difficulty.objects.filter(answer__answered_at__lt=cutoff).exclude(text=""),
    purge=lambda rows: rows.update(text=""),
)
