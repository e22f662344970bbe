"""GDPR declarations and erasure for the directories: coordinators, secretaries and error reporters."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from care.care_services.services.service_contacts import withdraw
from care.entries.services.changes import make_entry_slug
from care.models import CareService, Change, Entry, Trial
from cms.privacy.mentions import Mentions
from cms.privacy.table_policies import (
    Erasure,
    IdentityColumns,
    active_until,
    declare_no_personal_data,
    declare_table,
)

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PROCESSING_PURPOSE = "Tenir les annuaires de l’offre de soins de la région"
ENTRY_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Tant que la fiche d’annuaire existe",
    "erasure": Erasure.ANONYMISE,
}
ENTRY_TEXT_FIELDS = ("title", "place", "access", "cost", "suspension_reason", "notes")
EMAIL_FIELDS = ("email", "professional_email")


def erase_from_entries(rows: QuerySet[Entry], subject: Subject) -> None:
    """Withdraw the person's private practice, and remove their e-mail addresses and name from entries."""
    mentions = Mentions(subject)
    rows = Entry.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    for entry in mentions.rows(rows.filter(organisation=None), "title", *EMAIL_FIELDS):
        withdraw(service=entry)
    for name in EMAIL_FIELDS:
        rows.filter(pk__in=mentions.rows(rows, name).values("pk")).update(**{name: ""})
    for entry in mentions.rows(rows, "title").select_related("organisation"):
        rows.filter(pk=entry.pk).update(slug=make_entry_slug("fiche", entry.organisation))
    mentions.redact_rows(rows, *ENTRY_TEXT_FIELDS)


declare_table(
    "care.Entry",
    "Fiches d’annuaire dont un texte ou un contact cite la personne",
    **ENTRY_POLICY,
    texts=(*ENTRY_TEXT_FIELDS, *EMAIL_FIELDS),
    erase=erase_from_entries,
    export_columns={"Fiche": "title"},
)
declare_table(
    "care.TumorBoard",
    "RCP que la personne coordonne, ou qui la citent",
    **ENTRY_POLICY,
    person=("coordinator",),
    texts=(
        "required_documents",
        "secretariat",
        "charter_version",
        "schedule",
        "video_url",
        "participant_emails",
    ),
    anonymous_values={"coordinator": None},
    active_filter=active_until("closed_on"),
    export_columns={"RCP": "title", "Établissement": "organisation"},
)
declare_table(
    "care.TumorBoard_followers",
    "RCP que la personne suit dans son agenda",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que la fiche de la personne",
    erasure=Erasure.DELETE,
    person=("person",),
    export_columns={"RCP": "tumorboard__title"},
    active_filter=active_until("tumorboard__closed_on"),
)


SERVICE_TEXT_FIELDS = (
    "summary",
    "hours",
    "referral",
    "crisis_access",
    "techniques",
    "waiting_time",
    "criteria",
    "languages",
)


def erase_from_services(rows: QuerySet[CareService], subject: Subject) -> None:
    """Withdraw the person's private practice, and remove them from services as a contact and from texts."""
    mentions = Mentions(subject)
    rows = rows.model.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    managed = rows.filter(pk__in=mentions.rows(rows, "contact_email", "rpps").values("pk"))
    for service in managed.filter(organisation=None):
        withdraw(service=service)
    managed.update(contact_email="", rpps="")
    mentions.redact_rows(rows, *SERVICE_TEXT_FIELDS)


declare_table(
    "care.CareService",
    "Offres de soins que la personne gère, ou qui la citent",
    **ENTRY_POLICY,
    texts=(*SERVICE_TEXT_FIELDS, "contact_email", "rpps"),
    erase=erase_from_services,
    export_columns={
        "Offre": "title",
        "Responsable": "contact_email",
        "RPPS": "rpps",
        "Rue": "street",
        "Commune": "city",
    },
    outlives_purge=True,
    identities=(IdentityColumns("contact_email"),),
)
declare_table(
    "care.ContactLink",
    "Lien par lequel la personne gère des fiches d’annuaire",
    purpose=PROCESSING_PURPOSE,
    retention="Trois mois après son dernier envoi",
    erasure=Erasure.DELETE,
    address=("address",),
    export_columns={"Adresse": "address", "Envoyé le": "sent_on"},
    outlives_purge=True,
)
declare_table(
    "care.RegionalNeed",
    "Demandes faites par la personne, ou qui la citent",
    purpose="Signaler les besoins de la région à l’autorité de tutelle",
    retention="Sans limite : archives de l’association",
    erasure=Erasure.ANONYMISE,
    account=("requested_by",),
    texts=("title", "description", "outcome"),
    export_columns={"Besoin": "title", "Précisions": "description"},
)
declare_table(
    "care.DirectoryContact",
    "3C et établissements dont la personne gère les RCP",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que la fiche de la personne",
    erasure=Erasure.DELETE,
    person=("person",),
    active_filter=active_until("end_on"),
)


def erase_from_changes(rows: QuerySet[Change], subject: Subject) -> None:
    """Delete the pending changes that name the person, except openings, and blank the name in the rest."""
    mentions = Mentions(subject)
    mentioning_ids = list(mentions.rows(rows, "after").values_list("pk", flat=True))
    Change.objects.filter(pk__in=mentioning_ids, state__in=Change.PENDING_STATES).exclude(
        field=Change.OPENING
    ).delete()
    Change.objects.filter(pk__in=mentioning_ids).update(value=None)
    mentions.redact_rows(rows, "before", "after", "reason")


declare_table(
    "care.Change",
    "Modifications d’annuaire demandées par la personne, ou qui la citent",
    **ENTRY_POLICY,
    account=("proposed_by",),
    texts=("before", "after", "reason"),
    erase=erase_from_changes,
    export_columns={"Fiche": "entry__title", "Objet": "label", "Demandée le": "proposed_on"},
    is_history=True,
)
declare_table(
    "care.EntryConfirmation",
    "Fiches d’annuaire confirmées par la personne",
    **ENTRY_POLICY,
    account=("noted_by",),
    anonymous_values={"noted_by": None},
    export_columns={"Fiche": "entry__title", "Date": "on"},
)
declare_table(
    "care.YearlyReview",
    "Bilans de RCP qui citent la personne",
    **ENTRY_POLICY,
    texts=("guidelines", "difficulties"),
    export_columns={"RCP": "board__title", "Année": "year", "Difficultés": "difficulties"},
)
declare_table(
    "care.ValidationBatch",
    "Lots de validation envoyés à la personne, signés ou enregistrés par elle",
    purpose=PROCESSING_PURPOSE,
    retention="Sans limite : archives de l’association",
    erasure=Erasure.KEEP,
    reason="Le nom du signataire de la validation est conservé : il prouve l’autorisation de publier "
    "donnée par l’autorité de tutelle.",
    account=("created_by", "noted_by"),
    address=("address",),
    texts=("signatory",),
    export_columns={"Demande du": "asked_on", "Réponse du": "answered_at", "Signée par": "signatory"},
)
declare_table(
    "care.ErrorReport",
    "Erreurs d’annuaire signalées ou traitées par la personne, ou qui la citent",
    purpose=PROCESSING_PURPOSE,
    retention="Un an après la réponse ; l’adresse e-mail, jusqu’à la réponse",
    erasure=Erasure.ANONYMISE,
    account=("answered_by",),
    is_staff_work=True,
    address=("email",),
    texts=("message", "answer"),
    anonymous_values={"email": ""},
    export_columns={
        "Reçu le": "received_on",
        "Sujet": "topic",
        "Message": "message",
        "Suite donnée": "answer",
    },
)
TRIAL_TEXT_FIELDS = ("title", "acronym", "sponsor", "conditions", "treatments", "summary", "criteria")


def erase_from_trials(rows: QuerySet[Trial], subject: Subject) -> None:
    """Blank the person's name in the texts of trials, and rebuild the words by which they are found."""
    rows = Trial.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    Mentions(subject).redact_rows(rows, *TRIAL_TEXT_FIELDS)
    for trial in rows.all():
        trial.save()


declare_table(
    "care.Trial",
    "Essais cliniques dont un texte cite la personne",
    purpose=PROCESSING_PURPOSE,
    retention="Tant que la fiche de l’essai existe",
    erasure=Erasure.ANONYMISE,
    texts=TRIAL_TEXT_FIELDS,
    erase=erase_from_trials,
    export_columns={"Essai": "title"},
)
declare_table(
    "care.TrialSite",
    "Centres d’un essai clinique qui portent le nom de la personne",
    purpose=PROCESSING_PURPOSE,
    retention="Tant que la fiche de l’essai existe",
    erasure=Erasure.ANONYMISE,
    texts=("name",),
    export_columns={"Essai": "trial__title", "Centre": "name"},
)
declare_no_personal_data(
    "care",
    BoardCode="a vocabulary",
    AssociatedSite="its texts are those of care.Entry",
    CrisisDirectory="a sentence for the public",
    DccDeployment="counts",
    DirectorySettings="settings, and the counts of the last reading of the register",
)
