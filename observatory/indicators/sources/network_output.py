"""Figures on guidelines, audits, sentinel surveys, the website, training and finances."""

from __future__ import annotations

from collections import Counter
from datetime import date
from decimal import Decimal

from django.db.models import Count, QuerySet, Sum
from django.utils import timezone
from django.utils.text import capfirst

from cms.core.french import format_count, french_date
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import NewsPage
from cms.site.traffic.yearly_figures import get_yearly_series
from knowledge.drugs.backoffice.drug_sheets_by_year import count_drug_sheets_by_year as drug_sheets_by_year
from knowledge.guidelines.rules import is_overdue
from knowledge.models import GuidelineFeedback, GuidelinePage, GuidelineVersion, Resource
from newsletter.sending.models import Campaign
from observatory.audits.models import PracticeAudit, PracticeMeasure
from observatory.indicators.rules import MIN_PERCENT_BASE, Coverage, Unit, format_indicator_value
from observatory.indicators.small_counts import MIN_PUBLISHED_PATIENTS
from observatory.indicators.sources.results import Ratio, ReportTable
from observatory.indicators.sources.year import ReportingYear
from observatory.reports.models import FinanceLine
from observatory.sentinels.models import Answer, Difficulty
from training.catalogue.models import Course, CourseSession
from training.charter import register
from training.quality.yearly_figures import get_incomplete_sessions, get_trainee_rows
from training.registration.models import FeedbackAnswer
from training.registration.models.feedback import QuestionnaireStage


def _get_review_dates(year: ReportingYear) -> dict[tuple[int, str, date | None], date]:
    """Map (id, title, day of a later withdrawal) of each guideline then online to its review date."""
    versions = GuidelineVersion.objects.filter(
        validated_on__lte=year.day, published_at__isnull=False, page__live=True, page__family="referentiel"
    )
    versions = versions.exclude(page__lifecycle__withdrawn_on__lte=year.day)
    rows = versions.order_by("number").values_list(
        "page", "page__title", "page__lifecycle__withdrawn_on", "review_due"
    )
    return {(page_id, title, withdrawn_on): review_due for page_id, title, withdrawn_on, review_due in rows}


def count_guidelines(year: ReportingYear) -> int:
    return len(year.cached(_get_review_dates))


def count_overdue_guidelines(year: ReportingYear) -> int:
    """Count the guidelines past their review date, under revision or not, as their list and the site do."""
    return sum(1 for due in year.cached(_get_review_dates).values() if is_overdue(due, year.day))


def count_validated_guidelines(year: ReportingYear) -> int:
    return GuidelineVersion.objects.filter(
        validated_on__range=year.period, page__family="referentiel"
    ).count()


def count_guideline_feedback(year: ReportingYear) -> int:
    return GuidelineFeedback.objects.filter(received_at__date__range=year.period).count()


def count_audits(year: ReportingYear) -> int:
    return PracticeAudit.objects.filter(ended_on__range=year.period).count()


def _get_audit_measures(year: ReportingYear) -> QuerySet[PracticeMeasure]:
    return PracticeMeasure.objects.filter(audit__ended_on__range=year.period, sample__isnull=False)


def get_adherence_ratio(year: ReportingYear) -> Ratio | None:
    totals = (
        _get_audit_measures(year)
        .filter(sample__gte=MIN_PUBLISHED_PATIENTS)
        .aggregate(compliant_count=Sum("compliant_count"), sample=Sum("sample"))
    )
    return Ratio(totals["compliant_count"], totals["sample"]) if totals["sample"] else None


def get_planned_review_tables(year: ReportingYear) -> list[ReportTable]:
    rows = []
    for (_, title, withdrawn_on), due in year.cached(_get_review_dates).items():
        if due.year <= year.number + 1 and not withdrawn_on:
            label = "échéance dépassée" if is_overdue(due, year.day) else "échéance"
            rows.append((title, f"{label} : {french_date(due, 'F Y')}"))
    rows.sort()
    return [
        ReportTable(
            f"Révisions de référentiels prévues en {year.number + 1}",
            ["Référentiel", "Échéance"],
            rows,
            display="named_items",
        )
    ]


def get_quality_tables(year: ReportingYear) -> list[ReportTable]:
    versions = GuidelineVersion.objects.filter(
        validated_on__range=year.period,
        page__in=filter_public_pages(GuidelinePage.objects.filter(family="referentiel")),
    )
    guidelines = [
        (title, f"version {number}, validée le {french_date(day, 'j F')}")
        for day, title, number in sorted(versions.values_list("validated_on", "page__title", "number"))
    ]
    rows = [
        (
            measure.audit.title,
            measure.criterion,
            measure.public_result if measure.sample >= MIN_PERCENT_BASE else "Trop peu de dossiers",
            measure.target,
        )
        for measure in _get_audit_measures(year).select_related("audit").order_by("audit_id", "sort_order")
    ]
    return [
        ReportTable(
            "Référentiels validés ou révisés", ["Référentiel", "Version"], guidelines, display="named_items"
        ),
        ReportTable("Audits de pratiques", ["Audit", "Critère", "Résultat", "Cible"], rows),
    ]


def get_sentinel_response_ratio(year: ReportingYear) -> Ratio:
    totals = Answer.objects.filter(cycle__opened_on__range=year.period, withdrawn_on=None).aggregate(
        all=Count("pk"), given=Count("answered_at")
    )
    return Ratio(totals["given"], totals["all"])


def _count_difficulties_by_theme(year: ReportingYear) -> Counter[str]:
    new = Difficulty.objects.filter(answer__cycle__opened_on__range=year.period, is_ongoing=False)
    return Counter(Difficulty.Theme(theme).label for theme in new.values_list("theme", flat=True))


def count_difficulties(year: ReportingYear) -> int:
    return year.cached(_count_difficulties_by_theme).total()


def get_publication_tables(year: ReportingYear) -> list[ReportTable]:
    """List the scientific publications of the public library that are dated in the year."""
    articles = Resource.objects.in_library().filter(
        kind=Resource.Kind.PUBLICATION, published_on__range=year.period
    )
    rows = [
        (str(item), ", ".join(filter(None, (item.publisher, french_date(item.published_on), item.url))))
        for item in articles.select_related("document").order_by("published_on", "pk")
    ]
    return [ReportTable("Les publications de l’année", ["Titre", "Référence"], rows, display="named_items")]


def get_sentinel_tables(year: ReportingYear) -> list[ReportTable]:
    return [
        ReportTable(
            "Difficultés nouvelles, par thème",
            ["Thème", "Signalements"],
            year.cached(_count_difficulties_by_theme).most_common(),
            display="bars",
        )
    ]


def _get_traffic_totals(year: ReportingYear) -> dict:
    return {
        series.measure: total
        for series in get_yearly_series()
        for total in series.years
        if total.year == year.number
    }


def count_traffic(measure: str, year: ReportingYear) -> int | None:
    total = year.cached(_get_traffic_totals).get(measure)
    return total.count if total else None


def get_traffic_coverage(measure: str, year: ReportingYear) -> Coverage:
    """Say which months a finished year lacks, as in the year when counting began."""
    lacks = year.cached(_get_traffic_totals)[measure].partial_note if year.is_over else ""
    return Coverage(capfirst(lacks), lacks, has_gaps=bool(lacks))


def count_news(year: ReportingYear) -> int:
    return NewsPage.objects.live().filter(published_on__range=year.period).count()


def count_drug_sheets(year: ReportingYear) -> int:
    return next((row[-1] for row in drug_sheets_by_year(year.day) if row[0] == year.number), 0)


def count_newsletter_issues(year: ReportingYear) -> int:
    return (
        Campaign.objects.started()
        .filter(approved_at__date__range=year.period)
        .values("issue")
        .distinct()
        .count()
    )


def _count_sessions_by_course(year: ReportingYear) -> Counter[str]:
    network_sessions = CourseSession.objects.not_cancelled().network_training()
    held = network_sessions.filter(starts_at__date__range=year.period, ends_at__lt=timezone.now())
    return Counter(held.order_by("course__title").values_list("course__title", flat=True))


def count_course_sessions(year: ReportingYear) -> int:
    return year.cached(_count_sessions_by_course).total()


def get_course_tables(year: ReportingYear) -> list[ReportTable]:
    rows = [
        (title, format_count(count, "session"))
        for title, count in year.cached(_count_sessions_by_course).items()
    ]
    return [ReportTable("Les formations de l’année", ["Formation", "Sessions"], rows, display="named_items")]


def _get_learners(year):
    return get_trainee_rows(year.number)


def _count_incomplete_sessions(year: ReportingYear) -> int:
    return get_incomplete_sessions(year.number).count()


def get_training_coverage(year: ReportingYear) -> Coverage:
    """State how many sessions have seats left out because they lack a name or recorded attendance."""
    session_count = year.cached(_count_incomplete_sessions)
    text = f"Hors places sans nom ou sans présence enregistrée, dans {format_count(session_count, 'session')}"
    return Coverage(text if session_count else "")


def count_learners(year: ReportingYear) -> int | None:
    """Count the certificates. The number is unknown if there is none because attendance was not recorded."""
    if learners := year.cached(_get_learners):
        return len(learners)
    return None if year.cached(_count_incomplete_sessions) else 0


def sum_training_hours(year):
    if count_learners(year) is None:
        return None
    return sum(learner.hours for learner in year.cached(_get_learners))


def get_usefulness_ratio(year: ReportingYear) -> Ratio | None:
    opinions = FeedbackAnswer.objects.filter(
        stage=QuestionnaireStage.HOT, session__starts_at__date__range=year.period
    ).exclude(session__course__kind=Course.Kind.EVENT)
    totals = opinions.aggregate(marks=Sum("useful"), number=Count("useful"))
    return Ratio(totals["marks"], totals["number"]) if totals["number"] else None


def _get_funding_files(year: ReportingYear) -> list:
    return [
        dossier
        for dossier in register.latest_versions(register.get_dossiers(year=year.number))
        if dossier.is_network_course
    ]


def get_industry_funding_ratio(year: ReportingYear) -> Ratio:
    meter = register.measure_dossiers(year.cached(_get_funding_files))
    return Ratio(meter.industry, meter.budget)


def get_funder_tables(year: ReportingYear) -> list[ReportTable]:
    amounts: Counter[str] = Counter()
    for dossier in year.cached(_get_funding_files):
        for line in dossier.lines:
            amounts[line.payer] += line.counted
    industry_share = get_industry_funding_ratio(year)
    total = format_indicator_value(amounts.total(), Unit.EUROS)
    industry = format_indicator_value(industry_share.numerator, Unit.EUROS)
    budget = format_indicator_value(industry_share.denominator, Unit.EUROS)
    rows = [
        (name, format_indicator_value(amount, Unit.EUROS)) for name, amount in amounts.most_common() if amount
    ]
    return [
        ReportTable(
            "Financeurs des formations",
            ["Financeur", "Montant"],
            rows,
            note=f"Ces financeurs apportent {total}, dont {industry} venant d’entreprises. Le budget des "
            f"formations, toutes ressources confondues, est de {budget}.",
        )
    ]


def _get_finance_lines(year: ReportingYear) -> list[FinanceLine]:
    return list(FinanceLine.objects.filter(report__year=year.number))


def _sum_actual_amounts(year: ReportingYear, spent: bool) -> Decimal | None:
    amounts = [
        line.actual
        for line in year.cached(_get_finance_lines)
        if line.is_spent == spent and line.actual is not None
    ]
    return sum(amounts) if amounts else None


def get_income(year: ReportingYear) -> Decimal | None:
    return _sum_actual_amounts(year, spent=False)


def get_spending(year: ReportingYear) -> Decimal | None:
    return _sum_actual_amounts(year, spent=True)


def _format_amount(amount: Decimal | None) -> str:
    return "–" if amount is None else format_indicator_value(amount, Unit.EUROS)


def get_finance_tables(year: ReportingYear) -> list[ReportTable]:
    lines = year.cached(_get_finance_lines)
    spent = [(line.label, _format_amount(line.actual)) for line in lines if line.is_spent and line.actual]
    tables = [
        ReportTable("Charges de l’exercice, par poste", ["Poste", "Réalisé, en euros"], spent, display="bars")
    ]
    for kind, title in FinanceLine.Kind.choices:
        rows = [
            (line.label, _format_amount(line.budget), _format_amount(line.actual))
            for line in lines
            if line.kind == kind
        ]
        tables.append(ReportTable(title, ["Poste", "Budget", "Réalisé"], rows))
    income = get_income(year)
    spending = get_spending(year)
    if income is not None and spending is not None:
        result = (str(year.number), _format_amount(income - spending))
        tables.append(ReportTable("Résultat", ["Exercice", "Produits moins charges"], [result]))
    return tables
