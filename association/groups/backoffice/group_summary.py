"""The two sections on which the detail page of a group opens: its leads and its next meeting."""

from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join

from association.groups.backoffice.meeting_actions import ConveneMeetingView
from association.groups.backoffice.meetings import count_answers, get_meeting_tone
from association.groups.models import GroupMeeting, GroupRole, StatusPeriod
from association.groups.permissions import can_view_meeting_details
from association.meetings.schedule import format_meeting_place, format_meeting_time
from association.people.models import Person, User
from cms.backoffice.display import link, link_to_record, mailto, phone_link, status_tag
from cms.backoffice.views.inspection import FieldsSection

State = GroupMeeting.State


def build_leads_section(group: Any, user: User) -> FieldsSection:
    """Return the leads of today, for a group loaded with `with_status()` and `with_leads()`."""
    rows: list[tuple[str, object]] = [
        ("Animateur", _describe_lead(role.person, user)) for role in group.leads
    ]
    if not rows and group.status:
        url = reverse("grouprole:add", query={"group": group.pk, "role": GroupRole.Role.LEAD})
        can_add = group.last_status and user.has_perm("groups.add_grouprole")
        rows = [("Animateur", _stack("Aucun", link("Désigner un animateur", url) if can_add else ""))]
    return FieldsSection("Animation", rows)


def _describe_lead(person: Person, user: User) -> str:
    """Give the ways to reach a lead that the user could read on the page of the person or of the role."""
    reads_people = user.has_perm("people.view_person")
    reads_email = reads_people or user.has_perm("groups.view_grouprole")
    return _stack(
        link_to_record(person, person.formal_name),
        phone_link(person.phone) if reads_people else "",
        mailto(person.preferred_email) if reads_email else "",
    )


def build_next_meeting_section(group: Any, user: User) -> FieldsSection:
    """Return the first meeting that has not ended, or else the way to plan one."""
    upcoming = group.meetings.filter(state__in=(State.DRAFT, State.CONVENED), ends_at__gt=timezone.now())
    meeting = upcoming.order_by("starts_at", "pk").first()
    rows: list[tuple[str, object]] = []
    if meeting:
        rows = _describe_meeting(meeting, user)
    elif group.status == StatusPeriod.Status.ACTIVE:
        url = reverse("groupmeeting:add", query={"group": group.pk})
        offer = link("Préparer une réunion", url) if user.has_perm("groups.add_groupmeeting") else ""
        rows = [("Date", _stack("Aucune réunion n’est prévue", offer))]
    if user.has_perm(group.poll_permission) and (poll := group.date_poll):
        rows.append(("Sondage de dates", link(poll.title, poll.get_backoffice_url())))
    return FieldsSection("Prochaine réunion", rows)


def _describe_meeting(meeting: GroupMeeting, user: User) -> list[tuple[str, object]]:
    status = status_tag(meeting.get_state_display(), get_meeting_tone(meeting))
    shows_link = meeting.link and can_view_meeting_details(user)
    video = format_html('<a href="{}" rel="noreferrer">Lien de visioconférence</a>', meeting.link)
    return [
        ("Date", format_meeting_time(meeting)),
        ("Objet", format_html("{} {}", link_to_record(meeting, meeting.title), status)),
        ("Lieu", _stack(format_meeting_place(meeting), video if shows_link else "")),
        ("Réponses", _describe_answers(meeting, user)),
    ]


def _describe_answers(meeting: GroupMeeting, user: User) -> str:
    if meeting.state == State.DRAFT:
        url = reverse(f"groupmeeting:{ConveneMeetingView.slug}", args=[meeting.pk])
        offer = link(ConveneMeetingView.label, url) if ConveneMeetingView.is_available(user, meeting) else ""
        return _stack("La convocation n’est pas envoyée", offer)
    totals = [
        f"{label} : {number}".replace(" ", "\u00a0")
        for label, number in count_answers(meeting.invitees.all())
    ]
    return " · ".join(totals) or "Aucun invité"


def _stack(*lines: str) -> str:
    """Join the lines that are not empty, one under the other."""
    items = format_html_join("", "<li>{}</li>", ((line,) for line in lines if line))
    return format_html('<ul class="bo-links">{}</ul>', items)
