"""The model of a message that somebody wrote, or of a letter that the network received."""

from __future__ import annotations

from typing import TYPE_CHECKING, Self

from django.conf import settings
from django.db import models
from django.db.models.signals import post_delete
from django.dispatch import receiver
from django.urls import reverse

from cms.core.dated import today
from cms.mail.models import Attachment, Message, get_reference

if TYPE_CHECKING:
    from association.people.models import User


class CorrespondenceQuerySet(models.QuerySet["Correspondence"]):
    def visible_to(self, user: User) -> Self:
        """Filter the rows that a user has the permission to read. Tests are left out."""
        permissions = self.order_by().values_list("read_permission", flat=True).distinct()
        granted = [permission for permission in permissions if user.has_perm(permission)]
        return self.filter(read_permission__in=granted).exclude(kind=Correspondence.Kind.TEST)

    def sent(self) -> Self:
        return self.filter(kind=Correspondence.Kind.SENT)


class Correspondence(models.Model):
    """A message or a letter, stored once however many records show it."""

    class Kind(models.TextChoices):
        SENT = "sent", "Message envoyé"
        RECEIVED = "received", "Courrier reçu"
        TEST = "test", "Test"

    kind = models.CharField("type", max_length=10, choices=Kind, default=Kind.SENT)
    dated_on = models.DateField("date", default=today)
    subject = models.CharField("objet", max_length=200)
    #: The text of a message or the note about a letter, as the HTML that `rules.clean_body()` returns.
    body = models.TextField("texte", blank=True)
    author = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="par"
    )
    author_name = models.CharField("auteur", max_length=400, blank=True)
    people = models.ManyToManyField(
        "people.Person", blank=True, related_name="correspondence", verbose_name="personnes"
    )
    organisations = models.ManyToManyField(
        "organisations.Organisation", blank=True, related_name="correspondence", verbose_name="organisations"
    )
    read_permission = models.CharField("droit de lecture", max_length=100, editable=False)
    #: The idempotency key, which makes a double click act once.
    key = models.CharField(max_length=64, unique=True, null=True, blank=True, editable=False)
    created_at = models.DateTimeField("créé le", auto_now_add=True)

    # A received letter uses none of the following fields.
    audience = models.CharField("type de destinataires", max_length=60, blank=True)
    roles = models.JSONField("contacts choisis", default=list, blank=True)
    #: The primary keys of the selected records, until the worker has queued all their e-mails.
    pending_keys = models.JSONField("destinataires à traiter", null=True, blank=True, editable=False)
    copies = models.JSONField("copies", default=list, blank=True)
    reply_to = models.EmailField("répondre à", blank=True)
    has_greeting = models.BooleanField("commence par le nom du destinataire", default=False)

    objects = CorrespondenceQuerySet.as_manager()

    class Meta:
        verbose_name = "correspondance"
        verbose_name_plural = "correspondances"
        ordering = ["-dated_on", "-id"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.subject

    @property
    def author_label(self) -> str:
        """The author's name, or the address of an account that has none."""
        return self.author_name or (self.author.email if self.author else "")

    @property
    def files(self) -> models.QuerySet[Attachment]:
        """The attached and the linked files. Their content is read on demand."""
        return Attachment.objects.filter(related_record=get_reference(self)).defer("content")

    @property
    def emails(self) -> models.QuerySet[Message]:
        """The e-mails of this message that the outbox still holds."""
        return Message.objects.filter(related_record=get_reference(self))

    def get_backoffice_url(self) -> str:
        return reverse("correspondence_detail", args=[self.pk])


@receiver(post_delete, sender=Correspondence)
def delete_files(instance: Correspondence, **kwargs: object) -> None:
    """Delete the files of a deleted row. The outbox is a lower app, so they have no foreign key to it."""
    instance.files.delete()
