"""What an event does to the coming meetings, and who is told when they change."""

from django.utils import timezone

from association.governance.meetings.services import convocation, proxies
from association.governance.meetings.services.email_batches import send_convocations
from association.governance.meetings.services.rescheduling import move_meeting
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.votes.services.resolutions import change_candidacy
from association.involvements.events import EventKind
from association.life_events.undoing import cancel_event
from association.meetings import date_polls
from association.meetings.models import DatePoll
from association.meetings.schedule import Slot
from association.organisations.models import OrganisationContact
from cms.core.french import french_date
from tests.association.governance.meetings import scenes
from tests.association.governance.meetings.scenes import actions, emails, read_email, reload, update
from tests.association.life_events.helpers import enter_event
from tests.association.row_factories import days_from_today
from tests.effects import record_effects


def move(meeting, **values):
    with record_effects() as effects:
        move_meeting(meeting=meeting, **values)
    return effects


def add_correspondent(member):
    OrganisationContact.objects.create(
        organisation=member.organisation, role="correspondent", email=scenes.get_address("Aide")
    )


def test_a_delegate_hears_of_the_proxies_that_they_will_cast(albi, brive):
    scenes.add_delegate(albi)
    with record_effects() as effects:
        proxies.give_proxy(giver=brive, holder=albi, via="staff")
    assert "par pouvoir, pour le CH Brive" in read_email(effects, "Noyer")

    with record_effects() as effects:
        proxies.decline_proxy(giver=brive, holder=albi)
    assert "Vous ne portez plus le pouvoir" in read_email(effects, "Noyer")


def test_an_announced_deputy_hears_of_a_proxy(albi, brive):
    scenes.add_answer(albi, "deputy", deputy=scenes.add_deputy(albi))
    with record_effects() as effects:
        proxies.give_proxy(giver=brive, holder=albi, via="staff")
    assert "Vous recevez un pouvoir" in read_email(effects, "Second")


def test_a_move_tells_each_reader_in_terms_of_what_they_last_heard(assembly, albi, brive):
    update(assembly, **scenes.get_times(20))
    former_day = french_date(assembly.day, "j F Y")
    scenes.invite(albi)
    scenes.add_delegate(brive)
    scenes.get_roles(albi).update(end_on=days_from_today(30))
    albi.organisation.representatives.create(
        person=scenes.create_person("Suite"), start_on=days_from_today(30)
    )

    effects = move(assembly, **scenes.get_times(40))

    new_day = french_date(reload(assembly).day, "j F Y")
    for name in ("Albi", "Noyer"):
        assert former_day in read_email(effects, name)
        assert new_day not in read_email(effects, name)
    assert scenes.get_email(effects, "Suite").kind == "governance.convocation"


def test_a_correspondent_is_told_even_if_the_member_has_no_representative_left(assembly, albi):
    add_correspondent(albi)
    send_convocations(assembly, [albi])
    scenes.get_roles(albi).delete()

    assert "Salle Tarn" in read_email(move(assembly, place="Salle Tarn"), "Aide")
    with record_effects() as effects:
        convocation.cancel(meeting=assembly, reason="Grève")
    assert "n’aura pas lieu" in read_email(effects, "Aide")


def test_the_delegate_and_the_correspondent_of_a_removed_member_are_released(assembly, albi):
    add_correspondent(albi)
    send_convocations(assembly, [albi])
    scenes.add_delegate(albi)
    scenes.end_membership(albi)

    with record_effects() as effects:
        update_roll(meeting=assembly)

    assert "n’est plus attendue" in read_email(effects, "Noyer")
    assert "n’est plus convoqué" in read_email(effects, "Aide")


def test_a_meeting_that_gains_a_link_can_be_attended_remotely(board):
    update(board.rule_set, remote_attendance=True)
    move(board, mode="on_site", link=scenes.VIDEO_LINK)
    assert reload(board).mode == "mixed"


def test_a_lapsed_proxy_is_told_to_the_other_party(petit, roux):
    proxy = scenes.add_proxy(petit, roux)
    with record_effects() as effects:
        proxies.lapse_proxy(proxy=proxy, leaver=roux)
    assert (effects.actions, effects.emails) == (actions("end_proxy"), emails(proxy_refused="Petit"))
    assert reload(proxy).end_reason == "declined"


def test_a_death_ends_the_proxy_of_a_seat_but_not_that_of_a_member(petit, roux, albi, brive):
    own = scenes.add_proxy(petit, roux)
    members = scenes.add_proxy(albi, brive)
    enter_event(EventKind.DEATH, albi.person)
    with record_effects() as effects:
        event = enter_event(EventKind.DEATH, petit.person)

    assert "n’y vote plus" in read_email(effects, "Roux")
    assert (reload(own).end_reason, reload(members).end_reason) == ("revoked", "")
    assert cancel_event(event=event, user=None) == []
    assert reload(own).ended_at is None


def test_a_guest_is_moved_then_removed_with_their_invitation(board, albi):
    guest = scenes.add_guest(board)
    scenes.invite(guest)
    with record_effects() as effects:
        convocation.change_guest_organisation(guest=guest, organisation=albi.organisation)
        assert reload(guest).organisation == albi.organisation
        convocation.remove_guest(guest=guest)
    assert effects.actions == actions("change_guest", "remove_guest")
    assert effects.emails == emails(invitation_withdrawn="Invite")
    assert not board.participants.filter(is_guest=True).exists()


def test_a_retirement_withdraws_what_was_awaited_and_its_undo_restores_it(board):
    guest = scenes.add_guest(board)
    person = guest.person
    scenes.add_answer(guest)
    scenes.invite(guest)
    poll = DatePoll(title="Date", owner_name="CA")
    poll.slots = [Slot(**scenes.get_times(9))]
    poll.save()
    poll.invitees.create(person=person)
    draft = scenes.create_meeting(board.body, "draft", in_days=30)
    draft.approvals.create(subject="agenda", person=person, sent_at=timezone.now())
    item = scenes.add_item(draft)
    decision = scenes.add_text(item, state="adopted", owner=person)
    election = scenes.add_text(item, kind="election")
    election.seats.add(scenes.create_seat(board.body))
    election.candidates.create(person=person)
    election.candidates.create(person=scenes.create_person("Autre"), deputy=person)

    def count():
        held = (
            person.convocations.filter(answers__isnull=False),
            poll.invitees,
            draft.approvals.filter(withdrawn_on=None),
            person.candidacies.filter(withdrawn=False),
            person.candidacies_as_deputy,
            item.resolutions.filter(pk=decision.pk, owner=person),
        )
        return [rows.count() for rows in held]

    event = enter_event(EventKind.RETIREMENT, person)
    assert count() == [0] * 6

    assert cancel_event(event=event, user=None) == []
    assert count() == [1] * 6


def test_polls_and_candidacies_change_without_an_e_mail(board, petit, albi):
    poll = DatePoll.objects.create(dates=[], expires_at=timezone.now())
    election = scenes.add_text(scenes.add_item(board), kind="election")
    election.seats.add(petit.seat)
    candidate = election.candidates.create(person=petit.person)

    with record_effects() as effects:
        date_polls.remove_invitee(invitee=poll.invitees.create(person=petit.person))
        change_candidacy(candidate=candidate, organisation=albi.organisation, deputy=None)

    assert effects.actions == actions("change_candidacy", "change_candidacy")
    assert effects.emails == []
    assert not poll.invitees.exists()
    assert reload(candidate).organisation_name == "CH Albi"
