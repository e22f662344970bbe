"""Services that ask people to read a text, and that record several readings at once."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.requests.kinds import get_kind
from cms.requests.services import ask, record_answer
from steering.models import Acknowledgement, AcknowledgementRound

if TYPE_CHECKING:
    from association.groups.models import WorkingGroup
    from association.membership.models import FoundingText
    from association.people.models import User
    from knowledge.models import GuidelineVersion


@transaction.atomic
def open_acknowledgement_round(
    *,
    text: GuidelineVersion | FoundingText,
    audience: str,
    group: WorkingGroup | None,
    due_on: date,
    user: User | None = None,
) -> AcknowledgementRound:
    """Open a round and e-mail its audience.

    Args:
        audience: The audience, an AcknowledgementRound.Audience value.

    Raises:
        BusinessRuleError: The audience is empty, or already has an open round for this text.
    """
    column = "version" if lock_record(text)._meta.model_name == "guidelineversion" else "founding_text"
    if audience != AcknowledgementRound.Audience.GROUP:
        group = None
    round = AcknowledgementRound(audience=audience, group=group, due_on=due_on, **{column: text})
    if round.has_open_twin():
        raise BusinessRuleError(
            "La lecture de ce texte leur a déjà été demandée. Ajoutez les nouveaux arrivants depuis la "
            "demande existante."
        )
    round.save()
    ask(kind=get_kind(Acknowledgement), campaign=round, user=user)
    return round


@transaction.atomic
def note_readings(*, acknowledgements: Iterable[Acknowledgement], on: date, user: User) -> None:
    """Record the readings that were confirmed together, at a meeting or on a sheet."""
    for acknowledgement in acknowledgements:
        record_answer(request=acknowledgement, values={}, on=on, noted_by=user)
