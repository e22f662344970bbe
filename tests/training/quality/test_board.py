"""Tests of the audit board, which shows where each piece of evidence is and what is currently missing."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from tests.cms.backoffice.helpers import get_edit_data
from tests.queries import CapturedQueries
from tests.training import factories as training_factories
from training.quality import board
from training.quality.models import AddedProof, WelcomeDocument
from training.quality.national_reference import CRITERION_TITLES, get_indicators
from training.quality.results import results_by_course
from training.quality.rules import IndicatorStatus
from training.quality.session_proofs import get_past_year_proofs
from training.registration.models import FeedbackAnswer

MAX_QUERIES = 75


def line(number):
    return board.get_indicator_rows(get_past_year_proofs())[number - 1]


def test_national_standard_has_33_indicators_of_which_23_apply():
    rows = get_indicators().values()
    assert [board_row.number for board_row in rows] == list(range(1, 34))
    assert {board_row.criterion for board_row in rows} == set(CRITERION_TITLES)
    assert sum(not board_row.not_applicable_reason for board_row in rows) == 23


@pytest.mark.django_db
def test_each_defect_links_to_its_fix_and_clears_once_fixed(manager_client, site, course):
    for path in [
        url
        for board_row in board.get_indicator_rows(get_past_year_proofs())
        for _, url in board_row.gaps + board_row.evidence.links
    ]:
        assert manager_client.get(path.partition("#")[0]).status_code == 200, path
    sentence, url = line(6).gaps[0]
    assert "n’a pas de programme" in sentence and url.endswith("#id_programme")
    type(course).objects.update(programme="<p>Une journée</p>")
    assert line(6).status == IndicatorStatus.PROVED


@pytest.mark.django_db
def test_manual_evidence_counts_until_its_review_date(manager_client, site, course):
    assert line(23).status == IndicatorStatus.TO_DOCUMENT
    page = manager_client.get(reverse("training_quality"), {"voir": "manque"}).text
    assert "Ajoutez vos sources" in page
    url = reverse("addedproof:add", query={"indicateur": 23})
    assert '<option value="23" selected>' in manager_client.get(url).text
    form_data = {"indicator": 23, "title": "Veille de mars", "added_on": "2026-03-02", "link": "", "note": ""}
    assert "Ajoutez une description" in manager_client.post(url, form_data).text
    invalid_data = form_data | {"file": SimpleUploadedFile("veille.pdf", b"MZ not a PDF")}
    assert "Ce fichier n’est ni un PDF" in manager_client.post(url, invalid_data).text
    manager_client.post(url, form_data | {"file": SimpleUploadedFile("veille.pdf", b"%PDF-1.4 veille")})
    proof = AddedProof.objects.get()
    assert line(23).status == IndicatorStatus.PROVED
    detail_html = manager_client.get(proof.get_backoffice_url()).text
    assert "23. Veille légale" in detail_html and ", all, " not in detail_html
    file = manager_client.get(reverse("addedproof:file", args=[proof.pk]))
    assert b"".join(file.streaming_content) == b"%PDF-1.4 veille"
    AddedProof.objects.update(review_on="2026-06-01")
    assert line(23).gaps[0][0] == "« Veille de mars » est à revoir"


@pytest.mark.django_db
def test_evaluations_are_counted_once_wherever_shown(site, course):
    session = training_factories.create_session(course)
    FeedbackAnswer.objects.bulk_create(
        FeedbackAnswer(session=session, stage=stage, useful=5)
        for stage in ("pre", "hot", "cold")
        for _ in range(8)
    )
    assert "Avis des participants (8)" in [label for label, _ in line(30).evidence.links]
    assert results_by_course()[course.pk].number == 8


@pytest.mark.django_db
def test_board_stays_within_query_budget_and_can_be_exported(manager_client, site, course):
    manager_client.get(reverse("training_quality"))
    with CapturedQueries() as queries:
        page = manager_client.get(reverse("training_quality")).text
    assert len(queries) <= MAX_QUERIES
    assert "indicateurs justifiés sur 23" in page and "décret n° 2026-728" in page
    csv_text = manager_client.get(reverse("training_quality"), {"export": "csv"}).text
    assert "Réclamations et aléas" in csv_text and "Non applicable" in csv_text


@pytest.mark.django_db
def test_missing_house_rules_are_added_from_the_board(manager_client, site, course):
    def get_links():
        return [url for sentence, url in line(9).gaps if "Aucun règlement intérieur" in sentence]

    [url] = get_links()
    file = SimpleUploadedFile("reglement.pdf", b"%PDF-1.4 reglement")
    manager_client.post(url, get_edit_data(manager_client, url, title="Règlement intérieur", file=file))
    assert get_links() == []


def test_house_rules_are_available_by_url_while_in_use(client, db):
    document = WelcomeDocument.objects.create(kind="rules", title="Règlement intérieur")
    document.file.save("x.pdf", SimpleUploadedFile("x.pdf", b"%PDF-1.4 regles"))
    assert b"regles" in b"".join(client.get(document.get_absolute_url()).streaming_content)
    WelcomeDocument.objects.update(in_use=False)
    assert client.get(document.get_absolute_url()).status_code == 404
