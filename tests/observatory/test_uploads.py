"""Tests of importing meeting counts: validation, preview, replacement and rollback."""

import json
from datetime import date, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate
from hypothesis import given
from hypothesis import strategies as st

from care.models import BoardSession, TumorBoard
from cms.core.errors import BusinessRuleError
from observatory.models import Extract, FortnightTotal, MeetingCount
from observatory.uploads import services
from observatory.uploads.plans import BoardTotal, ImportOptions, ImportPlan, UnusualSum
from observatory.uploads.rules.counts import Counts, build_counts, sum_counts
from observatory.uploads.rules.rows import CountsRow, dump_rows, load_rows
from tests.care import factories as care_factories
from tests.cms.backoffice.helpers import get_html
from tests.concurrency import run_race, without_locks
from tests.observatory import factories as observatory_factories
from tests.observatory import files
from tests.observatory.test_activity import get_page_text
from tests.queries import count_page_queries

TWO = [["12/01/2027", "RCP digestive", 18, 7], ["21/01/2027", "RCP digestive", 0, None]]
ROW = {"line": 2, "board": 1, "day": "2027-01-12", "until": None, "cases": 18}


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


def deposit(client, *rows):
    response = confirm(client, send(client, rows))
    assert response.status_code == 302, get_html(response)


def known():
    """Return (day of the month, cases) for each current meeting count."""
    return list(MeetingCount.objects.current().order_by("on").values_list("on__day", "cases"))


@pytest.fixture
def board(site):
    return observatory_factories.create_board(centre=care_factories.create_centre())


def test_file_is_previewed_then_recorded_as_counts(manager_client, board):
    preview = send(manager_client, TWO)
    assert "18 dossiers en 1 séance, pour 1 RCP, du 11 au 24 janvier 2027." in get_html(preview)
    assert not Extract.objects.exists()
    confirm(manager_client, preview)
    assert known() == [(12, 18), (21, 0)]
    total = FortnightTotal.objects.delivered().get()
    assert (total.meetings, total.cases, total.physicians, total.first_presentations) == (1, 18, 7, None)


def test_duplicate_file_or_double_submit_adds_nothing(manager_client, board):
    preview = send(manager_client, TWO)
    confirm(manager_client, preview)
    assert "Aucun changement" in get_html(confirm(manager_client, preview))
    assert "Aucun changement" in get_html(send(manager_client, TWO))
    assert Extract.objects.count() == 1


def test_new_extract_replaces_its_days_and_boards_and_can_be_rolled_back(manager_client, board):
    other = observatory_factories.create_board("RCP sein")
    deposit(manager_client, *TWO, ["13/01/2027", "RCP sein", 9, 4], ["27/01/2027", "RCP digestive", 5, 4])
    preview = send(
        manager_client, [["12/01/2027", "RCP digestive", 20, 7], ["19/01/2027", "RCP digestive", 6, 7]]
    )
    confirm(
        manager_client,
        confirm(manager_client, preview, last_on="2027-01-24", is_regional="on"),
        is_removing="on",
    )
    assert known() == [(12, 20), (13, 9), (19, 6), (27, 5)]
    totals = FortnightTotal.objects.filter(board=board, fortnight=observatory_factories.NOW).order_by("pk")
    assert [total.cases for total in totals] == [18, 26]
    last, first = Extract.objects.all()
    with pytest.raises(BusinessRuleError, match="plus récent"):
        services.withdraw_extract(extract=first)
    manager_client.post(reverse("extract:annuler", args=[last.pk]))
    assert known() == [(12, 18), (13, 9), (21, 0), (27, 5)]
    assert FortnightTotal.objects.delivered().get(board=other).cases == 9


def test_two_monthly_files_complete_a_fortnight_without_overwriting(manager_client, board):
    deposit(manager_client, ["26/01/2027", "RCP digestive", 10, 5])
    assert not FortnightTotal.objects.delivered().exists()
    deposit(manager_client, ["28/01/2027", "RCP digestive", 4, 5], ["02/02/2027", "RCP digestive", 7, 5])
    assert FortnightTotal.objects.delivered().get().cases == 21


def test_meetings_of_fortnight_spanning_two_years_count_in_their_own_year(manager_client, board):
    deposit(manager_client, ["30/12/2026", "RCP digestive", 10, 5], ["04/01/2027", "RCP digestive", 4, 5])
    assert FortnightTotal.objects.delivered().get().cases == 14
    assert MeetingCount.objects.get(on__year=2026).cases == 10


@pytest.mark.parametrize(
    "change",
    [
        {"name": "Durand"}, {"name": None}, {"cases": "Durand"}, {"cases": 8001234567},
        {"cases": float("nan")}, {"cases": -1}, {"quorum": 2}, {"board": 2}, {"board": "1"},
        {"day": "1948-03-07"}, {"day": "Durand"}, {"until": "1948-03-07"}, {"line": "Durand"},
        {"line": 8001234567},
    ],
    ids=str,
)  # fmt: skip
def test_row_with_anything_but_a_board_dates_and_counts_is_refused(change):
    assert load_rows(json.dumps([ROW]), {1})
    assert load_rows(json.dumps([ROW, ROW | change]), {1}) is None


@given(st.none() | st.text() | st.lists(st.integers() | st.dictionaries(st.sampled_from([*ROW]), st.text())))
def test_arbitrary_json_is_refused_without_crash(value):
    assert load_rows(json.dumps(value), {1}) is None


def test_posted_file_or_text_is_neither_read_nor_quoted(manager_client, board):
    name, content = files.build_raw_export()
    for counts in (SimpleUploadedFile(name, content), content.decode()):
        page = manager_client.post(reverse("extract:deposit"), {"counts": counts}).text
        assert "Seuls des dates, des RCP" in page
        assert files.find_patient_traces([("page", page), *files.dump_tables()]) == []


def test_monthly_total_is_kept_whole_and_leaves_its_fortnights_unknown(manager_client, board):
    for day, until in (("01/12/2026", date(2026, 12, 31)), ("01/01/2027", date(2027, 1, 31))):
        confirm(manager_client, send(manager_client, [[day, "RCP digestive", 80, None]], until=until))
    assert known() == [(1, 80), (1, 80)]
    assert {total.cases for total in FortnightTotal.objects.current()} == {None}
    assert "Un total est déjà enregistré du 1er au 31 janvier" in get_html(send(manager_client, TWO))
    assert "deux années" in get_html(send(manager_client, TWO[:1], until=date(2028, 1, 31)))


def test_days_of_a_total_cut_by_the_chosen_dates_are_not_counted_as_zero(manager_client, board):
    preview = send(manager_client, [["15/02/2027", "RCP digestive", 80, None]], until=date(2027, 3, 14))
    assert not preview.context["plan"].has_changes


def test_typed_meetings_replace_only_their_own_day_and_mark_no_board_idle(manager_client, board):
    other = observatory_factories.create_board("RCP sein", board.centre)
    observatory_factories.record_fortnights({observatory_factories.NOW - 2: {other: 6}})
    observatory_factories.record_extract(
        [(board, date(2027, 1, 12), 18), (board, date(2027, 1, 21), 0)], date(2027, 1, 11), date(2027, 1, 24)
    )
    rows = [CountsRow(board.pk, date(2027, 1, day), {"cases": 9}) for day in (6, 21, 27)]
    data = {"counts": dump_rows(rows)}
    confirm(manager_client, manager_client.post(reverse("extract:deposit"), data), is_unusual_confirmed="on")
    assert known()[1:] == [(6, 9), (12, 18), (21, 9), (27, 9)]
    assert not FortnightTotal.objects.filter(board=other, fortnight=observatory_factories.NOW + 1).exists()


@pytest.mark.parametrize(("idle_board_ids", "delivered"), [("on", [0]), ("", [])])
def test_board_absent_from_file_is_either_idle_or_unreported(
    manager_client, board, idle_board_ids, delivered
):
    monthly = observatory_factories.create_board("RCP sarcomes", board.centre)
    observatory_factories.record_fortnights({observatory_factories.NOW - 1: {monthly: 6}})
    preview = send(manager_client, TWO)
    assert "RCP absentes du fichier" in get_html(preview)
    if (response := confirm(manager_client, preview, idle_board_ids=idle_board_ids)).status_code == 200:
        confirm(manager_client, response)
    assert [
        total.cases
        for total in FortnightTotal.objects.filter(board=monthly, fortnight=observatory_factories.NOW)
    ] == delivered


def test_board_is_not_counted_years_before_its_first_row(site):
    old = observatory_factories.create_board()
    new = observatory_factories.create_board()
    observatory_factories.record_fortnights(
        {observatory_factories.NOW - 26: {old: 20}, observatory_factories.NOW: {old: 20, new: 9}}
    )
    assert not FortnightTotal.objects.filter(board=new, fortnight=observatory_factories.NOW - 26).exists()


def test_unknown_is_not_zero_and_contradictions_are_reported():
    assert sum_counts([Counts(1, 5, 2), Counts(1, 4)])[:3] == (2, 9, None)
    assert build_counts({"meetings": 2, "cases": 9, "mean_physicians": 6.5}, False).counts.physicians == 13
    for values, warning in [
        ({"cases": 5, "first_presentations": 6}, "dépasse"),
        ({"cases": 5, "recorded": 3, "discussed": 4}, "diffère du total"),
        ({"cases": 5, "held": 0}, "non tenue"),
        ({"cases": 5, "quorum": 1, "physicians": 2}, "quorum"),
        ({"cases": 151}, "plus de 150"),
        ({"cases": None, "held": 1}, "inconnu"),
    ]:
        assert warning in build_counts(values, True).warnings[0]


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


def test_report_of_late_figures_leads_to_their_upload(manager_client):
    report = manager_client.get(reverse("observatory_quality")).text.partition("<main")[2]
    assert f'href="{reverse("extract:deposit")}"' in report


def test_report_that_names_late_senders_leads_to_the_import(manager_client):
    assert reverse("extract:deposit") in manager_client.get(reverse("observatory_quality")).text


def test_list_and_report_query_counts_are_constant(manager_client):
    def asked():
        names = ("extract:index", "observatory_activity", "observatory_quality", "wagtailadmin_home")
        return [count_page_queries(manager_client, reverse(name)) for name in names]

    def fill(count):
        for _ in range(count):
            board = observatory_factories.create_board(centre=care_factories.create_centre())
            observatory_factories.record_fortnights(
                {observatory_factories.NOW - 26: {board: 20}, observatory_factories.NOW + 1: {board: 20}}
            )

    fill(2)
    baseline = asked()
    fill(10)
    assert asked() == baseline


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


@pytest.mark.parametrize(
    ("cases", "until", "question"),
    [
        (170, None, "170 dossiers le 25/01/2027, contre 18 habituellement"),
        (2, None, "2 dossiers le 25/01/2027, contre 18 habituellement"),
        (900, date(2027, 2, 7), "900 dossiers du 25/01/2027 au 07/02/2027, contre 36 habituellement"),
        (25, None, ""),
        (40, date(2027, 2, 7), ""),
    ],
)
def test_count_far_from_the_usual_is_saved_only_once_confirmed(manager_client, board, cases, until, question):
    observatory_factories.record_extract(
        [(board, date(2027, 1, 12), 18)], date(2027, 1, 11), date(2027, 1, 24)
    )
    preview = send(manager_client, [["25/01/2027", "RCP digestive", cases, None]], until=until)
    assert question in get_html(preview)
    confirm(manager_client, preview)
    assert ((25, cases) in known()) == (not question)
    confirm(manager_client, preview, is_unusual_confirmed="on")
    assert known() == [(12, 18), (25, cases)]


@pytest.mark.parametrize(("answer", "kept"), [("oui", []), ("non", [(21, 16)])])
def test_meeting_that_looks_moved_is_saved_only_with_an_answer(manager_client, board, answer, kept):
    observatory_factories.record_fortnights(
        {observatory_factories.NOW: {observatory_factories.create_board("RCP sein", board.centre): 6}}
    )
    deposit(manager_client, ["12/01/2027", "RCP digestive", 18, 7], ["21/01/2027", "RCP digestive", 16, 7])
    before = known()
    preview = send(manager_client, [["28/01/2027", "RCP digestive", 16, 7]])
    assert "la séance du 21/01/2027 a-t-elle été déplacée au 28/01/2027" in get_html(preview)
    assert "16 dossiers en 1 séance, pour 1 RCP" in get_html(preview)
    assert "Répondez aux questions" in get_html(confirm(manager_client, preview))
    (question,) = preview.context["plan"].moved
    confirm(manager_client, preview, **{question: answer})
    assert known() == [(12, 18), (14, 6), *kept, (28, 16)]
    total = FortnightTotal.objects.delivered().get(board=board, fortnight=observatory_factories.NOW)
    assert total.cases == 18 + 16 * len(kept)
    services.withdraw_extract(extract=Extract.objects.first())
    assert known() == before


@pytest.mark.parametrize(("cases", "is_asked"), [(133, True), (68, True), (115, False), (90, False)])
def test_file_whose_total_is_far_from_the_usual_is_asked_about(site, cases, is_asked):
    boards = [observatory_factories.create_board() for _ in range(4)]
    observatory_factories.record_fortnights({observatory_factories.NOW: dict.fromkeys(boards, 26)})
    day = date(2027, 1, 26)
    rows = [CountsRow(board.pk, day, {"cases": (cases + rank) // 4}) for rank, board in enumerate(boards)]
    plan = ImportPlan(rows, ImportOptions(day, day))
    assert plan.get_unusual_sum() == (UnusualSum(cases, 104) if is_asked else None)
    assert plan.has_open_questions is is_asked


@pytest.mark.parametrize(
    ("stored_days", "first_day", "is_asked"),
    [((14, 21), 25, False), ((7, 21), 25, True), ((14, 21), 18, True)],
)
def test_weekly_board_with_the_same_count_twice_running_has_not_moved(
    board, stored_days, first_day, is_asked
):
    meetings = [(board, date(2027, 1, day), 18) for day in stored_days]
    observatory_factories.record_extract(meetings, date(2027, 1, 4), date(2027, 1, 24))
    rows = [CountsRow(board.pk, date(2027, 1, 28), {"cases": 18})]
    plan = ImportPlan(rows, ImportOptions(date(2027, 1, first_day), date(2027, 1, 31)))
    assert bool(plan.moved) is is_asked


def test_meeting_on_a_day_planned_in_the_directory_has_not_moved(site):
    board = care_factories.create_board()
    day = localdate(BoardSession.objects.held().filter(board=board).latest("starts_at").starts_at)
    before = day - timedelta(weeks=1)
    observatory_factories.record_extract([(board, before, 18)], before, before)
    assert not ImportPlan([CountsRow(board.pk, day, {"cases": 18})], ImportOptions(day, day)).moved


def test_meeting_stored_under_another_board_is_saved_only_once_checked(manager_client, board):
    breast = observatory_factories.create_board("RCP sein", board.centre)
    observatory_factories.record_extract(
        [(observatory_factories.create_board("RCP ailleurs"), date(2027, 1, 14), 9)], *[date(2027, 1, 14)] * 2
    )
    deposit(manager_client, ["12/01/2027", "RCP sein", 13, 5])
    rows = [["12/01/2027", "RCP digestive", 13, 5], ["14/01/2027", "RCP digestive", 9, 5]]
    assert not send(manager_client, [*rows, ["12/01/2027", "RCP sein", 13, 5]]).context["twins"]
    preview = send(manager_client, rows)
    assert preview.context["board_totals"] == [(board, BoardTotal(board.pk, meetings=2, cases=22))]
    assert "la ligne du 12/01/2027 est-elle sous la bonne RCP" in get_html(preview)
    ((_, _, other, question, _),) = preview.context["twins"]
    assert other == breast
    assert "Répondez aux questions" in get_html(confirm(manager_client, preview))
    confirm(manager_client, preview, **{question: "non"})
    assert MeetingCount.objects.filter(board=board).count() == 2


def test_limit_of_a_count_grows_with_the_length_of_its_period():
    limits = [(None, 500), ("2027-01-25", 1000), ("2027-12-31", 9999)]
    for until, limit in limits:
        assert load_rows(json.dumps([ROW | {"until": until, "cases": limit}]), {1})
        assert load_rows(json.dumps([ROW | {"until": until, "cases": limit + 1}]), {1}) is None


def test_mistyped_year_removes_nothing_without_confirmation(manager_client, board):
    observatory_factories.record_fortnights(
        {number: {board: 20} for number in range(observatory_factories.NOW - 9, observatory_factories.NOW)}
    )
    preview = send(manager_client, [["12/01/2026", *TWO[0][1:]], TWO[1]])
    assert "vérifiez les dates" in get_html(preview)
    assert "9 séances déjà enregistrées ne figurent pas dans vos lignes" in get_html(preview)
    confirm(manager_client, preview)
    assert len(known()) == 11


def test_earlier_meeting_of_one_board_keeps_stored_meetings_of_the_others(manager_client, board):
    observatory_factories.create_board("RCP sein", board.centre)
    observatory_factories.record_extract(
        [(board, date(2027, 1, 21), 13)], date(2027, 1, 11), date(2027, 1, 24)
    )
    rows = [["19/01/2027", "RCP sein", 14, 4], ["02/02/2027", "RCP digestive", 19, 4]]
    preview = send(manager_client, rows)
    assert "le 21/01/2027&nbsp;: 13 dossiers" in get_html(preview)
    assert "Pour 1 RCP sur 2, la quinzaine du 11 au 24 janvier 2027 est incomplète" in get_html(preview)
    confirm(manager_client, preview)
    assert known() == [(19, 14), (21, 13), (2, 19)]
    assert (
        FortnightTotal.objects.delivered().get(board=board, fortnight=observatory_factories.NOW).cases == 13
    )


def test_meeting_moved_to_another_date_is_deleted_on_request(manager_client, board):
    deposit(manager_client, *TWO, ["14/01/2027", "RCP digestive", 9, 4])
    confirm(
        manager_client, send(manager_client, [*TWO, ["15/01/2027", "RCP digestive", 8, 4]]), is_removing="on"
    )
    assert known() == [(12, 18), (15, 8), (21, 0)]
    assert FortnightTotal.objects.delivered().get().cases == 26


def test_total_and_the_meetings_it_overlaps_replace_each_other_with_a_warning(manager_client, board):
    deposit(manager_client, *TWO)
    preview = send(manager_client, [["11/01/2027", "RCP digestive", 30, None]], until=date(2027, 1, 24))
    assert "le 12/01/2027&nbsp;: 18 dossiers" in get_html(preview)
    confirm(manager_client, preview)
    assert known() == [(11, 30)]
    preview = send(
        manager_client, [["11/01/2027", "RCP digestive", 18, 7], ["24/01/2027", "RCP digestive", 5, 7]]
    )
    assert "total du 11/01/2027 au 24/01/2027&nbsp;: 30 dossiers" in get_html(preview)
    confirm(manager_client, preview)
    assert known() == [(11, 18), (24, 5)]


def test_monthly_file_covers_no_day_of_next_month(manager_client, board):
    preview = send(manager_client, [["02/09/2026", *TWO[0][1:]], ["30/09/2026", *TWO[0][1:]]])
    assert "du 1er au 30 septembre 2026" in get_html(preview)


def test_single_board_file_does_not_mark_other_boards_idle(manager_client, board):
    others = [observatory_factories.create_board(title, board.centre) for title in ("RCP sein", "RCP thorax")]
    observatory_factories.record_fortnights({observatory_factories.NOW - 1: dict.fromkeys(others, 6)})
    deposit(manager_client, *TWO)
    assert FortnightTotal.objects.get(fortnight=observatory_factories.NOW).board == board


def test_meetings_per_board_and_day_are_limited(manager_client, board, monkeypatch):
    monkeypatch.setattr("observatory.uploads.plans.MAX_DAILY_MEETINGS", 1)
    preview = send(manager_client, [*TWO, ["12/01/2027", "RCP digestive", 9, 4]])
    assert "séances d’une RCP en un jour, non compté" in get_html(preview)
    confirm(manager_client, preview)
    assert known() == [(12, 18), (21, 0)]


def test_file_comparison_size_is_bounded(manager_client, board, monkeypatch):
    deposit(manager_client, *TWO)
    preview = send(manager_client, [["13/01/2027", "RCP digestive", 9, 4]])
    monkeypatch.setattr("observatory.uploads.plans.MAX_COMPARED_MEETINGS", 1)
    for response in (confirm(manager_client, preview), send(manager_client, TWO)):
        assert "importez une année à la fois" in get_html(response)
    assert known() == [(12, 18), (21, 0)]
