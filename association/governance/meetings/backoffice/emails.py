"""The progress of a meeting's e-mail batch, shown on its detail page."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Self

from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.views.generic import View
from wagtail.admin.views.generic import PermissionCheckedMixin

from association.governance.models import EmailBatch, Meeting

#: A batch stays on the detail page for this long after it was requested.
BATCH_DISPLAY_DURATION = timedelta(hours=12)


@dataclass
class EmailProgressSection:
    """The section that shows a meeting's latest batch. It is polled until all the e-mails are queued."""

    batch: EmailBatch
    heading: str = "Envoi des e-mails"
    template_name = "backoffice/governance/meetings/emails.html"

    @classmethod
    def for_meeting(cls, meeting: Meeting) -> Self | None:
        """Return the section for a meeting, or None if it has no recent batch."""
        batch = meeting.email_batches.filter(created_at__gt=timezone.now() - BATCH_DISPLAY_DURATION).first()
        return cls(batch) if batch else None


class EmailProgressView(PermissionCheckedMixin, View):
    """The read-only fragment that the detail page polls."""

    model = Meeting
    any_permission_required = ["view", "change"]

    def get(self, request, pk):
        section = EmailProgressSection.for_meeting(get_object_or_404(Meeting, pk=pk))
        return render(request, EmailProgressSection.template_name, {"section": section})
