"""Bulk e-mails about a meeting, which the background worker creates."""

from django.db import models

from association.governance.meetings.models.meetings import Meeting


class EmailBatch(models.Model):
    """A batch of e-mails of one kind about a meeting, with its progress.

    Attributes:
        recipients: A list of [participant id, person id, ids of their other participants…], emptied once all
            the e-mails are queued.
    """

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="email_batches", verbose_name="séance")
    kind = models.CharField("message", max_length=20)
    occasion = models.CharField("occasion", max_length=20)
    context = models.JSONField("précisions", default=dict)
    recipients = models.JSONField("destinataires", default=list)
    total = models.PositiveIntegerField("e-mails prévus")
    queued_count = models.PositiveIntegerField("e-mails préparés", default=0)
    created_at = models.DateTimeField("demandé le", auto_now_add=True)
    #: When the last e-mail was queued. It is used to detect and resume a stalled batch.
    last_progress_at = models.DateTimeField("dernière activité le", auto_now_add=True)

    class Meta:
        verbose_name = "envoi d’e-mails"
        verbose_name_plural = "envois d’e-mails"
        ordering = ["-created_at", "-id"]

    def __str__(self) -> str:
        return f"{self.meeting}, {self.total}"
