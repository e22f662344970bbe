"""The model of a message that somebody wrote, of a letter that the network received, or of a note."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Self

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.db.models.signals import post_delete
from django.dispatch import receiver
from django.urls import reverse

from association.correspondence import access
from association.correspondence.rules import build_search_text
from cms.core.dated import today
from cms.core.words import get_search_terms
from cms.mail.models import Attachment, Message, get_reference
from cms.mail.plain_text import html_to_plain_text

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


class CorrespondenceQuerySet(models.QuerySet["Correspondence"]):
    def visible_to(self, user: User) -> Self:
        """Filter the rows that a user may read. Tests are left out."""
        is_granted = Q(read_permission__in=access.get_read_permissions(user))
        is_own = Q(
            author=user, author_keeps_access=True, read_permission__in=access.get_author_permissions(user)
        )
        return self.filter(is_granted | is_own).exclude(kind=Correspondence.Kind.TEST)

    def matching(self, text: str) -> Self:
        """Filter the rows in which each word of a text begins a word, whatever its case and accents."""
        return self.filter(*(Q(search_text__contains=f" {term}") for term in get_search_terms(text)))

    def sent(self) -> Self:
        return self.filter(kind=Correspondence.Kind.SENT)


class Correspondence(models.Model):
    """A message, a letter or a note, stored once however many records show it."""

    class Kind(models.TextChoices):
        SENT = "sent", "Message envoyé"
        PRINTED = "printed", "Courrier imprimé"
        RECEIVED = "received", "Courrier reçu"
        NOTE = "note", "Note"
        TEST = "test", "Test"

    FILED_KINDS = (Kind.NOTE, Kind.RECEIVED)

    kind = models.CharField("type", max_length=10, choices=Kind, default=Kind.SENT)
    dated_on = models.DateField("date", default=today)
    subject = models.CharField("objet", max_length=200, blank=True)
    #: The text of a message that was sent or printed, as the HTML that `rules.clean_body()` returns.
    body = models.TextField("texte", blank=True)
    #: What a colleague typed, alone or about a letter, as plain text.
    note = models.TextField("note", blank=True)
    #: What was read from the file of a received e-mail, as plain text.
    sender = models.CharField("expéditeur", max_length=400, blank=True)
    received_text = models.TextField("texte reçu", blank=True)
    search_text = models.TextField("mots recherchés", editable=False, default="")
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
    #: Whether the author reads it without that permission, as long as they can open the record.
    author_keeps_access = models.BooleanField("toujours lisible par son auteur", default=False)
    #: The idempotency key, which makes a double click act once.
    key = models.CharField(max_length=64, unique=True, null=True, blank=True, editable=False)
    created_at = models.DateTimeField("créé le", auto_now_add=True)

    # A letter or a note uses none of the following fields.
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
        return self.subject or f"{self.get_kind_display()} du {self.dated_on:%d/%m/%Y}"

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.search_text = build_search_text(self.subject, self.sender, self.plain_text)
        super().save(*args, **kwargs)

    @property
    def plain_text(self) -> str:
        """All that it says: the note, then the text that was received or sent."""
        sent_text = html_to_plain_text(self.body, is_wrapped=False).strip() if self.body else ""
        return "\n\n".join(filter(None, [self.note, self.received_text, sent_text]))

    @property
    def is_filed(self) -> bool:
        return self.kind in self.FILED_KINDS

    @property
    def is_printed(self) -> bool:
        return self.kind == self.Kind.PRINTED

    @property
    def is_confidential(self) -> bool:
        """Whether it is a note or a letter that some of those who open its record cannot read."""
        return self.is_filed and self.read_permission in access.CONFIDENTIAL_PERMISSIONS

    @property
    def kind_label(self) -> str:
        return "E-mail reçu" if self.received_text else self.get_kind_display()

    def get_record(self) -> Person | Organisation | None:
        """Return the record of a note or a letter."""
        return self.organisations.first() or self.people.first()

    def is_editable_by(self, user: User) -> bool:
        """Return whether a user who reads it may delete it or, if it is filed, correct it."""
        if not (self.is_filed or self.is_printed):
            return False
        return self.author_id == user.pk or access.can_change_record(user, self.read_permission)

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
