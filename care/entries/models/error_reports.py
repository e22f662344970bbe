"""Errors that visitors report in the directories."""

from django.db import models

from association.organisations.models import Organisation
from care.entries.models.entries import Entry
from cms.core.account_field import account_field
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin


class ErrorReport(DetailPageMixin, models.Model):
    """An error reported in an entry or on the page of an organisation.

    The sender's e-mail address is erased once the report is answered.
    """

    class Topic(models.TextChoices):
        CONTACT = "contact", "Téléphone ou adresse"
        HOURS = "hours", "Jour ou horaire"
        CLOSED = "gone", "Ce service n’existe plus"
        OTHER = "other", "Autre erreur"

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, related_name="+", verbose_name="établissement"
    )
    entry = models.ForeignKey(
        Entry, models.CASCADE, null=True, blank=True, related_name="error_reports", verbose_name="fiche"
    )
    topic = models.CharField("type d’erreur", max_length=10, choices=Topic)
    message = models.TextField("correction proposée", max_length=1000)
    email = models.EmailField("adresse e-mail", blank=True)
    received_on = models.DateField("reçu le", default=today)
    answer = models.TextField("suite donnée", max_length=1000, blank=True)
    answered_on = models.DateField("traité le", null=True, blank=True)
    answered_by = account_field("traité par")

    class Meta:
        verbose_name = "erreur signalée"
        verbose_name_plural = "erreurs signalées"
        ordering = ["-pk"]
        default_permissions = ("view",)
        permissions = [("answer_errorreport", "Traiter les erreurs signalées")]

    def __str__(self) -> str:
        return str(self.entry or self.organisation)
