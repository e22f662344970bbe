"""The Person and PersonEmail models."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.db.models.functions import Lower
from django.urls import reverse
from modelcluster.fields import ParentalKey

from association.custom_fields.models import CustomValuesModel
from association.people.models.reference import Profession, Specialty
from association.people.querysets import PersonEmailQuerySet, PersonQuerySet
from association.people.rules.names import make_person_name_key
from association.people.rules.rpps import clean_rpps
from association.records.names import normalize_for_search
from cms.core.cleaners import canonical_email, clean_phone
from cms.core.clusters import QuickClusterableModel
from cms.core.errors import BusinessRuleError
from cms.core.fields import CleanedField
from cms.core.french import elide, french_date


class Person(CustomValuesModel, QuickClusterableModel):
    """A person who takes part in the network, with or without a user account."""

    #: The name and `source` of an anonymised person, whose row remains because other rows refer to it.
    ERASED = "Personne effacée"
    RESERVED_SOURCE_MESSAGE = (
        "Ce nom est réservé aux fiches effacées. Pour effacer une personne, passez par "
        "« Données personnelles »."
    )
    #: The `source` of a person who signed up on the website.
    SIGNED_UP = "Inscription sur le site"
    #: The `source` of a person known only through an event for the general public, who may be a patient.
    GENERAL_PUBLIC = "Inscription à un événement grand public"
    #: The `source` of a person whom the lead of a working group named.
    NAMED_BY_LEAD = "Invitation par l’animateur d’un groupe"
    #: The `source` of a person whom their employer or a colleague registered for a course.
    FROM_TRAINING = "Inscription à une formation"
    #: The `source` values that a record may have if an order of seats created it.
    ORDER_SOURCES = (SIGNED_UP, GENERAL_PUBLIC, FROM_TRAINING)

    class Title(models.TextChoices):
        DOCTOR = "dr", "Dr"
        PROFESSOR = "pr", "Pr"
        MRS = "mme", "Mme"
        MR = "m", "M."

    class Gender(models.TextChoices):
        WOMAN = "f", "Femme"
        MAN = "m", "Homme"

    class ToConfirm(models.TextChoices):
        """The self-declared information that staff have yet to verify."""

        IDENTITY = "identity", "Nom et titre"
        WORK = "work", "Profession ou lieu d’exercice"

    class DepartureReason(models.TextChoices):
        """The reason why a person no longer takes part in the network."""

        DIED = "died", "Décès"
        LEFT = "left", "Départ de la profession"

    title = models.CharField("civilité", max_length=3, choices=Title, blank=True)
    last_name = models.CharField("nom", max_length=80)
    first_name = models.CharField(
        "prénom", max_length=80, blank=True, help_text="Laissez vide si la personne n’a pas de prénom."
    )
    gender = models.CharField(
        "genre",
        max_length=1,
        choices=Gender,
        blank=True,
        help_text="Facultatif, utilisé uniquement pour les statistiques des groupes. Ne le déduisez pas du "
        "prénom.",
    )
    rpps = CleanedField(
        "n° RPPS",
        cleaner=clean_rpps,
        max_length=11,
        blank=True,
        null=True,
        unique=True,
        help_text="11 chiffres.",
    )
    professions = models.ManyToManyField(
        Profession, blank=True, related_name="people", verbose_name="professions"
    )
    specialties = models.ManyToManyField(
        Specialty, blank=True, related_name="people", verbose_name="spécialités"
    )
    palliative_care = models.BooleanField(
        "soins palliatifs", default=False, help_text="Compétence sans code au RPPS."
    )
    phone = CleanedField("téléphone professionnel", cleaner=clean_phone, max_length=20, blank=True)
    user = models.OneToOneField(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="person",
        verbose_name="compte",
    )
    to_confirm = models.CharField(
        "à confirmer par le réseau", max_length=8, choices=ToConfirm, blank=True, default="", editable=False
    )
    profile_confirmed_on = models.DateField("fiche confirmée le", null=True, blank=True, editable=False)
    #: When somebody else's account or mailbox was last detached. Personal links sent earlier are invalid.
    links_revoked_at = models.DateTimeField("détachée d’un autre compte le", null=True, editable=False)
    #: When staff last chose to keep the record, or the date of a newsletter whose delivery is now anonymous.
    last_used_at = models.DateTimeField("conservation comptée depuis le", null=True, editable=False)
    departed_on = models.DateField("ne participe plus depuis le", null=True, blank=True, editable=False)
    departure_reason = models.CharField(
        "parce que", max_length=4, choices=DepartureReason, blank=True, editable=False
    )
    source = models.CharField("source", max_length=200, blank=True)
    notes = models.TextField(
        "notes internes",
        blank=True,
        help_text="Visibles par l’équipe uniquement. N’indiquez aucune donnée de santé.",
    )
    search_text = models.CharField(max_length=250, editable=False, default="", db_index=True)
    name_key = models.CharField(max_length=200, editable=False, default="", db_index=True)
    created_at = models.DateTimeField("créée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    objects = PersonQuerySet.as_manager()

    class Meta:
        verbose_name = "personne"
        verbose_name_plural = "personnes"
        ordering = ["search_text", "id"]  # search_text ignores accents and case.
        permissions = [("merge_person", "Fusionner personnes")]

    def __str__(self) -> str:
        return f"{self.first_name} {self.last_name}".strip()

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.prepare_for_save()
        super().save(*args, **kwargs)

    def prepare_for_save(self) -> None:
        """Compute `search_text` and `name_key`. Bulk writes, which bypass save(), must call this too."""
        self.search_text = normalize_for_search(f"{self.last_name} {self.first_name} {self.rpps or ''}")[:250]
        # Folding a ligature lengthens the text.
        self.name_key = make_person_name_key(self.last_name, self.first_name)[:200]

    @property
    def formal_name(self) -> str:
        """The name with its title, such as "Dr Anne Martin"."""
        return f"{self.get_title_display()} {self}".strip()

    @property
    def reference(self) -> str:
        """The stable identifier used as the key in spreadsheets, such as "P00042". Empty if unsaved."""
        return f"P{self.pk:05d}" if self.pk else ""

    @property
    def preferred_email(self) -> str | None:
        """The address to send e-mail to, or None if there is none or the person has died or left."""
        email = self.preferred_contact
        return email.address if email else None

    @property
    def preferred_contact(self) -> PersonEmail | None:
        """The PersonEmail behind `preferred_email`. Unverified third-party addresses are chosen last."""
        if self.departed_on:
            return None
        usable_emails = [email for email in self.emails.all() if not email.awaits_verification]
        return min(
            usable_emails,
            key=lambda email: (email.is_unverified_third_party, not email.preferred, email.pk or 0),
            default=None,
        )

    def get_emails(self) -> list[str]:
        return [email.address for email in self.emails.all()]

    def get_trusted_emails(self) -> list[str]:
        return list(self.emails.trusted().values_list("address", flat=True))

    def check_not_departed(self) -> None:
        """Raise BusinessRuleError if the person has died or left, or if their record was erased."""
        if self.is_erased:
            raise BusinessRuleError("Cette fiche est effacée.")
        if self.has_departed():
            raise BusinessRuleError(self.departure_message)

    def has_departed(self, until: date | None = None) -> bool:
        """Return whether the person died or left the profession before `until`, or at all if it is None."""
        return self.departed_on is not None and (until is None or until > self.departed_on)

    @property
    def has_died(self) -> bool:
        return self.departure_reason == self.DepartureReason.DIED

    @property
    def departure_message(self) -> str:
        """The French sentence that says since when the person no longer takes part in the network."""
        return f"{self} ne participe plus au réseau depuis le {french_date(self.departed_on)}."

    @property
    def needs_staff_confirmation(self) -> bool:
        """Whether staff have yet to verify the person's self-declared identity or work details."""
        return self.to_confirm != ""

    @property
    def has_unverified_identity(self) -> bool:
        """Whether staff have never verified the person's identity, so that the name cannot be trusted."""
        return self.to_confirm == self.ToConfirm.IDENTITY

    @property
    def has_self_declared_identity(self) -> bool:
        """Whether the person gave their own name, with an account or as a guest, and nobody verified it."""
        is_guest = self.source in (self.SIGNED_UP, self.GENERAL_PUBLIC)
        return self.has_unverified_identity and (self.user_id is not None or is_guest)

    @property
    def may_be_impostor(self) -> bool:
        """Whether the identity is unverified and was given by the person or by a colleague."""
        return self.has_self_declared_identity or (
            self.has_unverified_identity and self.source in (PersonEmail.FROM_TRAINING, self.NAMED_BY_LEAD)
        )

    @property
    def unverified_identity_message(self) -> str:
        return (
            f"Personne n’a encore vérifié que cette fiche est bien celle {elide('de', self)} : "
            "faites d’abord confirmer son identité, sur sa fiche."
        )

    @property
    def is_erased(self) -> bool:
        """Whether the record was anonymised. The rows that still refer to it identify nobody."""
        return self.source == self.ERASED

    def clean_fields(self, exclude: Collection[str] | None = None) -> None:
        if self.is_erased:
            raise ValidationError({"source": self.RESERVED_SOURCE_MESSAGE})
        super().clean_fields(exclude)

    def require_confirmation(self, to_confirm: str) -> None:
        """Set `to_confirm` without saving, unless the identity itself is still to be confirmed."""
        if not self.has_unverified_identity:
            self.to_confirm = to_confirm

    def get_backoffice_url(self) -> str:
        return reverse("person:inspect", args=[self.pk])


class PersonEmail(models.Model):
    """An e-mail address of a person.

    Several people may share an address, such as a secretariat's. It then links an account to none of them.
    """

    #: The `source` of an address that the person typed in Mon espace. It is not used until verified.
    FROM_SPACE = "Mon espace"
    #: The `source` values of addresses that a member or an applicant typed for somebody else. Such an address
    #: may be anybody's, so it is used only while no more reliable one is known.
    FROM_TRAINING = Person.FROM_TRAINING
    FROM_APPLICATION = "Candidature en ligne"
    THIRD_PARTY_SOURCES = (FROM_TRAINING, FROM_APPLICATION)

    person: models.ForeignKey[Person, Person] = ParentalKey(
        Person, on_delete=models.CASCADE, related_name="emails", verbose_name="personne"
    )
    address = models.EmailField("adresse e-mail")
    preferred = models.BooleanField("adresse préférée", default=False)
    verified_at = models.DateTimeField("vérifiée le", null=True, blank=True, editable=False)
    source = models.CharField("source", max_length=200, blank=True)

    objects = PersonEmailQuerySet.as_manager()

    class Meta:
        verbose_name = "adresse e-mail"
        verbose_name_plural = "adresses e-mail"
        ordering = ["-preferred", "id"]
        constraints = [
            models.UniqueConstraint(
                "person",
                Lower("address"),
                name="person_email_once",
                violation_error_message="Cette adresse est déjà enregistrée pour cette personne.",
            ),
            models.UniqueConstraint(
                fields=["person"],
                condition=Q(preferred=True),
                name="person_email_one_preferred",
                violation_error_message="Une personne ne peut avoir qu’une adresse préférée.",
            ),
        ]
        indexes = [models.Index(Lower("address"), name="person_email_address")]

    def __str__(self) -> str:
        return self.address

    @property
    def awaits_verification(self) -> bool:
        """Whether the person typed this address in Mon espace and has not verified it yet."""
        return self.source == self.FROM_SPACE and self.verified_at is None

    @property
    def is_unverified_third_party(self) -> bool:
        """Whether a member or an applicant supplied this address and it has not been verified."""
        return self.source in self.THIRD_PARTY_SOURCES and self.verified_at is None

    def clean(self) -> None:
        super().clean()
        self.address = canonical_email(self.address)

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.address = canonical_email(self.address)
        super().save(*args, **kwargs)
