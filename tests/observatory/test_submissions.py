"""Tests of a 3C's submission, from the invitation e-mail to validation."""

from datetime import date
from io import BytesIO

import pytest
from django.test import Client
from django.urls import reverse
from openpyxl import load_workbook

from association.merging.services.merging import merge
from care.models import EntryConfirmation, ErrorReport, TumorBoard
from cms.core.models import AuditEntry
from observatory.models import Collection, Indicator, IndicatorValue, Submission
from observatory.submissions import services
from observatory.submissions.forms import SubmissionForm
from observatory.submissions.lines import get_submission_lines
from tests.care import factories as care_factories
from tests.care.helpers import find_growing_pages, freeze_on_first_of_march, normalise_spaces
from tests.cms.forms.helpers import read_form
from tests.observatory import factories as observatory_factories
from tests.observatory.helpers import get_emails, get_figure, get_page_text
from tests.shared_fixtures import shared_fixture

ASKED = ("rcp.dossiers", "pps.remis", "annonce.acces")


@pytest.fixture
def submission(site, awaited_submission):
    return awaited_submission


@shared_fixture
def awaited_submission(observatory_site, manager, indicators):
    """Create the submission of a 3C with 200 programmes last year and 18 cases counted by its boards."""
    centre = care_factories.create_centre(display_name="3C Sud")
    care_factories.create_secretary(centre)
    with freeze_on_first_of_march():
        observatory_factories.create_indicator_value("pps.remis", 2025, 200, organisation=centre)
        observatory_factories.record_year_2026({observatory_factories.create_board(centre=centre): 18})
        return observatory_factories.create_collection(*ASKED).submissions.get()


def cells(**typed):
    """Return the form data of the three indicators, with overrides such as `pps_remis={"first": 210}`."""
    defaults = {
        "rcp_dossiers": {"first": 18},
        "pps_remis": {"first": 210},
        "annonce_acces": {"reason": "non-disponible"},
    }
    keys = {code.replace(".", "_"): pk for code, pk in Indicator.objects.values_list("code", "pk")}
    return {
        f"{part}_{keys[code]}": value
        for code, values in (defaults | typed).items()
        for part, value in values.items()
    }


def post(submission, action="envoyer", more=None, **typed):
    submission.refresh_from_db()
    data = {"acte": action} | cells(**typed) | (more or {})
    response = Client().post(observatory_factories.get_submission_link(submission), data)
    submission.refresh_from_db()
    return response


def build_form(submission, is_submitting=True, more=None, **typed):
    return SubmissionForm(
        cells(**typed) | (more or {}),
        submission=submission,
        lines=get_submission_lines(submission),
        is_submitting=is_submitting,
    )


def decide(manager, submission, action, **data):
    submission.refresh_from_db()
    return manager.post(
        submission.get_backoffice_url(), {"acte": action, "revision": submission.revision} | data
    )


def test_form_shows_known_values_and_previous_year(submission):
    cases, programmes = (
        next(line for line in get_submission_lines(submission) if line.indicator.code == code)
        for code in ("rcp.dossiers", "pps.remis")
    )
    assert (cases.typed.first, programmes.before) == (18, "200")


@pytest.mark.parametrize(
    ("typed", "expected_message"),
    [
        ({"pps_remis": {}}, "Indiquez un chiffre, même zéro"),
        ({"pps_remis": {"first": 261}}, "Expliquez cet écart en une phrase"),
        ({"pps_remis": {"first": 210, "reason": "non-concerne"}}, "soit un chiffre, soit un motif"),
        ({"annonce_acces": {"first": 12, "second": 10}}, "ne peut pas dépasser"),
        ({"annonce_acces": {"first": 12}}, "Indiquez les deux nombres"),
    ],
)
def test_invalid_values_cannot_be_submitted_but_can_be_saved_as_draft(submission, typed, expected_message):
    assert expected_message in str(build_form(submission, **typed).errors)
    assert build_form(submission, is_submitting=False, **typed).is_valid()


def test_submission_sent_back_then_corrected_late_counts_as_on_time(manager_client, submission, clock):
    post(submission, pps_remis={"first": 2100, "why": "Deux infirmières de plus."})
    assert get_figure("pps.remis").number is None
    decide(manager_client, submission, "renvoyer", requested_corrections="2 100 ou 210 ?")
    assert "2 100 ou 210" in get_page_text(Client(), observatory_factories.get_submission_link(submission))
    clock.move_to(care_factories.local_datetime(2027, 4, 2, 9).timestamp())
    post(submission)
    services.validate_submission(submission=submission, revision=submission.revision)
    pps = get_figure("pps.remis")
    assert (pps.text, normalise_spaces(pps.reading.coverage.text)) == ("210", "1 réponse sur 1, 1 à temps")
    assert get_figure("annonce.acces").reading.coverage.text.startswith("0 réponse sur 1")
    assert len(get_emails("submission")) == 3


def test_expected_respondents_are_frozen_and_not_applicable_is_not_missing(manager_client, submission):
    care_factories.create_centre()
    post(submission, annonce_acces={"reason": "non-concerne"})
    decide(manager_client, submission, "valider")
    assert "Réponses reçues au moins une fois : 1 sur 1" in get_page_text(
        manager_client, submission.collection.get_backoffice_url()
    )
    assert get_figure("annonce.acces").reading.coverage.text == ""


def test_concurrent_edit_is_reported(submission):
    opened = read_form(Client().get(observatory_factories.get_submission_link(submission)))
    post(submission, "brouillon")
    page = post(submission, more={"form_snapshot": opened["form_snapshot"]}, pps_remis={"first": 205})
    assert "quelle version garder" in page.text
    assert submission.cells["pps.remis"]["first"] == "210"


def test_total_shared_by_rates_is_asked_once(manager_client):
    care_factories.create_centre()
    submission = observatory_factories.create_collection("annonce.acces", "support.acces").submissions.get()
    assert (
        Client()
        .get(observatory_factories.get_submission_link(submission))
        .text.count("Nouveaux patients pris en charge dans l’année</label>")
        == 1
    )
    page = post(submission, annonce_acces={"first": 400}, support_acces={"first": 200})
    assert [title for title, _ in page.context["form"].error_links] == [
        "Nouveaux patients pris en charge dans l’année"
    ]
    post(
        submission,
        annonce_acces={"second": 800, "reason": "non-disponible"},
        support_acces={"first": 200, "second": 650},
    )
    decide(manager_client, submission, "valider")
    assert (get_figure("annonce.acces").number, get_figure("support.acces").number) == (None, 25)


@pytest.fixture
def boards(site, unconfirmed_boards):
    return unconfirmed_boards


@shared_fixture
def unconfirmed_boards(observatory_site, manager, indicators):
    """Create three boards that a 3C has run since 2025, and that nobody has confirmed since."""
    care_factories.create_secretary(centre := care_factories.create_centre())
    created = [observatory_factories.create_board(f"RCP {letter}", centre) for letter in "ABC"]
    TumorBoard.objects.update(opened_on=date(2025, 1, 1), validated_on=date(2026, 3, 15))
    return created


COMMON_ANSWERS = {
    "quorum_met_boards": "always",
    "schedule_followed_boards": "mostly",
    "guidelines_boards": "TNCD",
}


def test_one_form_confirms_and_reviews_boards(manager_client, boards):
    _, second, third = boards
    submission = observatory_factories.create_collection(*ASKED).submissions.get()
    assert post(submission).text.count("Répondez à cette question") == 3
    answers = COMMON_ANSWERS | {
        f"quorum_met_board_{second.pk}": "seldom",
        f"correction_board_{third.pk}": "Le mardi",
    }
    post(submission, "brouillon", more=answers)
    assert not EntryConfirmation.objects.exists() and not ErrorReport.objects.exists()
    post(submission, more=answers)
    assert [board.reviews.get().quorum_met for board in boards] == ["always", "seldom", "always"]
    assert ErrorReport.objects.values_list("entry", "message").get() == (third.pk, "Le mardi")
    assert "Moins d’une fois sur deux" in get_page_text(manager_client, submission.get_backoffice_url())
    url = submission.collection.get_backoffice_url()
    sheet = load_workbook(BytesIO(manager_client.get(url, {"bilans": ""}).getvalue())).active
    assert [row[3] for row in sheet.values] == ["Référentiels suivis", "TNCD", "TNCD", "TNCD"]


def test_known_answers_about_boards_are_not_asked_again(boards):
    meetings = [
        (board, date(2026, 1, day), 10, int(week < quorum_count))
        for quorum_count, board in enumerate(boards)
        for week, day in enumerate((8, 15))
    ]
    observatory_factories.record_extract(
        meetings, date(2026, 1, 1), date(2026, 1, 31), column_types=("cases", "quorum")
    )
    for board in boards:
        board.reviews.create(year=2025, guidelines="TNCD")
    submission = observatory_factories.create_collection(*ASKED).submissions.get()
    form = SubmissionForm(submission=submission, lines=[])
    assert [field.name for field in form.common_questions] == ["schedule_followed_boards"]
    assert {board: fields["quorum_met"].value() for board, fields in form.board_parts} == dict(
        zip(boards, ("seldom", "mostly", "always"), strict=True)
    )
    indicators = Indicator.objects.filter(code="pps.remis")
    other = services.open_collection(title="Autre", year=2026, due_on=date(2027, 6, 1), indicators=indicators)
    assert other.submissions.get().board_ids == []


def test_common_question_names_the_boards_that_have_their_own_answer(boards):
    day = date(2026, 1, 8)
    observatory_factories.record_extract(
        [(boards[0], day, 10, 0)], day, day, column_types=("cases", "quorum")
    )
    form = SubmissionForm(
        submission=observatory_factories.create_collection(*ASKED).submissions.get(), lines=[]
    )
    hints = [normalise_spaces(field.help_text) for field in form.common_questions if field.help_text]
    assert hints == [f"Sauf pour {boards[0]} : voir ci-dessous."]


@pytest.mark.parametrize(
    ("cases", "held", "warning"),
    [(9, 300, "inférieur au chiffre partiel du réseau (10)"), (10, 240, "que vous n’en avez tenu (240)")],
)
def test_figure_that_contradicts_another_needs_an_explanation(boards, cases, held, warning):
    day = date(2026, 1, 8)
    observatory_factories.record_extract([(boards[0], day, 10)], day, day)
    submission = observatory_factories.create_collection(
        "rcp.seances", "rcp.dossiers", "rcp.quorum"
    ).submissions.get()

    def send(why):
        return build_form(
            submission,
            more=COMMON_ANSWERS,
            rcp_seances={"first": held},
            rcp_dossiers={"first": cases, "why": why},
            rcp_quorum={"first": 280, "second": 300, "why": why},
        )

    ((message,),) = send("").errors.values()
    assert warning in message
    assert send("Une RCP a changé de 3C.").is_valid()


def test_member_area_shows_only_its_own_submissions(submission):
    client = Client()
    client.force_login(submission.organisation.directory_contacts.get().person.user)
    assert "Données 2026 : 3C Sud" in get_page_text(client, "/espace/")
    client.force_login(care_factories.create_secretary(care_factories.create_centre(), "autre@3c.invalid"))
    assert "3C Sud" not in get_page_text(client, reverse("espace_reports"))


def test_secretary_link_acts_in_her_name_and_expires_with_her_access(submission):
    link = observatory_factories.get_submission_link(submission)
    contact = submission.organisation.directory_contacts.get()
    post(submission)
    Client().post(link, {"acte": "reprendre"})
    entries = AuditEntry.objects.filter(action__in=["observatory.submit", "observatory.take_back_return"])
    assert [entry.data["link"] for entry in entries] == [contact.person_id] * 2
    submission.organisation.directory_contacts.update(end_on=date(2026, 1, 1))
    assert Client().get(link).status_code == 410


def test_staff_submit_in_own_name_without_seeing_link(manager_client, submission):
    assert "/donnees-a-rendre/" not in manager_client.get(submission.get_backoffice_url()).text
    page = reverse("collection:fill", args=[submission.pk])
    assert "Année précédente : 200" in get_page_text(manager_client, page)
    manager_client.post(page, {"acte": "envoyer"} | cells())
    assert AuditEntry.objects.get(action="observatory.submit").user is not None
    assert Submission.objects.get().noted_by.email == "rachid@reseau.invalid"


def test_merging_duplicate_centre_keeps_its_submission(manager_client):
    survivor = care_factories.create_centre()
    absorbed = care_factories.create_centre()
    submission = observatory_factories.create_collection(*ASKED).submissions.get(organisation=absorbed)
    post(submission)
    decide(manager_client, submission, "valider")
    merge(model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert (Submission.objects.get(), {value.organisation for value in IndicatorValue.objects.all()}) == (
        submission,
        {survivor},
    )


def test_merged_centre_is_asked_about_the_boards_of_both(site, client):
    survivor = care_factories.create_centre()
    absorbed = care_factories.create_centre()
    boards = [observatory_factories.create_board(centre=centre).pk for centre in (survivor, absorbed)]
    observatory_factories.create_collection(*ASKED, year=2027)
    merge(model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    submission = Submission.objects.get(organisation=survivor)
    assert submission.board_ids == boards
    assert client.get(observatory_factories.get_submission_link(submission)).status_code == 200


def test_link_to_the_centre_s_report_reaches_the_reviewer(manager_client, submission):
    assert "À compléter" in post(submission, more={"report_url": "javascript:alert(1)"}).text
    post(submission, more={"report_url": "3c.exemple.invalid/rapport.pdf"})
    page = manager_client.get(submission.get_backoffice_url()).text
    assert 'href="https://3c.exemple.invalid/rapport.pdf"' in page


def test_closed_collection_refuses_an_answer_and_keeps_what_was_typed(submission):
    Collection.objects.update(closed_on=date(2027, 3, 1))
    page = post(submission, more={"comment": "Une bonne année"})
    assert "Cette demande est close" in page.text
    assert "Une bonne année" in page.text
    assert (
        "cette collecte est close" in Client().get(observatory_factories.get_submission_link(submission)).text
    )


def test_collection_is_opened_and_shown_with_a_constant_query_count(manager_client, submission):
    def add_rows():
        centre = care_factories.create_centre()
        care_factories.create_secretary(centre, f"s{centre.pk}@3c.invalid")
        collection.submissions.create(organisation=centre)
        Collection.objects.create(title=centre.pk, year=2024, due_on=date(2025, 4, 1))

    indicator = Indicator.objects.get(code="pps.remis")
    data = {"title": "Données", "year": 2025, "due_on": "01/04/2027", "indicators": indicator.pk}
    manager_client.post(reverse("collection:add"), data)
    collection = Collection.objects.get(year=2025)
    paths = [reverse("collection:index"), collection.get_backoffice_url()]
    assert find_growing_pages(manager_client, paths, add_rows) == []


def test_median_is_shown_anonymously_from_five_submissions(submission):
    def add_values(*numbers):
        for number in numbers:
            centre = care_factories.create_centre()
            observatory_factories.create_indicator_value("pps.remis", 2026, number, organisation=centre)
        return get_submission_lines(submission)[0].median_text

    submission.indicator_ids = [Indicator.objects.get(code="pps.remis").pk]
    assert (add_values(210, 10, 20, 333), add_values(44)) == ("", "44")
