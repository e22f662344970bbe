"""The service that e-mails a group lead's request to the network's coordination team."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_email
from cms.site.pages.models import NetworkSettings

if TYPE_CHECKING:
    from association.groups.models import WorkingGroup
    from association.people.models import Person, User
    from cms.mail.models import Message


@transaction.atomic
def ask_coordination(*, group: WorkingGroup, person: Person, text: str, user: User | None = None) -> Message:
    """E-mail a lead's request to the network, with the lead's preferred e-mail address as Reply-To.

    Raises:
        BusinessRuleError: The network settings have no e-mail address.
    """
    to = NetworkSettings.load().email
    if not to:
        raise BusinessRuleError(
            "Le réseau n’a pas renseigné d’adresse e-mail de contact : contactez-le par téléphone."
        )
    audit.record(group, "groups.ask_coordination", user=user, data={"person": person.pk})
    return queue_email(
        kind="groups.lead_request",
        to=to,
        template="groups/lead_request",
        context={"group": group, "person": person, "text": text.strip()},
        reply_to=person.preferred_email or "",
    )
