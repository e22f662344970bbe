"""Deletion of an organisation that was created by mistake, for example from a spreadsheet's totals row."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q
from wagtail.log_actions import log

from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.organisations.models import Organisation
from cms.backoffice.trash.services import copy_to_trash
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.imports.attached_records import find_referencing_models

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


def check_unused(organisation: Organisation) -> None:
    """Raise BusinessRuleError if another record (membership, affiliation, site…) refers to it.

    The events that name it are deleted with it, so only another record's planned event counts, or an
    absorption that makes it answer for an account.
    """
    is_needed = Q(state=LifeEvent.State.PLANNED) | Q(state=LifeEvent.State.DONE, kind=EventKind.ABSORPTION)
    awaiting = LifeEvent.objects.filter(is_needed, new_organisation=organisation)
    if any(find_referencing_models(Organisation, [organisation.pk], [LifeEvent])) or awaiting.exists():
        raise BusinessRuleError(
            "D’autres fiches sont rattachées à cette organisation : indiquez plutôt sa date de fermeture."
        )


@transaction.atomic
def delete_unused_organisation(*, organisation: Organisation, user: AbstractUser) -> None:
    """Move an organisation to the trash and log the deletion.

    Raises:
        BusinessRuleError: Other records refer to it. It must be marked as closed instead.
    """
    lock_record(organisation, full=True)
    check_unused(organisation)
    copy_to_trash(record=organisation, user=user)
    log(organisation, "wagtail.delete", user=user, deleted=True)
    organisation.delete()
