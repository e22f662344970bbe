"""What organisations send to the observatory and receive from it, and the actions that people lead."""

from collections.abc import Sequence

from django.db.models import CharField, Exists, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Concat
from django.utils.html import format_html

from association.correspondence.requests.involvement import RequestInvolvement
from association.involvements.asking import Asking
from association.involvements.events import ALL_EVENTS, DEPARTURES, EventKind
from association.involvements.qualifiers import Choices, DateRange, Records, YearRange
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from association.involvements.year import Year, YearFacts
from association.organisations.models import Organisation
from association.people.task_outcomes import PassTask
from care.entries.models.contacts import CENTRE_TYPE_CODE
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import french_date
from observatory.indicators.rules import format_value
from observatory.models import (
    Alert,
    Collection,
    EditionDelivery,
    Indicator,
    IndicatorValue,
    Lesson,
    MeetingCount,
    Submission,
)
from observatory.submissions.outcomes import AskAbsorber, KeepSubmission, WithdrawSubmission
from observatory.submissions.request_kinds import FiguresRequest
from observatory.tones import get_task_tone

#: What precedes the primary key of a 3C in `Alert.scope`.
CENTRE_SCOPE_PREFIX = "3c-"


@register
class ActivityAlerts(Involvement[Alert]):
    """The drops in the activity of a 3C's boards. An alert knows its 3C only through its scope."""

    code = "activity_alert"
    label = "Alertes à expliquer"
    noun = "une alerte sur l’activité de ses RCP"
    current_words = "à expliquer"
    model = Alert
    permissions = ("observatory.view_alert", "observatory.change_alert")
    topic = Topic.ALERTS
    organisation = ("centre",)
    includes_sites = False
    start = "raised_on"
    line = Line.OPEN
    position = 5
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[Alert]:
        scope = Concat(Value(CENTRE_SCOPE_PREFIX), Cast("pk", CharField()))
        centres = Organisation.objects.filter(type__code=CENTRE_TYPE_CODE).alias(scope=scope).order_by()
        return Alert.objects.annotate(centre=Subquery(centres.filter(scope=OuterRef("scope")).values("pk")))

    def is_readable(self, reading: Reading) -> bool:
        """Spare the query on any other kind of organisation."""
        kind = reading.record.type
        return kind is not None and kind.code == CENTRE_TYPE_CODE and super().is_readable(reading)

    def is_askable(self, asking: Asking) -> bool:
        return any(map(asking.user.has_perm, self.permissions))

    def filter_by_record(self, rows: QuerySet[Alert], reading: Reading) -> QuerySet[Alert]:
        return rows.filter(scope=f"{CENTRE_SCOPE_PREFIX}{reading.record.pk}")

    def get_current_filter(self) -> Q:
        return Q(cause="")

    def describe(self, row: Alert, reading: Reading) -> Sentence:
        text = format_html(
            "{} {} : {}", link_to_record(row, "Baisse d’activité des RCP"), row.period, row.gap
        )
        if row.cause:
            return Sentence(text, status=status_tag(row.get_cause_display(), Tone.NEUTRAL))
        return Sentence(text, status=status_tag("À expliquer", Tone.WARNING))


@register
class BoardActivity(Involvement[MeetingCount]):
    """The counted meetings. They would fill a thread, so only the yearly statement tells them."""

    code = "board_activity"
    label = "Séances de RCP"
    noun = "une séance de RCP comptée"
    model = MeetingCount
    permissions = ("observatory.view_extract",)
    topic = Topic.CARE
    organisation = ("board__organisation",)
    related = ("board__organisation",)
    unaffected_by = ALL_EVENTS
    qualifiers = (DateRange("day", "Date", "on"),)
    applies_to_sites = False

    def get_rows(self) -> QuerySet[MeetingCount]:
        return MeetingCount.objects.filter(replaced_by=None)

    def describe(self, row: MeetingCount, reading: Reading) -> Sentence:
        return Sentence(str(row))

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        from observatory import year_facts

        return year_facts.get_board_facts(year)


@register
class Submissions(RequestInvolvement[Submission]):
    kind_class = FiguresRequest
    code = "submission"
    label = "Données à transmettre ou à valider"
    noun = "des données demandées par l’observatoire"
    current_words = "à remplir ou à valider"
    past_values = {"state": [Submission.State.VALIDATED]}
    topic = Topic.CARE
    position = 55
    own_outcomes = {EventKind.ABSORPTION: [AskAbsorber(), KeepSubmission(), WithdrawSubmission()]}
    qualifiers = (
        Records("collection", "Collecte", "collection", lambda _: Collection.objects.all()),
        Choices("state", "État", "state", Submission.State.choices),
    )

    def get_rows(self) -> QuerySet[Submission]:
        return super().get_rows().filter(withdrawn_on=None)

    def get_current_filter(self) -> Q:
        return super().get_current_filter() | Q(state=Submission.State.SUBMITTED)

    def summarise(self, rows: Sequence[Submission], reading: Reading) -> list[str]:
        items = []
        for row in rows:
            page = row if row.answered_at else row.collection
            collection = link_if_allowed(page.get_backoffice_url(), str(row.collection))
            text = format_html("{} : {}", collection, row.get_state_display().lower())
            items.append(add_parties(text, reading, row.organisation))
        return items

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        from observatory import year_facts

        return year_facts.get_submission_steps(year)


@register
class IndicatorValues(Involvement[IndicatorValue]):
    """A record shows the values of the last year for which the organisation has any."""

    code = "indicator_value"
    label = "Derniers indicateurs"
    noun = "une valeur d’indicateur"
    current_words = "pour sa dernière année connue"
    model = IndicatorValue
    permissions = ("observatory.view_indicator",)
    topic = Topic.CARE
    organisation = ("organisation",)
    position = 80
    related = ("indicator", "organisation")
    unaffected_by = ALL_EVENTS
    qualifiers = (
        Records("indicator", "Indicateur", "indicator", lambda _: Indicator.objects.all()),
        YearRange("year", "Année", "year"),
    )

    def get_rows(self) -> QuerySet[IndicatorValue]:
        return IndicatorValue.objects.current().exclude(status=IndicatorValue.Status.WITHDRAWN)

    def get_current_filter(self) -> Q:
        later = self.get_rows().filter(organisation=OuterRef("organisation"), year__gt=OuterRef("year"))
        return Q(~Exists(later))

    def describe(self, row: IndicatorValue, reading: Reading) -> Sentence:
        period = f"{row.get_quarter_display()} {row.year}" if row.quarter else row.year
        status = row.get_status_display().lower()
        value = format_value(row.value, row.indicator.unit) if row.value else status
        if row.status == IndicatorValue.Status.PROVISIONAL:
            value = f"{value} ({status})"
        text = format_html("{}, {} : {}", link_to_record(row.indicator), period, value)
        return Sentence(add_parties(text, reading, row.organisation))


@register
class EditionsDelivered(Involvement[EditionDelivery]):
    code = "edition_delivery"
    label = "Rapports reçus"
    noun = "un rapport reçu"
    model = EditionDelivery
    permissions = ("observatory.view_edition",)
    topic = Topic.EMAILS
    organisation = ("organisation",)
    start = "delivered_on"
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[EditionDelivery]:
        return EditionDelivery.objects.filter(delivered_on__isnull=False)

    def prepare(self, rows: QuerySet[EditionDelivery], reading: Reading) -> QuerySet[EditionDelivery]:
        return rows.select_related("edition", "organisation").defer("edition__content")

    def describe(self, row: EditionDelivery, reading: Reading) -> Sentence:
        recipient = f" à {row.address}" if row.address else ""  # An erasure empties the address.
        text = format_html("Remise de « {} »{}", row.edition, recipient)
        return Sentence(add_parties(text, reading, row.organisation))


@register
class LessonActions(Involvement[Lesson]):
    code = "lesson"
    label = "Actions des retours d’expérience"
    noun = "une action d’un retour d’expérience"
    model = Lesson
    permissions = ("observatory.view_lesson",)
    person = ("responsible",)
    start = "noted_on"
    line = Line.OPEN
    #: An action must have somebody responsible, so it is a task until a successor is named.
    outcomes = dict.fromkeys(DEPARTURES, [PassTask(permission="observatory.change_lesson")])
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def get_current_filter(self) -> Q:
        return Q(done_on=None)

    def describe(self, row: Lesson, reading: Reading) -> Sentence:
        text = format_html("Responsable de l’action « {} »", link_to_record(row))
        details = [f"Pour le {french_date(row.due_on)}"] if row.due_on and not row.done_on else []
        return Sentence(text, details, status_tag(row.status_display, get_task_tone(row)))

    def summarise(self, rows: Sequence[Lesson], reading: Reading) -> list[str]:
        return [format_html("Action en retard : {}", link_to_record(row)) for row in rows if row.is_overdue]
