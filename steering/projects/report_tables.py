"""The projects named in the activity report. It is public, so only those shown on the site are."""

from cms.core.french import euros, french_date
from observatory.indicators.models import Topic
from observatory.indicators.sources import CHAPTER_TABLES
from observatory.indicators.sources.results import ReportTable
from observatory.indicators.sources.year import ReportingYear
from steering.projects.models import Phase, Project, Step


def _get_projects_under_way(year: int) -> list[tuple[Project, Phase]]:
    """Return the projects under way at some point of a year, each with its last phase by the end of it."""
    phases = Phase.objects.filter(project__public=True, on__year__lte=year).select_related("project")
    last_phases = {phase.project: phase for phase in phases}
    return [
        (project, phase)
        for project, phase in last_phases.items()
        if phase.name not in Phase.FINAL_PHASES or phase.on.year == year
    ]


def _describe_step(step: Step, year: int) -> str:
    if step.done_on and step.done_on.year <= year:
        status = f"fait en {french_date(step.done_on, 'F Y')}."
    else:
        status = "à faire."
    sentence = f"{step.title} : {status}"
    return f"{sentence} {step.outcome}" if step.outcome else sentence


def _describe_project(project: Project, phase: Phase, year: int) -> list[tuple[str, str]]:
    """Return what a project's public page says as (heading, text), with its steps at the end of a year."""
    steps = [_describe_step(step, year) for step in project.steps.all()]
    facts = {
        "Objet": project.summary,
        "Résultats": project.results or "Pas encore de résultat.",
        "Phase": f"{phase}, depuis {french_date(phase.on, 'F Y')}",
        project.steps_heading: "\n".join(steps),
        "Méthode": project.method,
        "Partenaires": "\n".join(
            filter(None, [project.evaluator, *map(str, project.partners.select_related("organisation"))])
        ),
        "Financement": "\n".join(f"{grant.funder} : {euros(grant.amount)}" for grant in project.funding()),
    }
    return [(heading, text) for heading, text in facts.items() if text]


def get_project_tables(year: ReportingYear) -> list[ReportTable]:
    return [
        ReportTable(project.title, [], _describe_project(project, phase, year.number), display="facts")
        for project, phase in _get_projects_under_way(year.number)
    ]


def _describe_next_phase(phase: Phase, year: int) -> str:
    if phase.on.year <= year:
        return ""
    if phase.name in Phase.FINAL_PHASES:
        return f"fin prévue en {french_date(phase.on, 'F Y')}"
    return f"prochaine étape : {str(phase).lower()}"


def get_planned_project_tables(year: ReportingYear) -> list[ReportTable]:
    rows = [
        (project.title, _describe_next_phase(phase, year.number))
        for project, phase in _get_projects_under_way(year.number + 1)
    ]
    return [ReportTable(f"Projets de {year.number + 1}", ["Projet", "Phase"], rows, display="named_items")]


CHAPTER_TABLES[Topic.EXPERTISE].insert(0, get_project_tables)
CHAPTER_TABLES[Topic.OUTLOOK].insert(0, get_planned_project_tables)
