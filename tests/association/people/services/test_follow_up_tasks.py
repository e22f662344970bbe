"""When a follow-up task is overdue, and which e-mails its responsible person gets."""

from datetime import date, timedelta

import pytest

from association.people.services.follow_up_tasks import notify_responsible, send_overdue_reminders
from cms.core.dated import today
from cms.mail.models import Message
from observatory.models import Lesson
from steering.models import Step
from tests import factories
from tests.steering.factories import create_project, days_from_today


@pytest.mark.parametrize(
    ("days_left", "done_on", "status"),
    [
        (None, None, "À faire"),
        (0, None, "À faire"),
        (-1, None, "En retard"),
        (-1, date(2026, 3, 2), "Fait le 2 mars 2026"),
    ],
)
def test_task_is_overdue_from_the_day_after_its_due_date_until_it_is_done(days_left, done_on, status):
    due_on = None if days_left is None else today() + timedelta(days=days_left)
    task = Lesson.objects.create(action="Compter.", due_on=due_on, done_on=done_on)
    assert task.status_display == status
    assert task.is_overdue == Lesson.objects.overdue().exists() == (status == "En retard")


def test_responsible_person_is_notified_once_per_due_date_and_replies_go_to_the_project_lead():
    plan = create_project(lead=factories.create_person(email="lead@x.invalid"))
    step = plan.steps.create(title="Former", responsible=factories.create_person(email="anne@x.invalid"))
    for due_on in (None, None, today()):
        step.due_on = due_on
        notify_responsible(step)
    assert (
        list(Message.objects.values_list("address", "reply_to")) == [("anne@x.invalid", "lead@x.invalid")] * 2
    )


def test_only_recently_overdue_tasks_get_a_reminder_and_only_one():
    plan = create_project()
    person = factories.create_person(email="anne@x.invalid")
    for title, days in (("Ancienne", -31), ("Récente", -30), ("Du jour", 0)):
        plan.steps.create(title=title, responsible=person, due_on=days_from_today(days))
    for _ in range(2):
        send_overdue_reminders(Step.objects.all())
    assert "Récente" in Message.objects.get().text


def test_task_is_sent_again_to_a_corrected_address():
    person = factories.create_person(email="ane@x.invalid")
    step = create_project().steps.create(title="Former", responsible=person)
    notify_responsible(step)
    person.emails.update(address="anne@x.invalid")
    notify_responsible(Step.objects.get())
    assert {message.address for message in Message.objects.all()} == {"ane@x.invalid", "anne@x.invalid"}


def test_nobody_is_told_of_a_task_that_is_done_or_has_no_reachable_owner(anne):
    plan = create_project()

    for values in ({"responsible": anne, "done_on": today()}, {"responsible": factories.create_person()}, {}):
        notify_responsible(plan.steps.create(title="Former", **values))

    assert not Message.objects.exists()
