"""Complaints, improvements, accessibility requests, the opinions of partners and official numbers."""

from datetime import timedelta
from functools import partial

import pytest

from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.requests.kinds import get_kind
from tests import factories
from tests.effects import record_effects
from tests.training.factories import (
    create_bare_session,
)
from tests.training.rows import create_hospital, create_nurse, create_seat, refused, reload, sent, update
from training.quality import services
from training.quality.models import Complaint, DpcSession, Improvement, PartnerOpinion, TraineeStatus
from training.quality.request_kinds import PartnerOpinionLink

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("is_named", [True, False])
def test_complaint_is_answered_once_and_by_email_if_its_author_is_known(is_named):
    complaint = Complaint.objects.create(subject="Salle", person=create_nurse("Aubry") if is_named else None)
    with record_effects() as effects:
        services.answer_complaint(complaint=complaint, answer=" Vous avez raison. ")
    assert (reload(complaint).answer, reload(complaint).answered_on, effects.actions) == (
        "Vous avez raison.",
        today(),
        ["quality.answer_complaint"],
    )
    assert effects.emails == ([("quality.complaint_answer", "aubry@chu.invalid")] if is_named else [])
    with refused("déjà été enregistrée"):
        services.answer_complaint(complaint=complaint, answer="Non.")


def test_improvement_is_finished_then_reopened_each_once():
    improvement = Improvement.objects.create(action="Changer de salle", origin="risk", due_on=today())
    with record_effects() as effects:
        services.finish_improvement(improvement=improvement, effect="Mieux")
        assert (reload(improvement).done_on, reload(improvement).effect) == (today(), "Mieux")
        with refused("déjà marquée"):
            services.finish_improvement(improvement=improvement, effect="Mieux")
        services.reopen_improvement(improvement=improvement)
        with refused("déjà à faire"):
            services.reopen_improvement(improvement=improvement)
    assert (reload(improvement).effect, effects.actions) == (
        "",
        ["quality.finish_improvement", "quality.reopen_improvement"],
    )


def test_owner_who_may_read_an_improvement_is_reminded_a_week_before_each_due_date(create_staff_user):
    def create(days, user):
        return Improvement.objects.create(
            action="Salle", origin="risk", responsible=user, due_on=today() + timedelta(days=days)
        )

    manager = create_staff_user(Role.TRAINING_MANAGER)
    due, later = create(7, manager), create(8, manager)
    create(1, factories.UserFactory())
    create(1, None)
    with record_effects() as effects:
        assert [services.send_improvement_reminders() for _ in range(2)] == [1, 0]
    assert (effects.emails, reload(later).reminded_due_on) == (
        [("quality.improvement_due", manager.email)],
        None,
    )
    update(due, due_on=today())
    assert services.send_improvement_reminders() == 1


def test_request_is_to_answer_until_its_present_text_has_an_answer(course, now):
    session = create_bare_session(course)
    seat, other = (create_seat(session, name, needs="Rampe") for name in ("Aubry", "Blanc"))
    too_late = [
        create_seat(session, "Costes", "cancelled", needs="Rampe"),
        create_seat(create_bare_session(course, days=0), "Delmas", needs="Rampe"),
    ]
    create_seat(session, None, needs="Rampe")
    without = create_seat(session, "Escande")
    with record_effects() as effects:
        services.answer_needs(registration=seat, answer="Oui.")
    assert (effects.actions, effects.emails) == (["quality.answer_needs"], sent("needs_answer", "Aubry"))
    assert list(services.get_unanswered_needs()) == [other]
    update(seat, needs="Interprète")
    assert list(services.get_unanswered_needs()) == [seat, other]
    assert not services.can_answer_needs(without)
    for row, words in ((without, "a retiré"), *((row, "a commencé") for row in too_late)):
        with refused(words):
            services.answer_needs(registration=row, answer="Oui.")


@pytest.mark.parametrize(
    ("days", "state", "addresses"),
    [
        (1, "attended", []),
        (2, "absent", []),
        (2, "attended", ["intervenante@exemple.invalid"]),
        (32, "attended", []),
        (91, "attended", ["direction@chu.invalid"]),
    ],
)
def test_trainers_are_asked_once_the_next_day_and_employers_after_three_months(
    course, days, state, addresses
):
    session = create_bare_session(course, days=-days)
    create_seat(session, "Aubry", state, organisation=create_hospital(email="direction@chu.invalid"))
    create_seat(session, "Blanc", state, organisation=factories.OrganisationFactory())
    create_seat(
        session, "Costes", "absent", organisation=factories.OrganisationFactory(email="absent@chu.invalid")
    )
    with record_effects() as effects:
        assert [services.request_partner_opinions() for _ in range(2)] == [len(addresses), 0]
    assert effects.emails == [("quality.partner_opinion", address) for address in addresses]


def test_link_of_an_employer_ends_when_the_address_that_got_it_changes(course):
    hospital = create_hospital(email="direction@chu.invalid")
    create_seat(create_bare_session(course, days=-91), "Aubry", "attended", organisation=hospital)
    services.request_partner_opinions()
    token = PartnerOpinionLink(PartnerOpinion.objects.get()).token
    assert PartnerOpinionLink.load(token)
    update(hospital, email="accueil@chu.invalid")
    assert PartnerOpinionLink.load(token) is None


def test_opinion_is_not_awaited_of_a_duplicate_whose_other_record_has_answered(course):
    create = partial(PartnerOpinion.objects.create, session=create_bare_session(course), due_on=today())
    hospital = create_hospital()
    create(organisation=hospital, answered_at=factories.now())
    create(organisation=hospital)
    trainer = create(person=create_nurse("Aubry"))
    assert list(get_kind(PartnerOpinion).get_awaited()) == [trainer]


def test_status_of_a_trainee_and_number_of_a_session_are_replaced_and_logged(course):
    seat = create_seat(create_bare_session(course), "Aubry")
    with record_effects() as effects:
        for status, number in (("other", "1"), ("employee", " 26.001 ")):
            assert services.set_statuses(statuses={seat: status}) == 1
            services.set_dpc_number(session=seat.session, number=number)
    assert (TraineeStatus.objects.get().status, DpcSession.objects.get().number) == ("employee", "26.001")
    assert effects.actions == ["quality.set_status", "quality.set_dpc_number"] * 2
