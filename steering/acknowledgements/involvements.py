"""The texts that a person was asked to read."""

from collections.abc import Sequence

from django.db.models import F, Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, DEPARTURES
from association.involvements.qualifiers import Case, Cases, Records
from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from association.involvements.resending import on_new_address
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.french import french_date
from steering.acknowledgements.models import Acknowledgement, AcknowledgementRound
from steering.acknowledgements.outcomes import WithdrawAcknowledgement
from steering.acknowledgements.resending import ResendReadingRequest


@register
class Acknowledgements(Involvement[Acknowledgement]):
    code = "acknowledgement"
    label = "Prises de connaissance"
    noun = "une demande de prise de connaissance"
    current_words = "en attente"
    past_values = {"answer": ["read"]}
    model = Acknowledgement
    permissions = ("steering.view_acknowledgementround",)
    person = ("person", "account__person")
    start = "dated_on"
    line = Line.OPEN
    position = 75
    outcomes = {
        **dict.fromkeys(DEPARTURES, [WithdrawAcknowledgement()]),
        **on_new_address(ResendReadingRequest()),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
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
            {"read": Case("Lu", Q(read_on__isnull=False)), "unread": Case("Non lu", Q(read_on=None))},
        ),
    )

    def get_rows(self) -> QuerySet[Acknowledgement]:
        return Acknowledgement.objects.annotate(dated_on=Coalesce("read_on", "round__opened_on"))

    def get_current_filter(self) -> Q:
        """Match the texts that are still to be read: see `AcknowledgementRound.is_open`."""
        is_in_force = Q(
            round__version__page__lifecycle__current_version=F("round__version"),
            round__version__page__lifecycle__withdrawn_on=None,
        )
        return Q(read_on=None, round__closed_on=None) & (Q(round__version=None) | is_in_force)

    def prepare(self, rows: QuerySet[Acknowledgement], reading: Reading) -> QuerySet[Acknowledgement]:
        rows = rows.select_related("round__version__page__lifecycle", "round__founding_text")
        return rows.defer("round__version__content", "round__version__page__body")

    def describe(self, row: Acknowledgement, reading: Reading) -> Sentence:
        text = format_html("Prise de connaissance : {}", link_to_record(row.round))
        if row.read_on:
            return Sentence(text, status=status_tag("Lu", Tone.SUCCESS))
        if not row.round.is_open:
            return Sentence(text, status=status_tag("Sans réponse", Tone.NEUTRAL))
        due = f"À lire avant le {french_date(row.round.due_on)}"
        return Sentence(text, details=[due], status=status_tag("En attente", Tone.WARNING))

    def summarise(self, rows: Sequence[Acknowledgement], reading: Reading) -> list[str]:
        return [format_html("À lire : {}", link_to_record(row.round)) for row in rows]
