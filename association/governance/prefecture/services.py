"""Services that record a declaration to the préfecture and the officers' details."""

from datetime import date, timedelta

from django.core.files import File
from django.db import transaction
from django.db.models import QuerySet

from association.governance.models import DeclarationFile, OfficerDetails, PrefectureDeclaration
from association.governance.prefecture.changes import (
    Change,
    describe_subject,
    get_officer_mandates,
    get_pending_changes,
)
from association.governance.prefecture.document_kinds import PREFECTURE_FILE
from association.governance.prefecture.documents import get_declaration_data, render_declaration_pdf
from association.governance.prefecture.officer_list import ListedOfficer, get_officers
from association.people.models import Person, User
from cms.core import audit
from cms.core.dated import active_on_q, check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.documents.models import IssuedDocument
from cms.documents.services import add_version, issue_if_changed
from cms.links.tokens import PersonalLink
from cms.mail.services import queue_email

DETAILS_REQUEST_KIND = "governance.officer_details"


class OfficerDetailsLink(PersonalLink[Person]):
    """The link with which an officer gives their own details. It ends with their last mandate."""

    purpose = "governance.officer_details"
    url_name = "governance_officer_details"
    max_age = timedelta(days=90)

    @classmethod
    def get_queryset(cls) -> QuerySet[Person]:
        return Person.objects.filter(pk__in=get_officer_mandates().filter(active_on_q()).values("person"))

    def get_recipient(self) -> Person:
        return self.target


@transaction.atomic
def issue_declaration_file() -> IssuedDocument:
    """Return the file of the pending changes, stored. It is a new version if it no longer says the same.

    Without any change, it is the list of today's officers, which replaces that of no other day.
    """
    changes = get_pending_changes()
    keys = sorted(change.key for change in changes)
    undeclared = DeclarationFile.objects.filter(declaration=None)
    if not changes:
        undeclared = undeclared.filter(issued_documents__issued_on=today())
    existing = next((row for row in undeclared if row.change_keys == keys), None)
    record = existing or DeclarationFile.objects.create(change_keys=keys)
    return issue_if_changed(kind=PREFECTURE_FILE, record=record, data=get_declaration_data(changes))


@transaction.atomic
def record_declaration(
    *, declared_on: date, file: File | None = None, user: User | None = None
) -> PrefectureDeclaration:
    """Record that the pending changes up to a day were declared on that day, and keep their file.

    A second declaration on the same day completes the first.

    Args:
        file: The receipt, if it has already arrived.

    Raises:
        BusinessRuleError: The day is in the future.
    """
    check_not_future(declared_on, "La date de la déclaration")
    changes = [change for change in get_pending_changes() if change.day <= declared_on]
    declaration, _ = PrefectureDeclaration.objects.select_for_update().get_or_create(
        declared_on=declared_on, defaults={"subject": describe_subject(changes)}
    )
    declaration.change_keys = sorted({*declaration.change_keys, *(change.key for change in changes)})
    declaration.file = file or declaration.file
    declaration.save()
    _keep_declared_files(declaration, changes)
    audit.record(declaration, "governance.record_declaration", user=user)
    return declaration


def _keep_declared_files(declaration: PrefectureDeclaration, changes: list[Change]) -> None:
    """Give a declaration the files that were downloaded for its changes, up to its day.

    If there is none, one is made only for a declaration of today: the officers of another day are not known
    with their addresses of then.
    """
    keys = set(declaration.change_keys)
    downloaded = DeclarationFile.objects.filter(
        declaration=None, issued_documents__issued_on__lte=declaration.declared_on
    )
    if keys:
        declared = [row.pk for row in downloaded if keys & set(row.change_keys)]
    else:
        declared = [row.pk for row in downloaded if not row.change_keys][-1:]
    if declared:
        DeclarationFile.objects.filter(pk__in=declared).update(declaration=declaration)
    elif changes and declaration.declared_on == today():
        add_version(
            kind=PREFECTURE_FILE,
            record=declaration.declared_files.create(change_keys=sorted(change.key for change in changes)),
            content=render_declaration_pdf(get_declaration_data(changes)),
            reason="Établi à l’enregistrement de la déclaration : aucun dossier n’avait été téléchargé.",
        )


@transaction.atomic
def save_officer_details(*, person: Person, user: User | None = None, **values: str) -> None:
    """Save an officer's profession, nationality and home address. The log does not keep the values."""
    OfficerDetails.objects.update_or_create(person=person, defaults=values)
    audit.record(person, "governance.change_officer_details", user=user)


def can_request_details(officer: ListedOfficer) -> bool:
    """Return whether an officer's details are incomplete, and an e-mail can ask for them."""
    return not officer.is_complete and bool(officer.person.preferred_email) and not officer.person.departed_on


@transaction.atomic
def request_officer_details(*, user: User | None = None) -> list[Person]:
    """E-mail a link to each officer whose details are incomplete, at most once a day, and return them.

    Raises:
        BusinessRuleError: There is nobody to write to.
    """
    people = [officer.person for officer in get_officers() if can_request_details(officer)]
    if not people:
        raise BusinessRuleError("Personne n’est à relancer : saisissez les informations qui manquent.")
    for person in people:
        request_details(person, user)
    return people


def request_details(person: Person, user: User | None) -> None:
    queue_email(
        kind=DETAILS_REQUEST_KIND,
        to=person.preferred_email,
        template="association/governance/prefecture/emails/officer_details.html",
        context={"person": person, "link": OfficerDetailsLink(person).url},
        recipient=person,
        key=f"{DETAILS_REQUEST_KIND}:{person.pk}:{today()}",
    )
    audit.record(person, "governance.request_officer_details", user=user)
