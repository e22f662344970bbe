"""The mailboxes and the people that refuse invitations."""

from django.db import models


class InvitationRefusal(models.Model):
    """A mailbox, whoever reads it, or a person who wants no more invitations. It says nothing of newsletters.

    It holds only a keyed hash, of the address or of the person's primary key, so it can outlive an erasure.
    """

    address_hash = models.CharField("empreinte de l’adresse", max_length=24, unique=True, editable=False)

    class Meta:
        verbose_name = "refus des invitations"
        verbose_name_plural = "refus des invitations"
        default_permissions = ()

    def __str__(self) -> str:
        return "Refus des invitations"
