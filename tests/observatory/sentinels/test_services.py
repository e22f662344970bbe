"""Surveys of the sentinels: their schedule, their answers, their synthesis, and who is a sentinel."""

from datetime import date

import pytest

from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from cms.requests.sending import get_owed_answers, send_due_emails
from cms.site.editorial.models import Crisis
from observatory.indicators.sources.network_output import get_sentinel_response_ratio
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Answer, Cycle, Difficulty, ObservatorySettings, Sentinel
from observatory.sentinels import services
from tests.care.factories import create_facility
from tests.care.helpers import move_clock, read_fields
from tests.effects import record_effects
from tests.factories import create_person, now
from tests.observatory.factories import answer_survey, create_cycle, create_sentinel
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("manager", "anne", "bruno", "claire", "clock")
TEAM = "rachid@reseau.invalid"
QUOTED = "le bloc est fermé le lundi et jeudi"


@shared_fixture
def anne(manager):
    return create_sentinel(create_facility("Clinique Alpha (site nord)", short_name="CA"), "anne@x.invalid")


@shared_fixture
def bruno(anne):
    return create_sentinel(create_facility("Clinique Bêta", short_name="CLB"), "bruno@x.invalid")


@shared_fixture
def claire(bruno):
    """The deputy of Bruno."""
    return create_sentinel(bruno.organisation, "claire@x.invalid", "deputy")


@pytest.fixture
def cycle(db):
    return create_cycle(march(1))


def march(day):
    return date(2027, 3, day)


def asked(*names):
    return [("observatory.ask", f"{name}@x.invalid") for name in names]


def reminded(*names):
    return [("requests.reminder", f"{name}@x.invalid") for name in names]


@pytest.fixture
def run_schedule(clock):
    def run(*days):
        """Run the jobs on these days of March, and return the e-mails."""
        with record_effects() as effects:
            for day in days:
                move_clock(clock, 2027, 3, day, 9)
                services.run_survey_schedule()
                send_due_emails()
        return effects.emails

    return run


def create_answers(cycle, *organisations):
    return [cycle.answers.create(organisation=item, answered_at=now()) for item in organisations]


def get_difficulties(answer):
    return set(answer.difficulties.values_list("theme", "severity", "is_ongoing"))


def test_opening_asks_the_correspondents_and_not_their_deputies(anne, bruno):
    with record_effects() as effects:
        cycle = services.open_cycle()
    assert read_fields(cycle, "opened_on") == march(1)
    assert {answer.organisation for answer in cycle.answers.all()} == {anne.organisation, bruno.organisation}
    assert (effects.actions, effects.emails) == (
        ["observatory.open_cycle", "requests.ask"],
        asked("anne", "bruno"),
    )


def test_schedule_does_nothing_without_a_sentinel(db):
    with record_effects() as effects:
        services.run_survey_schedule()
    assert (effects.actions, effects.emails, Cycle.objects.count()) == ([], [], 0)


def test_no_cycle_opens_while_another_awaits_answers_or_twice_a_day_or_without_a_sentinel(cycle, clock):
    Cycle.objects.update(closed_on=march(1))
    assert "aujourd’hui" in services.get_opening_error()
    move_clock(clock, 2027, 3, 10, 9)
    assert services.get_opening_error() == ""
    Cycle.objects.update(closed_on=None)
    with pytest.raises(BusinessRuleError, match="attend encore"):
        services.open_cycle()
    move_clock(clock, 2027, 3, 11, 9)
    assert services.get_opening_error() == ""
    Sentinel.objects.update(end_on=march(2))
    assert "Aucune sentinelle" in services.get_opening_error()


def test_next_cycle_closes_the_previous_for_good():
    previous = create_cycle(date(2027, 2, 1))
    services.open_cycle()
    assert read_fields(previous, "closed_on") == march(1)
    with pytest.raises(BusinessRuleError, match="Seule la dernière"):
        requests.reopen(kind=get_kind(Answer), campaign=previous)


def test_surveys_sleep_until_a_crisis_is_on(cycle):
    Crisis.objects.create(title="En préparation")
    assert services.get_next_opening_date() is None
    Crisis.objects.create(title="Crise", state="on", begun_at=now())
    assert services.get_next_opening_date() == march(16)


def test_schedule_opens_nothing_while_surveys_sleep_or_nobody_is_a_sentinel(run_schedule):
    assert run_schedule(1) == []
    ObservatorySettings.objects.update(cadence="monthly")
    Sentinel.objects.update(end_on=march(1))
    assert run_schedule(1) == []
    assert not Cycle.objects.exists()


def test_schedule_asks_reminds_has_the_team_call_and_write_then_opens_the_next_cycle(anne, run_schedule):
    ObservatorySettings.objects.update_or_create(defaults={"cadence": "fortnightly"})
    assert run_schedule(1, 4) == asked("anne", "bruno")
    Answer.objects.filter(organisation=anne.organisation).update(answered_at=now())
    assert run_schedule(5) == reminded("bruno", "claire")
    assert run_schedule(7) == []
    assert run_schedule(8) == [("observatory.calls", TEAM)]
    assert run_schedule(10) == []
    assert run_schedule(11, 15) == [("observatory.synthesis", TEAM)]
    assert run_schedule(16) == asked("anne", "bruno")


@pytest.mark.parametrize(("day", "emails"), [(17, [("observatory.synthesis", TEAM)]), (18, [])])
def test_team_has_nobody_to_call_and_is_asked_to_write_for_a_week(
    cycle, anne, bruno, run_schedule, day, emails
):
    create_answers(cycle, anne.organisation, bruno.organisation)
    assert run_schedule(8, day) == emails


def test_team_is_notified_again_of_a_moved_deadline(cycle, anne, bruno, run_schedule):
    create_answers(cycle, anne.organisation, bruno.organisation)
    assert run_schedule(11) == [("observatory.synthesis", TEAM)]
    requests.move_deadline(kind=get_kind(Answer), campaign=cycle, due_on=march(14))
    assert run_schedule(14) == []
    assert run_schedule(15) == [("observatory.synthesis", TEAM)]


def test_deputy_is_asked_for_a_correspondent_without_an_address(cycle, bruno, run_schedule):
    bruno.person.emails.all().delete()
    assert run_schedule(1) == asked("anne", "claire")


def test_shared_mailbox_gets_one_reminder(cycle, claire, run_schedule):
    claire.person.emails.update(address="bruno@x.invalid")
    run_schedule(1)
    assert run_schedule(5) == reminded("anne", "bruno")


def test_deputy_finds_the_survey_and_is_sent_it_without_delaying_the_reminder(claire, clock):
    answer = services.open_cycle().answers.get(organisation=claire.organisation)
    assert [owed.request for owed in get_owed_answers(claire.person)] == [answer]
    move_clock(clock, 2027, 3, 4, 9)
    with record_effects() as effects:
        services.send_survey(sentinel=claire)
    assert (effects.actions, effects.emails) == ([], asked("claire"))
    assert read_fields(answer, "next_email_on") == march(5)


@pytest.mark.parametrize(
    ("role", "day", "is_asked"), [("holder", 2, True), ("deputy", 4, False), ("deputy", 5, True)]
)
def test_successor_is_asked_at_once_but_a_deputy_not_before_the_reminder(bruno, clock, role, day, is_asked):
    services.open_cycle()
    move_clock(clock, 2027, 3, day, 9)
    person = create_person(email="ines@x.invalid")
    with record_effects() as effects:
        services.appoint_sentinel(organisation=bruno.organisation, person=person, role=role)
    assert effects.emails[:-1] == (asked("ines") if is_asked else [])


def test_withdrawn_organisation_is_in_no_figure(anne):
    cycle = services.open_cycle()
    requests.withdraw(request=cycle.answers.get(organisation=anne.organisation))
    assert (services.get_cycle_figures(cycle)["asked"], cycle.count_silent()) == (1, 1)
    assert get_sentinel_response_ratio(ReportingYear(2027)).denominator == 1


def test_answer_cancels_only_its_own_unsent_emails(bruno, claire, manager):
    cycle = services.open_cycle()
    services.send_survey(sentinel=claire)
    Message.objects.filter(address="claire@x.invalid").update(state=State.ACCEPTED)
    with record_effects() as effects:
        answer = services.record_answer(
            cycle=cycle, organisation=bruno.organisation, reported={"rcp": (2, "Retards")}, user=manager
        )
    assert read_fields(answer, "answered_at", "sentinel", "noted_by") == (now(), None, manager.pk)
    assert list(answer.difficulties.values_list("text", "was_severe")) == [("Retards", False)]
    assert [message.address for message in Message.objects.filter(state=State.CANCELLED)] == [
        "bruno@x.invalid"
    ]
    assert (effects.actions[-1], effects.emails) == ("observatory.answer", [])


def test_severe_difficulty_alerts_the_coordinator_and_the_team_once_without_its_text(cycle, anne):
    ObservatorySettings.objects.update_or_create(defaults={"coordinator_email": "medecin@reseau.invalid"})
    with record_effects() as effects:
        for _ in range(2):
            services.record_answer(
                cycle=cycle, organisation=anne.organisation, reported={"rcp": (3, "Panne")}
            )
    assert effects.emails == [("observatory.severe", "medecin@reseau.invalid"), ("observatory.severe", TEAM)]
    assert "Panne" not in effects.messages[0].text
    assert Difficulty.objects.get().was_severe


def test_second_answer_drops_what_it_omits_unless_somebody_was_told(cycle, bruno, claire):
    answer = answer_survey(cycle, bruno, rcp=3, chirurgie=2, domicile=1, support=1)
    answer.difficulties.get(theme="chirurgie").forwardings.create(authority="ars")
    kept = answer.difficulties.get(theme="support")
    answer_survey(cycle, claire, support=2)
    assert get_difficulties(answer) == {("rcp", 0, False), ("chirurgie", 0, False), ("support", 2, False)}
    assert (read_fields(kept, "severity"), read_fields(answer, "sentinel")) == (2, claire.pk)


def test_difficulty_of_the_last_answer_given_goes_on_or_is_solved(cycle, anne, bruno):
    january, february, unanswered = (
        create_cycle(day) for day in (date(2027, 1, 1), date(2027, 2, 1), date(2027, 2, 15))
    )
    (last,) = create_answers(january, anne.organisation)
    for theme, severity in (("chirurgie", 2), ("domicile", 1), ("rcp", 0)):
        last.difficulties.create(theme=theme, severity=severity)
    create_answers(february, bruno.organisation)[0].difficulties.create(theme="autre", severity=1)
    unanswered.answers.create(organisation=anne.organisation)
    cycle.answers.create(organisation=bruno.organisation)
    answer = answer_survey(cycle, anne, chirurgie=1, support=1)
    assert get_difficulties(answer) == {("chirurgie", 1, True), ("domicile", 0, True), ("support", 1, False)}
    figures = services.get_cycle_figures(cycle)
    assert (figures["asked"], figures["answers"]) == (2, 1)
    assert [(theme["count"], theme["lasting"], theme["solved"]) for theme in figures["themes"]] == [
        (1, 1, 0), (1, 0, 0), (0, 0, 1),
    ]  # fmt: skip


def test_unanswered_call_is_noted_only_while_the_answer_is_awaited(cycle, anne, bruno):
    (answered,) = create_answers(cycle, anne.organisation)
    called = cycle.answers.create(organisation=bruno.organisation)
    services.record_unanswered_call(answer=answered)
    assert not Answer.objects.exclude(called_on=None).exists()
    services.record_unanswered_call(answer=called)
    assert [read_fields(answer, "called_on") for answer in (answered, called)] == [None, march(1)]


def test_appointment_ends_that_of_the_holder_of_the_role_and_welcomes_the_newcomer(anne, bruno, claire):
    Sentinel.objects.update(successor_name="Inès")
    person = create_person(email="ines@x.invalid")
    with record_effects() as effects:
        new = services.appoint_sentinel(organisation=bruno.organisation, person=person, role="holder")
    assert set(Sentinel.objects.in_office()) == {anne, claire, new}
    assert set(Sentinel.objects.exclude(successor_name="")) == {anne, claire}
    assert effects.actions == ["observatory.end_sentinel", "wagtail.create"]
    assert effects.emails == [("observatory.welcome", "ines@x.invalid")]


def test_deputy_who_becomes_the_correspondent_leaves_her_other_role(anne, claire):
    claire.person.emails.all().delete()
    with record_effects() as effects:
        new = services.appoint_sentinel(
            organisation=claire.organisation, person=Sentinel.objects.get(pk=claire.pk).person, role="holder"
        )
    assert (set(Sentinel.objects.in_office()), effects.emails) == ({anne, new}, [])


@pytest.mark.parametrize(("day", "is_asked"), [(10, True), (11, False)])
def test_newcomer_is_asked_until_the_cycle_closes(cycle, clock, anne, day, is_asked):
    move_clock(clock, 2027, 3, day, 9)
    with record_effects() as effects:
        services.appoint_sentinel(organisation=create_facility(), person=anne.person, role="deputy")
    assert (cycle.answers.count() == 3) is is_asked
    assert (("observatory.ask", "anne@x.invalid") in effects.emails) is is_asked


def test_holder_departed_person_or_unverified_identity_is_not_appointed(anne):
    refusals = {
        "a déjà ce rôle": anne.person,
        "ne participe plus": create_person(departed_on=march(1)),
        "son identité": create_person(to_confirm="identity", source=anne.person.SIGNED_UP),
    }
    for message, person in refusals.items():
        with pytest.raises(BusinessRuleError, match=message):
            services.appoint_sentinel(organisation=anne.organisation, person=person, role="holder")


def test_role_ends_once_and_not_before_it_starts(anne, bruno, claire):
    Sentinel.objects.filter(pk=bruno.pk).update(start_on=march(5))
    bruno.refresh_from_db()
    with record_effects() as effects:
        services.end_sentinel_role(sentinel=anne)
        services.end_sentinel_role(sentinel=bruno)
    assert [read_fields(row, "end_on") for row in (anne, bruno, claire)] == [march(1), march(5), None]
    assert (effects.actions, effects.emails) == (["observatory.end_sentinel"] * 2, [])
    with pytest.raises(BusinessRuleError, match="déjà pris fin"):
        services.end_sentinel_role(sentinel=anne)


def test_sentinel_hands_over_once_and_only_the_team_is_told(anne):
    with record_effects() as effects:
        services.hand_over(sentinel=anne, name="Inès", email="ines@x.invalid")
        services.hand_over(sentinel=anne, name="Un autre")
    proposals = Sentinel.objects.exclude(successor_name="")
    assert list(proposals.values_list("end_on", "successor_email")) == [(march(1), "ines@x.invalid")]
    assert (effects.actions, effects.emails) == (["observatory.end_sentinel"], [("observatory.left", TEAM)])


def test_sentinel_who_left_is_replaced_only_while_a_successor_is_proposed(anne, bruno, claire):
    Sentinel.objects.update(end_on=march(1), successor_name="Inès")
    successor = {
        "sentinel": anne,
        "organisation": anne.organisation,
        "person": bruno.person,
        "role": "deputy",
    }
    new = services.replace_sentinel(**successor)
    assert list(Sentinel.objects.in_office()) == [new]
    assert set(Sentinel.objects.exclude(successor_name="")) == {bruno, claire}
    with pytest.raises(BusinessRuleError, match="déjà pris fin"):
        services.replace_sentinel(**successor)


def test_proposed_successor_is_forgotten(anne, bruno):
    Sentinel.objects.update(successor_name="Inès", successor_email="ines@x.invalid")
    services.clear_successor(sentinel=anne)
    assert [read_fields(row, "successor_email") for row in (anne, bruno)] == ["", "ines@x.invalid"]
    with pytest.raises(BusinessRuleError, match="Aucun remplaçant"):
        services.clear_successor(sentinel=anne)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("À la clinique alpha…", "aucune structure"),
        ("Au CLB.", "aucune structure"),
        (f"On dit : {QUOTED}.", "mot pour mot"),
        ("Le CA note que le bloc est fermé le lundi et parfois plus.", ""),
        ("Un deux trois quatre cinq six sept huit.", ""),
    ],
)
def test_synthesis_neither_names_an_organisation_nor_quotes_eight_words(cycle, anne, bruno, text, error):
    answer, _ = create_answers(cycle, anne.organisation, bruno.organisation)
    answer.difficulties.create(theme="rcp", severity=1, text=f"Hélas {QUOTED}")
    (earlier,) = create_answers(create_cycle(date(2027, 1, 1)), anne.organisation)
    earlier.difficulties.create(theme="rcp", severity=1, text="un deux trois quatre cinq six sept huit")
    found = services.get_anonymity_error(cycle, text)
    assert (error in found) if error else not found


def test_synthesis_needs_three_answers_reviewed_figures_and_an_anonymous_text(cycle, anne, bruno):
    create_answers(cycle, anne.organisation, bruno.organisation)
    reviewed = services.get_cycle_figures(cycle)
    with pytest.raises(BusinessRuleError, match="moins de 3"):
        services.publish_synthesis(cycle=cycle, text="Rien.")
    create_answers(cycle, create_facility())
    with pytest.raises(BusinessRuleError, match="vient d’arriver"):
        services.publish_synthesis(cycle=cycle, text="Rien.", displayed_version=reviewed)
    with pytest.raises(BusinessRuleError, match="aucune structure"):
        services.publish_synthesis(cycle=cycle, text="La clinique bêta.")
    with record_effects() as effects:
        services.publish_synthesis(cycle=cycle, text="Rien.")
    assert effects.emails == [], "there is no public page to lead to"
    with pytest.raises(BusinessRuleError, match="déjà publiée"):
        services.check_can_publish(Cycle.objects.get())


def test_first_publication_freezes_the_figures_and_tells_the_sentinels(site, cycle, anne, bruno, clock):
    bruno.person.emails.all().delete()
    create_answers(cycle, anne.organisation, bruno.organisation, create_facility())
    with record_effects() as effects:
        services.publish_synthesis(cycle=cycle, text="Un bloc.")
        assert Message.objects.filter(kind="observatory.published").exists()
        create_answers(cycle, create_facility())
        move_clock(clock, 2027, 3, 2, 9)
        services.publish_synthesis(cycle=cycle, text="Un bloc manque.")
    assert read_fields(cycle, "text", "published_on", "figures__answers") == ("Un bloc manque.", march(1), 3)
    assert effects.actions == ["requests.close", *["observatory.publish_synthesis"] * 2]
    assert effects.emails == [("observatory.published", f"{name}@x.invalid") for name in ("anne", "claire")]


def test_synthesis_is_withdrawn_once_and_alone(cycle):
    other = create_cycle(date(2027, 1, 1))
    Cycle.objects.update(published_on=march(1))
    with record_effects() as effects:
        services.withdraw_synthesis(cycle=cycle)
    assert list(Cycle.objects.published()) == [other]
    assert (effects.actions, effects.emails) == (["observatory.withdraw_synthesis"], [])
    with pytest.raises(BusinessRuleError, match="pas publiée"):
        services.withdraw_synthesis(cycle=cycle)
