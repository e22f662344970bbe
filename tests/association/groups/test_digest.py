"""Tests of the daily e-mail about new documents and minutes."""

from datetime import timedelta

import time_machine
from django.utils import timezone

from association.groups.services.digest import send_digests
from tests import factories
from tests.association.groups.doing import messages_to, planned, published


def test_members_get_one_email_for_all_their_groups_the_next_day(room):
    factories.group_role(room.other, room.marc)
    factories.group_role(room.group, room.paul, "guest")
    published(planned(room.group))
    room.other.documents.create(title="Note de cadrage", file="groups/a.pdf", uploaded_by=room.lea.user)
    room.other.documents.create(title="Brouillon", file="groups/b.pdf", removed_at=timezone.now())
    for days in (0, 1, 1, 2):
        with time_machine.travel(timezone.localtime() + timedelta(days=days)):
            send_digests()
    (email,) = messages_to(room.marc, "digest")
    assert "Compte rendu de la réunion du" in email.text
    assert "Note de cadrage" in email.text
    assert "Brouillon" not in email.text
    assert messages_to(room.lea, "digest") == messages_to(room.paul, "digest") == []
