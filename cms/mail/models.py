"""The models of the outbox: messages, their attachments and their delivery history."""

import uuid
from collections.abc import Iterable
from typing import Self

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from cms.mail.rules import (
    ATTEMPTS_BEFORE_ALERT,
    COMPOSITION_ERROR,
    LOCAL_DELIVERY_REPLY,
    is_permanent_failure,
)

#: Matches the e-mails that wait after a permanent refusal (MailQueue.hold). Resending resets the attempts.
HELD = Q(state="queued", smtp_code__gte=500, attempts__gt=0)


class State(models.TextChoices):
    """The delivery state of an e-mail.

    The normal path is queued → claimed → sending → accepted, rejected or uncertain. A queued or claimed
    message can be cancelled. "Accepted" means that a mail server took the message, not that somebody read it.
    An accepted message becomes rejected if it bounces.
    """

    QUEUED = "queued", "En attente"
    CLAIMED = "claimed", "Pris en charge"
    SENDING = "sending", "En cours d’envoi"
    ACCEPTED = "accepted", "Délivré"
    REJECTED = "rejected", "Non distribué"
    UNCERTAIN = "uncertain", "À vérifier"
    CANCELLED = "cancelled", "Annulé"


def get_reference(record: models.Model) -> str:
    """Return the value of Message.related_record for a record, such as "billing.billingdocument:12"."""
    return f"{record._meta.label_lower}:{record.pk}"


class MessageQuerySet(models.QuerySet["Message"]):
    def matching(self, text: str) -> Self:
        """Filter the messages that contain every word of the text in their address or subject."""
        messages = self
        for word in text.lower().split():
            messages = messages.filter(Q(address__contains=word) | Q(subject__icontains=word))
        return messages

    def blocked(self) -> Self:
        """Filter the messages that wait because composing them failed, or the server keeps refusing them."""
        is_uncomposed = Q(reply__startswith=COMPOSITION_ERROR)
        is_long_deferred = Q(attempts__gte=ATTEMPTS_BEFORE_ALERT)
        return self.filter(is_uncomposed | is_long_deferred | HELD, state=State.QUEUED)

    def sent_to(self, instance: models.Model, addresses: Iterable[str] = ()) -> Self:
        """Filter the messages sent to a record or to any of the given e-mail addresses, newest first."""
        content_type = ContentType.objects.get_for_model(type(instance))
        lowered = [address.lower() for address in addresses]
        return self.filter(
            Q(recipient_type=content_type, recipient_id=instance.pk) | Q(address__in=lowered)
        ).order_by("-created_at", "-pk")


class QueuedEmail(models.Model):
    """The base class of the rows of a mail queue (queues.MailQueue). Each subclass defines these fields."""

    state: models.Field
    attempts: models.Field
    not_before: models.Field
    lease_owner: models.Field
    lease_until: models.Field
    smtp_code: models.Field
    reply: models.Field
    settled_at: models.Field

    class Meta:
        abstract = True

    @property
    def was_held(self) -> bool:
        """Whether the last attempt of this waiting e-mail ended in a permanent refusal."""
        return self.attempts > 0 and is_permanent_failure(self.smtp_code)


class Message(QueuedEmail):
    """An outgoing e-mail to a single recipient."""

    State = State

    uuid = models.UUIDField(default=uuid.uuid4, unique=True, editable=False)
    kind = models.CharField("type d’e-mail", max_length=60)
    address = models.EmailField("destinataire", max_length=254, db_index=True)
    recipient_type = models.ForeignKey(
        ContentType, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="type"
    )
    recipient_id = models.BigIntegerField("fiche", null=True, blank=True)
    #: The record that the message delivers, such as an invoice, in the format of get_reference().
    related_record = models.CharField(max_length=100, blank=True, db_index=True, editable=False)
    sender = models.CharField("expéditeur", max_length=254)
    reply_to = models.CharField("répondre à", max_length=254, blank=True)
    subject = models.CharField("objet", max_length=500)
    text = models.TextField("texte", blank=True)
    html = models.TextField("texte mis en forme", blank=True)
    headers = models.JSONField("en-têtes", default=dict, blank=True)
    is_secret = models.BooleanField("confidentiel", default=False)
    #: The idempotency key: code that may run twice sets it, so that the second run creates no message.
    key = models.CharField(max_length=200, unique=True, null=True, blank=True, editable=False)
    message_id = models.CharField("identifiant", max_length=200, unique=True, editable=False)
    #: For a meeting request: a keyed hash of its event and address, and what it said (invitations.py).
    invitation_key = models.CharField(max_length=24, blank=True, db_index=True, editable=False)
    invitation = models.JSONField(default=dict, blank=True, editable=False)

    state = models.CharField("statut", max_length=10, choices=State, default=State.QUEUED)
    attempts = models.PositiveSmallIntegerField("tentatives", default=0)
    not_before = models.DateTimeField("envoi à partir du", null=True, blank=True)
    lease_owner = models.UUIDField(null=True, editable=False)
    lease_until = models.DateTimeField(null=True, editable=False)
    smtp_code = models.PositiveSmallIntegerField("code de réponse", null=True, blank=True)
    reply = models.CharField("réponse du serveur", max_length=300, blank=True)
    created_at = models.DateTimeField("créé le", auto_now_add=True)
    settled_at = models.DateTimeField("traité le", null=True, blank=True)

    objects = MessageQuerySet.as_manager()

    class Meta:
        verbose_name = "message"
        verbose_name_plural = "messages"
        ordering = ["-created_at", "-id"]
        default_permissions = ("view",)
        permissions = [("resolve_message", "Traiter les e-mails à vérifier")]
        indexes = [
            models.Index(fields=["id"], condition=Q(state="queued"), name="outbox_queued"),
            models.Index(
                fields=["lease_until"], condition=Q(state__in=["claimed", "sending"]), name="outbox_leased"
            ),
            models.Index(fields=["state", "-created_at"], name="outbox_by_state"),
            models.Index(fields=["recipient_type", "recipient_id"], name="outbox_recipient"),
        ]
        constraints = [
            models.CheckConstraint(
                condition=~Q(state__in=["claimed", "sending"]) | Q(lease_owner__isnull=False),
                name="message_at_work_has_an_owner",
            ),
        ]

    def __str__(self) -> str:
        return self.subject or f"Message n° {self.pk}"

    def get_state_display(self) -> str:  # type: ignore[no-redef]  # django-stubs defines it too.
        is_local = self.state == State.ACCEPTED and self.reply == LOCAL_DELIVERY_REPLY
        return LOCAL_DELIVERY_REPLY if is_local else State(self.state).label

    @property
    def is_body_erased(self) -> bool:
        """Whether the message is confidential and its body has been erased, so it cannot be resent."""
        return self.is_secret and not self.text

    def get_attachments(self) -> models.QuerySet[Attachment]:
        """Return the message's own files, and those that all the messages of its related record share."""
        if not self.related_record:
            return self.attachments.all()
        return Attachment.objects.filter(
            Q(message=self) | Q(related_record=self.related_record, is_linked=False)
        )

    def get_backoffice_url(self) -> str:
        return reverse("message:inspect", args=[self.pk])


class Attachment(models.Model):
    """A file attached to a message. It is stored in the database, so sending needs no file storage."""

    message = models.ForeignKey(
        Message, models.CASCADE, null=True, blank=True, related_name="attachments", verbose_name="message"
    )
    #: A file without a message belongs to this record, and goes with every message that delivers it.
    related_record = models.CharField(max_length=100, blank=True, db_index=True, editable=False)
    #: Whether the messages of that record hold a link to the file instead of the file.
    is_linked = models.BooleanField("envoyée par un lien", default=False)
    name = models.CharField("nom", max_length=150)
    content_type = models.CharField("type", max_length=150)
    content = models.BinaryField("contenu")

    class Meta:
        verbose_name = "pièce jointe"
        verbose_name_plural = "pièces jointes"
        ordering = ["id"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name


class MessageEvent(models.Model):
    """An entry in the append-only delivery history of a message."""

    class Kind(models.TextChoices):
        ACCEPTED = "accepted", "Délivré"
        DEFERRED = "deferred", "Différé par le serveur"
        REJECTED = "rejected", "Refusé par le serveur"
        BOUNCED = "bounced", "Non distribué (rebond)"
        OBJECTED = "objected", "Reçu, puis refusé par le destinataire"
        UNCERTAIN = "uncertain", "Résultat inconnu"
        RESENT = "resent", "Renvoyé"
        DELIVERED = "delivered", "Marqué comme délivré"
        CANCELLED = "cancelled", "Annulé"

    message = models.ForeignKey(Message, models.CASCADE, related_name="events", verbose_name="message")
    kind = models.CharField("événement", max_length=10, choices=Kind)
    created_at = models.DateTimeField("date", auto_now_add=True)
    detail = models.CharField("précision", max_length=300, blank=True)
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="par"
    )

    class Meta:
        verbose_name = "événement d’un e-mail"
        verbose_name_plural = "événements d’un e-mail"
        ordering = ["created_at", "id"]
        default_permissions = ()

    def get_kind_display(self) -> str:  # type: ignore[no-redef]  # django-stubs defines it too.
        return LOCAL_DELIVERY_REPLY if LOCAL_DELIVERY_REPLY in self.detail else self.Kind(self.kind).label

    def __str__(self) -> str:
        return f"{self.get_kind_display()} le {timezone.localdate(self.created_at):%d/%m/%Y}"
