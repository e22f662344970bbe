"""Dated notes that staff keep about an organisation, such as a call or a visit."""

from django.db import models

from association.organisations.models.organisations import Organisation
from cms.core.account_field import account_field


class OrganisationNote(models.Model):
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="dated_notes", verbose_name="organisation"
    )
    on = models.DateField("date")
    text = models.TextField("note")
    author = account_field("écrite par")

    class Meta:
        verbose_name = "note sur une organisation"
        verbose_name_plural = "notes sur les organisations"
        ordering = ["-on", "-id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Note du {self.on:%d/%m/%Y}"
