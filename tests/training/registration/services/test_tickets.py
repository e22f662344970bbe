"""Tests of the kinds of ticket: their limits, who may take them, and what a remote participant gets."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.utils import timezone
from django.utils.datastructures import MultiValueDict
from wagtail.admin.panels import ObjectList

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.factories import (
    create_bare_session,
)
from tests.training.registration.helpers import (
    create_professional,
)
from tests.training.rows import (
    create_seat,
    create_ticket,
    refused,
    reload,
    update,
)
from training.billing.content import describe_options
from training.catalogue.availability import count_available_seats
from training.catalogue.backoffice.ticket_types import TICKET_TYPES_PANEL
from training.catalogue.models import Course, CourseSession, TicketType
from training.catalogue.publishing import duplicate_course
from training.catalogue.services import apply_ticket_types, update_session_dates
from training.registration.models import (
    Option,
    Question,
    SignUpTerms,
)
from training.registration.question_fields import QuestionAndPayerFields, QuestionFields
from training.registration.services import cancelling, guests, registering, replacing, tickets
from training.registration.services.changes import get_unnotified_changes
from training.registration.services.invitations import get_calendar_events
from training.registration.services.notifications import notify
from training.registration.services.options import change_choices

pytestmark = pytest.mark.django_db
LINK = "https://visio.exemple.invalid/congres"


@shared_fixture
def event(course):
    """A hybrid session whose room has one seat, with a lunch and a speaker's ticket."""
    session = training_factories.create_session(
        course, days=60, capacity=None, modality="hybrid", place="Salle Garonne", remote_link=LINK
    )
    update_session_dates(session)
    course.ticket_types.filter(is_remote=False).update(price=80, capacity=1)
    course.ticket_types.filter(is_remote=True).update(price=30)
    room, remote = course.ticket_types.all()
    speaker = TicketType.objects.create(course=course, label="Intervenant", access="staff", sort_order=2)
    terms = SignUpTerms.objects.create(course=course, asks_diet=True)
    meal = Question.objects.create(terms=terms, label="Repas", kind="one")
    return SimpleNamespace(
        session=CourseSession.objects.get(pk=session.pk),
        room=room,
        remote=remote,
        speaker=speaker,
        lunch=Option.objects.create(question=meal, label="Déjeuner", price=25),
    )


def register(event, *ticket_types, **arguments):
    first = event.session.registrations.count()
    return [
        registering.register(
            session=event.session, person=create_professional(rank), ticket_type=ticket_type, **arguments
        )[0]
        for rank, ticket_type in enumerate(ticket_types, first)
    ]


def get_states(event):
    return list(event.session.registrations.order_by("pk").values_list("state", flat=True))


def test_hybrid_session_gets_its_two_tickets_once_and_a_copy_keeps_them(event):
    tickets.ensure_ticket_types(event.session)
    day = today() + timedelta(days=400)
    copy = duplicate_course(
        course=event.session.course, title="Copie", first_day=day, user=factories.UserFactory()
    )
    for course in (event.session.course, copy):
        rows = TicketType.objects.filter(course=course).values_list("label", "price")
        assert list(rows) == [("Sur place", 80), ("À distance", 30), ("Intervenant", 0)]


def test_freed_seat_goes_to_the_first_whose_ticket_has_room(event):
    CourseSession.objects.filter(pk=event.session.pk).update(capacity=2)
    _, _, remote, _ = register(event, event.room, event.room, event.remote, event.remote)
    assert get_states(event) == ["confirmed", "waiting", "confirmed", "waiting"]
    cancelling.cancel(registration=remote, reason="work")
    assert get_states(event) == ["confirmed", "waiting", "cancelled", "offered"]


def test_last_minute_seat_is_offered_only_to_those_whose_ticket_has_room(event, monkeypatch):
    TicketType.objects.filter(pk=event.remote.pk).update(capacity=1)
    first, in_room, _, remote = register(event, event.room, event.room, event.remote, event.remote)
    monkeypatch.setattr("training.registration.services.waiting_list.get_offer_deadline", lambda *args: None)
    cancelling.cancel(registration=first, reason="work")
    assert list(event.session.registrations.exclude(offered_to_all_at=None)) == [in_room]
    with pytest.raises(BusinessRuleError, match="liste d’attente"):
        registering.claim_seat(registration=remote)
    assert registering.claim_seat(registration=in_room).state == "confirmed"


def test_limit_is_passed_only_knowingly_and_a_higher_one_serves_the_waiting_list(event):
    _, second = register(event, event.room, event.room)
    [pending] = register(event, event.room, needs_approval=True)
    assert registering.approve(registration=pending).state == "waiting"
    with pytest.raises(BusinessRuleError, match="Ajouter une place"):
        registering.place(registration=second)
    registering.place(registration=second, one_more=True)
    TicketType.objects.filter(pk=event.room.pk).update(capacity=3)
    apply_ticket_types(event.session.course)
    assert get_states(event) == ["confirmed", "confirmed", "offered"]
    assert tickets.count_tickets_taken(event.session) == {event.room.pk: 3}


def test_guest_holds_a_ticket_of_the_chosen_kind(event):
    TicketType.objects.filter(pk=event.room.pk).update(capacity=2)
    request = guests.request_sign_up(
        session=event.session, email="anne@exemple.invalid", form_data={}, ip_key="a", ticket_type=event.room
    )
    assert request.holds_seat(timezone.now())
    register(event, event.room, event.room)
    guests.confirm_sign_up(
        sign_up_request=request, last_name="Roux", first_name="Anne", ticket_type=event.room
    )
    assert get_states(event) == ["confirmed", "waiting", "confirmed"]


def test_invitations_and_members_tickets_are_not_for_everybody(event):
    members = TicketType.objects.create(course=event.session.course, label="Adhérent", access="members")
    for rank, ticket_type in enumerate((event.speaker, members), 10):
        arguments = {
            "session": event.session,
            "person": create_professional(rank),
            "ticket_type": ticket_type,
        }
        with pytest.raises(BusinessRuleError, match=ticket_type.label):
            registering.register(**arguments)
        assert registering.register_by_staff(**arguments)[0].ticket_type == ticket_type


def test_colleague_takes_over_the_ticket_unless_they_wait_for_one_that_is_sold_out(event):
    _, waiting, remote = register(event, event.room, event.room, event.remote)
    with pytest.raises(BusinessRuleError, match="complet"):
        replacing.replace(registration=remote, person=waiting.person)
    assert replacing.replace(registration=remote, person=create_professional(9)).is_remote


def test_remote_participant_gets_the_link_and_the_other_the_room_and_an_entry_code(event):
    in_room, remote = register(event, event.room, event.remote, options=[event.lunch], diet="Sans porc")
    assert (in_room.agreed_price, remote.agreed_price) == (105, 30)
    assert (remote.options.count(), remote.diet) == (0, "")
    assert "À distance" in describe_options(remote.fee)
    for registration, comes in ((in_room, True), (remote, False)):
        message = notify(registration.pk)
        [day] = get_calendar_events(registration)
        assert ("Salle Garonne" in message.text, "Salle Garonne" in day.place) == (comes, comes)
        assert (LINK in message.text, day.url == LINK) == (not comes, not comes)
        assert message.attachments.filter(name="code-d-entree.png").exists() == comes
    event.session.place = "Salle Pastel"
    event.session.save()
    assert list(get_unnotified_changes(CourseSession.objects.get(pk=event.session.pk))) == [in_room]


def test_change_of_ticket_gives_the_link_or_the_room_and_an_entry_code(event):
    [registration] = register(event, event.room)
    assert QuestionFields(session=event.session, registration=registration).fields["ticket_type"].required
    for ticket_type, comes in ((event.remote, False), (event.room, True)):
        change_choices(registration=registration, options=[], ticket_type=ticket_type)
        message = Message.objects.filter(kind="registration.changed").latest("pk")
        assert ("Salle Garonne" in message.text, LINK in message.text) == (comes, not comes)
        assert message.attachments.filter(name="code-d-entree.png").exists() == comes


def test_form_asks_the_ticket_first_and_no_lunch_of_a_remote_participant(event):
    register(event, event.room)

    def build(ticket_type):
        data = MultiValueDict(
            {"ticket_type": [str(ticket_type.pk)], "payer": ["person"], "billed_to": ["Albi"]}
        )
        return QuestionAndPayerFields(data, session=event.session)

    form = build(event.remote)
    assert form.is_valid()
    assert form.get_total_price() == 30
    room, remote = (label for _, label in next(iter(form.fields.values())).choices)
    assert "80,00" in room and "complet" in room and "complet" not in remote
    assert list(build(event.room).errors) == [f"question_{event.lunch.question_id}"]
    assert "ticket_type" in build(event.speaker).errors
    assert count_available_seats(event.session) is None


def test_new_price_of_a_ticket_is_pointed_out_before_it_is_charged(event):
    data = {"ticket_type": str(event.remote.pk), "displayed_price": "80.00 20.00"}
    assert "30,00" in QuestionAndPayerFields(data, session=event.session).non_field_errors()[0]


def test_ticket_named_remote_is_not_doubled(event):
    TicketType.objects.filter(pk=event.remote.pk).update(is_remote=False)
    tickets.ensure_ticket_types(event.session)
    assert list(TicketType.objects.filter(is_remote=True)) == [event.remote]


def test_ticket_that_was_taken_cannot_be_deleted(event):
    register(event, event.room)
    form_class = ObjectList([TICKET_TYPES_PANEL]).bind_to_model(Course).get_form_class()
    data = {
        "ticket_types-TOTAL_FORMS": 1,
        "ticket_types-INITIAL_FORMS": 1,
        "ticket_types-0-id": event.room.pk,
        "ticket_types-0-DELETE": "1",
    }
    form = form_class(data, instance=event.session.course)
    assert not form.is_valid()
    assert "Sur invitation" in form.formsets["ticket_types"].non_form_errors()[0]


@pytest.mark.parametrize(
    ("kinds", "is_asked"),
    [
        ([{}], False),
        ([{}, {"access": "members"}], False),
        ([{}, {}], True),
        ([{"access": "staff"}, {"access": "members"}], True),
        ([{}, {"access": "members", "capacity": 5}], True),
        ([{}, {"access": "members", "is_remote": True}], True),
        ([{}, {"access": "members"}, {}], True),
    ],
)
def test_ticket_is_asked_unless_there_is_one_or_a_plain_price_for_members(kinds, is_asked):
    assert tickets.needs_choice([TicketType(**fields) for fields in kinds]) == is_asked


def test_member_gets_a_cheaper_ticket_of_the_same_kind_by_default():
    member = factories.create_member().organisation
    usual = TicketType(price=80)
    unfit = [
        TicketType(price=10),
        TicketType(price=10, access="members", is_remote=True),
        TicketType(price=80, access="members"),
    ]
    cheaper = TicketType(price=50, access="members")
    assert tickets.get_default_ticket_type([usual, *unfit], member) is usual
    assert tickets.get_default_ticket_type([cheaper, usual], member) is cheaper
    assert tickets.get_default_ticket_type([cheaper, usual], factories.OrganisationFactory()) is usual
    tickets.check_access(cheaper, member)


def test_seat_without_a_ticket_counts_under_the_usual_one_whose_limit_may_be_lower(course):
    session = create_bare_session(course, capacity=9)
    create_seat(session, "Aubry")
    assert (tickets.count_tickets_taken(session), tickets.get_usual_capacity(session)) == ({}, 9)
    usual = create_ticket(session, "Plein tarif", capacity=4)
    session = reload(session)
    assert (tickets.count_tickets_taken(session), tickets.get_usual_capacity(session)) == ({usual.pk: 1}, 4)
    with refused("plus proposé"):
        tickets.resolve_ticket_type(session, TicketType(label="Ancien"), None)


def test_only_a_hybrid_session_to_come_gets_the_tickets_that_it_lacks(course):
    session = create_bare_session(course)
    create_ticket(session, "Orateur", 0, access="staff")
    update(course, price=80)
    for other in (session, create_bare_session(course, days=-1, modality="hybrid")):
        tickets.ensure_ticket_types(other)
    assert TicketType.objects.count() == 1
    tickets.ensure_ticket_types(update(session, modality="hybrid"))
    assert TicketType.objects.values_list("label", "price").get(is_remote=True) == ("À distance", 80)
