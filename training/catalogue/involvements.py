"""Trainers and their talks, training providers, and the needs that members express."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.html import format_html
from django.utils.text import capfirst

from association.involvements.asking import Asking, Link, Period
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, Change, EventKind
from association.involvements.outcomes import TransferField
from association.involvements.qualifiers import Choices, DateRange, Records, Text
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from cms.backoffice.display import link_to_record, status_tag
from cms.core.french import french_date
from cms.site.pages.models import Theme
from training.catalogue.event_access import MANAGE_EVENTS, filter_allowed
from training.catalogue.models import (
    CourseSession,
    CourseTrainer,
    SessionSlot,
    Trainer,
    TrainingNeed,
    TrainingProvider,
)
from training.catalogue.outcomes import (
    CheckQualifications,
    KeepProvider,
    KeepTalk,
    PassTalk,
    RetireTrainer,
    WithdrawTalk,
)
from training.catalogue.qualifiers import (
    build_course_qualifier,
    build_kind_qualifier,
    build_session_qualifier,
)
from training.catalogue.tones import get_need_tone

if TYPE_CHECKING:
    from association.people.models import User


@register
class Talks(Involvement[CourseSession]):
    code = "talk"
    label = "Interventions"
    noun = "une intervention dans une formation ou un événement"
    current_words = "à venir"
    qualifiers = (
        build_course_qualifier("course"),
        build_session_qualifier("pk"),
        build_kind_qualifier("course__kind"),
    )
    model = CourseSession
    permissions = ("catalogue.view_coursesession", MANAGE_EVENTS)
    topic = Topic.TRAINING
    person = ("slots__trainers__person", "course__team__trainer__person")
    start = "starts_at"
    line = Line.OPEN
    position = 59
    related = ("course",)
    outcomes = {
        EventKind.RETIREMENT: (WithdrawTalk(), PassTalk(), KeepTalk()),
        EventKind.DEATH: (WithdrawTalk(), PassTalk()),
    }
    unaffected_by = ALL_EVENTS - DEPARTURES

    def get_rows(self) -> QuerySet[CourseSession]:
        return CourseSession.objects.not_cancelled()

    def filter_readable(self, rows: QuerySet[CourseSession], user: User) -> QuerySet[CourseSession]:
        return filter_allowed(rows, user, "view")

    def filter_by_record(self, rows: QuerySet[CourseSession], reading: Reading) -> QuerySet[CourseSession]:
        """A half-day is given by the trainers that it names or, if it names none, by the course's team."""
        courses = CourseTrainer.objects.teaching().filter(trainer__person=reading.record).values("course")
        by_default = Q(trainers=None, session__course__in=courses)
        slots = SessionSlot.objects.filter(Q(trainers__person=reading.record) | by_default)
        return rows.filter(pk__in=slots.values("session"))

    def get_current_filter(self) -> Q:
        return Q(ends_at__gt=timezone.now())

    def get_held_filter(self, change: Change) -> Q:
        return self.get_current_filter() & Q(ends_at__date__gte=change.on)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        rows = self.filter_by_period(self.filter_readable(self.get_rows(), asking.user), period, asking)
        has_open_slot = Exists(SessionSlot.objects.filter(session=OuterRef("pk"), trainers=None))
        by_team = rows.filter(has_open_slot).annotate(speaker_id=F("course__team__trainer__person"))
        by_team = by_team.alias(member_id=F("course__team__pk"))
        return [
            Link(rows, "slots__trainers__person"),
            Link(by_team.filter(member_id__in=CourseTrainer.objects.teaching().values("pk")), "speaker_id"),
        ]

    def describe(self, row: CourseSession, reading: Reading) -> Sentence:
        text = format_html("Intervention dans « {} »", link_to_record(row, str(row.course)))
        return Sentence(text, [] if row.has_ended() else [capfirst(row.when)])

    def summarise(self, rows: Sequence[CourseSession], reading: Reading) -> list[str]:
        return [format_html("Intervention : {}", link_to_record(row)) for row in rows]


@register
class Trainers(Involvement[Trainer]):
    code = "trainer"
    label = "Équipes pédagogiques"
    noun = "une fiche d’intervenant"
    current_words = "active"
    qualifiers = (build_course_qualifier("courses__course"),)
    model = Trainer
    permissions = ("catalogue.view_trainer",)
    topic = Topic.TRAINING
    person = ("person",)
    position = 70
    prefetched = ("courses__course",)
    outcomes = {
        **dict.fromkeys(MOVES | {EventKind.FUNCTION}, (CheckQualifications(),)),
        **dict.fromkeys(DEPARTURES, (RetireTrainer(),)),
    }
    unaffected_by = ALL_EVENTS - MOVES - DEPARTURES - {EventKind.FUNCTION}

    def get_current_filter(self) -> Q:
        return Q(in_use=True)

    def describe(self, row: Trainer, reading: Reading) -> Sentence:
        roles = [
            format_html("{} : {}", member.get_role_display(), link_to_record(member.course))
            for member in row.courses.all()
        ]
        return Sentence(
            format_html("{} : {}", link_to_record(row, "Fiche d’intervenant"), row.qualifications), roles
        )


@register
class Providers(Involvement[TrainingProvider]):
    code = "training_provider"
    label = "Organismes de formation"
    noun = "une fiche d’organisme de formation"
    qualifiers = (DateRange("qualiopi", "Fin de la certification Qualiopi", "qualiopi_until"),)
    can_be_current = False
    model = TrainingProvider
    permissions = ("catalogue.view_trainingprovider",)
    topic = Topic.TRAINING
    organisation = ("organisation",)
    position = 70
    related = ("organisation",)
    outcomes = dict.fromkeys((EventKind.RENAMING, EventKind.ABSORPTION), (KeepProvider(),))
    unaffected_by = ALL_EVENTS - {EventKind.RENAMING, EventKind.ABSORPTION}

    def get_current_filter(self) -> Q:
        return Q(organisation__isnull=False)

    def describe(self, row: TrainingProvider, reading: Reading) -> Sentence:
        text = add_parties(link_to_record(row, "Organisme de formation"), reading, row.organisation)
        details = [f"Qualiopi jusqu’au {french_date(row.qualiopi_until)}"] if row.qualiopi_until else []
        return Sentence(text, details)


@register
class Needs(Involvement[TrainingNeed]):
    code = "training_need"
    label = "Besoins de formation"
    noun = "un besoin de formation"
    current_words = "à traiter"
    past_values = {"state": [TrainingNeed.State.MET, TrainingNeed.State.DECLINED]}
    qualifiers = (
        Choices("state", "Statut", "state", TrainingNeed.State.choices),
        Records("theme", "Thème", "theme", lambda asking: Theme.objects.all()),
        Text("subject", "Besoin", "subject"),
    )
    model = TrainingNeed
    permissions = ("catalogue.view_trainingneed",)
    topic = Topic.TRAINING
    person = ("person",)
    organisation = ("organisation",)
    start = "received_on"
    position = 65
    related = ("person", "organisation")
    outcomes = {EventKind.ABSORPTION: (TransferField("organisation"),)}
    unaffected_by = ALL_EVENTS - {EventKind.ABSORPTION}

    def get_current_filter(self) -> Q:
        return Q(state__in=(TrainingNeed.State.NEW, TrainingNeed.State.PLANNED))

    def describe(self, row: TrainingNeed, reading: Reading) -> Sentence:
        text = format_html("Besoin de formation : {}", link_to_record(row))
        status = status_tag(row.get_state_display(), get_need_tone(row))
        return Sentence(add_parties(text, reading, row.person, row.organisation), status=status)
