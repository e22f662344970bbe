"""Models for campaigns, their links, deliveries, rate limits and bounces."""

from datetime import datetime
from typing import TYPE_CHECKING, Self
from uuid import uuid4

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.models import SavedList
from cms.core.absolute_urls import absolute_url
from cms.mail.bounce_reports import BounceKind
from cms.mail.models import QueuedEmail
from newsletter.audiences.models import MailingList
from newsletter.issues.models import IssuePage
from newsletter.sending.rules import CampaignState, DeliveryState, describe_audience

if TYPE_CHECKING:
    from association.people.models import User


class CampaignQuerySet(models.QuerySet):
    def readable_by(self, user: User) -> Self:
        """Filter to the campaigns whose recipients, by name or by number, tell the user nothing forbidden.

        The recipients are the answer to the questions of the saved lists, which their sender may have asked.
        """
        if user.has_perm("sending.view_confidential_campaign"):
            return self
        is_open = Q(is_confidential=False)
        if not user.has_perm("sending.view_campaign"):
            is_open &= ~Q(pk__in=CampaignList.objects.values("campaign"))
        return self.filter(is_open | Q(approved_by=user, is_hidden_from_sender=False))

    def started(self) -> Self:
        """Return the campaigns that have started sending, or may have."""
        before_its_hour = models.Q(state="cancelled", scheduled_at__gt=models.F("ended_at"))
        return self.exclude(approved_at=None).exclude(state="scheduled").exclude(before_its_hour)


class Campaign(models.Model):
    """The sending of one issue to one audience.

    Its recipients and its content are frozen when it leaves. Until then, a scheduled one has no deliveries.
    """

    State = CampaignState

    issue = models.ForeignKey(IssuePage, models.PROTECT, related_name="campaigns", verbose_name="numéro")
    #: Values of MailingList. The campaign goes to these lists and to its `saved_lists`, and nobody else.
    lists = models.JSONField("listes de diffusion", default=list, editable=False)
    #: Whether its saved lists asked something that the role of newsletter manager may not.
    is_confidential = models.BooleanField(default=False, editable=False)
    #: Whether its sender wrote to saved lists that they may not read.
    is_hidden_from_sender = models.BooleanField(default=False, editable=False)
    #: Whether sending publishes the issue (`gets_public_page()`). If not, the e-mail links to `private_url`.
    is_public = models.BooleanField(default=False, editable=False)
    #: The secret part of `private_url`. It is stored, so that the link outlives the site's signing keys.
    private_key = models.UUIDField(default=uuid4, editable=False)
    state = models.CharField("statut", max_length=10, choices=State, default=State.PREPARED, editable=False)
    subject = models.CharField("objet", max_length=200)
    preheader = models.CharField("texte d’aperçu", max_length=200, blank=True)
    html = models.TextField("e-mail")
    text = models.TextField("texte seul")
    candidate_count = models.PositiveIntegerField("personnes ciblées", default=0)
    prepared_at = models.DateTimeField("préparé le", null=True)
    approved_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="approuvé par"
    )
    approved_at = models.DateTimeField("approuvé le", null=True)
    scheduled_at = models.DateTimeField("date d’envoi", null=True, blank=True)
    #: When the content was frozen, just before the first e-mail.
    released_at = models.DateTimeField(null=True, editable=False)
    #: When sending to the remaining recipients starts. Empty until the first batch has been sent.
    remaining_start_at = models.DateTimeField(null=True, editable=False)
    #: Staff have reviewed the failures before this time, so they do not count towards an automatic pause.
    failures_reviewed_at = models.DateTimeField(null=True, editable=False)
    pause_reason = models.CharField("motif de la suspension", max_length=300, blank=True, editable=False)
    ended_at = models.DateTimeField("terminé le", null=True)
    created_at = models.DateTimeField("créé le", auto_now_add=True)

    objects = CampaignQuerySet.as_manager()

    class Meta:
        verbose_name = "envoi"
        verbose_name_plural = "envois"
        ordering = ["-created_at", "-id"]
        default_permissions = ("add", "change", "view")
        permissions = [
            ("approve_campaign", "Approuver envoi"),
            ("view_confidential_campaign", "Voir les destinataires de tous les envois"),
        ]
        constraints = [
            models.UniqueConstraint(
                fields=["issue"],
                condition=~models.Q(state__in=["sent", "cancelled"]),
                name="campaign_one_at_a_time",
                violation_error_message="Un envoi de ce numéro n’est pas terminé.",
            )
        ]

    def __str__(self) -> str:
        return str(self.issue)

    @property
    def audience(self) -> str:
        """The names of the lists, for display: « Abonnés, Presse, sauf Bureau »."""
        rows = self.saved_lists.all()
        return describe_audience(
            [label for value, label in MailingList.choices if value in self.lists]
            + [row.name for row in rows if not row.is_excluded],
            [row.name for row in rows if row.is_excluded],
        )

    @property
    def audience_key(self) -> frozenset[object]:
        """What the campaigns to the same lists have in common, even if a list was renamed in between."""
        saved_lists = ((row.saved_list_id or row.name, row.is_excluded) for row in self.saved_lists.all())
        return frozenset({*self.lists, *saved_lists})

    @property
    def private_url(self) -> str:
        """The URL at which the recipients read an issue that this campaign does not publish."""
        return absolute_url(reverse("newsletter_private_issue", args=[self.private_key]))

    @property
    def began_at(self) -> datetime | None:
        """When sending started or will start, or None before approval."""
        return self.scheduled_at or self.approved_at

    @property
    def is_in_first_batch(self) -> bool:
        """Whether sending is still limited to the first batch, or in the delay that follows it."""
        is_sending = self.state == self.State.SENDING
        return is_sending and (self.remaining_start_at is None or self.remaining_start_at > timezone.now())

    def is_readable_by(self, user: User) -> bool:
        return Campaign.objects.readable_by(user).filter(pk=self.pk).exists()

    def get_backoffice_url(self) -> str:
        return reverse("campaign:inspect", args=[self.pk])


class CampaignList(models.Model):
    """A saved list to which a campaign goes, or whose members it leaves out."""

    campaign = models.ForeignKey(Campaign, models.CASCADE, related_name="saved_lists", verbose_name="envoi")
    #: Empty once the list is deleted. A campaign that has not left then stops.
    saved_list = models.ForeignKey(
        SavedList, models.SET_NULL, null=True, related_name="+", verbose_name="liste enregistrée"
    )
    #: The name of the list when the campaign left.
    name = models.CharField("nom", max_length=120)
    is_excluded = models.BooleanField("exclue", default=False)

    class Meta:
        verbose_name = "liste d’un envoi"
        verbose_name_plural = "listes des envois"
        ordering = ["id"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name


class TrackedLink(models.Model):
    """A link of a campaign's e-mail. Its URL is the same for all recipients, so it identifies nobody."""

    campaign = models.ForeignKey(Campaign, models.CASCADE, related_name="links", verbose_name="envoi")
    key = models.CharField("clé", max_length=16, unique=True)
    url = models.TextField("destination")
    label = models.CharField("texte", max_length=200, blank=True)

    class Meta:
        verbose_name = "lien d’une newsletter"
        verbose_name_plural = "liens des newsletters"
        ordering = ["id"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.label or self.url


class Delivery(QueuedEmail):
    """The e-mail of one campaign to one recipient, sent at most once.

    The recipient and the reason for selecting them are frozen together. Excluded recipients also have a row,
    with the reason for their exclusion.
    """

    State = DeliveryState

    campaign = models.ForeignKey(
        Campaign,
        models.CASCADE,
        related_name="deliveries",
        verbose_name="envoi",
        db_index=False,  # The delivery_by_state index starts with this column.
    )
    person = models.ForeignKey(
        "people.Person",
        models.SET_NULL,
        null=True,
        related_name="newsletter_deliveries",
        verbose_name="personne",
    )
    contact = models.ForeignKey(
        "audiences.Contact", models.SET_NULL, null=True, related_name="deliveries", verbose_name="contact"
    )
    address = models.EmailField("adresse", max_length=254, blank=True)
    #: The domain of the address, used to apply the rate limit of each mailbox provider.
    domain = models.CharField(max_length=253, blank=True, editable=False)
    is_in_first_batch = models.BooleanField(default=False, editable=False)
    #: The hash under which the address would appear in the suppression list.
    address_hash = models.CharField(max_length=64, editable=False)
    #: The recipient's values, by merge tag.
    values = models.JSONField(default=dict)
    reason = models.CharField("motif", max_length=500, blank=True)
    state = models.CharField("statut", max_length=10, choices=State, default=State.QUEUED)
    attempts = models.PositiveSmallIntegerField("tentatives", default=0)
    not_before = models.DateTimeField("envoi à partir du", null=True)
    lease_owner = models.CharField(max_length=32, blank=True, editable=False)
    lease_until = models.DateTimeField(null=True, editable=False)
    smtp_code = models.PositiveSmallIntegerField("code de réponse", null=True)
    reply = models.CharField("réponse du serveur", max_length=300, blank=True)
    settled_at = models.DateTimeField("traité le", null=True)

    class Meta:
        verbose_name = "e-mail d’une newsletter"
        verbose_name_plural = "e-mails des newsletters"
        ordering = ["id"]
        default_permissions = ("view",)
        constraints = [
            models.UniqueConstraint(
                fields=["campaign", "address"],
                condition=~Q(state="excluded") & ~Q(address=""),
                name="delivery_one_per_address",
            ),
            models.CheckConstraint(
                condition=~Q(state__in=["claimed", "sending"]) | ~Q(lease_owner=""),
                name="delivery_at_work_has_an_owner",
            ),
        ]
        indexes = [
            models.Index(fields=["campaign", "id"], condition=Q(state="queued"), name="delivery_queued"),
            models.Index(
                fields=["lease_until"], condition=Q(state__in=["claimed", "sending"]), name="delivery_leased"
            ),
            models.Index(fields=["campaign", "state"], name="delivery_by_state"),
        ]

    def __str__(self) -> str:
        return f"{self.campaign}, {self.address or 'sans adresse'}"


class RateLimit(models.Model):
    """A sending rate limit, for one mailbox provider or for all e-mails, shared by all sender processes."""

    domains = models.CharField(
        "fournisseur",
        max_length=300,
        blank=True,
        unique=True,
        help_text="Domaines concernés, par exemple « orange.fr wanadoo.fr ». Laissez vide pour limiter "
        "tous les envois.",
    )
    per_minute = models.PositiveIntegerField(
        "e-mails par minute",
        null=True,
        blank=True,
        validators=[MinValueValidator(1)],
        help_text="Laissez vide pour ne pas limiter.",
    )
    paused_until = models.DateTimeField("en pause jusqu’au", null=True, blank=True)
    #: The SMTP reply with which the provider last asked to slow down.
    last_reply = models.CharField("dernière réponse", max_length=300, blank=True, editable=False)
    #: When the next e-mail may be sent (see rules.py).
    next_send_at = models.DateTimeField(null=True, editable=False)
    #: The time on the database server, which services/throttling.py annotates.
    database_now: datetime

    class Meta:
        verbose_name = "vitesse d’envoi"
        verbose_name_plural = "vitesses d’envoi"
        ordering = ["domains"]
        default_permissions = ("add", "change", "delete", "view")

    def __str__(self) -> str:
        return self.domains.replace(" ", ", ") or "Tous les envois"

    @property
    def is_paused(self) -> bool:
        return self.is_paused_at(timezone.now())

    def is_paused_at(self, moment: datetime) -> bool:
        return self.paused_until is not None and self.paused_until > moment

    @property
    def domain_list(self) -> list[str]:
        """The provider's domains. The list is empty for the global limit."""
        return self.domains.split()

    def clean(self) -> None:
        """Normalize the domains, and check that none belongs to another rate limit."""
        super().clean()
        self.domains = " ".join(dict.fromkeys(self.domains.lower().replace(",", " ").split()))
        others = type(self).objects.exclude(pk=self.pk)
        if taken := set(self.domain_list) & {name for other in others for name in other.domain_list}:
            message = f"Domaines déjà soumis à une autre limite : {', '.join(sorted(taken))}."
            raise ValidationError({"domains": message})

    def get_backoffice_url(self) -> str:
        return reverse("ratelimit:inspect", args=[self.pk])


class Bounce(models.Model):
    """A bounce or a complaint received after the server accepted the e-mail. Rows are never edited."""

    Kind = BounceKind

    delivery = models.ForeignKey(Delivery, models.CASCADE, related_name="bounces", verbose_name="newsletter")
    kind = models.CharField("nature", max_length=10, choices=Kind)
    status = models.CharField("code", max_length=20, blank=True)
    at = models.DateTimeField("date")

    class Meta:
        verbose_name = "rebond d’une newsletter"
        verbose_name_plural = "rebonds des newsletters"
        ordering = ["-at", "-id"]
        default_permissions = ("view",)
        constraints = [
            models.UniqueConstraint(fields=["delivery", "kind", "status"], name="bounce_recorded_once"),
        ]

    def __str__(self) -> str:
        return self.get_kind_display()
