"""Models for yearly declarations of interests, the company links they list, and their access log."""

from collections.abc import Iterable
from typing import Self

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils import timezone

from association.people.models.people import Person
from cms.core.account_field import account_field
from cms.core.dated import ExclusiveEndMixin
from cms.security.keys import make_stable_hash


def hash_declarant_email(address: str | None) -> str:
    """Return the hash of an e-mail address that a declaration stores, or "" if there is no address."""
    return make_stable_hash("people.declaration", address.lower()) if address else ""


class DeclarationQuerySet(models.QuerySet["InterestDeclaration"]):
    def readable_by_declarant(self, addresses: Iterable[str | None], account: int | None = None) -> Self:
        """Filter the declarations that somebody may read as their own.

        These were made by their account in Mon espace, or while the person was known at one of their
        addresses. Being linked to the Person is not enough: staff make that link, and may be mistaken or
        dishonest. For the same reason, an account reads none from before staff gave it an address.

        Args:
            addresses: The e-mail addresses that the reader is known to control.
            account: The primary key of the reader's account, if any.
        """
        is_own = Q(
            declarant_email_hash__in=[hash_declarant_email(address) for address in addresses if address]
        )
        if account:
            is_own |= Q(recorded_by=account, source=self.model.Source.SPACE)
            given_at = "person__user__address_given_at"
            is_own &= Q(**{given_at: None}) | Q(recorded_at__gte=models.F(given_at))
        return self.filter(is_own)


class InterestDeclaration(ExclusiveEndMixin, models.Model):
    """A declaration of interests. Never edited: a change is a new declaration."""

    class Source(models.TextChoices):
        SPACE = "space", "Mon espace"
        PAPER = "paper", "Formulaire signé, saisi par le réseau"
        PROGRAMME = "programme", "Lien reçu pour une formation"
        LINK = "link", "Lien envoyé par le réseau"

    person = models.ForeignKey(Person, models.CASCADE, related_name="declarations", verbose_name="personne")
    nothing_to_declare = models.BooleanField("aucun lien d’intérêts", default=False)
    declared_on = models.DateField("déclarée le")
    valid_until = models.DateField("valable jusqu’au")
    source = models.CharField("recueillie par", max_length=10, choices=Source)
    recorded_by = account_field("saisie par", editable=True)
    recorded_at = models.DateTimeField("saisie le", auto_now_add=True)
    #: Hash of the person's e-mail address on the day of the declaration (hash_declarant_email), or empty.
    declarant_email_hash = models.CharField(max_length=64, blank=True, editable=False)

    exclusive_end_field = "valid_until"
    objects = DeclarationQuerySet.as_manager()

    class Meta:
        verbose_name = "déclaration d’intérêts"
        verbose_name_plural = "déclarations d’intérêts"
        ordering = ["-declared_on", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(valid_until__gt=F("declared_on")), name="declaration_valid_after_declared"
            )
        ]
        indexes = [models.Index(fields=["person", "-declared_on"]), models.Index(fields=["valid_until"])]
        default_permissions = ("add", "view")
        permissions = [("read_interestdeclaration", "Consulter contenu déclaration d’intérêts")]

    def __str__(self) -> str:
        return f"Déclaration du {self.declared_on:%d/%m/%Y}"


class InterestLink(models.Model):
    """A declared link of interest with one company."""

    class Nature(models.TextChoices):
        """The kinds of link in the French public declaration of interests (arrêté du 31 mars 2017)."""

        EMPLOYMENT = "employment", "Emploi ou activité principale"
        BOARD = "board", "Participation à une instance décisionnelle"
        CONSULTING = "consulting", "Conseil ou expertise"
        TRIAL = "trial", "Essai ou étude"
        SPEAKING = "speaking", "Conférence, formation, article"
        HOSPITALITY = "hospitality", "Invitation à un congrès ou une réunion"
        PATENT = "patent", "Brevet ou invention"
        FUNDING = "funding", "Financement d’une structure que je dirige"
        SHARES = "shares", "Participation financière"
        RELATIVE = "relative", "Proche ayant un lien"
        OTHER = "other", "Autre lien"

    class AmountBand(models.TextChoices):
        """Yearly amounts, in euros, all taxes included."""

        NONE = "none", "Sans rémunération"
        UNDER_1000 = "under_1000", "Moins de 1 000 €"
        UNDER_5000 = "under_5000", "De 1 000 à moins de 5 000 €"
        UNDER_10000 = "under_10000", "De 5 000 à moins de 10 000 €"
        OVER_10000 = "over_10000", "10 000 € ou plus"
        UNKNOWN = "unknown", "Montant inconnu"

    declaration = models.ForeignKey(
        InterestDeclaration, models.CASCADE, related_name="links", verbose_name="déclaration"
    )
    company = models.CharField("entreprise ou organisme", max_length=150)
    nature = models.CharField("nature du lien", max_length=12, choices=Nature)
    subject = models.CharField("objet", max_length=200, blank=True)
    start_on = models.DateField("depuis le")
    end_on = models.DateField(
        "jusqu’au", null=True, blank=True, help_text="Laissez vide si le lien est en cours."
    )
    amount_band = models.CharField("montant annuel", max_length=12, choices=AmountBand)

    class Meta:
        verbose_name = "lien d’intérêts"
        verbose_name_plural = "liens d’intérêts"
        ordering = ["company", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(end_on__isnull=True) | Q(end_on__gte=F("start_on")),
                name="interest_link_ends_after_it_starts",
                violation_error_message="La date de fin doit être postérieure à la date de début.",
            )
        ]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.company} : {self.get_nature_display()}"


class DeclarationAccess(models.Model):
    """An access log entry for a declaration. The declarant can see who read it and when."""

    declaration = models.ForeignKey(
        InterestDeclaration, models.CASCADE, related_name="accesses", verbose_name="déclaration"
    )
    reader = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="consultée par"
    )
    reason = models.CharField("motif", max_length=200)
    accessed_at = models.DateTimeField("le", auto_now_add=True)

    class Meta:
        verbose_name = "consultation d’une déclaration"
        verbose_name_plural = "consultations de déclarations"
        ordering = ["-accessed_at", "-id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.reader}, le {timezone.localdate(self.accessed_at):%d/%m/%Y}"
