"""Newsletter audiences: contacts, the suppression list and subscription preferences."""

import hmac
from typing import TYPE_CHECKING, Any, Self, TypedDict

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Exists, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce, Lower
from django.urls import reverse
from django.utils import timezone

from association.custom_fields.models import TAGS_LABEL, CustomValuesModel
from association.people.models import Consent, ConsentPurpose, Person, PersonEmail
from association.records.names import normalize_for_search
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.querysets import BaseQuerySet
from cms.mail.rules import to_envelope_address
from cms.security.keys import get_hash_key, get_key_fingerprint
from newsletter.issues.models import Newsletter

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

EMAIL_LOCKED_MESSAGE = (
    "Les abonnements de ce contact sont liés à son adresse e-mail actuelle. Créez un autre contact pour la "
    "nouvelle adresse."
)


def select_owner(address_field: str) -> Subquery:
    """Return the subquery of the ID of the only person who has the e-mail address in a field, or else NULL.

    A shared mailbox is nobody's. Neither is an address that an unknown person typed and never verified.
    """
    emails = PersonEmail.objects.alias(key=Lower("address"))  # The index is on this expression.
    shared = emails.excluding_pending().filter(key=OuterRef("address")).exclude(person=OuterRef("person"))
    owned = emails.reliable().filter(~Exists(shared), key=OuterRef(address_field))
    owned = owned.exclude(verified_at=None, person__to_confirm=Person.ToConfirm.IDENTITY)
    return Subquery(owned.exclude(person__source=Person.GENERAL_PUBLIC).order_by().values("person")[:1])


class OwnerAnnotation(TypedDict):
    owner_id: int | None


class ContactQuerySet(BaseQuerySet):
    def with_owner(self) -> ContactQuerySet[WithAnnotations[Contact, OwnerAnnotation]]:
        """Annotate `owner_id`: the person of the address book who is this contact, or None."""
        return self.annotate(owner_id=select_owner("address"))

    def owned_by(self, person: Person) -> ContactQuerySet[WithAnnotations[Contact, OwnerAnnotation]]:
        return (
            self.filter(address__in=person.emails.values("address")).with_owner().filter(owner_id=person.pk)
        )

    def get_ids_owned_by(self, person: Person) -> list[int]:
        """Return the IDs of `owned_by()`. Most people are no contact, and are spared its heavy query."""
        if not self.filter(address__in=person.emails.values("address")).exists():
            return []
        return list(self.owned_by(person).values_list("pk", flat=True))

    def get_owner_ids(self) -> dict[int, int]:
        """Return the person ID of each contact who is in the address book, by contact ID."""
        contacts = self.filter(address__in=PersonEmail.objects.values("address")).with_owner().order_by()
        return {contact: person for contact, person in contacts.values_list("pk", "owner_id") if person}


class Contact(CustomValuesModel):
    """An e-mail address that receives newsletters: a journalist's, a partner's or a website subscriber's.

    If a person of the address book has that address, the contact is that person. The link is computed and not
    stored, so it holds whichever record came first, and it follows merges and undone imports.
    """

    class Kind(models.TextChoices):
        READER = "reader", "Abonné du site"
        PRESS = "press", "Presse"
        PARTNER = "partner", "Partenaire"
        OTHER = "other", "Autre"

    address = models.EmailField("adresse e-mail", max_length=254, unique=True)
    name = models.CharField("nom", max_length=160, blank=True)
    organisation = models.CharField("organisation", max_length=160, blank=True)
    kind = models.CharField("nature", max_length=10, choices=Kind, default=Kind.OTHER)
    source = models.CharField(
        "source",
        max_length=200,
        help_text="Par exemple « Carte remise au congrès de mars 2026 ». La personne a le droit de "
        "connaître cette source.",
    )
    known_since = models.DateField("date de collecte", default=today)
    #: When staff last chose to keep the record, or the date of a newsletter whose delivery is now anonymous.
    last_used_at = models.DateTimeField("conservation comptée depuis le", null=True, editable=False)
    search_text = models.CharField(max_length=400, editable=False, default="")
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    objects = ContactQuerySet.as_manager()

    class Meta:
        verbose_name = "contact"
        verbose_name_plural = "contacts"
        ordering = ["search_text", "id"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.name or self.address

    def clean(self) -> None:
        super().clean()
        self.address = canonical_email(self.address)
        is_changed = self.pk and not Contact.objects.filter(pk=self.pk, address=self.address).exists()
        if is_changed and self.subscription_preferences.confirmed_by_email_link().exists():
            raise ValidationError({"address": EMAIL_LOCKED_MESSAGE})

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.prepare_for_save()
        super().save(*args, **kwargs)

    def prepare_for_save(self) -> None:
        """Normalize the address and compute `search_text`. Bulk writes, which skip save(), call this."""
        self.address = canonical_email(self.address)
        self.search_text = (
            normalize_for_search(f"{self.name} {self.organisation}")[:200] + f" {self.address}"[:200]
        )

    def format_tags(self) -> str:
        return self.describe_custom_values().get(TAGS_LABEL, "")

    def get_owner(self) -> Person | None:
        """Return the person of the address book who is this contact, if there is one."""
        owner_ids = Contact.objects.filter(pk=self.pk).with_owner().values("owner_id")
        return Person.objects.filter(pk__in=owner_ids).first()

    def get_backoffice_url(self) -> str:
        return reverse("contact:inspect", args=[self.pk])


class MailingList(models.TextChoices):
    """An audience that needs no saved list. The values are stored in campaigns."""

    SUBSCRIBERS = "subscribers", "Abonnés"
    CONSENTING = "consenting", "Personnes qui acceptent les newsletters du réseau"
    NETWORK = "network", "Contacts du réseau"


def address_hash(address: str) -> str:
    """Return the HMAC-SHA256 of an address in its SMTP envelope form, to match it without storing it."""
    address = canonical_email(address)
    normalized = to_envelope_address(address) or address
    return hmac.digest(get_hash_key().encode(), normalized.encode(), "sha256").hex()


def get_hash_key_fingerprint() -> str:
    """Return the identifier of the current hashing key."""
    return get_key_fingerprint(get_hash_key())


class SuppressionQuerySet(models.QuerySet):
    def with_obsolete_key(self) -> Self:
        """Return the suppressions that can no longer be matched, because another key hashed them."""
        return self.exclude(key_fingerprint=get_hash_key_fingerprint())


class Suppression(models.Model):
    """A hashed e-mail address to which no newsletter is sent.

    It survives the deletion of the person, and only the owner of the address can lift it. The other reasons
    for not receiving a newsletter are in services/recipients.py.
    """

    class Reason(models.TextChoices):
        HARD_BOUNCE = "gone", "L’adresse n’existe plus"
        COMPLAINT = "complaint", "Signalée comme indésirable"
        OBJECTION = "objection", "Opposition reçue par le réseau"
        RELAY_BLOCK = "blocked", "Bloquée par le service d’envoi"

    #: These reasons are no choice of the address's owner.
    UNDELIVERABLE_REASONS = (Reason.HARD_BOUNCE, Reason.RELAY_BLOCK)

    address_hash = models.CharField(max_length=64, unique=True, editable=False)
    #: The identifier of the key used to compute the hash (see cms/security/keys.py).
    key_fingerprint = models.CharField(max_length=12, default=get_hash_key_fingerprint, editable=False)
    reason = models.CharField("motif", max_length=10, choices=Reason)
    evidence = models.CharField("justificatif", max_length=300, blank=True)
    at = models.DateTimeField("depuis le", auto_now_add=True)

    objects = SuppressionQuerySet.as_manager()

    class Meta:
        verbose_name = "adresse bloquée"
        verbose_name_plural = "adresses bloquées"
        ordering = ["-at"]
        default_permissions = ("add", "view")

    def __str__(self) -> str:
        return f"{self.get_reason_display()}, {timezone.localdate(self.at):%d/%m/%Y}"


#: A key in `proof`, set when a recipient accepts a closed newsletter. It lifts their opt-out but does not
#: subscribe them.
ONLY_ACCEPTS = "only_accepts"
#: A key in `proof`, set on the opt-out that a mailbox keeps from a refused `Consent`. Like that refusal, it
#: does not stop crisis alerts.
REFUSED_CONSENT = "refused_consent"
ALL_ROWS = Q()


class SubscriptionPreferenceQuerySet(models.QuerySet):
    def for_person(self, person: Person) -> Self:
        """Return a person's preferences, including those recorded for the contacts who are that person."""
        return self.filter(Q(person=person) | Q(contact__in=Contact.objects.owned_by(person).values("pk")))

    def with_subscriber(self) -> Self:
        """Leave out the opt-outs that belong only to a mailbox."""
        return self.exclude(person=None, contact=None)

    def leave_to_mailboxes(self) -> None:
        """Detach the opt-outs from their person or contact, so that only their mailboxes keep them."""
        opt_outs = self.filter(is_subscribed=False).exclude(address_hash="")
        opt_outs.update(person=None, contact=None, proof={}, recorded_by=None)

    def latest_choices(self) -> Self:
        """Return each recipient's latest choice for each newsletter, and their opt-outs from all of them.

        `owner_id` is the ID of the person, even if the row is a contact's. `is_active` is true for a
        subscription, unless the person has since refused newsletters in general.
        """
        later = SubscriptionPreference.objects.filter(
            Q(newsletter=OuterRef("newsletter")) | Q(newsletter=None), at__gt=OuterRef("at")
        )
        consents = Consent.objects.filter(
            person=OuterRef("owner_id"), purpose=ConsentPurpose.NEWSLETTERS, at__gte=OuterRef("at")
        )
        rows = self.with_subscriber().annotate(
            owner_id=Coalesce("person", select_owner("contact__address"), output_field=models.IntegerField())
        )
        rows = rows.filter(
            ~Exists(later.filter(person=OuterRef("owner_id"))),
            ~Exists(later.filter(contact=OuterRef("contact"))),
        )
        rows = rows.alias(consents=Coalesce(Subquery(consents.order_by("-at").values("given")[:1]), True))
        return rows.annotate(is_active=Q(is_subscribed=True, consents=True))

    def active_subscriptions(self, known: Q = ALL_ROWS) -> Self:
        """Return the contacts' subscriptions not followed by an opt-out from that newsletter or from all.

        Args:
            known: The filter for the opt-outs that count, such as those before a day.
        """
        later = SubscriptionPreference.objects.filter(
            known, contact=OuterRef("contact"), is_subscribed=False, at__gte=OuterRef("at")
        )
        opt_outs = later.filter(Q(newsletter=OuterRef("newsletter")) | Q(newsletter=None))
        return self.filter(is_subscribed=True).exclude(Exists(opt_outs))

    def granted(self, known: Q = ALL_ROWS) -> Self:
        """Return the subscriptions that count for a closed newsletter and were not ended by staff."""
        same_recipient = Q(person=OuterRef("person")) | Q(contact=OuterRef("contact"))
        same_newsletter = Q(newsletter=OuterRef("newsletter")) | Q(newsletter=None)
        ended = SubscriptionPreference.objects.filter(
            known,
            same_recipient,
            same_newsletter,
            at__gt=OuterRef("at"),
            is_subscribed=False,
            source=SubscriptionPreference.Source.STAFF,
        )
        return self.filter(is_subscribed=True).exclude(proof__has_key=ONLY_ACCEPTS).exclude(Exists(ended))

    def confirmed_by_email_link(self) -> Self:
        """Return the preferences set through a link sent to the address, not by staff or an import."""
        return self.filter(
            source__in=(
                SubscriptionPreference.Source.FORM,
                SubscriptionPreference.Source.LINK,
                SubscriptionPreference.Source.ONE_CLICK,
            )
        )


class SubscriptionPreference(models.Model):
    """A subscription to one newsletter, or an opt-out from one or from all (`newsletter` is null).

    Each change adds a row, and the latest one applies. An opt-out binds both its person or contact and its
    mailbox (`address_hash`). It may have only the mailbox: see services/mailboxes.py.
    """

    class Source(models.TextChoices):
        FORM = "form", "Formulaire du site, confirmé par e-mail"
        LINK = "link", "Lien d’une newsletter"
        ONE_CLICK = "one_click", "Désinscription en un clic"
        SPACE = "space", "Mon espace"
        STAFF = "staff", "Demande reçue par le réseau"
        IMPORT = "import", "Fichier importé"

    newsletter = models.ForeignKey(
        Newsletter,
        models.CASCADE,
        null=True,
        blank=True,
        related_name="subscription_preferences",
        verbose_name="newsletter",
        help_text="Par défaut : toutes.",
    )
    person = models.ForeignKey(Person, models.CASCADE, null=True, related_name="subscription_preferences")
    contact = models.ForeignKey(Contact, models.CASCADE, null=True, related_name="subscription_preferences")
    #: The address_hash() of the mailbox for which the choice was made. Empty if it concerns no mailbox.
    address_hash = models.CharField(max_length=64, blank=True, default="", editable=False)
    is_subscribed = models.BooleanField("abonnement")
    source = models.CharField("origine", max_length=10, choices=Source)
    at = models.DateTimeField("date")
    #: The consent wording that was displayed, and the date on which the address was verified.
    proof = models.JSONField("preuve", default=dict, blank=True)
    recorded_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+"
    )

    objects = SubscriptionPreferenceQuerySet.as_manager()

    class Meta:
        verbose_name = "choix d’abonnement"
        verbose_name_plural = "choix d’abonnement"
        ordering = ["-at", "-id"]
        default_permissions = ("add", "view")
        constraints = [
            models.CheckConstraint(
                condition=Q(person__isnull=False, contact=None)
                | Q(person=None, contact__isnull=False)
                | Q(~Q(address_hash=""), person=None, contact=None, is_subscribed=False),
                name="preference_of_subscriber_or_mailbox",
            ),
            models.CheckConstraint(
                condition=Q(newsletter__isnull=False) | Q(is_subscribed=False),
                name="preference_for_all_is_opt_out",
            ),
        ]
        indexes = [
            models.Index(fields=["person", "newsletter", "-at"]),
            models.Index(fields=["contact", "newsletter", "-at"]),
            models.Index(fields=["address_hash"], name="preference_by_mailbox"),
        ]

    @property
    def proof_display(self) -> str:
        """The version of the consent text, or the recorded evidence."""
        if "text" in self.proof:
            return f"Texte {self.proof['text']}"
        return self.proof.get("evidence", "")

    @property
    def subscriber(self) -> Person | Contact | None:
        return self.person or self.contact

    def __str__(self) -> str:
        return f"{self.newsletter or 'Toutes les newsletters'} : {'oui' if self.is_subscribed else 'non'}"
