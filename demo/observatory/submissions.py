"""Fictitious annual data collections, with targets and an audit.

The last collection is still open: four submissions are missing, and three came late.
"""

from datetime import date, timedelta
from decimal import Decimal

from association.groups.models import GroupMeeting
from association.organisations.models import Organisation
from care.models import DirectoryContact, TumorBoard, YearlyReview
from cms.core.dated import today
from cms.requests.kinds import get_kind
from cms.requests.services import ask_again, get_noon
from demo.care.tumor_boards import SECRETARY
from demo.utils.randomness import seeded_random
from knowledge.models import GuidelinePage
from observatory.audits.services import start_audit
from observatory.indicators import services, value_fields
from observatory.indicators.figures import YearMeasurements
from observatory.indicators.rules import Unit, Value
from observatory.indicators.sources import boards
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Collection, Indicator, IndicatorValue, Lesson, Submission, Target
from observatory.submissions import reviews

FACILITIES = 13
WAITING = 4
LATE = 3
TO_VALIDATE = 3
#: Indicator code → (minimum, maximum, yearly change) of its count, rate or delay.
RANGES = {
    "pps.remis": (200, 900, 25), "annonce.acces": (52, 78, 2.5), "support.acces": (35, 65, 3),
    "patients.satisfaction": (82, 95, 0.3), "essais.inclusions": (1, 70, 1),
    "delai.traitement": (19, 34, -1.1), "delai.radiotherapie": (22, 38, 0.8),
}  # fmt: skip
TARGETS = {"rcp.quorum": 88, "annonce.acces": 70, "delai.traitement": 25, "referentiels.en_retard": 0}
TITLE = "Données annuelles"


def create_data_collections(staff, years):
    services.install_default_indicators()
    indicators = Indicator.objects.in_bulk(field_name="code")
    centres = list(Organisation.objects.filter(pk__in=TumorBoard.objects.values("centre")).order_by("pk"))
    hosts = Organisation.objects.filter(pk__in=TumorBoard.objects.values("organisation")).order_by("pk")
    facilities = [host for host in hosts if host not in centres][:FACILITIES]
    secretary_centre = DirectoryContact.objects.get(person__user__email=SECRETARY).organisation
    places = [
        secretary_centre,
        *seeded_random("collecte").sample(
            [place for place in centres + facilities if place != secretary_centre],
            len(centres) + FACILITIES - 1,
        ),
    ]
    for rank, year in enumerate(years):
        _collect(year, rank, places, centres, indicators, is_open=year == years[-1])
        services.record_value(
            indicator=indicators["equipe.effectif"], year=year, status="connu",
            value=Value(Decimal("20.5") + rank),
            source="Registre du personnel", user=staff,
        )  # fmt: skip
    meeting = (
        GroupMeeting.objects.filter(state="held", group__code="3c-qualite").order_by("starts_at").first()
    )
    Target.objects.bulk_create(
        Target(
            indicator=indicators[code],
            year=year,
            number=number,
            adoption_meeting=meeting,
            ars_on=date(year, 1, 3),
            inca_on=date(year, 1, 3),
        )
        for year in years
        for code, number in TARGETS.items()
    )
    services.add_definition(
        indicator=indicators["support.acces"], from_year=years[1], adoption_meeting=meeting,
        source="Données transmises par les 3C",
        numerator="Patients dont les besoins ont été évalués avec la grille régionale",
        denominator="Nouveaux patients pris en charge dans l’année",
    )  # fmt: skip
    _create_audit(years[-1])


def _collect(year, rank, places, centres, indicators, is_open):
    due_on = (
        today() - timedelta(days=5) if is_open else min(date(year + 1, 2, 15), today() - timedelta(days=60))
    )
    collection = Collection.objects.create(
        title=TITLE, year=year, opened_on=due_on - timedelta(days=45), due_on=due_on,
        closed_on=None if is_open else due_on + timedelta(days=21),
    )  # fmt: skip
    weights = boards.get_grouped_totals(ReportingYear(year - 1), "cases")
    submissions = []
    values = []
    readings = YearMeasurements(year)
    counted = {
        code: readings.get_complete_values(indicators[code])
        for code in ("rcp.seances", "rcp.dossiers", "rcp.quorum")
    }
    for place, organisation in enumerate(places):
        asked = [
            indicator
            for indicator in indicators.values()
            if indicator.requested_from == ("3c" if organisation in centres else "etablissements")
            and not indicator.code.startswith("criteres.")
        ]
        submission = Submission(
            collection=collection,
            organisation=organisation,
            indicator_ids=[indicator.pk for indicator in asked],
            weight=weights.get(organisation.pk),
            asked_on=collection.opened_on,
            sent_at=get_noon(collection.opened_on),
        )
        submissions.append(submission)
        if is_open and place < WAITING:
            continue
        submission.submitted_on = due_on + timedelta(days=2 if WAITING <= place < WAITING + LATE else -6)
        submission.answered_at = get_noon(submission.submitted_on)
        submission.state = (
            Submission.State.SUBMITTED
            if is_open and place < WAITING + TO_VALIDATE
            else Submission.State.VALIDATED
        )
        for indicator in asked:
            value = _draw_value(indicator, organisation, rank, counted)
            first, second = (
                "" if number is None else str(number)
                for number in value_fields.get_initial_numbers(indicator, value)
            )
            if value:
                reason = ""
            elif indicator.code in counted:
                reason = "non-disponible"
            else:
                reason = "non-concerne"
            submission.cells[indicator.code] = {"first": first, "second": second, "reason": reason, "why": ""}
            if submission.state == Submission.State.VALIDATED and indicator.code not in counted:
                numerator, denominator = value or (None, None)
                values.append(
                    IndicatorValue(
                        indicator=indicator, organisation=organisation, year=year, status=reason or "connu",
                        numerator=numerator, denominator=denominator, source=str(collection),
                    )
                )  # fmt: skip
    if is_open:
        _review_boards(submissions, year)
    Submission.objects.bulk_create(submissions)
    IndicatorValue.objects.bulk_create(values)
    if is_open:
        ask_again(kind=get_kind(Submission), campaign=collection, requests=submissions[:WAITING])


def _review_boards(submissions, year):
    """Request the boards' reviews, and answer those of the submissions that were sent."""
    reviews.request_reviews(submissions, year)
    answered = YearlyReview.objects.filter(
        pk__in=reviews.get_reviews(submissions[WAITING:], year).values("pk")
    )
    answers = {"quorum_met": "mostly", "schedule_followed": "always", "guidelines": "Référentiels régionaux"}
    answered.update(answered_on=today() - timedelta(days=3), **answers)
    for submission in submissions[WAITING:]:
        submission.cells |= {reviews.get_board_key(board_id): answers for board_id in submission.board_ids}


def _draw_value(indicator, organisation, rank, counted):
    if indicator.code in counted:
        return counted[indicator.code].get(organisation.pk)
    rng = seeded_random(f"{indicator.code} {organisation.name}")
    if indicator.code == "delai.radiotherapie" and rng.random() < 0.4:
        return None
    minimum, maximum, step = RANGES[indicator.code]
    number = Decimal(round(rng.uniform(minimum, maximum) + step * rank))
    patients = Decimal(rng.randint(150, 900) + 9 * rank)
    if indicator.code in ("annonce.acces", "support.acces"):  # Both are rates of the same new patients.
        patients = 6 * Decimal(seeded_random(f"patients {organisation.name}").randint(150, 900) + 9 * rank)
    if indicator.unit == Unit.COUNT:
        return Value(number)
    return Value(
        number * patients if indicator.unit == Unit.DAYS else Decimal(round(number * patients / 100)),
        patients,
    )


def _create_audit(year):
    guideline = GuidelinePage.objects.get(title="Bilan avant chirurgie du rectum")
    audit = start_audit(title="Chirurgie du rectum : le bilan", guideline=guideline)
    audit.method = "Vingt dossiers tirés au sort dans six établissements."
    audit.ended_on = min(date(year, 10, 15), today())
    audit.save()
    for measure, compliant_count in zip(audit.measures.all(), (116, 94), strict=False):
        measure.sample = 120
        measure.compliant_count = compliant_count
        measure.save()
    Lesson.objects.create(
        audit=audit, title="La proposition est remise trop tard",
        finding="Une fois sur cinq, après sept jours.",
        action="Prévoir la consultation dès l’inscription en RCP.", due_on=today() + timedelta(days=120),
        responsible=Lesson.objects.exclude(responsible=None).first().responsible,
    )  # fmt: skip
