"""Billing models: fees, quotes and agreements, and the seats on the ledger's invoices."""

from datetime import date
from decimal import Decimal

from django.contrib.contenttypes.fields import GenericRelation
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.finance.models import InvoiceLine, euro_field
from association.finance.querysets import CustomerRecordQuerySet
from association.organisations.identifiers import clean_siret
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.fields import CleanedField
from cms.core.french import ZERO_EUROS
from cms.storage.private_storage import private_storage
from training.billing.rules import ELIGIBLE_STATES_BY_KIND, BillingDocumentKind, get_document_label, prorate
from training.catalogue.models import CourseSession
from training.catalogue.timetable import count_hours
from training.registration.rules.lifecycle import State

# Fees.

#: The relations that Fee.attended_hours and Fee.amount_due read, to pass to prefetch_related().
ATTENDANCE_LOOKUPS = ("registration__marks", "registration__session__slots")
#: The fees that can be invoiced now. `Fee.can_be_listed_on()` says the same of one fee.
OWED_FEES = (
    Q(registration__state=State.ATTENDED)
    | Q(is_flat=True, registration__state__in=(State.CONFIRMED, State.ABSENT))
    | Q(is_cancelled_late=True)
)


class Fee(models.Model):
    """The price of one registration and who pays it.

    It is created at registration with that day's price. See services/corrections.py for later changes.
    """

    class Payer(models.TextChoices):
        PERSON = "person", "La personne elle-même"
        EMPLOYER = "employer", "Son employeur"
        FUND = "fund", "Un OPCO ou un autre financeur"

    registration = models.OneToOneField(
        "registration.Registration", models.CASCADE, related_name="fee", verbose_name="inscription"
    )
    price = euro_field(
        "prix convenu",
        validators=[MinValueValidator(0)],
        help_text="Prix en vigueur le jour de l’inscription. Saisissez 0 pour une place gratuite.",
    )
    #: The part of the price that pays for options, such as a lunch. Partial attendance does not reduce it.
    options_price = euro_field("dont options", default=ZERO_EUROS)
    #: The euros that each paid option cost when it was chosen, as text, by option ID.
    option_prices = models.JSONField("prix convenu des options", default=dict, editable=False)
    #: A seat at an event is owed in full once it is confirmed. A training is owed for the hours attended.
    #: This is fixed at sign-up, so changing the kind of the course does not change what people agreed to.
    is_flat = models.BooleanField("prix forfaitaire", default=False, editable=False)
    #: The notice for cancelling that was announced at sign-up, in days.
    notice_days = models.PositiveSmallIntegerField("délai d’annulation", editable=False)
    #: A flat price stays owed by somebody who cancels after the deadline.
    is_cancelled_late = models.BooleanField("annulation tardive", default=False, editable=False)
    #: The payer chose the card at sign-up: the seat is released if it is still unpaid after this time.
    card_deadline = models.DateTimeField("à payer par carte avant", null=True, editable=False)
    payer = models.CharField("payeur", max_length=8, choices=Payer, blank=True)
    siret = CleanedField(
        "n° SIRET de l’employeur", cleaner=clean_siret, max_length=14, blank=True, help_text="14 chiffres."
    )
    billed_to = models.TextField(
        "nom et adresse de facturation",
        max_length=400,
        blank=True,
        help_text="Laissez vide pour utiliser ceux de l’employeur enregistrés par le réseau.",
    )
    fund = models.TextField(
        "nom et adresse du financeur", max_length=400, blank=True, help_text="OPCO, ANFH, FIF PL…"
    )
    order_number = models.CharField(
        "référence de commande",
        max_length=60,
        blank=True,
        help_text="N° de bon de commande ou de dossier de prise en charge.",
    )
    billing_email = models.EmailField(
        "adresse e-mail pour le devis et la facture",
        blank=True,
        help_text="Adresse du service comptable. Laissez vide pour utiliser celle déjà enregistrée.",
    )
    #: The result of `get_session_details()` as the payer last read it. It is empty until they get a document.
    announced_session = models.JSONField("session annoncée au payeur", default=dict, editable=False)

    class Meta:
        verbose_name = "prix d’une place"
        verbose_name_plural = "prix des places"
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=Q(price__gte=0), name="fee_not_negative")]

    def __str__(self) -> str:
        return str(self.registration)

    def can_be_listed_on(self, kind: str) -> bool:
        """Return whether the state of the registration allows a `BillingDocumentKind` to list this fee."""
        state = self.registration.state
        if self.is_flat and kind == BillingDocumentKind.INVOICE:
            return self.is_cancelled_late or state in (State.CONFIRMED, State.ATTENDED, State.ABSENT)
        if kind == BillingDocumentKind.QUOTE and state in (State.WAITING, State.PENDING):
            return not self.registration.session.has_started()
        return state in ELIGIBLE_STATES_BY_KIND[kind]

    @property
    def attended_hours(self) -> Decimal | None:
        """The hours to charge, or None for a flat price and until attendance is recorded and closed."""
        registration = self.registration
        is_closed = registration.state in (State.ATTENDED, State.ABSENT)
        if self.is_flat or not is_closed or not registration.marks.all():
            return None
        return count_hours(registration.get_attended_slots())

    @property
    def is_partly_attended(self) -> bool:
        hours = self.attended_hours
        return hours is not None and hours < self.registration.session.hours

    @property
    def amount_due(self) -> Decimal:
        """The amount to invoice, in euros: the options, and the rest in proportion to the hours attended."""
        if (hours := self.attended_hours) is None:
            return self.price
        options = min(self.options_price, self.price)
        return options + prorate(self.price - options, hours, self.registration.session.hours)


class InvoicedSeat(models.Model):
    """The registration that a line of an invoice charges, and who paid for it on the day of issue."""

    line = models.OneToOneField(
        InvoiceLine, models.CASCADE, related_name="seat", verbose_name="ligne de facture"
    )
    registration = models.ForeignKey(
        "registration.Registration", models.PROTECT, related_name="invoiced_seats", verbose_name="inscription"
    )
    payer_kind = models.CharField("payeur", max_length=8, choices=Fee.Payer)
    #: Its representatives may download the trainee's certificate, even if a fund pays on its behalf.
    employer = models.ForeignKey(
        Organisation, models.SET_NULL, null=True, related_name="invoiced_seats", verbose_name="employeur"
    )

    #: A correction cancelled the line. Unlike a credit note that staff issue, it waives nothing.
    is_corrected = models.BooleanField("ligne corrigée", default=False, editable=False)

    class Meta:
        verbose_name = "place facturée"
        verbose_name_plural = "places facturées"
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.line)


# Quotes and agreements.


class BillingDocument(models.Model):
    """A quote or an agreement for one payer of a session.

    Once it is issued, only the payer's acceptance and the signed copy can be added. `content` is a snapshot
    of what documents.py prints besides the lines, and `file` is the PDF as it left.
    """

    kind = models.CharField("nature", max_length=10, choices=BillingDocumentKind.choices[:2], editable=False)
    number = models.CharField("numéro", max_length=16, unique=True)
    session = models.ForeignKey(
        CourseSession, models.PROTECT, related_name="billing_documents", verbose_name="session de formation"
    )
    issued_on = models.DateField("date")
    #: The last day on which a quote can be accepted.
    due_on = models.DateField("valable jusqu’au", null=True)
    payer = models.TextField("au nom de")
    siret = models.CharField("n° SIRET", max_length=14, blank=True)
    #: `organisation` and `person` decide who sees the document in Mon espace: the organisation's
    #: representatives, or the person.
    organisation = models.ForeignKey(
        Organisation,
        models.SET_NULL,
        null=True,
        related_name="billing_documents",
        verbose_name="organisation",
    )
    person = models.ForeignKey(
        Person, models.SET_NULL, null=True, related_name="billing_documents", verbose_name="personne"
    )
    email = models.EmailField("adresse e-mail", blank=True)
    total = euro_field("montant")
    content = models.JSONField("contenu")
    agreed_on = models.DateField("accord reçu le", null=True)
    agreed_by = models.CharField("accord donné par", max_length=160, blank=True)
    signed = models.FileField(
        "document signé", upload_to="billing/signed/", storage=private_storage, blank=True, editable=False
    )
    #: The amended document that was issued after the session or its trainees changed.
    replaced_by = models.ForeignKey(
        "self", models.SET_NULL, null=True, editable=False, related_name="+", verbose_name="remplacé par"
    )
    issued_by = account_field("établi par")
    issued_documents = GenericRelation("documents.IssuedDocument")

    objects = CustomerRecordQuerySet.as_manager()

    class Meta:
        verbose_name = "devis ou convention"
        verbose_name_plural = "devis et conventions"
        ordering = ["-issued_on", "-pk"]
        default_permissions = ("view",)
        permissions = [("manage_billingdocument", "Gérer devis et conventions")]

    def __str__(self) -> str:
        return f"{self.label} {self.number}"

    @property
    def label(self) -> str:
        """« Devis », « Convention » or « Contrat »."""
        return get_document_label(self.kind, self.content.get("payer_kind", ""))

    @property
    def payer_name(self) -> str:
        return self.payer.splitlines()[0]

    @property
    def closing_reason(self) -> str:
        """Why the document no longer binds anybody, in French, or "" while it is in force."""
        if self.session.cancelled_on:
            return "Session annulée"
        return "Document remplacé" if self.replaced_by_id else ""

    @property
    def is_unanswered(self) -> bool:
        return not (self.agreed_on or self.closing_reason)

    def awaits_agreement(self, on: date) -> bool:
        """Return whether the payer can still accept this quote or agreement on a day, `due_on` included."""
        return self.is_unanswered and (self.due_on is None or on <= self.due_on)

    @property
    def lacks_signed_copy(self) -> bool:
        """Return whether the payer has accepted the document but no signed copy is attached."""
        return self.agreed_on is not None and not self.signed

    @property
    def status_display(self) -> str:
        if self.closing_reason:
            return self.closing_reason
        return "Accord reçu" if self.agreed_on else "Sans réponse"

    def get_backoffice_url(self) -> str:
        return reverse("billingdocument:inspect", args=[self.pk])


class BillingDocumentLine(models.Model):
    """The line for one trainee on a quote or an agreement, with their name as it was on the issue date."""

    document = models.ForeignKey(
        BillingDocument, models.PROTECT, related_name="lines", verbose_name="devis ou convention"
    )
    registration = models.ForeignKey(
        "registration.Registration",
        models.PROTECT,
        related_name="billing_lines",
        verbose_name="inscription",
    )
    label = models.CharField("désignation", max_length=200)
    total = euro_field("montant")

    class Meta:
        verbose_name = "ligne"
        verbose_name_plural = "lignes"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["document", "registration"], name="billing_document_line_one_per_person"
            ),
        ]

    def __str__(self) -> str:
        return self.label
