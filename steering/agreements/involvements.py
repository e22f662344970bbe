"""The agreements signed with an organisation, and those that name a person."""

from collections.abc import Sequence

from django.db.models import Q, QuerySet
from django.utils.html import format_html

from association.involvements.asking import Asking, Period
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, EventKind
from association.involvements.qualifiers import Choices
from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from association.involvements.sentences import add_parties, describe_period
from cms.backoffice.display import link_to_record, status_tag
from cms.core.dated import today
from steering.agreements.models import Agreement
from steering.agreements.outcomes import (
    EndAgreement,
    EndAppointment,
    KeepAgreement,
    KeepContact,
    PassContact,
    TransferAgreement,
    VacateAppointment,
    VacateContact,
)
from steering.agreements.status_tones import get_agreement_tone

CHANGE_PERMISSION = "steering.change_agreement"
CONTACT_OUTCOMES = (PassContact("person", permission=CHANGE_PERMISSION), VacateContact("person"))


@register
class Agreements(Involvement[Agreement]):
    code = "agreement"
    label = "Conventions"
    noun = "une convention"
    model = Agreement
    permissions = ("steering.view_agreement",)
    person = ("person",)
    organisation = ("organisation",)
    start = "start_on"
    line = Line.OPEN
    position = 58
    related = ("organisation", "person", "renewal")
    outcomes = {
        **dict.fromkeys(MOVES, [*CONTACT_OUTCOMES, KeepContact()]),
        **dict.fromkeys(DEPARTURES, [*CONTACT_OUTCOMES, EndAppointment(), VacateAppointment("person")]),
        EventKind.LEAVING: [KeepAgreement(), EndAgreement()],
        EventKind.ABSORPTION: [
            TransferAgreement("organisation", permission=CHANGE_PERMISSION),
            EndAgreement(),
            KeepAgreement(),
        ],
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Choices("kind", "Type", "kind", Agreement.Kind.choices),)

    def get_current_filter(self) -> Q:
        """Match the agreements that are not over, and those that lapsed with no decision about renewal."""
        is_undecided = Q(not_renewed=False, renewal=None)
        return Q(last_on=None) | Q(last_on__gte=today()) | is_undecided

    def filter_by_period(
        self, rows: QuerySet[Agreement], period: Period, asking: Asking
    ) -> QuerySet[Agreement]:
        """Filter to the agreements in force. One that lapsed is not, although its record still shows it."""
        first_day, last_day = period.get_bounds(asking.day)
        rows = rows.filter(start_on__lte=last_day)
        if first_day is None:
            return rows
        return rows.filter(Q(last_on=None) | Q(last_on__gte=first_day) | Q(renews_tacitly=True))

    def describe(self, row: Agreement, reading: Reading) -> Sentence:
        is_appointment = row.kind == Agreement.Kind.APPOINTMENT
        is_contact = reading.is_person and not is_appointment
        prefix = "Contact d’une convention" if is_contact else row.get_kind_display()
        text: str = format_html("{} : {}", prefix, link_to_record(row))
        text = add_parties(text, reading, row.organisation)
        details = [describe_period(row.start_on, row.ends_on)]
        if row.person and not reading.is_person:
            capacity = "Personne nommée" if is_appointment else "Contact"
            details.append(format_html("{} : {}", capacity, link_to_record(row.person)))
        return Sentence(text, details=details, status=status_tag(row.status_display, get_agreement_tone(row)))

    def summarise(self, rows: Sequence[Agreement], reading: Reading) -> list[str]:
        due = [row for row in rows if row.renewal_alert_level and not row.is_settled]
        return [
            format_html("Convention {} : {}", row.status_display.lower(), link_to_record(row)) for row in due
        ]
