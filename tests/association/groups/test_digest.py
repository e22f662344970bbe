"""Tests of the daily e-mail about new documents and minutes."""

from datetime import timedelta

import time_machine
from django.utils import timezone

from association.groups.services.digest import send_digests
from tests import factories
from tests.association.groups.helpers import create_planned_meeting, get_group_emails, publish_meeting_minutes


def test_members_get_one_email_for_all_their_groups_the_next_day(workspace):
    factories.create_group_role(workspace.other, workspace.marc)
    factories.create_group_role(workspace.group, workspace.paul, "guest")
    publish_meeting_minutes(create_planned_meeting(workspace.group))
    workspace.other.documents.create(
        title="Note de cadrage", file="groups/a.pdf", uploaded_by=workspace.lea.user
    )
    workspace.other.documents.create(title="Brouillon", file="groups/b.pdf", removed_at=timezone.now())
    for days in (0, 1, 1, 2):
        with time_machine.travel(timezone.localtime() + timedelta(days=days)):
            send_digests()
    (email,) = get_group_emails(workspace.marc, "digest")
    assert "Compte rendu de la réunion du" in email.text
    assert "Note de cadrage" in email.text
    assert "Brouillon" not in email.text
    assert get_group_emails(workspace.lea, "digest") == get_group_emails(workspace.paul, "digest") == []
