"""Figures on the shared cancer record (DCC), the directory of care services and the clinical trials."""

from __future__ import annotations

from collections import Counter

from association.organisations.models import TumourSite
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.models import CareService, DccDeployment, Trial
from cms.core.dated import today
from cms.core.french import format_count, french_date
from observatory.indicators.models import IndicatorValue, OpenTrialCount
from observatory.indicators.sources.results import ReportTable
from observatory.indicators.sources.year import ReportingYear

OPEN_TRIALS_CODE = "essais.ouverts"


def _is_recent(year: ReportingYear) -> bool:
    """Tell whether a list without history may stand for a year: this one, or the one being reported on."""
    return year.number >= today().year - 1


def _get_deployments(year: ReportingYear) -> list[DccDeployment]:
    """Return the facilities that use the DCC or are being trained, leaving out those that started later."""
    if not _is_recent(year):
        return []
    deployments = DccDeployment.objects.exclude(in_use_on__gt=year.day)
    deployments = deployments.exclude(organisation__closed_on__lte=year.day)
    return list(deployments.filter(stage__in=(DccDeployment.Stage.IN_USE, DccDeployment.Stage.TRAINING)))


def count_dcc_facilities(year: ReportingYear) -> int | None:
    stages = [deployment.stage for deployment in year.cached(_get_deployments)]
    return stages.count(DccDeployment.Stage.IN_USE) if stages else None


def count_dcc_accounts(year: ReportingYear) -> int | None:
    return sum(deployment.accounts for deployment in year.cached(_get_deployments)) or None


def count_dcc_trainees(year: ReportingYear) -> int | None:
    return sum(deployment.trained_count for deployment in year.cached(_get_deployments)) or None


def get_dcc_tables(year: ReportingYear) -> list[ReportTable]:
    started = DccDeployment.objects.filter(stage=DccDeployment.Stage.IN_USE, in_use_on__range=year.period)
    rows = [
        (str(deployment.organisation), french_date(deployment.in_use_on, "j F"))
        for deployment in started.select_related("organisation").order_by("in_use_on", "pk")
    ]
    return [
        ReportTable("Les mises en service de l’année", ["Établissement", "Date"], rows, display="named_items")
    ]


def _count_services_by_kind(year: ReportingYear) -> Counter[str]:
    services = CareService.objects.validated().running(year.day).filter(opened_on__lte=year.day)
    return Counter(services.order_by("kind").values_list("kind", flat=True))


def count_care_services(year: ReportingYear) -> int | None:
    return year.cached(_count_services_by_kind).total() or None


def explain_empty_directory(year: ReportingYear) -> str:
    return (
        f"L’annuaire est compté au {french_date(year.day)}, et n’avait alors aucune fiche validée et "
        "ouverte. Celles qui ont été enregistrées depuis ne comptent pas."
    )


def get_care_service_tables(year: ReportingYear) -> list[ReportTable]:
    counts = year.cached(_count_services_by_kind).most_common()
    rows = [(SERVICE_KINDS_BY_CODE[kind].label, count) for kind, count in counts]
    return [ReportTable("Services recensés, par annuaire", ["Annuaire", "Services"], rows, display="bars")]


def count_open_trials(year: ReportingYear) -> int | None:
    """Count the published trials that recruit in the region today. It is unknown until one is published."""
    published = Trial.objects.public()
    if not (_is_recent(year) and published.exists()):
        return None
    return published.recruiting().count()


def _counts_todays_trials(year: ReportingYear) -> bool:
    """Tell whether today's trials stand for a year. A past one that has its own number does without them."""
    if not year.is_over:
        return True
    recorded = IndicatorValue.objects.current().filter(
        indicator__code=OPEN_TRIALS_CODE, year=year.number, organisation=None
    )
    return _is_recent(year) and not recorded.exclude(status=IndicatorValue.Status.WITHDRAWN).exists()


def count_open_trials_by_site() -> dict[TumourSite, int]:
    links = Trial.tumour_sites.through.objects.filter(trial__in=Trial.objects.public().recruiting())
    return Counter(link.tumoursite for link in links.select_related("tumoursite"))


def get_trial_warnings(year: ReportingYear) -> list[str]:
    """Say which of the published trials are counted from old data."""
    if not year.cached(_counts_todays_trials):
        return []
    warnings = []
    if count := Trial.objects.to_read_again().count():
        warnings.append(f"Les données du registre ont plus d’un mois pour {format_count(count, 'essai')}.")
    if count := Trial.objects.to_check().count():
        warnings.append(
            f"{format_count(count, 'essai')} à revérifier : le dernier contrôle a plus de six mois."
        )
    return warnings


def get_trial_tables(year: ReportingYear) -> list[ReportTable]:
    if year.cached(_counts_todays_trials):
        counts = count_open_trials_by_site()
        when = "À la date du calcul"
    else:
        stored = OpenTrialCount.objects.filter(year=year.number).select_related("site")
        counts = {row.site: row.count for row in stored}
        when = f"À la fin de {year.number}"
    sites = sorted(counts, key=lambda site: (-counts[site], site.label))
    rows = [(site.label, format_count(counts[site], "essai")) for site in sites]
    return [
        ReportTable(
            "Essais ouverts, par localisation",
            ["Localisation", "Essais"],
            rows,
            display="named_items",
            note=f"{when}. Un essai peut concerner plusieurs localisations.",
        )
    ]
