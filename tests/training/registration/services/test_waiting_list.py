"""Tests of the order of the waiting list, and of offering, accepting and expiring its seats."""

from datetime import datetime, timedelta

import pytest

from association.organisations.models import Department
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.effects import record_effects
from tests.training import factories as training_factories
from tests.training.factories import (
    create_bare_session,
)
from tests.training.registration.helpers import (
    create_registration,
    create_seat_hold,
    get_counts,
    get_seats,
)
from tests.training.rows import (
    create_seat,
    sent,
    update,
)
from training.billing.models import Fee
from training.catalogue.models import Course, CourseSession
from training.registration.models import (
    SignUpTerms,
)
from training.registration.rules.deadlines import MIN_RESPONSE_TIME
from training.registration.services import cancelling, registering, waiting_list
from training.registration.services.waiting_list import OfferMode

pytestmark = pytest.mark.usefixtures("now")
SECOND = timedelta(seconds=1)
WAITING = ("waiting", None)


def get_offer_times(session):
    return list(session.registrations.order_by("pk").values_list("offered_to_all_at", flat=True))


def test_waiting_list_is_ordered_by_priority_then_date(course, now):
    session = create_bare_session(course)
    late = create_registration(session, "waiting")
    early = create_registration(session, "waiting", queued_at=now - SECOND)
    first = create_registration(session, "waiting", priority=1, queued_at=now + SECOND)
    create_registration(session, "pending")
    assert list(waiting_list.get_waiting_registrations(session)) == [first, early, late]


def test_priority_goes_to_members_and_their_sites_or_to_the_department(db):
    here, there = Department.objects.all()[:2]
    member = factories.create_member(factories.OrganisationFactory(department=there)).organisation
    site = factories.OrganisationFactory(kind="site", parent=member)
    employers = (member, site, factories.OrganisationFactory(department=here), None)

    def get_priorities(rule, department=here):
        terms = SignUpTerms(priority=rule)
        session = CourseSession(department=department)
        return [waiting_list.compute_priority(terms, session, employer) for employer in employers]

    assert get_priorities("members") == [1, 1, 0, 0]
    assert get_priorities("territory") == [0, 0, 1, 0]
    assert get_priorities("territory", department=None) == get_priorities("arrival") == [0, 0, 0, 0]


def test_seats_are_offered_only_for_an_upcoming_public_session_with_a_waiting_list(course):
    def get_mode(session, state="waiting", at=None):
        create_registration(session, state)
        return waiting_list.get_offer_mode(session, at)

    distant = create_bare_session(course)
    assert get_mode(distant) == OfferMode.FIRST
    assert get_mode(distant, at=distant.starts_at - SECOND) == OfferMode.ALL
    assert {
        get_mode(distant, at=distant.starts_at),
        get_mode(create_bare_session(course), "pending"),
        get_mode(create_bare_session(course, days=None)),
        get_mode(create_bare_session(course, cancelled_on=today())),
        get_mode(create_bare_session(training_factories.create_course("Non signée", team=False))),
    } == {OfferMode.NOBODY}


def test_only_free_seats_are_offered_and_a_person_without_email_is_seated(course):
    session = create_bare_session(course, capacity=5, external_seats_taken=1)
    create_seat_hold(session)
    create_registration(session)
    create_registration(session, "waiting")
    create_registration(session, "waiting", person=factories.create_person())
    create_registration(session, "waiting")
    waiting_list.update(session)
    assert get_seats(session) == [("confirmed", 1), ("offered", 2), ("confirmed", 3), WAITING]
    assert get_offer_times(session) == [None] * 4


def test_last_minute_seat_is_offered_once_to_everybody_and_later_to_newcomers(course, now):
    session = create_bare_session(course, days=2, capacity=1)
    for state in ("waiting", "waiting", "pending"):
        create_registration(session, state)
    waiting_list.update(session)
    create_registration(session, "waiting")
    later = now + MIN_RESPONSE_TIME
    waiting_list.update(session, later - SECOND)
    assert get_offer_times(session) == [now, now, None, None]
    for moment in (later, later + MIN_RESPONSE_TIME):
        waiting_list.update(session, moment)
    assert get_offer_times(session) == [now, now, None, later]
    assert AuditEntry.objects.filter(action="registration.offer_to_all").count() == 2
    assert not session.registrations.holding().exists()


def test_first_to_claim_a_last_minute_seat_gets_it_and_the_offer_ends(course, now):
    session = create_bare_session(course, days=1, capacity=3, external_seats_taken=1)
    create_registration(session)
    slower, faster = (create_registration(session, "waiting", offered_to_all_at=now) for _ in range(2))
    for _ in range(2):
        assert registering.claim_seat(registration=faster).state == "confirmed"
    with pytest.raises(BusinessRuleError, match="vient d’être attribuée"):
        registering.claim_seat(registration=slower)
    assert get_seats(session) == [("confirmed", 1), WAITING, ("confirmed", 2)]
    assert get_offer_times(session) == [None] * 3


def test_seat_cannot_be_claimed_without_an_offer_or_while_a_guest_holds_it(course, now):
    session = create_bare_session(course, days=1, capacity=3, external_seats_taken=1)
    create_registration(session)
    with pytest.raises(BusinessRuleError, match="vient d’être attribuée"):
        registering.claim_seat(registration=create_registration(session, "waiting"))
    create_seat_hold(session)
    with pytest.raises(BusinessRuleError, match="vient d’être attribuée"):
        registering.claim_seat(registration=create_registration(session, "waiting", offered_to_all_at=now))


def test_offer_is_accepted_only_before_its_deadline(course, now):
    session = create_bare_session(course)
    valid, expired = (
        create_registration(session, "offered", offered_until=end) for end in (now + SECOND, now)
    )
    for _ in range(2):
        cancelling.accept(registration=valid)
    for registration in (expired, create_registration(session, "waiting")):
        with pytest.raises(BusinessRuleError, match="n’est plus valable"):
            cancelling.accept(registration=registration)
    assert get_seats(session) == [("confirmed", 1), ("offered", 2), WAITING]


def test_offer_is_void_once_the_session_has_started(course):
    with pytest.raises(BusinessRuleError, match="a commencé"):
        cancelling.accept(registration=create_registration(create_bare_session(course, days=0), "offered"))


def test_declined_seat_is_offered_to_the_next_person(course):
    session = create_bare_session(course, capacity=1)
    offered = create_registration(session, "offered")
    _ = create_registration(session, "waiting")
    cancelling.decline(registration=offered)
    assert get_seats(session) == [("cancelled", None), ("offered", 1)]


def test_paid_seat_is_freed_after_the_deadline_only_by_staff(course):
    early, late = (create_registration(create_bare_session(course, days=days)) for days in (4, 2))
    for registration in (early, late):
        Fee.objects.create(registration=registration, price=90, notice_days=3)
    assert cancelling.cancel(registration=early, reason="work").needs_notification
    with pytest.raises(BusinessRuleError, match="délai d’annulation"):
        cancelling.cancel(registration=late, reason="work")
    assert cancelling.cancel(registration=late, reason="work", by_staff=True).state == "cancelled"


def test_free_seat_can_be_cancelled_until_the_session_starts(course):
    upcoming, started = (create_registration(create_bare_session(course, days=days)) for days in (0.01, 0))
    assert cancelling.cancel(registration=upcoming, reason="work").state == "cancelled"
    with pytest.raises(BusinessRuleError, match="délai d’annulation"):
        cancelling.cancel(registration=started, reason="work")


def test_first_missed_offer_goes_to_the_end_of_the_list_and_the_second_leaves_it(course, now):
    session = create_bare_session(course, capacity=3)
    overdue = {"offered_until": now, "queued_at": now - 9 * SECOND}
    once = create_registration(session, "offered", priority=1, **overdue)
    twice = create_registration(session, "offered", missed_offer_count=1, **overdue)
    running = create_registration(session, "offered", offered_until=now + SECOND)
    for _ in range(2):
        create_registration(session, "waiting", queued_at=now - SECOND)
    assert cancelling.expire_offer(registration=running) is None
    assert cancelling.expire_offer(registration=once).missed_offer_count == 1
    assert cancelling.expire_offer(registration=twice).needs_notification
    assert get_seats(session) == [
        WAITING,
        ("cancelled", None),
        ("offered", 3),
        ("offered", 1),
        ("offered", 2),
    ]


def test_job_expires_offers_as_of_its_time_and_offers_added_seats(course, now):
    offered = create_bare_session(course, days=0.5)
    enlarged = create_bare_session(course, capacity=1)
    create_registration(offered, "offered", offered_until=offered.starts_at)
    create_registration(enlarged, "waiting")
    assert cancelling.expire_overdue_offers(offered.starts_at) == 1
    assert (get_seats(offered), get_seats(enlarged)) == ([("cancelled", None)], [("offered", 1)])
    assert get_counts(enlarged) == (1, 0, 1)


def test_job_updates_upcoming_sessions_with_a_waiting_list_or_a_wrong_count(course):
    def make(*states, **fields):
        session = create_bare_session(course, **fields)
        for state in states:
            create_registration(session, state)
        return session

    expected = {make("waiting"), make("confirmed"), make(registered_seats=1)}
    make("confirmed", "cancelled", registered_seats=1)
    make("waiting", days=0)
    make("waiting", cancelled_on=today())
    assert set(waiting_list.get_sessions_to_update()) == expected


def test_offer_is_emailed_to_the_first_only_and_ends_the_call_to_everybody(event, now):
    session = update(event, capacity=1)
    for name in ("Aubry", "Blanc"):
        create_seat(session, name, "waiting", offered_to_all_at=now)
    with record_effects() as effects:
        waiting_list.offer_free_seats(session)
    assert (effects.actions, effects.emails) == (["registration.offer"], sent("offered", "Aubry"))
    assert get_offer_times(session) == [None, None]


def test_offer_made_on_friday_evening_lasts_until_tuesday_evening():
    friday = datetime.fromisoformat("2027-03-05 18:00+01:00")
    session = CourseSession(course=Course(), starts_at=friday + timedelta(days=30))
    assert waiting_list.get_offer_deadline(session, friday) == friday + timedelta(days=4)
