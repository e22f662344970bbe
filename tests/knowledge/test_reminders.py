"""Tests that the 6, 3 and 1 month review reminders are each sent once, even if the worker fails."""

from datetime import timedelta

import pytest
from dateutil.relativedelta import relativedelta

from cms.backoffice.roles import Role
from cms.mail.models import Message
from knowledge.guidelines.rules import get_latest_review_date
from knowledge.guidelines.services import publication, reminders
from knowledge.models import GuidelinePage, GuidelineReminder
from tests import factories
from tests.knowledge import factories as knowledge_factories


@pytest.fixture
def lifecycle(site, create_staff_user):
    """Publish a guideline of a working group. Its owner and the group lead have an e-mail address."""
    group = factories.create_working_group(name="Digestif d’essai")
    lead = factories.create_person(first_name="Lou", last_name="Cheffe", email="lead@exemple.invalid")
    factories.create_group_role(group, lead, "lead")
    factories.create_group_role(group, factories.create_person(email="membre@exemple.invalid"), "member")
    lifecycle = knowledge_factories.create_published_guideline(site, group=group)
    owner = create_staff_user(Role.EDITOR_IN_CHIEF, email="responsable@exemple.invalid")
    GuidelinePage.objects.filter(pk=lifecycle.page_id).update(owner=owner)
    return lifecycle


def written():
    """Return the sorted recipient addresses of the queued reminders."""
    return sorted(Message.objects.filter(kind="knowledge.review_reminder").values_list("address", flat=True))


BOTH = ["lead@exemple.invalid", "responsable@exemple.invalid"]


def test_each_reminder_is_sent_once_to_owner_and_lead(lifecycle):
    due = lifecycle.current_version.review_due
    assert due == get_latest_review_date(factories.today())
    assert reminders.send_revision_reminders(due - relativedelta(months=6) - timedelta(days=1)) == 0
    for number, months in enumerate((6, 3, 1), start=1):
        day = due - relativedelta(months=months)
        assert reminders.send_revision_reminders(day) == 1
        assert reminders.send_revision_reminders(day) == 0
        assert reminders.send_revision_reminders(day + timedelta(days=5)) == 0
        assert written() == sorted(BOTH * number)
    assert list(GuidelineReminder.objects.order_by("months").values_list("months", flat=True)) == [1, 3, 6]


def test_missed_reminders_are_caught_up_with_one_email(lifecycle):
    due = lifecycle.current_version.review_due
    assert reminders.send_revision_reminders(due - relativedelta(months=3) + timedelta(days=11)) == 1
    assert written() == BOTH
    assert reminders.send_revision_reminders(due + timedelta(days=2)) == 1
    text = " ".join(Message.objects.order_by("-pk").first().text.split())
    assert "devait être révisé" in text


def test_reminders_are_atomic_when_worker_crashes(lifecycle, monkeypatch):
    day = lifecycle.current_version.review_due - relativedelta(months=6)
    original = reminders.queue_email
    calls = []

    def dies(**message):
        if calls:
            raise SystemExit("killed")
        calls.append(original(**message))

    monkeypatch.setattr(reminders, "queue_email", dies)
    with pytest.raises(SystemExit):
        reminders.send_revision_reminders(day)
    assert written() == []
    assert not GuidelineReminder.objects.exists()
    monkeypatch.setattr(reminders, "queue_email", original)
    assert reminders.send_revision_reminders(day) == 1
    assert written() == BOTH


def test_no_reminder_for_guideline_under_revision(lifecycle):
    day = lifecycle.current_version.review_due - relativedelta(months=6)
    publication.revise(lifecycle=lifecycle, trigger="due", sentence="Échéance")
    assert reminders.send_revision_reminders(day) == 0


def test_new_version_gets_its_own_reminders(lifecycle):
    reminders.send_revision_reminders(lifecycle.current_version.review_due - relativedelta(months=6))
    revised = knowledge_factories.publish_next_version(lifecycle)
    assert (
        reminders.send_revision_reminders(revised.current_version.review_due - relativedelta(months=6)) == 1
    )


def test_owner_without_role_is_not_reminded(lifecycle):
    GuidelinePage.objects.get(pk=lifecycle.page_id).owner.groups.clear()
    reminders.send_revision_reminders(lifecycle.current_version.review_due - relativedelta(months=6))
    assert written() == ["lead@exemple.invalid"]
