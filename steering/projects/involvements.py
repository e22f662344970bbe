"""The projects that a person leads or works for, and those of which an organisation is a partner."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Case, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce
from django.utils.html import format_html

from association.involvements.asking import Asking, Period
from association.involvements.events import ALL_EVENTS, DEPARTURES, EventKind
from association.involvements.outcomes import PassField
from association.involvements.qualifiers import Records
from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from association.involvements.sentences import add_parties, shorten
from association.people.task_outcomes import PassTask
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.dated import ends_after_q, today
from cms.core.french import french_date
from steering.projects.models import Partner, Phase, Project, Step
from steering.projects.outcomes import KeepPartner, TransferPartner

VIEW_PERMISSIONS = ("steering.view_project",)
CHANGE_PERMISSION = "steering.change_project"


def _get_start(project: str) -> Subquery:
    """Return the day of the first phase of the project at this lookup."""
    return Subquery(Phase.objects.filter(project=OuterRef(project)).values("on")[:1])


def _get_reached_phases(project: str) -> QuerySet[Phase]:
    return Phase.objects.filter(project=OuterRef(project), on__lte=today()).order_by("-on", "-pk")


def _get_end(project: str) -> Subquery:
    """Return the day on which the project at this lookup was ended or dropped, or NULL if it goes on."""
    ended_on = Case(When(name__in=Phase.FINAL_PHASES, then="on"))
    return Subquery(_get_reached_phases(project).values(ended_on=ended_on)[:1])


class ProjectInvolvement(Involvement):
    """A part in a whole project, which lasts as long as the project does."""

    permissions = VIEW_PERMISSIONS
    start = "begun_on"
    #: The lookup from a row to its project.
    project: str

    def get_rows(self) -> QuerySet:
        rows = super().get_rows().alias(ended_on=_get_end(self.project))
        return rows.annotate(begun_on=_get_start(self.project))

    def get_current_filter(self) -> Q:
        return Q(ended_on__isnull=True)

    def filter_by_period(self, rows: QuerySet, period: Period, asking: Asking) -> QuerySet:
        first_day, last_day = period.get_bounds(asking.day)
        rows = rows.filter(Q(begun_on__lte=last_day) | Q(begun_on__isnull=True))
        return rows.filter(ends_after_q(first_day, "ended_on")) if first_day else rows

    def prepare(self, rows: QuerySet, reading: Reading) -> QuerySet:
        phase = Subquery(_get_reached_phases(self.project).values("name")[:1])
        return super().prepare(rows, reading).annotate(phase=phase)


def _format_phase(phase: str | None) -> str:
    if not phase:
        return ""
    return status_tag(Phase.Name(phase).label, Tone.NEUTRAL if phase in Phase.FINAL_PHASES else Tone.INFO)


def _name_project(project: Project) -> str:
    return format_html("{} « {} »", project.get_kind_display(), link_to_record(project))


@register
class ProjectsLed(ProjectInvolvement):
    code = "project"
    label = "Projets conduits"
    noun = "un projet conduit"
    model = Project
    person = ("lead",)
    project = "pk"
    outcomes = dict.fromkeys(DEPARTURES, [PassField("lead", permission=CHANGE_PERMISSION)])
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Records("project", "Projet", "pk", lambda _: Project.objects.all()),)

    def describe(self, row: Project, reading: Reading) -> Sentence:
        return Sentence(format_html("{} : responsable", _name_project(row)), status=_format_phase(row.phase))


@register
class Partnerships(ProjectInvolvement):
    code = "project_partner"
    label = "Projets en partenariat"
    noun = "un projet en partenariat"
    model = Partner
    organisation = ("organisation",)
    project = "project"
    related = ("project", "organisation")
    outcomes = {
        EventKind.ABSORPTION: [TransferPartner("organisation", permission=CHANGE_PERMISSION), KeepPartner()]
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Records("project", "Projet", "project", lambda _: Project.objects.all()),)

    def describe(self, row: Any, reading: Reading) -> Sentence:
        text: str = format_html("{} : partenaire", _name_project(row.project))
        text = add_parties(text, reading, row.organisation)
        details = [row.contribution] if row.contribution else []
        return Sentence(text, details=details, status=_format_phase(row.phase))


@register
class Steps(Involvement[Step]):
    """The steps entrusted to a person. One enters the thread when it is done, or when its project is over."""

    code = "project_step"
    label = "Relectures et tâches de projets"
    noun = "une tâche de projet"
    model = Step
    permissions = VIEW_PERMISSIONS
    person = ("responsible",)
    start = "closed_on"
    line = Line.OPEN
    position = 57
    related = ("project",)
    outcomes = dict.fromkeys(DEPARTURES, [PassTask(permission=CHANGE_PERMISSION)])
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Records("project", "Projet", "project", lambda _: Project.objects.all()),)

    def get_rows(self) -> QuerySet[Step]:
        return Step.objects.annotate(closed_on=Coalesce("done_on", _get_end("project")))

    def get_current_filter(self) -> Q:
        return Q(closed_on__isnull=True)

    def describe(self, row: Any, reading: Reading) -> Sentence:
        from steering.projects.backoffice import format_step_status

        is_abandoned = row.closed_on and not row.done_on
        return Sentence(
            format_html("{} : {}", _name_project(row.project), row.title),
            details=[f"Pour le {french_date(row.due_on)}"] if row.due_on else [],
            status=status_tag("Sans suite", Tone.NEUTRAL) if is_abandoned else format_step_status(row),
        )

    def summarise(self, rows: Sequence[Step], reading: Reading) -> list[str]:
        items = []
        for row in sorted(rows, key=lambda row: not row.is_overdue):
            items.append(link_to_record(row.project, f"{row.status_display} : {shorten(row.title)}"))
        return items
