"""Tests of a second collection for one year, of its deletion, and of what the report says of collections."""

from datetime import date, timedelta

from django.urls import reverse

from care.models import TumorBoard, YearlyReview
from cms.requests.kinds import get_kind
from cms.requests.services import close, withdraw
from observatory.indicators.figures import YearMeasurements
from observatory.models import Chapter, Collection, Indicator, Report, Submission
from observatory.reports.content import EditionContent
from observatory.reports.services.reports import open_report
from observatory.submissions import services
from tests import factories
from tests.care import factories as care_factories
from tests.observatory import factories as observatory_factories
from tests.shared_fixtures import shared_fixture


@shared_fixture
def collection():
    centre = care_factories.create_centre()
    care_factories.create_secretary(centre)
    observatory_factories.create_board(centre=centre)
    TumorBoard.objects.update(opened_on=date(2025, 1, 1))
    return observatory_factories.create_collection("pps.remis")


def answer(collection):
    submission = collection.submissions.latest("pk")
    Submission.objects.filter(pk=submission.pk).update(
        state="submitted", submitted_on=factories.today(), answered_at=factories.now()
    )
    return submission


def test_second_collection_counts_only_once_it_is_answered(collection):
    indicator = Indicator.objects.get(code="pps.remis")
    observatory_factories.create_indicator_value(
        "pps.remis", 2026, 200, organisation=answer(collection).organisation
    )
    care_factories.create_centre()
    second = services.open_collection(
        title="Bis", year=2026, due_on=factories.today() + timedelta(days=9), indicators=[indicator]
    )
    close(kind=get_kind(Submission), campaign=second)
    reading = YearMeasurements(2026).for_indicator(indicator)
    assert (reading.coverage.text, reading.provisional) == (
        "1 réponse sur 1, 1 à temps. 1 centre sur 2 dans la région",
        True,
    )
    newcomer = second.submissions.exclude(organisation=collection.submissions.get().organisation)
    newcomer.update(submitted_on=factories.today())
    text = YearMeasurements(2026).for_indicator(indicator).coverage.text
    assert text == "1 réponse sur 2, 2 à temps"


def test_withdrawn_organisation_leaves_the_response_rate(collection):
    indicator = Indicator.objects.get(code="pps.remis")
    centre = answer(collection).organisation
    observatory_factories.create_indicator_value("pps.remis", 2026, 200, organisation=centre)
    other = collection.submissions.create(
        organisation=care_factories.create_facility(), indicator_ids=[indicator.pk]
    )
    assert YearMeasurements(2026).for_indicator(indicator).coverage.text.startswith("1 réponse sur 2")
    withdraw(request=other)
    assert YearMeasurements(2026).for_indicator(indicator).coverage.text.startswith("1 réponse sur 1")


def test_form_leads_to_the_open_collection_whose_links_explain_its_deletion(collection, manager_client):
    link = observatory_factories.get_submission_link(collection.submissions.get())
    assert YearlyReview.objects.exists()
    assert collection.get_backoffice_url() in manager_client.get(reverse("collection:add")).text
    response = manager_client.post(reverse("collection:supprimer", args=[collection.pk]))
    assert response.url == reverse("collection:index")
    assert not Collection.objects.exists()
    assert not YearlyReview.objects.exists()
    assert "La demande a été retirée" in manager_client.get(link).text


def test_freezing_warns_of_open_collections_waiting_answers_and_unread_texts(collection):
    def get_warnings():
        problems = EditionContent("rapport", 2026).get_problems()
        return " ".join(" ".join(problem.text for problem in problems).split())

    Chapter.objects.create(report=Report.objects.create(year=2026), topic="reseau", text="<p>Proposé</p>")
    answer(collection)
    observatory_factories.keep_indicators("pps.remis")
    for text in ("est encore ouverte", "1 réponse à valider", "encore à relire"):
        assert text in get_warnings()
    close(kind=get_kind(Submission), campaign=collection)
    collection.submissions.update(state="validated")
    assert "ollecte" not in get_warnings()


def test_totals_of_the_accounts(db):
    report = open_report(year=2026)
    for kind, actual in (("subvention", 100), ("produit", 20), ("charge", 50), ("charge", None)):
        report.finances.create(kind=kind, label="Poste", actual=actual)
    report.save()
    assert [word for word in report.describe_totals()[1].split() if word[0].isdigit()] == [
        "120,00", "50,00", "70,00",
    ]  # fmt: skip
