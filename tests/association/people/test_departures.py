"""Tests of recording that a person died or left the profession."""

from datetime import timedelta

import pytest

from association.governance.bodies.services.mandates import mandates
from association.governance.meetings.services import convocation
from association.governance.models import Body, Seat
from association.membership.models import Membership
from association.membership.representatives.services import representatives
from association.membership.services.memberships import resign
from association.merging.services.merging import merge
from association.people.merging import get_merge_obstacles
from association.people.models import Person
from association.people.services.affiliations import begin_affiliation
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from cms.mail.services import queue_email
from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.services.preferences import get_subscriber_preferences, record_preference
from newsletter.issues.models import Newsletter
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.life_events.helpers import record_departure
from tests.association.people.departures import cancel_departure
from tests.training.conftest import site as site
from tests.training.factories import create_session, get_president_pk
from tests.training.registration.conftest import course as course
from tests.training.registration.conftest import immediate_notifications as immediate_notifications
from tests.training.registration.helpers import create_professional, register_people
from training.registration.services.registering import register

DIED = Person.DepartureReason.DIED
LEFT = Person.DepartureReason.LEFT


@pytest.fixture
def surgeon(course, immediate_notifications):
    """Return a representative, board member, group lead, registered trainee and newsletter subscriber."""
    person = create_professional(first_name="Éva", last_name="Durand")
    clinic = factories.OrganisationFactory(display_name="Clinique des Tilleuls")
    factories.create_affiliation(person, clinic, function="Chirurgienne", main=True)
    factories.create_member(clinic)
    factories.create_representative(person, clinic)
    get_president_pk()  # This creates the board.
    seat = Seat.objects.create(body=Body.objects.get(), label="Siège 3", start_on=governance_factories.BEGUN)
    governance_factories.create_mandate(seat, person)
    factories.create_group_role(factories.create_working_group(name="Sein", slug="sein"), person, role="lead")
    full_session = create_session(course, capacity=1)
    register_people(full_session, person, create_professional(2))
    newsletter = Newsletter.objects.create(name="La lettre du réseau", slug="lettre")
    record_preference(
        subscriber=person,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.STAFF,
    )
    return person


def count_active_terms(person):
    """Count the person's current posts, representations, mandates and group roles."""
    terms = ("affiliations", "representations", "mandates", "group_roles")
    return sum(getattr(person, name).active().count() for name in terms)


def get_messages_sent_to(person):
    addresses = person.emails.values("address")
    return Message.objects.filter(address__in=addresses).exclude(state=State.CANCELLED)


def test_departure_ends_everything_with_one_notification(surgeon):
    queue_email(
        kind="outbox.other",
        to="pro1@exemple.invalid",
        template="association/people/emails/account_linked.html",
        context={"person": surgeon, "account": "eva@exemple.invalid"},
        recipient=surgeon,
    )
    get_messages_sent_to(surgeon).exclude(kind="outbox.other").update(state=State.ACCEPTED)
    before = get_messages_sent_to(surgeon).filter(state=State.ACCEPTED).count()

    record_departure(person=surgeon, reason=DIED, on=today() - timedelta(days=3))

    deceased = Person.objects.get(pk=surgeon.pk)
    assert deceased.preferred_email is None and not deceased.user.is_active
    assert count_active_terms(deceased) == 0
    assert get_messages_sent_to(deceased).count() == before + 1
    assert get_messages_sent_to(deceased).latest("pk").subject == "Fin des fonctions au réseau : Éva Durand"
    assert set(get_subscriber_preferences(deceased).values()) == {False}
    offered = Message.objects.filter(address="pro2@exemple.invalid", kind="registration.offered")
    assert offered.exists(), "her place goes to who waited"


def test_departed_person_cannot_be_assigned_anything(surgeon, course):
    record_departure(person=surgeon, reason=LEFT, on=today())
    clinic = factories.OrganisationFactory()
    departed = Person.objects.get(pk=surgeon.pk)
    assert departed.user.is_active, "who left keeps their certificates"
    assert (
        "Indiquez-le aussi sur l’autre fiche"
        in get_merge_obstacles(departed, factories.create_person(), {})[0]
    )
    for action in (
        lambda: begin_affiliation(person=departed, organisation=clinic, start_on=today()),
        lambda: representatives.designate(person=departed, organisation=clinic, start_on=today()),
        lambda: register(session=create_session(course), person=departed, by_staff=True),
        lambda: record_departure(person=departed, reason=LEFT, on=today()),
    ):
        with pytest.raises(BusinessRuleError, match="ne participe plus au réseau depuis le"):
            action()


def test_undoing_departure_restores_all_but_reassigned_positions(surgeon):
    term_count = count_active_terms(surgeon)
    seat = surgeon.mandates.get().seat
    record_departure(person=surgeon, reason=DIED, on=today() - timedelta(days=3))
    successor = factories.create_person(first_name="Paul", last_name="Petit")
    mandates.designate(seat=seat, person=successor, kind="holder", start_on=today(), origin="election")

    not_restored = cancel_departure(person=surgeon)

    person = Person.objects.get(pk=surgeon.pk)

    assert person.preferred_email == "pro1@exemple.invalid" and count_active_terms(person) == term_count - 1
    assert len(not_restored) == 2, "her seat on the board, and her place at the session"
    assert any("Paul Petit" in refusal for refusal in not_restored)
    assert (
        Person.objects.get(pk=person.pk).user.is_active
        and True in get_subscriber_preferences(person).values()
    )


def test_departed_representatives_are_not_convened(db):
    meeting = governance_factories.create_assembly(convened=False)
    deceased = Person.objects.get(last_name="de Hôpitaux 1")
    record_departure(person=deceased, reason=DIED, on=today())
    convocation.convene(meeting=meeting)
    assert get_messages_sent_to(deceased).get().subject.startswith("Fin des fonctions")


def test_undoing_departure_restores_no_mandate_for_former_member(db):
    holder = governance_factories.get_participant(governance_factories.create_assembly(), "Hôpitaux 1").person
    record_departure(person=holder, reason=LEFT, on=today())
    resign(membership=Membership.objects.get(organisation__display_name="Hôpitaux 1"), on=today())
    [refusal] = cancel_departure(person=holder)
    assert "a pris fin depuis" in refusal


def test_departed_person_cannot_be_merged_with_record_that_has_account(db):
    """A departed person gets no notification, so would not learn that a stranger uses their record."""
    victim = factories.create_person()
    impostor = factories.create_person(user=factories.UserFactory())
    for person in (victim, impostor):
        record_departure(person=person, reason=LEFT, on=today())
    assert "Annulez d’abord le départ" in get_merge_obstacles(victim, impostor, {})[0]


def test_undoing_departure_follows_merged_organisations_and_reports_a_deleted_one(db):
    person = factories.create_person()
    kept, duplicate, deleted = factories.OrganisationFactory.create_batch(3)
    for organisation in (duplicate, kept, deleted):
        begin_affiliation(person=person, organisation=organisation, start_on=today())
    representatives.designate(person=person, organisation=deleted, start_on=today())
    record_departure(person=person, reason=LEFT, on=today())
    merge(model=type(kept), survivor_id=kept.pk, absorbed_id=duplicate.pk, user=None)
    deleted.delete()
    not_restored = cancel_departure(person=person)
    assert person.affiliations.get().organisation == kept
    assert sum("supprimée depuis" in sentence for sentence in not_restored) == 2
