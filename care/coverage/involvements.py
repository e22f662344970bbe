"""The needs that a member submits to the network."""

from collections.abc import Sequence

from django.db.models import Q
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.outcomes import TransferField
from association.involvements.qualifiers import Choices
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from care.models import RegionalNeed
from care.tones import get_need_tone
from cms.backoffice.display import link_to_record, status_tag


@register
class RegionalNeeds(Involvement[RegionalNeed]):
    code = "regional_need"
    label = "Demandes au réseau"
    noun = "une demande au réseau"
    model = RegionalNeed
    permissions = ("care.view_regionalneed",)
    topic = Topic.CARE
    organisation = ("organisation",)
    start = "noted_on"
    line = Line.OPEN
    position = 62
    related = ("organisation",)
    outcomes = {EventKind.ABSORPTION: [TransferField("organisation")]}
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Choices("topic", "Sujet", "topic", RegionalNeed.Topic.choices),)

    def get_current_filter(self) -> Q:
        return Q(state__in=RegionalNeed.OPEN_STATES)

    def describe(self, row: RegionalNeed, reading: Reading) -> Sentence:
        text = add_parties(
            format_html("Demande au réseau : {}", link_to_record(row)), reading, row.organisation
        )
        return Sentence(
            text, [row.get_topic_display()], status_tag(row.get_state_display(), get_need_tone(row))
        )

    def summarise(self, rows: Sequence[RegionalNeed], reading: Reading) -> list[str]:
        return [format_html("Demande : {}", link_to_record(row)) for row in rows]
