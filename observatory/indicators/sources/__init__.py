"""The registry of computed indicators: INDICATOR_SOURCES maps an indicator code to its functions.

Their labels and definitions are in reference/indicators.csv.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import MAXYEAR
from functools import partial

from django.db.models import Min, Value
from django.db.models.functions import ExtractYear

from association.governance.models import Meeting
from association.groups.models import GroupMeeting, GroupRole
from association.membership.models import Membership, Signature
from association.organisations.models import Partnership
from cms.site.pages.models import NewsPage
from knowledge.models import GuidelineFeedback, GuidelineVersion
from newsletter.sending.models import Campaign
from observatory.audits.models import PracticeAudit
from observatory.indicators.models import Topic
from observatory.indicators.sources import association_life, boards, care_offer, network_output
from observatory.indicators.sources.results import ReportTable
from observatory.indicators.sources.year import ReportingYear
from observatory.sentinels.models import Cycle
from training.catalogue.models import CourseSession


@dataclass(frozen=True)
class IndicatorSource:
    """The functions that compute an indicator. Each takes a Year.

    Attributes:
        read: Returns a number, a Ratio, or None if the value is unknown.
        screen: The name of the URL where the figure can be checked.
        by_centre: Returns the value of each 3C, by id.
        coverage: Returns the Coverage of the figure.
        is_dated: Whether `read` can stop on any day (Year.until). If not, an unfinished year is not compared.
        compare: Takes two Years and returns a Comparison of what they have in common, or None.
        counted_in: The code of the indicator that counts the meetings which this figure comes from.
        is_stored: Whether the worker computes it ahead. It must not if it is typed on a page that shows it.
        explain: Says in French why `read` returns None, where the definition does not tell.
    """

    read: Callable
    screen: str
    by_centre: Callable | None = None
    coverage: Callable | None = None
    is_dated: bool = True
    compare: Callable | None = None
    counted_in: str = ""
    is_stored: bool = True
    explain: Callable[[ReportingYear], str] | None = None


def _meeting_source(name: str) -> IndicatorSource:
    return IndicatorSource(
        boards.make_region_reader(name),
        "observatory_activity",
        partial(boards.get_grouped_totals, name=name),
        boards.get_coverage,
        compare=partial(boards.compare_fortnights, name),
        explain=partial(boards.explain_missing_total, name),
    )


def _traffic_source(measure: str) -> IndicatorSource:
    coverage = partial(network_output.get_traffic_coverage, measure)
    return IndicatorSource(
        partial(network_output.count_traffic, measure), "traffic_report", coverage=coverage, is_dated=False
    )


INDICATOR_SOURCES = {
    "membres.nombre": IndicatorSource(association_life.count_members, "members_by_territory"),
    "membres.arrivees": IndicatorSource(association_life.count_new_members, "members_by_territory"),
    "membres.departs": IndicatorSource(association_life.count_departed_members, "members_by_territory"),
    "membres.signatures": IndicatorSource(association_life.count_signatures, "organisation:index"),
    "membres.cotisations": IndicatorSource(association_life.get_dues_paid_ratio, "due:index", is_dated=False),
    "instances.seances": IndicatorSource(association_life.count_held_meetings, "meeting:index"),
    "instances.quorum": IndicatorSource(
        association_life.get_quorum_ratio, "meeting:index", counted_in="instances.seances"
    ),
    "instances.presence": IndicatorSource(
        association_life.get_attendance_ratio, "meeting:index", counted_in="instances.seances"
    ),
    "instances.resolutions": IndicatorSource(
        association_life.count_resolutions, "resolution:index", counted_in="instances.seances"
    ),
    "equipe.partenaires": IndicatorSource(association_life.count_partners, "partnership:index"),
    "groupes.nombre": IndicatorSource(association_life.count_groups, "group:index"),
    "groupes.participants": IndicatorSource(association_life.count_group_participants, "group:index"),
    "groupes.animateurs": IndicatorSource(association_life.count_group_leads, "grouprole:index"),
    "groupes.reunions": IndicatorSource(association_life.count_group_meetings, "groupmeeting:index"),
    "groupes.presence": IndicatorSource(
        association_life.get_group_attendance_ratio, "groupmeeting:index", counted_in="groupes.reunions"
    ),
    "rcp.nombre": IndicatorSource(
        boards.count_boards, "tumorboard:index", explain=care_offer.explain_empty_directory
    ),
    "rcp.informatisees": IndicatorSource(
        boards.get_computerised_ratio,
        "care_gaps",
        is_dated=False,
        explain=boards.explain_missing_computerised_ratio,
    ),
    "rcp.seances": _meeting_source("meetings"),
    "rcp.dossiers": _meeting_source("cases"),
    "rcp.premieres": _meeting_source("first"),
    "rcp.par_seance": _meeting_source("a_meeting"),
    "rcp.medecins": _meeting_source("physicians"),
    "rcp.quorum": _meeting_source("quorum"),
    "rcp.enregistres": _meeting_source("recorded"),
    "rcp.exhaustivite": IndicatorSource(
        boards.get_exhaustiveness_ratio,
        "observatory_activity",
        coverage=boards.get_coverage,
        is_dated=False,
        explain=boards.explain_missing_exhaustiveness,
    ),
    "dcc.etablissements": IndicatorSource(
        care_offer.count_dcc_facilities, "dccdeployment:index", is_dated=False
    ),
    "dcc.comptes": IndicatorSource(care_offer.count_dcc_accounts, "dccdeployment:index", is_dated=False),
    "dcc.formes": IndicatorSource(care_offer.count_dcc_trainees, "dccdeployment:index", is_dated=False),
    "annuaires.services": IndicatorSource(
        care_offer.count_care_services, "careservice:index", explain=care_offer.explain_empty_directory
    ),
    "referentiels.publies": IndicatorSource(network_output.count_guidelines, "guideline:index"),
    "referentiels.valides": IndicatorSource(network_output.count_validated_guidelines, "guideline:index"),
    "referentiels.en_retard": IndicatorSource(network_output.count_overdue_guidelines, "guideline:index"),
    "referentiels.avis": IndicatorSource(network_output.count_guideline_feedback, "guideline:index"),
    "audits.nombre": IndicatorSource(network_output.count_audits, "practiceaudit:index"),
    "audits.conformite": IndicatorSource(network_output.get_adherence_ratio, "practiceaudit:index"),
    "essais.ouverts": IndicatorSource(care_offer.count_open_trials, "trial:index", is_dated=False),
    "sentinelles.reponses": IndicatorSource(network_output.get_sentinel_response_ratio, "cycle:index"),
    "sentinelles.difficultes": IndicatorSource(network_output.count_difficulties, "difficulty:index"),
    "site.visites": _traffic_source("visits"),
    "site.telechargements": _traffic_source("downloads"),
    "site.actualites": IndicatorSource(network_output.count_news, "editorial_follow_up"),
    "site.medicaments": IndicatorSource(
        network_output.count_drug_sheets, "knowledge_drug_sheets_by_year", is_dated=False
    ),
    "lettres.numeros": IndicatorSource(network_output.count_newsletter_issues, "newsletter_results"),
    "formations.sessions": IndicatorSource(network_output.count_course_sessions, "coursesession:index"),
    "formations.apprenants": IndicatorSource(
        network_output.count_learners,
        "training_yearly",
        coverage=network_output.get_training_coverage,
        is_dated=False,
    ),
    "formations.heures": IndicatorSource(
        network_output.sum_training_hours,
        "training_yearly",
        coverage=network_output.get_training_coverage,
        is_dated=False,
    ),
    "formations.utilite": IndicatorSource(network_output.get_usefulness_ratio, "training_results"),
    "formations.entreprises": IndicatorSource(
        network_output.get_industry_funding_ratio, "training_independence", is_dated=False
    ),
    "finances.produits": IndicatorSource(
        network_output.get_income, "report:index", is_dated=False, is_stored=False
    ),
    "finances.charges": IndicatorSource(
        network_output.get_spending, "report:index", is_dated=False, is_stored=False
    ),
}

#: These indicators reflect the state on the day they are read, so they are recorded at the end of each year.
SNAPSHOT_CODES = (
    "rcp.informatisees",
    "dcc.etablissements",
    "dcc.comptes",
    "dcc.formes",
    "essais.ouverts",
    "referentiels.publies",
    "referentiels.en_retard",
    "site.medicaments",
)

#: The register behind the indicators that have a code or a prefix, as (model, date field).
REGISTERS = {
    "membres": (Membership, "active_from"),
    "membres.signatures": (Signature, "signed_on"),
    "instances": (Meeting, "starts_at"),
    "equipe": (Partnership, "start_on"),
    "groupes": (GroupRole, "start_on"),
    "groupes.reunions": (GroupMeeting, "starts_at"),
    "referentiels": (GuidelineVersion, "validated_on"),
    "referentiels.avis": (GuidelineFeedback, "received_at"),
    "audits": (PracticeAudit, "ended_on"),
    "sentinelles": (Cycle, "opened_on"),
    "site.actualites": (NewsPage, "published_on"),
    "lettres": (Campaign, "approved_at"),
    "formations": (CourseSession, "starts_at"),
}


def _get_first_register_years(year: ReportingYear) -> dict[str, int]:
    """Map each key of REGISTERS to the year of its oldest record, or to MAXYEAR if it has none."""
    first, *others = (
        model.objects.order_by().values_list(Value(key)).annotate(first_year=Min(ExtractYear(field)))
        for key, (model, field) in REGISTERS.items()
    )
    return {key: first_year or MAXYEAR for key, first_year in first.union(*others, all=True).order_by()}


def get_first_recorded_year(code: str, year: ReportingYear) -> int:
    """Return the year in which an indicator's register began, or 0. An earlier count is unknown, not zero."""
    first_years = year.cached(_get_first_register_years)
    return first_years.get(code) or first_years.get(code.partition(".")[0], 0)


#: For each report chapter, the functions that build its tables. The steering app adds its projects.
CHAPTER_TABLES: dict[str, list[Callable[[ReportingYear], list[ReportTable]]]] = {
    Topic.NETWORK: [association_life.get_member_tables],
    Topic.BODIES: [association_life.get_governing_body_tables],
    Topic.TEAM: [association_life.get_partner_tables],
    Topic.GROUPS: [association_life.get_group_tables],
    Topic.ORGANISATION: [boards.get_board_tables],
    Topic.SHARED_RECORD: [care_offer.get_dcc_tables],
    Topic.DIRECTORIES: [care_offer.get_care_service_tables],
    Topic.QUALITY: [network_output.get_quality_tables],
    Topic.EXPERTISE: [network_output.get_publication_tables, network_output.get_sentinel_tables],
    Topic.TRIALS: [care_offer.get_trial_tables],
    Topic.INFORMATION: [network_output.get_course_tables],
    Topic.INDEPENDENCE: [network_output.get_funder_tables],
    Topic.FINANCES: [network_output.get_finance_tables],
    Topic.OUTLOOK: [network_output.get_planned_review_tables],
}
