"""Tests of the forms that staff and leads share, and that both interfaces treat the same inputs alike."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone

from association.groups.backoffice.meeting_actions import StaffAttendanceAction
from association.groups.meeting_actions import EditMeetingAction
from association.groups.minutes_actions import NotesForm
from association.groups.models import GroupMeeting
from association.groups.services import decisions, meetings
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import (
    create_convened_meeting,
    create_held_meeting,
    create_planned_meeting,
    get_group_emails,
    in_days,
    move_to_past,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.forms.helpers import answer_conflicts, read_form
from tests.cms.site.search.files import make_docx
from tests.files import PDF

pytestmark = pytest.mark.django_db


def meeting_data(**changes):
    hours = {"on": in_days(10), "begins": "20:00", "ends": "00:30"}
    return {"title": "Soirée", "mode": "on_site", "place": "Salle des Essais"} | hours | changes


def notes_data(*texts):
    data = {"summary": "Mon texte"}
    for number, text in enumerate(texts):
        data |= {f"text_{number}": text, f"method_{number}": "noted"}
    return data


def test_attendance_is_prefilled_from_answers_and_offers_members_who_were_not_invited():
    meeting = create_convened_meeting("Durand")
    invitee = meetings.answer(invitee=meeting.invitees.get(), answer="remote")
    newcomer = factories.create_group_role(meeting.group).person
    left_blank = factories.create_group_role(meeting.group).person
    form = StaffAttendanceAction(
        {f"p{invitee.person_id}": "absent", f"p{newcomer.pk}": "on_site"}, meeting=meeting
    )
    assert form[f"p{invitee.person_id}"].initial == "remote"
    assert [row for row, field in form.answered_lines] == [invitee]
    assert len(form.other_lines) == 2
    assert form.is_valid()
    assert form.cleaned_data["presences"] == {invitee.pk: "absent"}
    assert dict(form.cleaned_data["added"]) == {newcomer: "on_site", left_blank: ""}


def test_decision_is_limited_in_lines_and_a_meeting_gains_none_beyond_the_maximum(monkeypatch):
    meeting = create_held_meeting("Durand")
    assert "plus de 50 lignes" in NotesForm(notes_data("a\n" * 60), meeting=meeting).errors["text_0"][0]
    decisions.record_decisions(meeting=meeting, decisions=[("Une", "noted")] * 3)
    monkeypatch.setattr(decisions, "MAX_DECISIONS", 2)
    decisions.record_decisions(meeting=meeting, decisions=[("Corrigée", "noted")] * 3)
    with pytest.raises(BusinessRuleError, match="au plus 2 décisions"):
        decisions.record_decisions(meeting=meeting, decisions=[("Une", "noted")] * 4)


@pytest.mark.parametrize("is_lead", [False, True], ids=["back office", "Mon espace"])
def test_same_inputs_give_same_results_in_both_interfaces(client, create_staff_user, workspace, is_lead):
    client.force_login(workspace.anne.user if is_lead else create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    paul = workspace.paul.preferred_email if is_lead else workspace.paul.pk

    def post(staff_name, lead_name, *args, follow=False, **data):
        url = reverse(lead_name, args=["sein", *args]) if is_lead else reverse(staff_name, args=args)
        return client.post(url, {"group": workspace.group.pk} | data, follow=follow)

    def open_form(staff_name, tab, field):
        lead_url = reverse("espace_group_lead", args=["sein"], query={"onglet": tab})
        return read_form(client.get(lead_url if is_lead else reverse(staff_name, args=[meeting.pk])), field)

    refusal = post("groupmeeting:add", "lead_plan", **meeting_data(begins="14:00", ends="12:00"))
    assert "ne peut pas finir à 12" in get_html(refusal)
    post("groupmeeting:add", "lead_plan", **meeting_data())
    meeting = GroupMeeting.objects.get()
    assert meeting.ends_at - meeting.starts_at == timedelta(hours=4, minutes=30)

    opened = open_form("groupmeeting:modifier", "prochaine", "agenda")
    for change in ({"on": in_days(12)}, {"agenda": "Budget"}):
        post("groupmeeting:modifier", "lead_change", meeting.pk, **opened | change)
    meeting.refresh_from_db()
    assert (timezone.localdate(meeting.starts_at), meeting.agenda) == (
        in_days(12),
        "Budget",
    )

    post("groupmeeting:inviter", "lead_invite", meeting.pk, person=paul)
    post("groupmeeting:retirer", "lead_remove_guest", meeting.pk, guest=meeting.invitees.get().pk)
    assert not meeting.invitees.exists()

    move_to_past(meeting)
    post("groupmeeting:emarger", "lead_attendance", meeting.pk, person=paul, presence="remote")
    assert dict(meeting.invitees.values_list("person", "presence")) == {
        workspace.paul.pk: "remote",
        workspace.anne.pk: "absent",
        workspace.marc.pk: "absent",
    }

    notes = open_form("groupmeeting:noter", "derniere", "summary") | notes_data(
        "Ma décision", "", "Une autre"
    )
    decisions.record_decisions(meeting=meeting, decisions=[("La leur", "majority")])
    conflict = post("groupmeeting:noter", "lead_record", meeting.pk, follow=True, **notes)
    for expected in ("entre-temps", "Mon texte", "Une autre", "La leur (à la majorité)"):
        assert expected in get_html(conflict), expected
    notes = answer_conflicts(conflict, "both")
    post("groupmeeting:noter", "lead_record", meeting.pk, **notes)
    saved = list(meeting.decisions.values_list("text", "method"))
    assert saved == [("La leur", "majority"), ("Ma décision", "noted"), ("Une autre", "noted")]

    opened = open_form("groupmeeting:noter", "derniere", "summary")
    for change in ({"text_0": ""}, {"summary": "Relu"}):
        post("groupmeeting:noter", "lead_record", meeting.pk, **opened | change)
    assert list(meeting.decisions.values_list("text", "method")) == saved[1:]
    assert GroupMeeting.objects.get().summary == "Relu"

    opened = open_form("groupmeeting:noter", "derniere", "summary")
    post("groupmeeting:noter", "lead_record", meeting.pk, **opened | {"upload": ContentFile(PDF, "CR.pdf")})
    opened = open_form("groupmeeting:publier", "derniere", "summary")
    post("groupmeeting:publier", "lead_minutes", meeting.pk, **opened)
    meeting.refresh_from_db()
    assert (meeting.has_uploaded_minutes, meeting.draft_minutes, meeting.summary) == (True, "", "Relu")
    for name, content, message in (
        ("cr.pdf", b"texte", "au format Word"),
        ("cr.docx", make_docx(""), "ouvre la nouvelle version"),
    ):
        page = post(
            "groupmeeting:publier", "lead_minutes", meeting.pk, follow=True, upload=ContentFile(content, name)
        )
        assert message in get_html(page)
    assert GroupMeeting.objects.get().minutes_version == 2
    download = client.get(reverse("espace_minutes", args=[meeting.pk]))
    assert ".docx" in download["Content-Disposition"]
    assert download.getvalue() == content

    meeting = create_planned_meeting(workspace.group)
    first, second = meeting.invitees.all()
    opened = open_form("groupmeeting:reponses", "prochaine", f"answer_{first.pk}")
    meetings.answer(invitee=second, answer="no")
    post("groupmeeting:reponses", "lead_answers", meeting.pk, **opened | {f"answer_{first.pk}": "remote"})
    assert [invitee.answer for invitee in meeting.invitees.all()] == ["remote", "no"]

    post("grouprole:add", "lead_member", person=paul, role="expert", start_on=in_days(0))
    assert len(get_group_emails(workspace.paul, "added")) == 1
    post("grouprole:terminer", "lead_member_end", workspace.paul.group_roles.get().pk, on=in_days(-1))
    assert not workspace.paul.group_roles.exists(), "somebody added by mistake is removed the same day"
    post("grouprole:terminer", "lead_member_end", workspace.member.pk, on=in_days(5))
    assert workspace.marc.group_roles.get().last_day == in_days(5)


def test_mode_and_video_link_of_a_convened_meeting_stay_in_agreement():
    meeting = create_convened_meeting("Durand", mode="on_site", link="")
    link = "https://visio.exemple.invalid/sein"

    def edit(**changes):
        form = EditMeetingAction(meeting_data(**changes), meeting=meeting)
        assert form.is_valid()
        return meetings.change(meeting=meeting, **form.cleaned_data).meeting

    meeting = edit(link=link)
    assert meeting.mode == "mixed"
    assert "Je participe à distance" in get_group_emails(meeting.invitees.get().person)[-1].text
    meeting = edit(link=link, mode="on_site")
    assert (meeting.mode, meeting.link) == ("on_site", "")
