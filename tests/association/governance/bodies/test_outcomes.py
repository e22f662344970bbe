"""A seat after an event or a change of its mandate: the office, the rolls and the préfecture follow."""

from datetime import date, timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from association.governance.bodies.seat_status import get_seats_needing_attention
from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.seats import appoint_people
from association.governance.meetings.convocation_letter import propose_signer
from association.governance.meetings.services.participants import build_participants, fix_roll
from association.governance.models import Body, Mandate
from association.governance.prefecture.changes import get_pending_changes, summarise_changes
from association.governance.prefecture.services import record_declaration
from association.governance.votes.services import usual_votes
from association.governance.year_facts import get_seat_facts
from association.involvements.events import EventKind
from association.involvements.sentences import describe_period
from association.involvements.story import Story
from association.involvements.year import Year
from association.life_events.models import Step
from association.life_events.plans import plan_event
from association.life_events.services import Choice, apply_due_events, record_event
from association.life_events.undoing import cancel_event
from association.membership.models import College
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.documents import pdf
from tests import factories
from tests.association.governance.factories import (
    BEGUN,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
)
from tests.association.governance.meetings import scenes
from tests.association.governance.meetings.scenes import (
    actions,
    create_person,
    emails,
    flatten,
    refusal,
    reload,
)
from tests.association.life_events.helpers import build_event, enter_event
from tests.association.people.test_involvements import get_held
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

DAY = timedelta(days=1)


@pytest.fixture(autouse=True)
def _documents_are_not_typeset(monkeypatch):
    monkeypatch.setattr(pdf, "compile_source", lambda path, data="", *args, **kwargs: data.encode())


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR)


@shared_fixture
def albi(bodies):
    return create_member(College.objects.get(name="Hôpitaux"), "Albi")


@shared_fixture
def brive(bodies):
    return create_member(College.objects.get(name="Hôpitaux"), "Brive")


@shared_fixture
def seat(board, albi):
    """The mandate of Alix Petit, who sits on the board for Albi."""
    person = create_person("Petit")
    factories.create_affiliation(person, albi, start_on=BEGUN)
    place = create_seat(board, college=College.objects.get(name="Hôpitaux"))
    return create_mandate(place, person, organisation=albi, renewal_year=2090, decision="AG")


@shared_fixture
def office(bodies, seat):
    treasury = create_seat(bodies["executive"], "Trésorerie", office="treasurer")
    return create_mandate(treasury, seat.person, organisation=seat.organisation)


def get_rows():
    return list(
        Mandate.objects.order_by("pk").values("pk", "organisation", "start_on", "end_on", "end_reason")
    )


def get_statements():
    return summarise_changes(get_pending_changes())


def move(seat, organisation, **options):
    return enter_event(
        EventKind.EMPLOYER,
        seat.person,
        organisation=seat.organisation,
        new_organisation=organisation,
        **options,
    )


def test_a_move_keeps_the_term_and_the_office_and_tells_nobody(bodies, seat, office, brive):
    with record_effects() as effects:
        sequel = mandates.move(row=seat, organisation=brive, on=today() - 5 * DAY)

    assert (effects.actions, effects.emails) == (actions("end_mandate", "move_mandate"), [])
    assert (reload(seat).organisation, reload(seat).end_on) == (seat.organisation, sequel.start_on)
    sequel = reload(sequel)
    assert (sequel.origin, sequel.renewal_year, sequel.decision, sequel.end_on) == (
        "election",
        2090,
        "AG",
        None,
    )
    assert (reload(office).organisation, reload(office).end_on) == (None, None)
    assert not get_pending_changes()
    (entry,) = build_participants(create_draft_meeting(bodies["executive"]))
    assert entry.organisation == brive
    assert (
        Mandate.objects.with_represented(today() - 6 * DAY).get(pk=office.pk).represented == seat.organisation
    )


def test_a_move_is_refused_outside_the_college_for_an_office_and_in_advance(seat, office, brive):
    outsider = create_member(create_college("Cliniques"), "Dax")
    for row, organisation, on, words in (
        (seat, outsider, today(), "réservé au collège"),
        (seat, seat.organisation, today(), "déjà exercé"),
        (seat, brive, today() + DAY, "date à venir"),
        (office, brive, today(), "siège au conseil"),
    ):
        with refusal(words):
            mandates.move(row=row, organisation=organisation, on=on)


def test_an_undeclared_election_is_still_declared_after_a_move(board, seat, brive):
    row = create_mandate(create_seat(board, "Siège 2"), create_person("Roux"), start_on=today() - 9 * DAY)
    before = get_pending_changes()

    mandates.move(row=row, organisation=brive, on=today())

    assert get_pending_changes() == before
    assert get_statements() == [("Entrée en fonction", "Alix Roux")]


def test_a_change_of_hospital_asks_once_and_is_undone(board, seat, office, brive, user):
    coming, held = (create_draft_meeting(board) for _ in range(2))
    fix_roll(coming)
    fix_roll(held)
    board.meetings.filter(pk=held.pk).update(state="closed")
    before = get_rows()
    planned = build_event(
        EventKind.EMPLOYER, seat.person, organisation=seat.organisation, new_organisation=brive
    )
    items = [item for item in plan_event(planned, user) if item.involvement_code == "seat"]
    assert {item.row: [outcome.code for outcome in item.outcomes] for item in items} == {
        seat: ["move", "end", "pass", "keep"],
        office: ["follow"],
    }

    with record_effects() as effects:
        event = move(seat, brive, user=user)

    assert not [kind for kind, _ in effects.emails if kind.startswith("governance")]
    assert coming.participants.get().organisation == brive
    assert held.participants.get().organisation == seat.organisation
    assert not get_seats_needing_attention()
    assert cancel_event(event=event, user=user) == []
    assert get_rows() == before
    assert coming.participants.get().organisation == seat.organisation


def test_a_planned_move_waits_for_its_day(seat, brive, user):
    before = get_rows()
    move(seat, brive, user=user, on=today() + DAY)
    assert get_rows() == before

    advance_clock(DAY)
    apply_due_events()

    assert Mandate.objects.active().get().organisation == brive


def test_a_move_to_another_college_ends_the_seat_or_leaves_it_to_the_secretary(seat, office, user):
    clinic = create_member(create_college("Cliniques"), "Dax")
    event = move(seat, clinic)
    assert event.steps.get(state=Step.State.TO_DECIDE, involvement="seat").row_id == seat.pk
    cancel_event(event=event, user=user)

    move(seat, clinic, user=user)

    assert [reload(row).end_reason for row in (seat, office)] == ["left", "board"]


def test_a_seat_passes_by_co_option_without_the_office(seat, office, brive, user):
    before = get_rows()
    successor = create_person("Roux")

    planned = build_event(
        EventKind.EMPLOYER, seat.person, organisation=seat.organisation, new_organisation=brive
    )
    with record_effects() as effects:
        event = record_event(event=planned, user=user, choices={f"seat-{seat.pk}": Choice("pass", successor)})

    assert set(emails(mandate_ended="Petit", mandate_started="Roux")) <= set(effects.emails)
    row = Mandate.objects.active().get()
    assert (row.person, row.organisation, row.origin) == (successor, seat.organisation, "co_option")
    assert cancel_event(event=event, user=user) == []
    assert get_rows() == before


def test_the_end_of_a_board_mandate_ends_the_office_in_one_e_mail(seat, office):
    with record_effects() as effects, mandates.notify_changes(seat.seat):
        mandates.end(row=seat, on=today(), reason="resignation")

    assert effects.emails == emails(mandate_ended="Petit")
    assert "Trésorerie) a pris fin en même temps" in flatten(effects.messages[0].text)
    assert get_statements() == [("Fin des fonctions", "Alix Petit"), ("Trésorerie", "Fonction vacante")]


def test_an_officer_who_needs_no_board_seat_stays_and_nothing_is_to_declare(seat, office):
    Body.objects.update(requires_board_seat=False)

    mandates.end(row=seat, on=today(), reason="resignation")

    assert reload(office).end_on is None
    assert not get_pending_changes()


def test_an_office_that_needs_no_board_seat_outlasts_a_move_but_not_a_death(seat, office, user):
    Body.objects.update(requires_board_seat=False)

    move(seat, factories.OrganisationFactory(), user=user)
    assert list(Mandate.objects.active()) == [office]

    enter_event(EventKind.DEATH, seat.person)
    assert not Mandate.objects.active().exists()


def test_an_office_given_by_the_assembly_outlasts_the_board_seat(bodies, seat, office):
    meeting = create_draft_meeting(bodies["assembly"], in_days=3)
    item = meeting.items.create(title="Bureau", kind="election")
    election = item.resolutions.create(kind="election", state="proclaimed")
    election.seats.add(office.seat)
    election.candidates.create(person=office.person, elected=True)
    Mandate.objects.filter(pk=office.pk).update(start_on=meeting.day)

    mandates.end(row=seat, on=meeting.day + DAY, reason="resignation")

    assert reload(office).end_on is None


def test_somebody_who_only_changes_board_seat_keeps_the_office(board, seat, office, brive):
    people = {
        seat.seat: {"person": create_person("Roux"), "organisation": brive},
        create_seat(board, "Siège 2"): {"person": seat.person, "organisation": None},
    }

    appoint_people(body=board, people=people, replace=True, start_on=today(), origin="election")

    assert reload(office).end_on is None


def test_a_death_is_undone_until_it_is_declared_and_then_corrected(seat, office, user):
    before = get_rows()
    event = enter_event(EventKind.DEATH, seat.person)
    assert not Mandate.objects.active().exists()
    assert cancel_event(event=event, user=user) == []
    assert get_rows() == before

    event = enter_event(EventKind.DEATH, seat.person)
    record_declaration(declared_on=today())
    (step,) = cancel_event(event=event, user=user)
    assert "Corriger" in step.refusal

    mandates.correct(row=seat, end_on=None, end_reason="")
    assert get_rows() == before
    assert get_statements() == [("Entrée en fonction", "Alix Petit"), ("Trésorerie", "Alix Petit")]
    record_declaration(declared_on=today())
    mandates.end(row=seat, on=today(), reason="resignation")
    assert ("Fin des fonctions", "Alix Petit") in get_statements()


def test_the_chart_leads_to_the_question_and_the_forms_name_the_office(secretary_client, seat, office, brive):
    seat.person.affiliations.update(organisation=brive, start_on=today() - DAY)
    url = reverse("mandate:revoir", args=[seat.pk])
    assert url in secretary_client.get(seat.seat.body.get_backoffice_url()).text
    for name in ("terminer", "remplacer", "revoir"):
        response = secretary_client.get(reverse(f"mandate:{name}", args=[seat.pk]))
        assert "quitte en même temps sa fonction" in response.text
    data = response.context["form"].initial
    assert "remplacer" in secretary_client.post(url, data | {"answer": "replace"}).url

    secretary_client.post(url, data)

    assert reload(office).represented == brive
    assert not get_seats_needing_attention()


def test_a_move_does_not_bring_a_ratified_co_option_back(bodies, seat, brive):
    Mandate.objects.update(origin="co_option")
    scenes.create_drafted_meeting(bodies["assembly"])
    mandates.move(row=seat, organisation=brive, on=today())
    assembly = create_draft_meeting(bodies["assembly"])

    assert usual_votes.get_co_opted_names(assembly) == []
    Mandate.objects.filter(pk=seat.pk).update(start_on=today() - DAY)
    assert usual_votes.get_co_opted_names(assembly) == ["Alix Petit"]


def test_the_upgrade_keeps_only_the_organisations_that_no_board_seat_gives(bodies, seat, office):
    outsider = create_mandate(create_seat(bodies["executive"], "Membre"), organisation=seat.organisation)
    Mandate.objects.filter(pk=office.pk).update(organisation=seat.organisation)

    migration = import_module("association.governance.migrations.0033_officers_follow_the_board")
    migration.clear_copied_organisations(apps, None)

    assert set(Mandate.objects.exclude(organisation=None)) == {seat, outsider}
    assert reload(office).represented == seat.organisation


def test_the_upgrade_keeps_an_organisation_that_differs_from_the_board_seats(seat, office, brive):
    Mandate.objects.filter(pk=office.pk).update(organisation=brive)

    migration = import_module("association.governance.migrations.0033_officers_follow_the_board")
    migration.clear_copied_organisations(apps, None)

    assert reload(office).organisation == brive


@pytest.mark.parametrize("kind", [EventKind.COLLEGE, EventKind.LEAVING, EventKind.ABSORPTION])
def test_a_seat_follows_an_absorption_and_ends_with_the_place_in_its_college(seat, office, brive, user, kind):
    before = get_rows()
    fields = {
        EventKind.COLLEGE: {"details": {"college": create_college("Cliniques").pk}},
        EventKind.LEAVING: {"details": {"cause": "resignation", "reason": "Courrier"}},
        EventKind.ABSORPTION: {"new_organisation": brive, "details": {"close": True}},
    }

    event = enter_event(kind, seat.organisation, user=user, **fields[kind])

    expected = [brive, brive] if kind == EventKind.ABSORPTION else []
    assert [row.represented for row in Mandate.objects.active().with_represented()] == expected
    assert cancel_event(event=event, user=user) == []
    assert get_rows() == before


def test_an_office_is_found_under_the_organisation_of_its_board_seat(secretary_client, seat, office):
    response = secretary_client.get(reverse("mandate:index"), {"q": "albi"})
    assert set(response.context["object_list"]) == {seat, office}


def test_a_yearly_statement_gives_each_member_its_part_of_an_office(bodies, seat, office, brive):
    number = today().year - 1
    mandates.move(row=seat, organisation=brive, on=date(number, 10, 1))
    members = (seat.organisation_id, brive.pk)

    facts = get_seat_facts(Year(number, members, {key: [key] for key in members}), Mandate.objects.all())

    cells = [facts[key].rows.get(bodies["executive"].name, {}).get("Mandats", [""]) for key in members]
    assert [flatten(cell).partition("(")[2] for (cell,) in cells] == [
        "trésorerie, jusqu’au 30 septembre)",
        "trésorerie, depuis le 1er octobre)",
    ]


def test_an_end_that_is_undone_and_entered_again_is_told_again(seat, user):
    clinic = create_member(create_college("Cliniques"), "Dax")
    cancel_event(event=move(seat, clinic, user=user), user=user)

    with record_effects() as effects:
        move(seat, clinic, user=user)

    assert set(emails(mandate_ended="Petit")) <= set(effects.emails)


def test_a_president_who_has_left_is_not_proposed_to_sign_the_next_convocation(bodies, board, seat):
    create_mandate(create_seat(bodies["executive"], "Présidence", office="president"), seat.person)
    scenes.create_meeting(board, signer_name=seat.person.formal_name, signer_office="Présidente")
    mandates.end(row=seat, on=today(), reason="resignation")

    assert propose_signer(create_draft_meeting(board)).name == ""


def test_each_thread_tells_its_own_part_of_an_office(seat, office, brive, user):
    albi, left, back = seat.organisation, today() - 20 * DAY, today() - 5 * DAY
    mandates.move(row=mandates.move(row=seat, organisation=brive, on=left), organisation=albi, on=back)

    def read(record):
        story = Story(record, user)
        return [entry for entry in story.get_entries(story.get_events()) if entry.row == office]

    assert [entry.day for entry in read(albi)] == [back, left - DAY, office.start_on]
    assert [entry.day for entry in read(seat.person)] == [office.start_on]
    end, start = read(brive)
    assert (start.day, end.day) == (left, back - DAY)
    assert start.sentence.details == [describe_period(left, back - DAY)]
    assert "Poursuivi pour une autre" in end.sentence.text and "Albi" not in end.sentence.text
    assert [held.details for held in get_held(albi, user, "seat") if "Trésorerie" in held.text] == [
        [describe_period(back, None)]
    ]
    assert "Trésorerie" not in str(Story(brive, user).get_lines())
