"""E-mails to the person who is responsible for a follow-up task."""

from datetime import timedelta
from typing import Protocol, cast

from association.people.models import Person
from association.records.follow_up_tasks import FollowUpTask, FollowUpTaskQuerySet
from cms.core.dated import today
from cms.mail.services import queue_email

#: A task that has been overdue for longer gets no reminder.
MAX_REMINDER_DELAY = timedelta(days=30)


class HasResponsible(Protocol):
    """The attributes that each concrete FollowUpTask defines."""

    responsible: Person | None
    email_template: str


def notify_responsible(task: FollowUpTask, overdue: bool = False) -> None:
    """E-mail the person responsible for a task that is not done, once per e-mail address and due date.

    The kind of message is named after the model, as in `steering.step`.

    Args:
        task: Its `responsible` is a Person or None. If it has a `reply_to`, replies go to that address.
        overdue: Send the reminder instead of the message that assigns the task.
    """
    owned_task = cast(HasResponsible, task)
    person = owned_task.responsible
    kind = task._meta.label_lower
    if person and person.preferred_email and not (task.done_on or person.departed_on):
        queue_email(
            kind=kind,
            to=person.preferred_email,
            template=owned_task.email_template,
            context={"task": task, "overdue": overdue},
            recipient=person,
            reply_to=getattr(task, "reply_to", ""),
            key=f"{kind}:{task.pk}:{task.due_on}:{int(overdue)}:{person.preferred_email.lower()}",
        )


def send_overdue_reminders(tasks: FollowUpTaskQuerySet) -> None:
    """Remind the people responsible for those of the tasks that recently became overdue."""
    recent = tasks.overdue().filter(due_on__gte=today() - MAX_REMINDER_DELAY)
    for task in recent.select_related("responsible").prefetch_related("responsible__emails"):
        notify_responsible(task, overdue=True)
