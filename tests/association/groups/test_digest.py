"""Tests of the daily e-mail about new documents and minutes."""

import re
from datetime import timedelta

from django.core.files.base import ContentFile
from django.utils import timezone

from association.groups.services import meetings
from association.groups.services.attendance import take_attendance
from association.groups.services.digest import send_digests
from association.groups.services.documents import add_document
from association.groups.services.minutes import publish_minutes
from association.meetings import date_polls
from association.meetings.schedule import Slot
from cms.mail.models import Message
from cms.ops.jobs.registry import get_jobs
from tests import factories
from tests.association.groups.helpers import create_planned_meeting, get_group_emails, publish_meeting_minutes


def test_members_get_one_email_for_all_their_groups_the_next_day(workspace, time_machine):
    factories.create_group_role(workspace.other, workspace.marc)
    factories.create_group_role(workspace.group, workspace.paul, "guest")
    publish_meeting_minutes(create_planned_meeting(workspace.group))
    workspace.other.documents.create(
        title="Note de cadrage", file="groups/a.pdf", uploaded_by=workspace.lea.user
    )
    workspace.other.documents.create(title="Brouillon", file="groups/b.pdf", removed_at=timezone.now())
    published_at = timezone.localtime()
    for days in (0, 1, 1, 2):
        time_machine.move_to(published_at + timedelta(days=days))
        send_digests()
    (email,) = get_group_emails(workspace.marc, "digest")
    assert "Compte rendu de la réunion du" in email.text
    assert "Note de cadrage" in email.text
    assert "Brouillon" not in email.text
    assert get_group_emails(workspace.lea, "digest") == get_group_emails(workspace.paul, "digest") == []


def test_ordinary_meeting_costs_a_silent_member_three_emails(workspace, client, time_machine):
    group = workspace.group
    person = factories.create_person(email="sans-compte@essais.invalid")
    factories.create_group_role(group, person)
    inbox = Message.objects.filter(address=person.preferred_email).order_by("pk")
    jobs = [job for job in get_jobs() if re.search("group|meeting|remind", job.name)]
    time_machine.move_to(timezone.localtime().replace(hour=12))

    def wait(days):
        for _ in range(days):
            time_machine.shift(timedelta(days=1))
            for job in jobs:
                job.function()

    def deposit(title):
        add_document(group=group, meeting=meeting, title=title, upload=ContentFile(title.encode(), "a.pdf"))

    def open_files(text):
        return {client.get(path).getvalue() for path in re.findall(r"/reunions/fichier/[^/]+/", text)}

    starts = [timezone.now() + timedelta(days=days) for days in (12, 13)]
    slots = [Slot(start, start + timedelta(hours=2)) for start in starts]
    date_polls.open_poll(owner=group, title="Bilan", slots=slots)
    wait(3)
    group.refresh_from_db()
    group.date_poll.delete()
    meeting = factories.create_group_meeting(group, starts_at=starts[0])
    deposit("Note")
    wait(1)
    meetings.convene(meeting=meeting)
    invitation = inbox.last().text
    assert open_files(invitation) == {b"Note"}

    deposit("Budget")
    meetings.change(meeting=meeting, agenda="Le budget")
    page = client.get(re.search(r"/reunions/reponse/[^/]+/", invitation)[0])
    assert open_files(page.text) == {b"Note", b"Budget"}
    wait(9)

    take_attendance(meeting=meeting, presences={}, added=[(person, "on_site")])
    for content, days in ((b"v1", 0), (b"v2", 1), (b"v3", 2)):
        publish_minutes(meeting=meeting, upload=ContentFile(content, "cr.docx"))
        wait(days)
    assert [email.kind for email in inbox.all()] == [
        "meetings.date_poll",
        "groups.convocation",
        "groups.digest",
    ]
    assert open_files(inbox.last().text) == {b"v3", b"Note", b"Budget"}

    publish_minutes(meeting=meeting, upload=ContentFile(b"v4", "cr.docx"), notify=True)
    wait(1)
    assert inbox.count() == 4

    deposit("Diaporama")
    wait(1)
    assert open_files(inbox.last().text) == {b"Diaporama"}
