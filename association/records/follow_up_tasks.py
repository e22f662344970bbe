"""The abstract model of a task that somebody must do by a date.

Each model declares its own text and who is responsible. To e-mail that person, give the model an
`email_template` and see `association/people/services/follow_up_tasks.py`. The actions of working groups do
not inherit from it: they can also be dropped, and send no e-mail.
"""

from typing import Self

from django.db import models

from cms.backoffice.fields import validate_plausible_date
from cms.core.dated import today
from cms.core.french import french_date


class FollowUpTaskQuerySet(models.QuerySet):
    def open(self) -> Self:
        """Return the tasks that remain to be done. Override it where a task can end in another way."""
        return self.filter(done_on=None)

    def overdue(self) -> Self:
        return self.open().filter(due_on__lt=today())


class FollowUpTask(models.Model):
    """A task with a due date, which is overdue from the following day until it is done."""

    due_on = models.DateField("pour le", null=True, blank=True, validators=[validate_plausible_date])
    done_on = models.DateField("fait le", null=True, blank=True, validators=[validate_plausible_date])

    objects = FollowUpTaskQuerySet.as_manager()

    class Meta:
        abstract = True

    @property
    def is_overdue(self) -> bool:
        return self.done_on is None and self.due_on is not None and self.due_on < today()

    @property
    def status_display(self) -> str:
        if self.done_on:
            return f"Fait le {french_date(self.done_on)}"
        return "En retard" if self.is_overdue else "À faire"
