"""The mailboxes that refuse invitations."""

from django.db import models


class InvitationRefusal(models.Model):
    """A mailbox that wants no more invitations, whoever reads it. It says nothing of newsletters.

    It holds only a keyed hash of the address, so it can outlive the erasure of a person.
    """

    address_hash = models.CharField("empreinte de l’adresse", max_length=24, unique=True, editable=False)

    class Meta:
        verbose_name = "refus des invitations"
        verbose_name_plural = "refus des invitations"
        default_permissions = ()

    def __str__(self) -> str:
        return "Refus des invitations"
