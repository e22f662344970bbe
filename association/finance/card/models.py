"""The attempts to pay by card."""

from datetime import timedelta
from typing import Self
from uuid import uuid4

from django.db import models
from django.db.models import F, Q, QuerySet
from django.utils import timezone

#: HelloAsso's page expires well within this time. A checkout that is still unpaid after it was abandoned.
MAX_CHECKOUT_DURATION = timedelta(hours=2)
#: The URL of HelloAsso's page is valid for 15 minutes. It is given again only while ten are left.
MAX_REUSE_AGE = timedelta(minutes=5)
#: Most checkouts are paid within this time. After it, the job leaves as long between two readings.
USUAL_CHECKOUT_DURATION = timedelta(minutes=15)
#: How long we keep asking about a checkout that HelloAsso gives no answer for.
MAX_READ_DELAY = timedelta(days=30)
#: A cardholder has thirteen months to dispute a payment (Code monétaire et financier, L133-24).
FOLLOW_UP_DURATION = timedelta(days=400)
#: The least time between two readings of a payment by the job, and the same when news is expected.
FOLLOW_UP_INTERVAL = timedelta(days=1)
AWAITED_FOLLOW_UP_INTERVAL = timedelta(hours=1)


class CheckoutQuerySet(models.QuerySet):
    def for_target(self, target: models.Model) -> Self:
        return self.filter(target_model=target._meta.label_lower, target_id=target.pk)

    def open(self) -> Self:
        """Return the checkouts that may have been paid since they were last read, the latest first."""
        return self.filter(
            payment=None,
            read_at__lt=F("created_at") + MAX_CHECKOUT_DURATION,
            created_at__gt=timezone.now() - MAX_READ_DELAY,
        ).order_by("-pk")

    def to_read(self) -> Self:
        """Return the open checkouts that are recent, or that have not been read for a while."""
        return self.open().exclude(
            read_at__gt=F("created_at") + USUAL_CHECKOUT_DURATION,
            read_at__gte=timezone.now() - USUAL_CHECKOUT_DURATION,
        )

    def paid(self) -> Self:
        return self.filter(payment__isnull=False, payment_number__isnull=False)

    def to_follow(self, overpayments: QuerySet) -> Self:
        """Return the paid checkouts that are due to be read again, the longest unread first.

        Args:
            overpayments: The payments that wait for a refund. Like disputed ones, they are read more often.
        """
        now = timezone.now()
        is_awaited = Q(payment__in=overpayments) | Q(dispute=Checkout.Dispute.OPEN)
        is_due = Q(read_at__lte=now - FOLLOW_UP_INTERVAL)
        is_due_early = is_awaited & Q(read_at__lte=now - AWAITED_FOLLOW_UP_INTERVAL)
        recent = self.paid().filter(created_at__gt=now - FOLLOW_UP_DURATION)
        return recent.filter(is_due | is_due_early, refunded_amount__lt=F("amount")).order_by("read_at", "pk")


class Checkout(models.Model):
    """One visit to HelloAsso's payment page (a "checkout intent"). It is money only once it has a `payment`.

    Its target is an invoice, or a record of another app that will be invoiced when it is paid.
    """

    class Dispute(models.TextChoices):
        OPEN = "open", "Contestation en cours"
        WON = "won", "Contestation levée"
        LOST = "lost", "Contestation perdue"

    #: HelloAsso repeats it in its answers and notifications. It cannot be guessed.
    reference = models.UUIDField("référence", default=uuid4, unique=True)
    intent_id = models.BigIntegerField("n° chez HelloAsso")
    target_model = models.CharField("type d’achat", max_length=100)
    target_id = models.BigIntegerField("n° de l’achat", db_index=True)
    amount = models.DecimalField("montant", max_digits=9, decimal_places=2)
    created_at = models.DateTimeField("commencé le", default=timezone.now)
    #: The last time at which it was known to be unpaid or, once it is paid, at which HelloAsso was asked.
    read_at = models.DateTimeField("vérifié le", default=timezone.now)
    payment_number = models.BigIntegerField("n° du paiement chez HelloAsso", null=True)
    #: What HelloAsso has given back and the ledger has accounted for, without the payer's contribution.
    refunded_amount = models.DecimalField("montant remboursé", max_digits=9, decimal_places=2, default=0)
    dispute = models.CharField("contestation", max_length=4, choices=Dispute, blank=True)

    objects = CheckoutQuerySet.as_manager()

    class Meta:
        verbose_name = "tentative de paiement par carte"
        verbose_name_plural = "tentatives de paiement par carte"
        default_permissions = ()

    def __str__(self) -> str:
        return f"HelloAsso n° {self.intent_id}"
