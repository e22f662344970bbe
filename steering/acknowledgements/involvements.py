"""The texts that a person was asked to read."""

from django.db.models import Q

from association.correspondence.requests.involvement import RequestInvolvement
from association.involvements.qualifiers import Case, Cases, Records
from association.involvements.registry import register
from steering.acknowledgements.models import Acknowledgement, AcknowledgementRound
from steering.acknowledgements.request_kinds import ReadingRequest


@register
class Acknowledgements(RequestInvolvement[Acknowledgement]):
    kind_class = ReadingRequest
    code = "acknowledgement"
    label = "Prises de connaissance"
    noun = "une demande de prise de connaissance"
    past_values = {"answer": ["read"]}
    person = ("person", "account__person")
    qualifiers = (
        Records(
            "round",
            "Texte",
            "round",
            lambda _: AcknowledgementRound.objects.select_related("version__page", "founding_text").defer(
                "version__content", "version__page__body"
            ),
        ),
        Cases(
            "answer",
            "Réponse",
            {
                "read": Case("Lu", Q(answered_at__isnull=False)),
                "unread": Case("Non lu", Q(answered_at=None, withdrawn_on=None)),
            },
        ),
    )
