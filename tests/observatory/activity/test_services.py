"""Alerts, bulletins and reminders about the activity of the boards."""

from datetime import date, timedelta

import pytest

from care.models import TumorBoard
from cms.core.errors import BusinessRuleError
from observatory.activity import rules, services
from observatory.models import Alert, Bulletin, Extract, FortnightTotal
from tests.care.factories import LONG_AGO, create_centre, create_facility, create_secretary
from tests.care.helpers import normalise_spaces, read_fields
from tests.effects import record_effects
from tests.observatory.factories import NOW, create_alert, create_board, create_totals
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("manager", "boards", "clock")
TODAY = date(2027, 3, 1)


@shared_fixture
def boards(manager):
    """Three boards, in the 3Cs A, B and C."""
    facility = create_facility()
    return [create_board(f"RCP {name}", create_centre(display_name=f"3C {name}"), facility) for name in "ABC"]


def get_alerts():
    return set(Alert.objects.values_list("label", "fortnight", "observed", "expected"))


def test_settled_drop_of_a_centre_raises_one_alert_and_tells_the_team_once(boards):
    a, b, c = boards
    usual = {a: 1000, b: 700, c: 420}
    create_totals({NOW - 26: usual, NOW - 25: usual, NOW: usual | {b: 600, c: 290}, NOW + 1: {a: 1, b: 1}})
    with record_effects() as effects:
        services.raise_alerts()
        services.raise_alerts()
    assert get_alerts() == {("3C C", NOW, 290, 420)}
    assert Alert.objects.get().raised_on == TODAY
    assert (effects.actions, effects.emails) == ([], [("observatory.alerts", "rachid@reseau.invalid")])


def test_drop_of_the_region_raises_no_alert_for_its_parts_and_none_before_it_is_settled(boards):
    create_totals({NOW - 26: dict.fromkeys(boards, 400), NOW: dict.fromkeys(boards, 200)})
    services.raise_alerts(date(2027, 2, 21))
    assert not Alert.objects.exists()
    services.raise_alerts(date(2027, 2, 22))
    assert list(Alert.objects.values_list("scope", "fortnight")) == [("region", NOW)]


def test_recent_alerts_follow_the_counts_until_they_are_explained(boards):
    create_totals({NOW - 26: {boards[0]: 400}, NOW: {boards[0]: 200}})
    create_alert(NOW, label="Corrigée")
    create_alert(NOW - 1, label="Disparue")
    create_alert(NOW - 2, label="Expliquée", cause="real")
    create_alert(NOW - 6, label="Ancienne")
    with record_effects() as effects:
        services.raise_alerts()
    assert get_alerts() == {
        ("Toutes les RCP suivies", NOW, 200, 400),
        ("Expliquée", NOW - 2, 1, 50),
        ("Ancienne", NOW - 6, 1, 50),
    }
    assert effects.emails == []


def test_explanation_is_dated_signed_and_logged_with_what_it_changed(manager):
    alert = create_alert(cause="real")
    with record_effects() as effects:
        services.explain_alert(
            alert=alert, cause="real", explanation="Bloc", public_note="Fermé", user=manager
        )
    assert read_fields(alert, "explanation", "public_note", "explained_on", "explained_by") == (
        "Bloc", "Fermé", TODAY, manager.pk,
    )  # fmt: skip
    assert (effects.actions, effects.emails) == (["observatory.explain"], [])
    assert sorted(effects.entries[0].data["fields"]) == ["explanation", "public_note"]


def test_bulletin_is_published_only_when_it_has_new_figures(boards, manager):
    with pytest.raises(BusinessRuleError, match="Aucune quinzaine"):
        services.publish_bulletin()
    create_totals({NOW: {boards[0]: 20}, NOW + 3: {boards[0]: 30}})
    with record_effects() as effects:
        bulletin = services.publish_bulletin(user=manager)
    assert read_fields(bulletin, "fortnight", "published_on", "published_by") == (NOW, TODAY, manager.pk)
    assert (bulletin.figures["settled_until"], len(bulletin.figures["rows"]), effects.emails) == (NOW, 1, [])
    with pytest.raises(BusinessRuleError, match="déjà publiés"):
        services.publish_bulletin()
    create_totals({NOW: {boards[1]: 20}})
    assert services.build_next_bulletin().figures["rows"][0]["cases"] == 40


def test_fortnight_without_a_number_of_cases_is_not_published(boards):
    create_totals({NOW: {boards[0]: None}})
    services.publish_when_due()
    with pytest.raises(BusinessRuleError, match="Aucune quinzaine"):
        services.publish_bulletin()
    assert not Bulletin.objects.exists()


def test_row_of_a_bulletin_averages_only_the_meetings_whose_figure_is_known(boards):
    a, b, c = boards
    create_totals({NOW: {a: 30}}, meetings=2, physicians=12, first_presentations=9, new_patients=5)
    create_totals({NOW: {b: 10}}, meetings=1, first_presentations=6)
    create_totals({NOW: {c: None}}, meetings=1, physicians=9)
    assert services.build_next_bulletin().figures["rows"] == [
        {
            "fortnight": NOW, "boards": 2, "listed": 3, "cases": 40, "meetings": 4, "first_presentations": 15,
            "new_patients": None, "cases_a_meeting": 13.3, "physicians_a_meeting": 7,
        }
    ]  # fmt: skip


def test_averages_leave_out_a_total_that_does_not_give_its_meetings(boards):
    create_totals({NOW: {boards[0]: 30}}, meetings=2, physicians=12)
    create_totals({NOW: {boards[1]: 500}}, meetings=None, physicians=90)
    (row,) = services.build_next_bulletin().figures["rows"]
    assert (row["meetings"], row["cases_a_meeting"], row["physicians_a_meeting"]) == (None, 15, 6)


@pytest.mark.parametrize(("cases", "published"), [(4, None), (5, 5)])
def test_count_below_five_is_not_published_nor_its_average(boards, cases, published):
    create_totals({NOW: {boards[0]: cases}})
    (row,) = services.build_next_bulletin().figures["rows"]
    assert (row["cases"], row["cases_a_meeting"], row["meetings"]) == (published, published, 1)


@pytest.mark.parametrize(
    ("now", "before", "is_published"),
    [((55, 5), (50, 5), True), ((4,), (50,), False), ((55, 4), (50,), False), ((55,), (50, 4), False)],
    ids=str,
)
def test_evolution_is_published_unless_it_reveals_a_few_patients(boards, now, before, is_published):
    create_totals(
        {NOW: dict(zip(boards, now, strict=False)), NOW - 26: dict(zip(boards, before, strict=False))}
    )
    (recent,) = services.build_next_bulletin().figures["recent"]
    assert bool(recent["evolutions"][0]) is is_published


def test_settled_fortnight_is_compared_with_the_two_years_before(boards):
    a, b, _ = boards
    create_totals({NOW - 52: {a: 50}, NOW - 26: {a: 90, b: 10}, NOW: {a: 99}})
    create_totals({NOW - 25: {a: 90, b: 10}, NOW + 1: {a: 99}})
    figures = services.build_next_bulletin().figures
    provisional, settled = figures["recent"]
    assert [normalise_spaces(item["change"]) for item in settled["evolutions"]] == ["+10,0 %", "+98,0 %"]
    assert (provisional["evolutions"], figures["settled_until"]) == ([None, None], NOW)
    assert (settled["complete"], figures["thin"]) == (True, False)


def test_change_since_a_bulletin_names_the_latest_fortnight_that_differs(boards):
    create_totals({number: {boards[0]: 40} for number in (NOW - 1, NOW, NOW + 1)})
    bulletin = services.build_next_bulletin()
    assert services.describe_change_since(bulletin) == ""
    FortnightTotal.objects.filter(fortnight__lte=NOW).update(cases=44)
    assert normalise_spaces(services.describe_change_since(bulletin)).endswith(
        "24 janvier 2027, 44 dossiers au lieu de 40"
    )
    FortnightTotal.objects.filter(fortnight=NOW + 1).delete()
    assert normalise_spaces(services.describe_change_since(bulletin)).endswith("– dossier au lieu de 40")


def test_fortnight_is_published_once_ten_days_after_its_end(boards):
    services.publish_when_due()
    create_totals({NOW + 1: {boards[0]: 30}, NOW + 2: {boards[0]: 40}})
    for day in (1, 2, 3, 4):
        services.publish_when_due(date(2027, 3, day))
    assert list(Bulletin.objects.values_list("fortnight", "published_on__day")) == [
        (NOW + 2, 3),
        (NOW + 1, 1),
    ]


def test_thin_bulletin_is_published_again_once_enough_boards_have_submitted(boards):
    a, b, _ = boards
    create_totals({NOW - 26: {a: 80, b: 20}, NOW: {a: 80}})
    services.publish_when_due()
    services.publish_when_due()
    create_totals({NOW: {b: 20}})
    services.publish_when_due()
    assert [bulletin.figures["thin"] for bulletin in Bulletin.objects.all()] == [False, True]


def test_earlier_fortnight_does_not_replace_a_bulletin_published_ahead(boards):
    create_totals({NOW: {boards[0]: 80}})
    ahead = Bulletin.objects.create(fortnight=NOW + 2, figures={"thin": True})
    services.publish_when_due()
    assert Bulletin.objects.get() == ahead


def test_board_is_late_once_it_has_submitted_and_while_it_runs(boards):
    late, punctual, newcomer = boards
    paused = create_board(organisation=late.organisation)
    day = rules.last_day(NOW)
    TumorBoard.objects.filter(pk=paused.pk).update(suspended_from=day, suspended_until=day + timedelta(1))
    create_totals(
        {NOW - 12: {late: 20, punctual: 20, paused: 20}, NOW: {punctual: 20}, NOW + 1: {newcomer: 9}}
    )
    assert services.get_late_boards(NOW) == [late]
    assert set(services.get_boards_to_submit(NOW, TumorBoard.objects.all())) == {late, newcomer}
    # A suspension that was cleared since still excuses the fortnights that it covered.
    late.former_values.create(
        field="suspension", start_on=rules.first_day(NOW), end_on=rules.first_day(NOW + 1)
    )
    assert services.get_late_boards(NOW) == []


def test_reminder_goes_once_to_the_team_and_to_the_contacts_who_upload_their_own_counts(boards):
    def create_upload():
        return Extract.objects.create(
            first_on=LONG_AGO, last_on=LONG_AGO, meetings=0, cases=0, by_directory_contact=True
        )

    a, b, c = boards
    for board, name in zip(boards, "abc", strict=True):
        create_secretary(board.centre, f"{name}@3c.invalid")
    create_totals({NOW - 4: {a: 20}, NOW - 5: {b: 20}}, create_upload())
    create_totals({NOW + 1: dict.fromkeys(boards, 20)})
    with record_effects() as before_the_deadline:
        services.send_submission_reminders(date(2027, 2, 28))
    with record_effects() as effects:
        services.send_submission_reminders()
        services.send_submission_reminders()
    assert before_the_deadline.emails == []
    assert effects.emails == [
        ("observatory.delivery", "a@3c.invalid"),
        ("observatory.late", "rachid@reseau.invalid"),
    ]
    assert "3C C" in effects.messages[-1].text
    assert "export" not in effects.messages[-1].text


def test_board_that_waits_for_the_regional_export_is_not_its_centre_s_delay(boards):
    exported, own, _ = boards
    day = rules.last_day(NOW + 1)
    export = Extract.objects.create(first_on=day, last_on=day, meetings=0, cases=0, is_regional=True)
    export.boards.add(exported)
    create_totals({NOW + 1: {exported: 20, own: 20}})
    with record_effects() as effects:
        services.send_submission_reminders()
    (message,) = effects.messages
    assert [word for word in ("export", "3C A", "3C B") if word in message.text] == ["export", "3C B"]
    assert exported not in services.get_boards_to_submit(NOW + 2, TumorBoard.objects.all())
