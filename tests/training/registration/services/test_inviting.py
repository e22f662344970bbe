"""Who is invited to a session, what they read, and what they hear when it changes."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.auth.models import AnonymousUser
from django.utils import timezone

from association.correspondence.audiences import Addressee
from association.life_events.models import LifeEvent
from association.life_events.undoing import cancel_event
from association.people.addresses.doors import change_address
from association.people.models import Person
from association.people.services.emails import add_email, remove_email, set_preferred_email
from cms.core.dated import today
from cms.core.french import french_date
from cms.mail.models import Message
from cms.mail.opt_outs import get_opted_out
from cms.ops.backup.replaced_data import Former
from newsletter.audiences.services.preferences import get_subscriber_preferences, record_preference
from newsletter.audiences.services.suppression_list import suppress
from tests.association.merging.services.helpers import absorb
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import OrganisationFactory
from tests.training.factories import create_course, create_session
from tests.training.registration.helpers import InlineTask
from tests.training.rows import create_nurse, create_seat, refused, reload, update
from training.catalogue.services import cancel_session, update_session_dates
from training.registration import carry_over
from training.registration.public.invitation_opt_out import InvitationOptOutView
from training.registration.services import changes, invitation_refusals, inviting


@pytest.fixture(autouse=True)
def _notices_leave_at_once(monkeypatch, site):
    monkeypatch.setattr(inviting, "send_notices", InlineTask(inviting.send_notices.func))


def invite(session, person, user, **options):
    addressee = Addressee.for_person(person) if isinstance(person, Person) else person
    return inviting.invite(session=session, addressee=addressee, user=user, **options)


def find_obstacles(session, *people, **options):
    return inviting.find_obstacles(session, [Addressee.for_person(person) for person in people], **options)


def get_notices(effects):
    return {
        row.address: " ".join(row.text.split())
        for row in effects.messages
        if row.kind == inviting.NOTICE_KIND
    }


def announce():
    with record_effects() as effects:
        changes.notify_all_session_changes(timezone.now() + timedelta(hours=1))
    return get_notices(effects)


def move(session, days):
    session.slots.update(day=today() + timedelta(days=days))
    update_session_dates(reload(session))


def test_invitation_gives_the_session_and_its_link_and_registers_nobody(event, staff):
    person = create_nurse("Aubry")
    with record_effects() as effects:
        invite(event, person, staff, note="Venez <b>tous</b>.")
    assert effects.actions == ["registration.invite"]
    assert effects.emails == [("registration.invitation", "aubry@chu.invalid")]
    [message] = effects.messages
    assert (message.recipient_id, message.reply_to) == (person.pk, staff.email)
    for words in ("Venez &lt;b&gt;", event.course.title, f"/formation/session/{event.pk}/", "Anne Aubry"):
        assert words in message.html
    assert french_date(event.starts_on) in message.html
    assert not event.registrations.exists()


def test_session_must_be_published_and_open(event, staff):
    person = create_nurse("Aubry")
    draft = create_session(create_course("Brouillon"))
    assert inviting.get_open_sessions() == [event]
    with refused("pas publiée"):
        invite(draft, person, staff)
    update(event, closes_at=timezone.now())
    assert inviting.get_open_sessions() == []
    with refused("closes"):
        invite(event, person, staff)


def test_each_person_left_out_has_a_reason(event, staff):
    objector = create_nurse("Faure", email="secretariat@chu.invalid")
    record_preference(subscriber=objector, newsletter=None, is_subscribed=False, source="staff", address="")
    suppress(address="garnier@chu.invalid", reason="gone")
    cases = [
        (create_nurse("Aubry"), ""),
        (create_seat(event, "Blanc", "cancelled").person, ""),
        (create_nurse("Bis", email="aubry@chu.invalid"), inviting.SHARED_MAILBOX),
        (create_seat(event, "Colin", "waiting").person, "a déjà une inscription (en liste d’attente)"),
        (create_nurse("Denis", email=None), "aucune adresse e-mail"),
        (create_nurse("Evrard", departed_on=today()), "ne fait plus partie du réseau"),
        (create_nurse("Voisine", email="secretariat@chu.invalid"), inviting.OPTED_OUT),
        (objector, inviting.OPTED_OUT),
        (create_nurse("Garnier"), inviting.OPTED_OUT),
        (
            create_nurse("Henry", source=Person.GENERAL_PUBLIC),
            "personne connue uniquement par un événement grand public",
        ),
    ]
    people, obstacles = zip(*cases, strict=True)
    assert find_obstacles(event, *people) == list(obstacles)
    with refused("refusé les invitations"):
        invite(event, objector, staff)


def test_mailbox_is_invited_once_unless_asked_again_on_another_day(event, staff):
    person = create_nurse("Aubry")
    first = invite(event, person, staff)
    with refused("aujourd’hui"):
        invite(event, create_nurse("Bis", email="aubry@chu.invalid"), staff, again=True)
    advance_clock(timedelta(days=1))
    person.emails.update(address="nouvelle@chu.invalid")
    with refused("déjà envoyée le"):
        invite(event, person, staff)
    assert find_obstacles(event, person, again=True) == [""]
    update(first, state="rejected")
    assert find_obstacles(event, person) == [""]


def test_those_invited_hear_once_of_a_new_day_and_never_of_a_new_room(event, staff):
    registered, objector = create_nurse("Blanc"), create_nurse("Colin")
    contact = Addressee("direction@chu.invalid", organisation=OrganisationFactory())
    for addressee in (create_nurse("Aubry"), registered, objector, contact):
        invite(event, addressee, staff)
    create_seat(event, registered)
    suppress(address="colin@chu.invalid", reason="objection")
    update(event, place="Salle 2")
    assert announce() == {}
    move(event, 58)
    notices = announce()
    assert sorted(notices) == ["aubry@chu.invalid", "direction@chu.invalid"]
    for days in (30, 58):
        assert french_date(today() + timedelta(days=days)) in notices["aubry@chu.invalid"]
    assert announce() == {}


def test_whoever_is_invited_after_a_move_is_not_told_of_it(event, staff):
    invite(event, create_nurse("Aubry"), staff)
    move(event, 58)
    with record_effects() as effects:
        invite(event, create_nurse("Blanc"), staff)
    assert list(get_notices(effects)) == ["aubry@chu.invalid"]
    with record_effects() as effects:
        inviting.notify_invitees_of_changes(session=reload(event))
    assert (effects.actions, effects.emails) == ([], [])


def test_cancellation_withdraws_unsent_invitations_and_follows_the_others(event, staff):
    update(invite(event, create_nurse("Aubry"), staff), state="accepted")
    unsent = invite(event, create_nurse("Blanc"), staff)
    with record_effects() as effects:
        cancel_session(session=event, reason="Grève.")
    [(address, text)] = get_notices(effects).items()
    assert (address, "n’aura pas lieu. Grève." in text) == ("aubry@chu.invalid", True)
    assert reload(unsent).state == Message.State.CANCELLED


def test_link_of_an_invitation_stops_invitations_alone_by_post_only(
    event, lesson, staff, client, disable_modules
):
    person = create_nurse("Aubry")
    url = invite(event, person, staff).headers["List-Unsubscribe"].strip("<>")
    assert "Ne plus recevoir" in client.get(url).text
    assert find_obstacles(lesson, person) == [""]
    disable_modules("training")
    assert "de nouveau" in client.post(url, {"List-Unsubscribe": "One-Click"}).text
    assert find_obstacles(lesson, person) == [inviting.OPTED_OUT]
    assert (get_subscriber_preferences(person), get_opted_out({"aubry@chu.invalid": person})) == ({}, set())
    client.post(url, {"accepts": ""})
    assert find_obstacles(lesson, person) == [""]


@pytest.mark.parametrize("is_shared", [False, True])
@pytest.mark.parametrize("is_replaced", [False, True])
def test_refusal_follows_a_new_address_unless_the_mailbox_is_shared(event, staff, is_replaced, is_shared):
    person = create_nurse("Aubry")
    invite(event, person, staff)
    if is_shared:
        add_email(person=create_nurse("Blanc"), address="aubry@chu.invalid")
    invitation_refusals.refuse_invitations(address="aubry@chu.invalid")

    if is_replaced:
        change_address(person=person, former="aubry@chu.invalid", address="aubry@ch.invalid", user=None)
    else:
        set_preferred_email(email=add_email(person=person, address="aubry@ch.invalid"))

    assert (find_obstacles(event, reload(person)) == [inviting.OPTED_OUT]) != is_shared


def test_refusal_outlasts_a_time_without_any_address(event):
    person = create_nurse("Aubry")
    invitation_refusals.refuse_invitations(address="aubry@chu.invalid")
    remove_email(email=person.emails.get())
    add_email(person=person, address="aubry@ch.invalid")
    assert find_obstacles(event, reload(person)) == [inviting.OPTED_OUT]


def test_undone_change_of_address_leaves_no_refusal_on_the_other_mailbox(event):
    person = create_nurse("Aubry")
    invitation_refusals.refuse_invitations(address="aubry@chu.invalid")
    change_address(person=person, former="aubry@chu.invalid", address="blanc@chu.invalid", user=None)
    cancel_event(event=LifeEvent.objects.get(), user=None)
    assert find_obstacles(event, reload(person), create_nurse("Blanc")) == [inviting.OPTED_OUT, ""]


@pytest.mark.parametrize("has_refused", [False, True])
def test_link_of_a_lost_mailbox_does_not_choose_for_the_person(event, lesson, staff, rf, has_refused):
    person = create_nurse("Aubry")
    invite(event, person, staff)
    token = inviting.OptOutLink(event, "aubry@chu.invalid").token
    if has_refused:
        invitation_refusals.refuse_invitations(address="aubry@chu.invalid")
    change_address(person=person, former="aubry@chu.invalid", address="aubry@ch.invalid", user=None)

    request = rf.post("/", {"accepts": ""} if has_refused else {})
    request.user = AnonymousUser()
    assert InvitationOptOutView.as_view()(request, token=token).status_code == 200

    assert (find_obstacles(lesson, reload(person)) == [inviting.OPTED_OUT]) == has_refused


def test_former_address_still_on_the_record_withdraws_a_refusal_but_makes_none(event):
    person = create_nurse("Aubry")
    invitation_refusals.refuse_invitations(address="aubry@chu.invalid")
    set_preferred_email(email=add_email(person=person, address="aubry@ch.invalid"))
    assert invitation_refusals.has_refused("aubry@ch.invalid")
    invitation_refusals.accept_invitations(address="aubry@chu.invalid")
    invitation_refusals.refuse_invitations(address="aubry@chu.invalid")
    assert find_obstacles(event, reload(person)) == [""]


def test_refusal_follows_a_merge_and_can_then_be_withdrawn(event):
    survivor = create_nurse("Aubry")
    duplicate = create_nurse("Blanc")
    invitation_refusals.refuse_invitations(address="blanc@chu.invalid")
    absorb(survivor, duplicate)
    assert find_obstacles(event, reload(survivor)) == [inviting.OPTED_OUT]
    invitation_refusals.accept_invitations(address="blanc@chu.invalid")
    assert find_obstacles(event, reload(survivor)) == [""]


def test_upgrade_gives_the_refusal_of_a_mailbox_to_its_only_reader(db):
    addresses = ["aubry@chu.invalid", "blanc@chu.invalid"]
    for address in addresses:
        invitation_refusals.refuse_invitations(address=address)
    people = [create_nurse(name) for name in ("Aubry", "Blanc", "Colin")]
    add_email(person=people[2], address="blanc@chu.invalid")

    import_module("training.registration.migrations.0016_refusals_of_people").add_refusals_of_people(
        apps, None
    )

    assert invitation_refusals.find_refusing_people(people) == {people[0]}
    assert invitation_refusals.find_refusing(addresses) == set(addresses)


def test_contact_without_a_record_can_refuse_too_and_a_restore_keeps_it(event):
    contacts = [Addressee(f"{name}@chu.invalid", organisation=OrganisationFactory()) for name in "ab"]
    with record_effects() as effects:
        for address in ("A@chu.invalid", "a@chu.invalid"):
            invitation_refusals.refuse_invitations(address=address)
        former = Former(carry_over.read_refusals(), is_complete=True, made_at=timezone.now())
        invitation_refusals.accept_invitations(address="a@chu.invalid")
    assert (effects.actions, effects.emails, len(former.data)) == ([], [], 1)
    assert inviting.find_obstacles(event, contacts) == ["", ""]
    carry_over.carry_refusals(former)
    assert inviting.find_obstacles(event, contacts) == [inviting.OPTED_OUT, ""]
