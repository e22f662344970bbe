"""Tests of importing meeting counts: validation, preview, replacement and rollback."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from care.models import TumorBoard
from observatory.models import Extract, FortnightTotal, MeetingCount
from observatory.uploads import services
from observatory.uploads.rules.rows import CountsRow, dump_rows
from tests.care import factories as care_factories
from tests.care.helpers import find_growing_pages
from tests.cms.backoffice.helpers import get_html
from tests.concurrency import run_race, without_locks
from tests.observatory import factories as observatory_factories
from tests.observatory import files
from tests.observatory.helpers import get_page_text
from tests.shared_fixtures import shared_fixture

TWO = [["12/01/2027", "RCP digestive", 18, 7], ["21/01/2027", "RCP digestive", 0, None]]


def send(client, meetings, name="extract:deposit", until=None):
    """Post [date, board title, cases, physicians] lists as the browser would."""
    boards = dict(TumorBoard.objects.values_list("title", "pk"))
    rows = [
        CountsRow(
            boards[title],
            date(*map(int, day.split("/")[::-1])),
            {"cases": cases, "physicians": physicians},
            until,
        )
        for day, title, cases, physicians in meetings
    ]
    return client.post(reverse(name), {"counts": dump_rows(rows)})


def confirm(client, preview, **answers):
    """Submit the form of a preview response with its current values, overridden by `answers`."""
    form = preview.context["form"]
    plan = preview.context["plan"]
    data = {field.name: field.value() for field in form if field.value() is not None}
    data |= {"counts": preview.context["counts"], "displayed_version": plan.fingerprint if plan else ""}
    return client.post(preview.request["PATH_INFO"], data | answers)


def known():
    """Return (day of the month, cases) for each current meeting count."""
    return list(MeetingCount.objects.current().order_by("on").values_list("on__day", "cases"))


@shared_fixture
def board(observatory_site, manager):
    return observatory_factories.create_board(centre=care_factories.create_centre())


def test_file_is_previewed_then_recorded_once(manager_client, board):
    preview = send(manager_client, TWO)
    assert "18 dossiers en 1 séance, pour 1 RCP, du 11 au 24 janvier 2027." in get_html(preview)
    assert not Extract.objects.exists()
    confirm(manager_client, preview)
    assert "Aucun changement" in get_html(confirm(manager_client, preview))
    assert known() == [(12, 18), (21, 0)]
    total = FortnightTotal.objects.delivered().get()
    assert (total.meetings, total.cases, total.physicians, total.first_presentations) == (1, 18, 7, None)


def test_posted_file_or_text_is_neither_read_nor_quoted(manager_client, board):
    name, content = files.build_raw_export()
    for counts in (SimpleUploadedFile(name, content), content.decode()):
        page = manager_client.post(reverse("extract:deposit"), {"counts": counts}).text
        assert "Seuls des dates, des RCP" in page
        assert files.find_patient_traces([("page", page), *files.dump_tables()]) == []


def test_secretary_can_upload_only_for_own_boards(client, manager_client, board):
    other_board = observatory_factories.create_board("RCP sein")
    observatory_factories.record_fortnights(
        {observatory_factories.NOW: {other_board: 30}}, by_directory_contact=True
    )
    client = Client()
    client.force_login(care_factories.create_secretary(board.centre))
    refused = send(client, [*TWO, ["13/01/2027", "RCP sein", 2, 4]], "espace_activity_upload")
    assert "RCP de votre annuaire" in get_html(refused)
    assert client.post(reverse("espace_activity"), {"annuler": Extract.objects.get().pk}).status_code == 404
    confirm(client, send(client, TWO, "espace_activity_upload"))
    assert known() == [(12, 18), (14, 30), (21, 0)]
    assert other_board.reference not in client.get(reverse("espace_counter")).text
    page = get_html(client.get(reverse("espace_activity")))
    assert "du 8 au 21 février 2027 manquent pour 1 RCP" in page
    assert "33,3 % (1/3)" in page.replace("\u00a0", " ")
    assert "premières présentations, quorum" in page
    assert f"{board}&nbsp;: 18 dossiers" in page
    assert "21/01/2027 Séance non tenue" in get_page_text(client, reverse("espace_activity"))
    assert other_board.title not in page
    assert "Les chiffres manquent pour 1 RCP" in get_html(client.get("/espace/"))
    client.post(reverse("espace_activity"), {"annuler": Extract.objects.first().pk})
    assert known() == [(14, 30)]


def test_preview_asks_its_questions_and_saves_only_with_their_answers(manager_client, board):
    breast = observatory_factories.create_board("RCP sein", board.centre)
    stored = [
        (board, date(2027, 1, 12), 18),
        (board, date(2027, 1, 21), 16),
        (breast, date(2027, 1, 26), 170),
    ]
    stored.append((board, date(2027, 1, 27), 17))
    observatory_factories.record_extract(stored, date(2027, 1, 11), date(2027, 1, 27))
    rows = [["26/01/2027", "RCP digestive", 170, 7], ["28/01/2027", "RCP digestive", 16, 7]]
    preview = send(manager_client, rows)
    page = get_html(confirm(manager_client, preview))
    for question in (
        "Répondez aux questions",
        "la séance du 21/01/2027 a-t-elle été déplacée au 28/01/2027",
        "cette séance est-elle déjà comptée sous une autre RCP",
        "26/01/2027&nbsp;: 170 dossiers dans vos lignes, 170 pour l’autre RCP",
        "170 dossiers le 26/01/2027, contre 17 habituellement",
        "le 27/01/2027&nbsp;: 17 dossiers",
    ):
        assert question in page
    plan = preview.context["plan"]
    answers = dict.fromkeys(plan.moved, "oui") | dict.fromkeys(plan.twins, "non")
    confirm(manager_client, preview, is_unusual_confirmed="on", **answers)
    assert known() == [(12, 18), (26, 170), (26, 170), (27, 17), (28, 16)]


def test_refusal_of_a_file_is_shown(manager_client, board):
    assert "deux années" in get_html(send(manager_client, TWO[:1], until=date(2028, 1, 31)))


def test_list_and_report_query_counts_are_constant(manager_client):
    def add_rows():
        for _ in range(2):
            board = observatory_factories.create_board(centre=care_factories.create_centre())
            observatory_factories.record_fortnights({observatory_factories.NOW + 1: {board: 20}})

    names = ("extract:index", "observatory_activity", "observatory_quality", "wagtailadmin_home")
    assert find_growing_pages(manager_client, [*map(reverse, names)], add_rows) == []


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_concurrent_uploads_are_serialized():
    board = observatory_factories.create_board(
        organisation=care_factories.create_facility(department_id=None)
    )
    day = date(2026, 1, 15)
    observatory_factories.record_extract([(board, day, 1)], day, day)

    def race(*counts):
        actions = [
            lambda cases=cases: observatory_factories.record_extract([(board, day, cases)], day, day)
            for cases in counts
        ]
        return run_race(*actions, before=[(services, "_mark_replaced")])

    assert race(5, 6) == ["done", "done"]
    with without_locks():
        assert race(7, 8) != ["done", "done"]
