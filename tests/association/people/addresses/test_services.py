"""Tests of the change of e-mail address, through its event."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.involvements.events import EventKind
from association.life_events.undoing import cancel_event, correct_event
from association.people.addresses.services import replace_address
from association.people.models import PersonEmail
from association.people.personal_calendar.services import CalendarFeedLink
from association.people.services.declaration_requests import DeclarationLink, request_declaration
from association.people.services.sign_in_codes import get_or_create_account
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from cms.mail.services import queue_raw_email
from tests import factories
from tests.association.life_events.helpers import build_event, enter_event
from tests.association.people.services.helpers import (
    ADDRESS_CHANGED,
    NOTICE,
    RPPS,
    add_address,
    create_account_holder,
    create_staff,
    get_addresses,
    has_session,
    open_session,
    reload,
)
from tests.effects import record_effects

pytestmark = pytest.mark.django_db

OLD = "anne@chu.invalid"
NEW = "anne@clinique.invalid"
OTHER = "anne@cabinet.invalid"


@pytest.fixture
def office():
    return create_staff(Role.MEMBERSHIP_ADMINISTRATOR)


def replace(person, user, former=OLD, address=NEW):
    return enter_event(EventKind.EMAIL, person, user=user, details={"former": former, "address": address})


def get_sign_in(person):
    account = reload(person.user)
    return account.email, list(account.emailaddress_set.values_list("email", "verified", "primary"))


def test_new_address_opens_the_account_and_the_former_mailbox_learns_nothing(office):
    person = create_account_holder(rpps=RPPS)
    open_session(person.user)
    queued = queue_raw_email(kind="people.message", to=OLD, subject="", text="Bonjour", recipient=person)
    for_colleague = queue_raw_email(kind="people.message", to=OLD, subject="", text="Bonjour")
    with record_effects() as effects:
        replace(person, office)
    assert get_addresses(person) == {NEW: True}
    assert get_sign_in(person) == (NEW, [(NEW, True, True)])
    assert (get_or_create_account(email=NEW), get_or_create_account(email=OLD)) == (person.user, None)
    assert not has_session(person.user)
    assert reload(person).rpps == RPPS
    assert (reload(queued).state, reload(for_colleague).state) == (State.CANCELLED, State.QUEUED)
    assert effects.actions == ["life_events.record", "people.revoke_calendar", "people.replace_email"]
    assert effects.emails == [(NOTICE, NEW), (ADDRESS_CHANGED, OLD)]
    warning = next(message for message in effects.messages if message.address == OLD)
    assert NEW not in warning.html
    assert person.last_name not in warning.html


def test_only_the_links_of_the_former_mailbox_end(office):
    person = create_account_holder()
    add_address(person, OTHER)
    lost = DeclarationLink(person).token
    kept = DeclarationLink(person, sent_to=OTHER).token
    feed = CalendarFeedLink.get_current(person).token
    replace(person, office)
    assert DeclarationLink.load(kept)
    assert DeclarationLink.load(DeclarationLink(reload(person)).token)
    assert (DeclarationLink.load(lost), CalendarFeedLink.load(feed)) == (None, None)


def test_link_that_names_no_address_ends_only_if_it_may_have_gone_to_the_former_mailbox(office, monkeypatch):
    person = factories.create_person(email=NEW)
    add_address(person, OLD)
    message = queue_raw_email(kind="people.calendar_link", to=OLD, subject="", text="Lien", recipient=person)
    type(message).objects.update(created_at=timezone.now() - timedelta(days=2))
    links = [DeclarationLink(person), DeclarationLink(person)]
    links[0].issued_at -= timedelta(days=3)
    with monkeypatch.context() as patch:
        patch.setattr(DeclarationLink, "get_required_email", lambda link: "")
        earlier, later = (link.token for link in links)
    assert DeclarationLink.load(earlier)
    replace(person, office)
    assert DeclarationLink.load(earlier) is None
    assert DeclarationLink.load(later)


def test_second_address_is_replaced_without_changing_the_preferred_one(office):
    person = factories.create_person(email=OTHER)
    add_address(person, OLD)
    replace(person, office)
    assert get_addresses(person) == {OTHER: True, NEW: False}


def test_address_that_replaces_none_becomes_preferred_and_signs_in_too(office):
    person = create_account_holder()
    replace(person, office, former="")
    assert get_addresses(person) == {NEW: True, OLD: False}
    assert get_or_create_account(email=NEW) == get_or_create_account(email=OLD) == person.user


def test_address_corrected_by_a_third_party_stays_unverified(office):
    for user, source in ((None, PersonEmail.FROM_TRAINING), (office, "")):
        person = factories.create_person()
        add_address(person, OLD, PersonEmail.FROM_TRAINING, preferred=True)
        replace(person, user)
        assert list(person.emails.values_list("address", "source", "verified_at")) == [(NEW, source, None)]


def test_address_of_somebody_else_does_not_open_the_account(office):
    person = create_account_holder()
    factories.UserFactory(email=NEW)
    factories.create_person(email=OTHER)
    for address, reason in ((NEW, "autre compte"), (OTHER, "autre fiche"), ("anne", "pas valide")):
        with pytest.raises(BusinessRuleError, match=reason):
            replace(person, office, address=address)


def test_people_cannot_give_themselves_an_address_that_they_have_not_verified():
    person = create_account_holder()
    with pytest.raises(BusinessRuleError, match="confirmez-la"):
        replace(person, person.user)


def test_sign_in_address_of_a_colleague_needs_a_staff_manager_of_their_rank(office):
    colleague = factories.create_person(
        email=OLD, user=create_staff(Role.TRAINING_MANAGER, start=5, email=OLD)
    )
    superuser = factories.create_person(
        email=OTHER, user=factories.UserFactory(email=OTHER, is_superuser=True)
    )
    administrator = create_staff()
    for user in (None, office):
        with pytest.raises(BusinessRuleError, match="Équipe"):
            replace(colleague, user)
    with pytest.raises(BusinessRuleError, match="plus élevés"):
        replace(superuser, administrator, former=OTHER)
    event = replace(colleague, administrator)
    assert get_sign_in(colleague) == (NEW, [(NEW, True, True)])
    with pytest.raises(BusinessRuleError, match="Équipe"):
        cancel_event(event=event, user=office)


def test_address_added_to_the_record_of_a_colleague_opens_nothing(office):
    colleague = factories.create_person(email=OLD, user=create_staff(email=OLD))
    replace(colleague, office, former="")
    assert get_sign_in(colleague) == (OLD, [(OLD, True, True)])


@pytest.mark.parametrize("former", [OLD, ""])
def test_undo_gives_everything_back_and_the_wrong_mailbox_keeps_nothing(office, former):
    person = create_account_holder()
    before = DeclarationLink(person).token
    event = replace(person, office, former=former)
    wrong = DeclarationLink(reload(person)).token
    open_session(person.user)
    assert cancel_event(event=event, user=office) == []
    assert get_addresses(person) == {OLD: True}
    assert get_sign_in(person) == (OLD, [(OLD, True, True)])
    assert not has_session(person.user)
    assert DeclarationLink.load(before)
    assert DeclarationLink.load(wrong) is None


def test_undo_is_refused_once_the_new_address_has_opened_an_account(office):
    person = factories.create_person(email=OLD)
    event = replace(person, office)
    person.user = factories.UserFactory(email=NEW)
    person.save()
    with pytest.raises(BusinessRuleError, match="nouveau changement"):
        cancel_event(event=event, user=office)


def test_code_reaches_each_verified_address_of_the_record_that_is_nobody_elses():
    person = create_account_holder()
    now = timezone.now()
    add_address(person, NEW, verified_at=now)
    add_address(person, OTHER)
    add_address(person, "secretariat@chu.invalid", verified_at=now)
    factories.create_person(email="secretariat@chu.invalid")
    colleague = factories.create_person(user=create_staff(start=5))
    add_address(colleague, "equipe@chu.invalid", verified_at=now)
    assert get_or_create_account(email=NEW) == person.user
    for address in (OTHER, "secretariat@chu.invalid", "equipe@chu.invalid"):
        assert get_or_create_account(email=address) is None


def test_correcting_a_typing_mistake_tells_the_lost_mailbox_nothing_of_the_person(office):
    person = factories.create_person(email=OLD)
    request_declaration(person=person, user=office)
    event = replace(person, office, address=OTHER)
    Message.objects.update(state=State.ACCEPTED)
    corrected = build_event(EventKind.EMAIL, person, details={"former": OLD, "address": NEW})
    with record_effects() as effects:
        correct_event(event=event, corrected=corrected, user=office)
    assert ("people.declaration_request", NEW) in effects.emails
    for message in effects.messages:
        if message.address == OLD:
            assert message.kind in (NOTICE, ADDRESS_CHANGED)
            assert person.last_name not in message.html


def test_second_address_is_replaced_and_the_preferred_one_stays(office):
    person = factories.create_person(email=OTHER)
    add_address(person, OLD)
    with record_effects() as effects:
        replace_address(person=person, former=OLD, address=NEW, user=office)
    assert get_addresses(person) == {OTHER: True, NEW: False}
    assert effects.actions == ["people.revoke_calendar", "people.replace_email"]
    assert effects.emails == [(ADDRESS_CHANGED, OLD)]
