"""GDPR declarations and retention periods for the personal data held in registrations."""

from datetime import datetime

from django.db.models import Q, QuerySet
from django.utils import timezone

from association.involvements.year import ISSUED_STATEMENT_NOTICE
from association.people.models import Person
from association.privacy.services.former_contacts import erase_former_contacts, get_former_contacts
from cms.backoffice.personal_data import find_expired_batches, purge_batches
from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import (
    Erasure,
    IdentityColumns,
    active_until,
    declare_no_personal_data,
    declare_table,
)
from cms.site.pages.audiences import Audience
from training.registration.models import Certificate, Registration, SessionDocument
from training.registration.rules.lifecycle import State
from training.registration.services.cancelling import erase


def session_ended_before(moment: datetime) -> Q:
    """Build a filter for sessions that ended before `moment` or, if undated, were cancelled before it."""
    cancelled = Q(session__ends_at=None, session__cancelled_on__lt=timezone.localdate(moment))
    return Q(session__ends_at__lt=moment) | cancelled


def purge_public_registrations(rows):
    """Anonymise registrations for public events, and delete their certificates, which hold the name."""
    Certificate.objects.filter(registration__in=rows).delete()
    return rows.update(person=None, organisation=None, **BLANK_PERSONAL_FIELDS)


def get_former_public_participants(cutoff: datetime) -> QuerySet[Person]:
    return get_former_contacts(cutoff).general_public()


def get_expired_public_registrations(cutoff: datetime) -> QuerySet[Registration]:
    """Return the registrations for events for the general public that still name a person."""
    named = Registration.objects.filter(session_ended_before(cutoff), person__isnull=False)
    return named.exclude(session__course__audience=Audience.PROFESSIONALS)


#: The empty value of each field in which a participant gives personal details.
BLANK_PERSONAL_FIELDS = {"answers": [], "needs": "", "diet": "", "workplace": "", "ordered_name": ""}
GENERAL_PUBLIC_BASIS = "RGPD, art. 5-1 e et 9 : une participation peut révéler un état de santé"
LABOUR_CODE = "Code du travail, art. L6362-3 et suivants : contrôle de la formation professionnelle"


declare_table(
    "registration.Registration",
    "Inscriptions aux formations, réponses données et aménagements demandés",
    purpose="Gérer les inscriptions et l’accueil, et justifier de la participation",
    retention="Cinq ans, ou trois mois pour un événement grand public ; "
    "les aménagements et le régime alimentaire, un mois après la session",
    erasure=Erasure.ANONYMISE,
    reason=ISSUED_STATEMENT_NOTICE,
    person=("person",),
    active_filter=lambda cutoff: active_until("session__ends_at")(cutoff) & ~Q(state__in=State.withdrawn()),
    hidden=("change_count", "needs_notification", "notified_snapshot", "reminded_at", "priority"),
    related=("session__course",),
    many_to_many=("options",),
    erase=lambda rows, subject: erase(rows, BLANK_PERSONAL_FIELDS),
)
declare_table(
    "registration.SignUpRequest",
    "Formulaires d’inscription envoyés sans compte, et commandes pour plusieurs personnes",
    purpose="Confirmer l’adresse e-mail, puis ouvrir l’inscription par le lien envoyé",
    retention="Sept jours sans confirmation ; sinon l’adresse et le nom de qui commande, un an après la "
    "session",
    erasure=Erasure.DELETE,
    address=("email",),
    hidden=("ip_key",),
    identities=(IdentityColumns("email", name=("ordered_by",)),),
)
declare_table(
    "registration.Certificate",
    "Certificats de réalisation",
    purpose="Prouver qu’une personne a été formée",
    retention="Cinq ans",
    erasure=Erasure.KEEP,
    reason="L’organisme doit pouvoir prouver les formations qu’il a données (Code du travail, L6362-3).",
    person=("registration__person",),
    hidden=("checksum",),
)
declare_table(
    "registration.SlotSignature",
    "Signature des présences d’un créneau",
    purpose="Justifier de la participation aux formations",
    retention="Aussi longtemps que la session",
    erasure=Erasure.KEEP,
    reason="Une feuille de présence doit porter le nom de son signataire pour servir de justificatif.",
    texts=("signatory", "copied_by"),
    hidden=("checksum",),
)
declare_table(
    "registration.SessionDocument",
    "Feuilles de présence, conventions et questionnaires signés sur papier",
    purpose="Justifier de la participation aux formations",
    retention="Cinq ans",
    erasure=Erasure.KEEP,
    reason="Une feuille signée nomme tous les participants, et l’organisme doit pouvoir la montrer (Code du "
    "travail, L6362-3).",
    person=("session__registrations__person",),
    export_columns={"Document": str, "Ajouté le": "added_at"},
    related=("session__course",),
)
declare_table(
    "registration.FeedbackInvitation",
    "Questionnaires envoyés à la personne et suivi de sa participation (sans ses réponses)",
    purpose="Ne relancer que ceux qui n’ont pas répondu",
    retention="Aussi longtemps que l’inscription",
    erasure=Erasure.DELETE,
    person=("registration__person",),
    export_columns={"Session": "registration__session", "Envoyé le": "asked_at", "A répondu": "answered"},
    erase_first=True,
    is_confidential=True,  # Read next to the answers, these rows could reveal their authors.
)
declare_table(
    "registration.FeedbackAnswer",
    "Avis anonymes sur une session, dont le commentaire cite la personne",
    purpose="Améliorer les formations",
    retention="Aussi longtemps que la session ; anonymisation en cas d’effacement de la personne",
    erasure=Erasure.ANONYMISE,
    texts=("comment", "influence_note"),
    export_columns={"Session": "session"},
    related=("session__course",),
)
declare_no_personal_data(
    "registration",
    Question="what is asked, not what is answered",
    Option="what can be chosen, not who chose it",
    AttendanceMark="who is in registration.Registration",
)
declare_retention(
    "registration.needs",
    "Aménagements et régimes alimentaires des inscrits",
    days=30,
    basis="RGPD, art. 5-1 c et e : ils ne servent qu’à l’accueil",
    find_expired=lambda cutoff: Registration.objects.filter(session_ended_before(cutoff)).exclude(
        needs="", diet=""
    ),
    purge=lambda rows: rows.update(needs="", diet=""),
)
declare_retention(
    "registration.imports",
    "Fichiers d’inscriptions importés, y compris les aménagements et les régimes alimentaires",
    days=30,
    basis="RGPD, art. 5-1 c et e : ils ne servent qu’à l’accueil",
    find_expired=lambda cutoff: find_expired_batches(cutoff).filter(format="registrations"),
    purge=purge_batches,
)
declare_retention(
    "registration.registrations",
    "Inscriptions aux formations",
    months=60,
    minimum=36,
    basis=LABOUR_CODE,
    find_expired=lambda cutoff: Registration.objects.filter(
        session_ended_before(cutoff), person__isnull=False
    ),
    purge=lambda rows: rows.update(person=None, organisation=None, **BLANK_PERSONAL_FIELDS),
)
declare_retention(
    "registration.public_events",
    "Inscriptions aux événements ouverts aux patients et au grand public",
    months=3,
    basis=GENERAL_PUBLIC_BASIS,
    find_expired=get_expired_public_registrations,
    purge=purge_public_registrations,
)
declare_retention(
    "registration.public_participants",
    "Personnes connues uniquement par un événement grand public",
    months=3,
    basis=GENERAL_PUBLIC_BASIS,
    find_expired=get_former_public_participants,
    find_expiring=get_former_public_participants,
    purge=erase_former_contacts,
)
declare_retention(
    "registration.documents",
    "Documents signés des sessions de formation",
    months=60,
    minimum=60,
    basis=LABOUR_CODE,
    find_expired=lambda cutoff: SessionDocument.objects.filter(session__ends_at__lt=cutoff),
)
connect_file_cleanup(SessionDocument)
declare_retention(
    "registration.certificates",
    "Certificats de formation",
    months=60,
    minimum=36,
    basis=LABOUR_CODE,
    find_expired=lambda cutoff: Certificate.objects.filter(registration__session__ends_at__lt=cutoff),
)
