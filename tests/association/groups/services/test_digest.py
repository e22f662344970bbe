"""Tests of which documents the daily e-mail announces."""

from datetime import timedelta

from association.groups.services.digest import send_digests
from tests import factories
from tests.association.groups.factories import create_meeting, create_role
from tests.association.groups.helpers import in_days
from tests.clock import advance_clock
from tests.effects import record_effects


def test_document_of_a_meeting_waits_for_its_minutes_and_is_announced_once(group, meeting):
    create_role(group, factories.create_person(email="sans-compte@chu.invalid"))
    create_role(group)
    now = factories.now()
    for title, its_meeting in [
        ("Trop tôt", meeting),
        ("Avec le compte rendu", create_meeting(group, in_days(-5), minutes_published_at=now)),
        ("Après coup", create_meeting(group, in_days(-9), minutes_published_at=now - timedelta(days=3))),
    ]:
        group.documents.create(title=title, file="groups/a.pdf", meeting=its_meeting)
    closed = create_role(person=factories.create_person(email="clos@chu.invalid")).group
    closed.documents.create(title="Note", file="groups/a.pdf")
    closed.periods.update(end_on=in_days(0))
    advance_clock(timedelta(days=1))
    with record_effects() as effects:
        send_digests()
    assert effects.emails == [
        ("groups.digest", f"{name}@chu.invalid") for name in ("anne", "marc", "sans-compte")
    ]
    text = effects.messages[0].text
    assert [text.count(title) for title in ("Trop tôt", "Avec le compte rendu", "Après coup")] == [0, 1, 1]
