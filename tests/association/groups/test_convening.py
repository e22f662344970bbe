"""Tests of convening a meeting: who is invited and which e-mails are sent, once each."""

from datetime import date, timedelta
from functools import partial

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from association.groups.models import GroupMeeting, Invitee
from association.groups.services import groups, meetings, recipients
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.concurrency import run_race
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def breast():
    return factories.create_working_group(name="Sein")


def member(group, last_name, role="member", email=True, **fields):
    address = f"{last_name.lower()}@chu.invalid" if email else None
    person = factories.create_person(last_name=last_name, email=address)
    factories.create_group_role(group, person, role, **fields)
    return person


@shared_fixture
def meeting(breast):
    """A convened meeting whose only invitee is Durand."""
    member(breast, "Durand")
    group_meeting = factories.create_group_meeting(breast)
    meetings.convene(meeting=group_meeting)
    return group_meeting


def written(kind="groups.convocation"):
    return {message.address: message for message in Message.objects.filter(kind=kind)}


def event(message):
    return Calendar.from_ical(bytes(message.attachments.get().content)).walk("VEVENT")[0]


def test_convening_sends_one_email_to_each_member(breast):
    for name in ("Durand", "Petit", "Roux"):
        member(breast, name)
    meeting = factories.create_group_meeting(breast)
    result = meetings.convene(meeting=meeting)
    assert result.queued_count == 3
    assert set(written()) == {"durand@chu.invalid", "petit@chu.invalid", "roux@chu.invalid"}
    meeting.refresh_from_db()
    assert meeting.state == GroupMeeting.State.CONVENED
    assert AuditEntry.objects.for_instance(meeting).filter(action="groups.convene_meeting").count() == 1


def test_draft_sends_no_email(breast):
    member(breast, "Durand")
    draft = factories.create_group_meeting(breast)
    meetings.change(meeting=draft, title="Un autre objet")
    meetings.cancel(meeting=draft, reason="Reportée")
    assert not Message.objects.exists()


def test_repeated_call_without_change_sends_no_second_email(meeting):
    with pytest.raises(BusinessRuleError, match="est convoquée"):
        meetings.convene(meeting=meeting)
    with pytest.raises(BusinessRuleError, match="Rien ne change"):
        meetings.change(meeting=meeting, place=" Salle Garonne ")
    assert Message.objects.count() == 1


def test_person_with_two_roles_is_invited_once_in_highest_role(breast):
    lead = member(breast, "Durand", "expert")
    factories.create_group_role(breast, lead, "lead")
    meeting = factories.create_group_meeting(breast)
    assert meetings.convene(meeting=meeting).queued_count == 1
    assert meeting.invitees.get().role == "lead"


def test_former_members_and_group_guests_are_not_invited(breast):
    on = timezone.localdate() + timedelta(days=10)
    member(breast, "Durand")
    member(breast, "Parti", end_on=on)
    member(breast, "Bientot", start_on=on)
    member(breast, "Trop-tard", start_on=on + timedelta(days=1))
    member(breast, "Passant", "guest")
    meeting = factories.create_group_meeting(breast)
    meetings.convene(meeting=meeting)
    assert set(written()) == {"durand@chu.invalid", "bientot@chu.invalid"}


def test_member_without_email_is_invited_and_reported(breast):
    member(breast, "Durand")
    member(breast, "Sans-adresse", email=False)
    meeting = factories.create_group_meeting(breast)
    result = meetings.convene(meeting=meeting)
    assert [person.last_name for person in result.without_email] == ["Sans-adresse"]
    assert "à prévenir autrement : Dominique Sans-adresse" in str(result)
    assert meeting.invitees.exclude(invited_at=None).count() == 2


def test_invitee_organisation_comes_from_role_or_else_main_affiliation(breast):
    hospital = factories.OrganisationFactory()
    clinic = factories.OrganisationFactory()
    by_post = member(breast, "Durand")
    by_role = member(breast, "Petit", organisation=clinic)
    factories.create_affiliation(by_post, clinic, start_on=date(2023, 1, 1))
    factories.create_affiliation(by_post, hospital, start_on=date(2021, 1, 1), main=True)
    factories.create_affiliation(by_role, hospital, main=True)
    meeting = factories.create_group_meeting(breast)
    meetings.convene(meeting=meeting)
    organisations = {row.person: row.organisation for row in meeting.invitees.all()}
    assert organisations == {by_post: hospital, by_role: clinic}


@time_machine.travel("2027-02-01")
def test_convocation_email_has_date_place_agenda_and_answer_links(breast, settings):
    settings.SITE_URL = "https://reseau.invalid"
    member(breast, "Durand")
    starts_at = timezone.make_aware(timezone.datetime(2027, 3, 11, 18, 30))
    meeting = factories.create_group_meeting(breast, starts_at=starts_at)
    meetings.convene(meeting=meeting)
    message = Message.objects.get()
    assert message.subject == "Sein : réunion du 11 mars 2027"
    for part in (message.text, message.html):
        assert "Jeudi 11 mars 2027, de 18 h 30 à 20 h 30" in part
        assert "Salle Garonne, ou à distance" in part
        assert "https://visio.exemple.invalid/salle" in part
        assert "Les délais" in part
        for answer in ("on_site", "remote", "no"):
            assert f"?reponse={answer}" in part
    assert "https://reseau.invalid/reunions/reponse/" in message.text
    assert message.recipient_id == meeting.invitees.get().person_id


def test_convocation_email_has_calendar_event_attached(meeting):
    entry = event(Message.objects.get())
    assert entry["summary"] == "Sein : Réunion d’essai"
    assert entry["dtstart"].dt == meeting.starts_at.replace(microsecond=0)
    assert entry["sequence"] == 0
    assert entry["location"] == "Salle Garonne"


def test_change_notifies_invitees_and_replaces_calendar_event(meeting):
    before = event(Message.objects.get())
    meetings.change(meeting=meeting, place="Salle Tarn")
    after = event(written("groups.meeting_changed")["durand@chu.invalid"])
    assert after["uid"] == before["uid"]
    assert after["sequence"] == 1
    assert after["location"] == "Salle Tarn"


def test_only_date_place_or_link_is_announced_unasked(meeting):
    assert not meetings.change(meeting=meeting, title="Bilan", agenda="Les délais.")
    assert Message.objects.count() == 1
    meetings.change(meeting=meeting, agenda="Le budget", notify=True)
    assert "Son ordre du jour a été modifié" in " ".join(Message.objects.latest("pk").text.split())
    meetings.change(meeting=meeting, place="Salle Tarn")
    text = " ".join(Message.objects.latest("pk").text.split())
    assert "Salle Garonne, ou à distance → Salle Tarn, ou à distance" in text
    assert text.count("→") == 1
    assert meetings.change(meeting=meeting, link="https://visio.exemple.invalid/autre").queued_count == 1


def test_date_change_resets_answers_but_room_change_does_not(meeting):
    meetings.answer(invitee=meeting.invitees.get(), answer="on_site")
    meetings.change(meeting=meeting, place="Salle Tarn")
    assert meeting.invitees.get().answer == "on_site"
    assert "Votre réponse est conservée" in Message.objects.latest("pk").text
    later = timedelta(days=1)
    meetings.change(meeting=meeting, starts_at=meeting.starts_at + later, ends_at=meeting.ends_at + later)
    assert meeting.invitees.get().answer == ""
    assert "ne sont plus valables" in Message.objects.latest("pk").text


def test_cancellation_gives_reason_and_cancels_calendar_event(meeting):
    with pytest.raises(BusinessRuleError, match="Indiquez le motif d’annulation"):
        meetings.cancel(meeting=meeting, reason=" ")
    meetings.cancel(meeting=meeting, reason="L’animatrice est malade.")
    message = written("groups.meeting_cancelled")["durand@chu.invalid"]
    assert "L’animatrice est malade." in message.text
    assert message.attachments.get().content_type.startswith("text/calendar; method=CANCEL")
    assert event(message)["status"] == "CANCELLED"
    with pytest.raises(BusinessRuleError, match="est annulée"):
        meetings.cancel(meeting=meeting, reason="Encore")


def test_only_non_respondents_are_reminded_once_a_day(breast, meeting):
    meetings.answer(invitee=meeting.invitees.get(), answer="no")
    with pytest.raises(BusinessRuleError, match="Tout le monde a répondu"):
        meetings.remind(meeting=meeting)
    meetings.invite(meeting=meeting, person=member(breast, "Petit"))
    assert meetings.remind(meeting=meeting).queued_count == 1
    assert set(written("groups.meeting_reminder")) == {"petit@chu.invalid"}
    with pytest.raises(BusinessRuleError, match="déjà été envoyée"):
        meetings.remind(meeting=meeting)


def test_a_guest_is_invited_before_or_after_the_convocation(breast):
    member(breast, "Durand")
    early = factories.create_person(email="tot@chu.invalid")
    late = factories.create_person(email="tard@chu.invalid")
    meeting = factories.create_group_meeting(breast)
    assert meetings.invite(meeting=meeting, person=early).queued_count == 0
    assert not Message.objects.exists(), "a draft writes to nobody"
    assert meetings.convene(meeting=meeting).queued_count == 2
    assert meetings.invite(meeting=meeting, person=late).queued_count == 1
    assert set(written()) == {"durand@chu.invalid", "tot@chu.invalid", "tard@chu.invalid"}
    assert {row.role for row in meeting.invitees.all()} == {"member", "guest"}
    with pytest.raises(BusinessRuleError, match="déjà dans la liste"):
        meetings.invite(meeting=meeting, person=late)


def test_new_member_is_invited_to_convened_meeting(breast, meeting):
    meetings.invite(meeting=meeting, person=member(breast, "Nouveau", "expert"))
    assert meeting.invitees.get(person__last_name="Nouveau").role == "expert"


@pytest.mark.parametrize(
    ("values", "reason"),
    [
        ({"mode": "on_site", "place": ""}, "Indiquez le lieu de"),
        ({"mode": "remote", "link": ""}, "lien de visioconférence"),
        ({"mode": "mixed", "link": ""}, "lien de visioconférence"),
        ({"in_days": -1}, "déjà commencé"),
    ],
)
def test_incomplete_meeting_cannot_be_convened(breast, values, reason):
    member(breast, "Durand")
    meeting = factories.create_group_meeting(breast, **values)
    with pytest.raises(BusinessRuleError, match=reason):
        meetings.convene(meeting=meeting)
    assert not Message.objects.exists()


def test_meeting_of_suspended_group_cannot_be_convened():
    group = factories.create_working_group()
    group.periods.update(status="suspended")
    member(group, "Durand")
    with pytest.raises(BusinessRuleError, match="suspendu ou clos"):
        meetings.convene(meeting=factories.create_group_meeting(group))


@pytest.mark.parametrize("stop_group", [partial(groups.suspend, cancel_meetings=True), groups.close])
def test_stopping_group_cancels_later_meetings(breast, stop_group):
    member(breast, "Durand")
    first, second, draft = (factories.create_group_meeting(breast, in_days=days) for days in (2, 20, 30))
    for meeting in (first, second):
        meetings.convene(meeting=meeting)
    member(breast, "Sans-Adresse", email=False)
    meetings.invite(meeting=second, person=Person.objects.get(last_name="Sans-Adresse"))
    cancellations = stop_group(group=breast, on=timezone.localdate() + timedelta(days=10)).cancellations
    states = [GroupMeeting.objects.get(pk=meeting.pk).state for meeting in (first, second, draft)]
    assert states == ["convened", "cancelled", "draft"]
    assert "Le groupe est" in written("groups.meeting_cancelled")["durand@chu.invalid"].text
    assert "Sans-Adresse" in str(cancellations[0]), "somebody is to be called"


def test_suspension_keeps_convened_meetings_by_default(breast, meeting):
    groups.suspend(group=breast, on=timezone.localdate())
    meeting.refresh_from_db()
    assert meeting.state == "convened"


def test_meeting_of_empty_group_cannot_be_convened(breast):
    with pytest.raises(BusinessRuleError, match="personne à convoquer"):
        meetings.convene(meeting=factories.create_group_meeting(breast))


def test_convening_page_says_that_the_group_is_empty(breast, backoffice_client):
    draft = factories.create_group_meeting(breast)
    page = backoffice_client.get(reverse("groupmeeting:convoquer", args=[draft.pk]))
    assert "aucun membre" in page.text
    assert not page.context["can_send"]


def test_members_sharing_email_address_each_get_a_message(breast):
    for name in ("Durand", "Petit"):
        factories.create_group_role(
            breast, factories.create_person(last_name=name, email="secretariat@chu.invalid")
        )
    assert meetings.convene(meeting=factories.create_group_meeting(breast)).queued_count == 2
    assert Message.objects.filter(address="secretariat@chu.invalid").count() == 2


def test_convening_query_count_per_person_is_bounded(breast, django_assert_max_num_queries):
    for number in range(20):
        member(breast, f"Nom{number}")
    meeting = factories.create_group_meeting(breast)
    # Each message costs three statements (existence check, row, attachment) plus its savepoint. The rest is
    # constant.
    with django_assert_max_num_queries(40 + 20 * 9):
        meetings.convene(meeting=meeting)


@pytest.mark.django_db(transaction=True)
def test_a_double_click_convenes_once():
    group = factories.create_working_group()
    for name in ("Durand", "Petit"):
        member(group, name)
    meeting = factories.create_group_meeting(group)
    clicks = [partial(meetings.convene, meeting=meeting)] * 3
    assert run_race(*clicks, before=[(recipients, "get_invitees_to_convene")]) == [
        "done",
        "refused",
        "refused",
    ]
    assert Message.objects.filter(kind="groups.convocation").count() == 2
    assert Invitee.objects.filter(meeting=meeting).count() == 2
    log = AuditEntry.objects.for_instance(meeting)
    assert log.filter(action="groups.convene_meeting").count() == 1
