"""A convened person is told whenever somebody else uses their vote."""

from django.utils import timezone

from association.governance.meetings.services import vote_warnings
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import Recipient, get_meeting_recipients
from association.merging.services.merging import merge
from association.privacy.services.erasure import erase_person
from cms.core.dated import today
from tests import factories
from tests.association.governance.meetings.scenes import (
    add_deputy,
    add_past_presence,
    add_proxy,
    arrive,
    create_person,
    emails,
    end_membership,
    get_address,
    get_roles,
    invite,
    numbers,
    read_email,
    reload,
    replace_holder,
    share_representative,
    update,
)
from tests.association.life_events.helpers import record_departure
from tests.effects import record_effects


def warn(participant, by=None, **options):
    """Report that somebody sits for a member, unless another event is given, and return the effects."""
    event = {} if "withdraws_from" in options else {"sits": "Léo Blanc"}
    with record_effects() as effects:
        vote_warnings.notify_vote_activity(participant, by, f"event{next(numbers)}", **event | options)
    return effects


def test_who_acts_is_not_warned_unless_it_is_a_receipt(albi):
    assert warn(albi).emails == emails(acted_for_you="Albi")
    assert warn(albi, albi.person).emails == []
    assert "accusé de réception" in read_email(warn(albi, albi.person, is_receipt=True), "Albi")
    assert "accusé de réception" not in read_email(warn(albi), "Albi")


def test_all_who_were_convened_or_sat_for_the_member_are_warned_and_nobody_else(assembly, albi, brive):
    invite(albi, add_deputy(albi, "Second"))
    invite(brive)
    add_past_presence(albi, person=add_deputy(albi, "Tiers"))
    send_emails(assembly, "cancelled", [Recipient(albi, add_deputy(albi, "Quart"))], occasion="once")
    successor = replace_holder(albi)

    assert warn(albi).emails == emails(acted_for_you="Albi Second Successeur Tiers")
    assert warn(albi, successor).emails == emails(acted_for_you="Albi Second Tiers")


def test_the_representative_of_two_members_is_warned_for_the_second_after_being_replaced(
    assembly, albi, brive
):
    share_representative(albi, brive)
    recipients = get_meeting_recipients(assembly, [albi, brive])
    send_emails(assembly, "reminder", recipients, occasion=1, is_reminder=True)
    update(brive, person=replace_holder(brive))

    assert warn(brive).emails == emails(acted_for_you="Albi Successeur")


def test_the_address_of_the_convocation_is_warned_after_it_was_changed(albi):
    invite(albi)
    albi.person.emails.update(address=get_address("Nouvelle"))

    effects = warn(albi, albi.person, is_receipt=True)

    assert warn(albi, albi.person).emails == emails(acted_for_you="Albi")
    assert "Léo Blanc siège" in read_email(effects, "Albi")
    assert "accusé de réception" not in read_email(effects, "Albi")


def test_a_former_address_gets_no_name_once_the_record_was_taken_back(albi):
    invite(albi)
    albi.person.emails.update(address=get_address("Nouvelle"))
    update(albi.person, links_revoked_at=timezone.now())

    effects = warn(albi)

    assert "Léo Blanc" not in read_email(effects, "Albi")
    assert "Léo Blanc" in read_email(effects, "Nouvelle")


def test_only_current_representatives_and_attendees_learn_of_the_debates(assembly, albi):
    invite(albi)
    albi.person.emails.update(address=get_address("Nouvelle"))
    add_past_presence(albi, person=create_person("Parti"))
    arrive(albi, person=create_person("Assis"))

    effects = warn(albi, withdraws_from=assembly.items.get())

    told = {message.address: "Budget" in message.text for message in effects.messages}
    assert told == {
        get_address("Nouvelle"): True,
        get_address("Assis"): True,
        get_address("Albi"): False,
        get_address("Parti"): False,
    }


def test_marking_the_holder_as_departed_does_not_suppress_the_warning(albi):
    record_departure(person=albi.person, reason="left", on=today())

    assert warn(albi).emails == emails(acted_for_you="Albi")


def test_a_merged_person_gets_one_warning(albi):
    invite(albi)
    survivor = create_person("Double", has_email=False)
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=albi.person_id, user=None)

    assert warn(reload(albi)).emails == emails(acted_for_you="Albi")


def test_the_holder_of_an_absorbed_member_is_still_warned(albi, brive, cahors):
    """This holds even after a person who worked in both organisations is erased from the merge record."""
    for member in (albi, brive, cahors):
        invite(member)
    intern = create_person("Interne")
    for member in (albi, brive):
        factories.create_affiliation(intern, member.organisation, function="Interne")
    end_membership(albi)
    get_roles(albi).delete()
    merge(
        model="organisations.Organisation",
        survivor_id=brive.organisation_id,
        absorbed_id=albi.organisation_id,
        user=None,
    )
    erase_person(person=intern)

    assert warn(reload(brive)).emails == emails(acted_for_you="Albi Brive")


def test_a_giver_is_told_once_that_the_holder_of_the_proxy_has_another_name(
    assembly, albi, brive, cahors, dax
):
    former_name = vote_warnings.hash_participant_name(brive)
    add_proxy(albi, brive, holder_name_hash=former_name)
    add_proxy(cahors, brive, holder_name_hash=former_name, end_reason="revoked")
    add_proxy(dax, brive, assigned_at=timezone.now())

    with record_effects() as before:
        vote_warnings.notify_of_renamed_holders(assembly)
    update(brive.organisation, display_name="Clinique des Lilas")
    with record_effects() as after:
        for _ in range(2):
            vote_warnings.notify_of_renamed_holders(assembly)

    assert before.emails == []
    assert after.emails == emails(acted_for_you="Albi")
    assert "Clinique des Lilas" in read_email(after, "Albi")


def test_the_name_of_a_seat_is_that_of_its_holder(petit):
    before = vote_warnings.hash_participant_name(petit)
    petit.person.last_name = "Rivale"

    assert vote_warnings.hash_participant_name(petit) != before
