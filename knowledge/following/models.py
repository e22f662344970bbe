"""The readers who follow a guideline or a drug sheet."""

from django.db import models
from django.utils import timezone


class Follower(models.Model):
    """An e-mail address that follows one page. Staff see how many there are, never who they are."""

    page = models.ForeignKey("wagtailcore.Page", models.CASCADE, related_name="+", verbose_name="page")
    email = models.EmailField("adresse e-mail")
    requested_at = models.DateTimeField("demandé le", default=timezone.now)
    confirmed_at = models.DateTimeField("confirmé le", null=True, blank=True)
    #: The label of the last version that was e-mailed, which « Diffuser » does not send again.
    notified_version = models.CharField("dernière version signalée", max_length=40, blank=True)
    #: When the page was withdrawn, until it is published again.
    withdrawn_at = models.DateTimeField("page retirée le", null=True, blank=True)

    class Meta:
        verbose_name = "suivi d’une page"
        verbose_name_plural = "suivis de pages"
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["page", "email"], name="follow_page_once")]

    def __str__(self) -> str:
        return f"Suivi demandé le {timezone.localdate(self.requested_at):%d/%m/%Y}"
