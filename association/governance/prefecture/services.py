"""Services that record a declaration to the préfecture and the officers' details."""

from datetime import date

from django.core.files import File
from django.db import transaction

from association.governance.models import OfficerDetails, PrefectureDeclaration
from association.governance.prefecture.changes import describe_subject, get_pending_changes
from association.people.models import Person, User
from cms.core import audit
from cms.core.dated import check_not_future


@transaction.atomic
def record_declaration(
    *, declared_on: date, file: File | None = None, user: User | None = None
) -> PrefectureDeclaration:
    """Record that the pending changes up to a day were declared on that day.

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
    audit.record(declaration, "governance.record_declaration", user=user)
    return declaration


@transaction.atomic
def save_officer_details(*, person: Person, user: User | None = None, **values: str) -> None:
    """Save an officer's profession, nationality and home address. The log does not keep the values."""
    OfficerDetails.objects.update_or_create(person=person, defaults=values)
    audit.record(person, "governance.change_officer_details", user=user)
