"""The service that saves a body's usual agenda, the template for each new meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.models import Body, ItemKind, Meeting, RuleSet, UsualItem
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


AGENDA_ITEM_FIELDS = ("title", "kind", "minutes", "expects_documents", "regime")


@transaction.atomic
def save_usual_agenda(*, meeting: Meeting, user: User | None = None) -> Body:
    """Make the items of a meeting the usual agenda of its body, and return the body.

    Texts and documents are not copied. Existing draft meetings keep their agenda.

    Raises:
        BusinessRuleError: Nothing changes, or the speaking slot for patients' associations is missing in a
            body whose rules require one.
    """
    body = lock_record(meeting.body_id, Body.objects)
    items = list(meeting.items.values(*AGENDA_ITEM_FIELDS))
    rules = RuleSet.objects.filter(body=body).in_force().first()
    if rules and rules.speaking_slot and not any(item["kind"] == ItemKind.PATIENTS for item in items):
        raise BusinessRuleError(
            "Les associations de patients ont la parole à chaque séance de cette instance : gardez un "
            f"point de nature « {ItemKind.PATIENTS.label} », ou modifiez ses règles."
        )
    before = [{name: getattr(row, name) for name in AGENDA_ITEM_FIELDS} for row in body.usual_items.all()]
    if before == items:
        raise BusinessRuleError("Ces points sont déjà ceux de l’ordre du jour habituel.")
    body.usual_items.all().delete()
    UsualItem.objects.bulk_create(
        UsualItem(body=body, order=order, **item) for order, item in enumerate(items, start=1)
    )
    titles = [[item["title"] for item in agenda] for agenda in (before, items)]
    audit.record(body, "governance.change_usual_agenda", user=user, changes={"agenda": titles})
    return body
