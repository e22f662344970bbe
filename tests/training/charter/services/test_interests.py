"""Requesting, receiving and examining the declarations of interests of a team."""

import re
from datetime import timedelta
from functools import partial

import pytest
from django.utils import timezone

from association.people.models import PersonEmail
from association.people.services.declarations import declare_interests
from cms.core.dated import today
from cms.requests.kinds import get_kind
from cms.requests.sending import get_owed_answers, list_owed_answers, send_due_emails
from tests import factories
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.training.charter.services.helpers import LINK, TURN
from tests.training.factories import (
    add_funding_line,
    create_course,
    create_funder,
    create_session,
    create_trainer,
)
from tests.training.rows import refused, reload, update
from training.catalogue.models import CourseTrainer
from training.charter.models import ProgrammeInterest
from training.charter.request_kinds import InterestsLink
from training.charter.services import (
    content,
    interests,
    versions,
)
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.versions import open_version

DAY = timedelta(days=1)
KIND = get_kind(ProgrammeInterest)

REQUEST = ("charter.interests", "intervenante@exemple.invalid")


def answer(charter, links=()):
    """Answer for the only speaker, and return the e-mails that it causes."""
    with record_effects() as effects:
        interests.answer_by_link(interest=charter.interests.get(), nothing_to_declare=not links, links=links)
    return effects.emails


def open_with_same_speaker(charter, title):
    course = create_course(title, team=False)
    CourseTrainer.objects.create(course=course, trainer=charter.course.team.get().trainer)
    return versions.update_charter(course=course)


def ask(charter):
    """Ask the only speaker, and return the token of their link."""
    interests.request_declaration(interest=charter.interests.get())
    return InterestsLink(charter.interests.get()).token


def add_preferred_address(person):
    PersonEmail.objects.filter(person=person).update(preferred=False)
    PersonEmail.objects.create(person=person, address="autre@exemple.invalid", preferred=True)


def test_request_is_emailed_each_time_and_a_new_address_ends_the_earlier_links(draft):
    person = draft.interests.get().person
    with record_effects() as effects:
        token = ask(draft)
        ask(draft)
    assert (effects.actions, effects.emails) == (["requests.ask"] * 2, [REQUEST] * 2)
    assert InterestsLink.load(token)
    add_preferred_address(person)
    advance_clock(DAY)
    assert InterestsLink.load(ask(draft))
    assert InterestsLink.load(token) is None
    person.emails.all().delete()
    with refused("pas d’adresse"):
        ask(draft)


def test_reminder_to_another_address_shows_only_what_was_declared_under_it(draft):
    token = ask(draft)
    person = draft.interests.get().person
    add_preferred_address(person)
    [owed] = list_owed_answers(KIND, KIND.get_awaited())
    reminded = KIND.get_link(owed.request, owed.recipient).token
    assert [InterestsLink.load(sent).target.email for sent in (token, reminded)] == [
        "intervenante@exemple.invalid",
        "autre@exemple.invalid",
    ]


def test_reminder_to_a_new_address_ends_the_earlier_link_and_its_own_declares(draft):
    token = ask(draft)
    add_preferred_address(draft.interests.get().person)
    advance_clock(7 * DAY)
    with record_effects() as effects:
        send_due_emails()
    [reminded] = re.findall(r"/interets/([^/]+)/", effects.messages[0].text)
    assert InterestsLink.load(token) is None
    interests.answer_by_link(interest=InterestsLink.load(reminded).target, nothing_to_declare=True)
    assert not KIND.get_awaited()


def test_link_sent_to_correct_a_reused_declaration_keeps_its_date(draft):
    answer(draft)
    charter = open_with_same_speaker(draft, "Autre")
    ask(charter)
    assert charter.interests.get().sent_on == today()
    assert not KIND.get_awaited()


def test_account_is_given_the_link_only_if_it_verified_that_address_itself(draft):
    ask(draft)
    person = draft.interests.get().person
    counts = []
    for email in ("autre@exemple.invalid", "intervenante@exemple.invalid"):
        update(person, user=factories.UserFactory(email=email, verified=True))
        counts.append(len(get_owed_answers(reload(person))))
    update(reload(person).user, address_given_at=timezone.now())
    assert (counts, get_owed_answers(reload(person))) == ([0, 1], [])


def test_link_sent_to_correct_a_valid_declaration_is_not_owed(draft):
    answer(draft)
    with record_effects() as effects:
        token = ask(draft)
    assert (effects.actions, effects.emails) == (["charter.ask_interests"], [REQUEST])
    assert InterestsLink.load(token).target.answered_at
    assert not KIND.get_awaited()


def test_request_that_a_new_version_copies_is_awaited_once(draft, manager):
    publish_on_declaration(charter=draft, user=manager)
    following = open_version(course=draft.course)
    assert list(KIND.get_awaited()) == [following.interests.get()]


def test_only_missing_declarations_are_requested_and_again_only_if_asked(submitted):
    for email in ("nouveau@exemple.invalid", None):
        member = CourseTrainer.objects.create(course=submitted.course, trainer=create_trainer(email=email))
    charter = versions.update_charter(course=submitted.course)
    requests = []
    for again in (False, False, True):
        requests.append(interests.request_missing_declarations(charter=charter, again=again))
        advance_clock(DAY)
    assert [len(request.sent) for request in requests] == [1, 0, 1]
    assert requests[0].without_email == [member.trainer.person]


def test_link_and_answers_end_with_the_signature(published):
    interest = update(published.interests.get(), email="intervenante@exemple.invalid")
    assert not InterestsLink(interest).is_valid()
    with refused("est signé"):
        answer(published)


def test_link_needs_a_request_and_a_person_who_has_not_left(draft):
    stale = draft.interests.get()
    assert InterestsLink.load(InterestsLink(stale).token) is None
    token = ask(draft)
    with refused("remplacé"):
        interests.answer_by_link(interest=stale, nothing_to_declare=True)
    update(stale.person, departed_on=today(), departure_reason="left")
    assert InterestsLink.load(token) is None


@pytest.mark.parametrize(
    ("budget", "was_asked", "links", "is_told"),
    [(100, True, [], True), (100, False, [], False), (100, False, [LINK], True), (None, True, [LINK], False)],
)
def test_preparers_of_a_funded_course_are_told_once_of_interests_or_of_the_last_answer(
    draft, budget, was_asked, links, is_told
):
    update(draft, budget=budget)
    draft.interests.update(sent_at=timezone.now() if was_asked else None)
    assert answer(draft, links) == ([TURN] if is_told else [])
    assert answer(draft, links) == []


def test_new_declaration_clears_the_examination_and_returns_a_sent_charter_to_its_preparers(submitted):
    submitted.interests.update(relevance="related", mitigation="announced", examined_on=today())
    assert answer(submitted) == [TURN]
    assert (reload(submitted).state, submitted.interests.get().relevance) == ("draft", "")
    assert answer(submitted, [LINK]) == [TURN]
    interests.examine(interest=submitted.interests.get(), relevance="none")
    assert answer(submitted, [LINK]) == [TURN]


def test_answer_serves_the_other_open_courses_of_that_speaker_unless_it_tells_them_nothing(published):
    first, other = (open_with_same_speaker(published, title) for title in ("Première", "Autre"))
    stranger = latest_charter(create_course("Ailleurs"))

    def count_served():
        declaration = first.interests.get().declaration
        return [row.interests.filter(declaration=declaration).count() for row in (published, other, stranger)]

    answer(first)
    assert count_served() == [0, 0, 0]
    for links in ([LINK], []):
        answer(first, links)
        assert count_served() == [0, 1, 0]


def test_self_declared_course_shows_a_later_answer_and_its_link_follows_its_updates(draft, manager):
    charter = publish_on_declaration(charter=draft, user=manager)
    token = InterestsLink(charter.interests.get()).token
    course = update(draft.course, title="Autre titre")
    with record_effects() as effects:
        versions.update_charter(course=course)
    charter = InterestsLink.load(token).target.charter
    assert (charter.version, effects.emails, answer(charter, [LINK])) == (2, [], [])
    [member] = content.get_published_team(course, charter.content)
    assert (member["interests"][0]["company"], reload(charter).state) == (LINK["company"], "published")


def test_only_a_valid_paper_declaration_is_reused_and_its_reading_is_logged(draft, manager):
    interest = draft.interests.get()
    use = partial(interests.use_paper_declaration, interest=interest, user=manager)
    with refused("pas de déclaration"):
        use()
    declaration = declare_interests(person=interest.person, nothing_to_declare=True, source="space")
    with refused("sans accepter"):
        use()
    update(declaration, source="paper", declared_on=today() - DAY, valid_until=today())
    with refused("pas de déclaration"):
        use()
    update(declaration, valid_until=today() + DAY)
    with record_effects() as effects:
        use()
    assert (reload(interest).declaration.accesses.get().reader, effects.actions[-1]) == (
        manager,
        "charter.keep_interests",
    )


def test_somebody_else_examines_the_declaration_that_they_read_and_mitigates_a_related_interest(
    draft, manager
):
    interest = draft.interests.get()
    examine = partial(interests.examine, interest=interest, relevance="related", mitigation="announced")
    with refused("rien déclaré"):
        examine()
    answer(draft, [LINK])
    speaker = update(interest.person, user=factories.UserFactory()).user
    for values, words in (
        ({"seen": 0}, "a modifié"),
        ({"user": speaker}, "vos propres"),
        ({"mitigation": ""}, "mesure prise"),
    ):
        with refused(words):
            examine(**values)
    with record_effects() as effects:
        examine(user=manager)
    assert (reload(interest).mitigation, reload(interest).examined_by, effects.actions) == (
        "announced",
        manager,
        ["charter.examine_interests"],
    )
    assert examine(relevance="none").mitigation == ""


def test_preparers_of_a_course_with_a_funding_line_are_told_only_of_the_last_answer(draft):
    CourseTrainer.objects.create(course=draft.course, trainer=create_trainer())
    add_funding_line(versions.update_charter(course=draft.course).course, create_funder(signed=False))
    draft.interests.update(sent_at=timezone.now())
    emails = []
    for interest in draft.interests.all():
        with record_effects() as effects:
            row = interests.answer_by_link(
                interest=update(interest, email="a@chu.invalid"), nothing_to_declare=True
            )
        emails.append(effects.emails)
    assert emails == [[], [TURN]]
    assert row.declaration.declarant_email_hash


@pytest.mark.parametrize(
    ("days", "is_signed", "is_served"),
    [(None, True, True), (0, True, True), (-1, True, False), (-1, False, True)],
)
def test_answer_serves_a_waiting_course_unless_it_is_published_and_over(
    draft, manager, days, is_signed, is_served
):
    other = open_with_same_speaker(draft, "Autre")
    if is_signed:
        publish_on_declaration(charter=other, user=manager)
    if days is not None:
        create_session(other.course, days=days)
    answer(draft)
    assert bool(other.interests.get().declaration) == is_served


def test_link_of_a_replaced_version_leads_to_the_same_person_and_course(published):
    interest = published.interests.get()
    update(open_with_same_speaker(published, "Autre"), version=9)
    CourseTrainer.objects.create(course=published.course, trainer=create_trainer(last_name="Zola"))
    following = open_version(course=published.course).interests.get(person=interest.person)
    assert [InterestsLink.get_target(pk) for pk in (0, interest.pk)] == [None, interest]
    update(published, state="amended")
    assert InterestsLink.get_target(interest.pk) == following
