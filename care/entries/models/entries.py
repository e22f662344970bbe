"""The base model of directory entries, their confirmations, and the directory settings."""

from datetime import date
from typing import Any, ClassVar

from django import forms
from django.db import models
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from association.organisations.models import Organisation
from association.organisations.rules.suspensions import Suspension
from care.care_services.areas import clean_territories
from care.entries import rules
from care.entries.querysets import EntryQuerySet
from care.page_urls import select_public_page
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH, clean_phone_with_extension
from cms.core.dated import today
from cms.core.fields import CleanedField
from cms.core.french import french_date


def optional_date_field(
    verbose_name: str, **options: Any
) -> models.DateField[str | date | None, date | None]:
    return models.DateField(
        verbose_name, null=True, blank=True, validators=[validate_plausible_date], **options
    )


class Entry(models.Model):
    """The parent model of all directory entries; each directory has its own subclass.

    The columns hold the published values, and only services/changes.py writes them. The name, address and
    closing date of the organisation come from the FINESS register and are not entered here. The editable
    fields fall into three groups.

    Attributes:
        SUPPLY_FIELDS: Fields that state that the care exists and what it is. Changes wait for the authority.
        PRACTICAL_FIELDS: Fields whose changes are published once staff have checked them.
        STAFF_FIELDS: Fields that are saved immediately and that only staff can read.
    """

    class Modality(models.TextChoices):
        ON_SITE = "sur-place", "Sur place"
        REMOTE = "visio", "En visioconférence"
        BOTH = "mixte", "Sur place et en visioconférence"
        AT_HOME = "domicile", "À domicile"

    SUPPLY_FIELDS: ClassVar[tuple[str, ...]] = ("organisation", "closed_on")
    #: These fields are requested, refused and cancelled together, because a partial suspension could have no
    #: end date.
    SUSPENSION_FIELDS = ("suspended_from", "suspended_until", "suspension_reason")
    PRACTICAL_FIELDS: ClassVar[tuple[str, ...]] = (
        "title", "modality", "place", "access", "cost", "phone", "email", "professional_phone",
        "professional_email", *SUSPENSION_FIELDS,
    )  # fmt: skip
    STAFF_FIELDS: ClassVar[tuple[str, ...]] = ("notes",)
    #: The practical fields that are hidden from both the public and the authority.
    PROFESSIONAL_FIELDS: ClassVar[tuple[str, ...]] = ("professional_phone", "professional_email")
    #: While a change to one of these fields is pending, the site could send somebody to the wrong place.
    CRITICAL_FIELDS: ClassVar[tuple[str, ...]] = ("organisation", "closed_on", "suspended_from")
    #: What the public is then told to do.
    CHANGE_ADVICE: ClassVar[str] = "appelez avant de vous déplacer"
    #: The label of the page model that lists the directory.
    PAGE_MODEL: ClassVar[str]

    #: The model name of the entry's subclass.
    directory = models.CharField(max_length=30, editable=False)
    slug = models.SlugField("adresse", max_length=220, unique=True, editable=False)
    title = models.CharField("nom", max_length=120)
    #: The organisation is None for a professional in private practice.
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, related_name="care_entries", verbose_name="établissement"
    )
    modality = models.CharField("modalité", max_length=10, choices=Modality, default=Modality.ON_SITE)
    place = models.CharField(
        "lieu",
        max_length=200,
        blank=True,
        help_text="Bâtiment, salle. N’indiquez pas le lien de la visioconférence.",
    )
    access = models.TextField("marche à suivre", max_length=1000, blank=True)
    cost = models.CharField("coût", max_length=200, blank=True)
    phone = CleanedField("téléphone public", cleaner=clean_phone_with_extension, max_length=30, blank=True)
    email = models.EmailField("adresse e-mail publique", blank=True)
    professional_phone = CleanedField(
        "téléphone réservé aux professionnels", cleaner=clean_phone_with_extension, max_length=30, blank=True
    )
    professional_email = models.EmailField("adresse e-mail réservée aux professionnels", blank=True)
    suspended_from = optional_date_field("suspension à partir du")
    suspended_until = optional_date_field("reprise le", help_text="Laissez vide si la date n’est pas connue.")
    suspension_reason = models.CharField("motif de la suspension", max_length=200, blank=True)
    closed_on = optional_date_field("fermeture définitive le")
    notes = models.TextField("notes internes", max_length=2000, blank=True)

    opened_on = models.DateField("enregistrée le", default=today, editable=False)
    changed_on = models.DateField("modifiée le", default=today, editable=False)
    #: This date is copied from the confirmations only every 15 minutes, because each write to this table
    #: clears the page cache.
    confirmed_on = models.DateField("confirmée par l’établissement le", null=True, editable=False)
    validated_on = models.DateField("validée par l’autorité le", null=True, editable=False)
    #: True if the entry was published during a crisis (on `validated_on`) and the authority has not answered
    #: yet.
    is_provisional = models.BooleanField("publiée en urgence", default=False, editable=False)
    updated_at = models.DateTimeField(auto_now=True)

    #: Annotated by EntryQuerySet.with_last_confirmation().
    known_on: date
    #: Annotated by EntryQuerySet.with_announced_changes().
    is_changing: bool = False
    announced_closure: str | None = None

    objects = EntryQuerySet.as_manager()

    class Meta:
        verbose_name = "fiche d’annuaire"
        verbose_name_plural = "fiches d’annuaire"
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=models.Q(organisation__isnull=False) | models.Q(directory="careservice"),
                name="entry_has_an_organisation",
            )
        ]

    def __str__(self) -> str:
        return f"{self.title} – {self.organisation}" if self.organisation_id else self.title

    def has_field(self, name: str) -> bool:
        """Return whether a field of the directory's model applies to this entry."""
        return True

    @property
    def specific(self) -> Entry:
        """This entry as an instance of its directory's subclass."""
        return self if self._meta.model_name == self.directory else getattr(self, self.directory)

    @property
    def managing_organisation_ids(self) -> set[int]:
        """The ids of the organisations whose contacts maintain this entry."""
        if self.organisation is None:
            return set()
        ids = {self.organisation.pk}
        if self.organisation.parent_id is not None:
            ids.add(self.organisation.parent_id)
        return ids

    @property
    def facilities(self) -> list[Organisation]:
        """List the facilities whose closure or suspension also applies to this entry."""
        return [self.organisation] if self.organisation else []

    @property
    def closing_date(self) -> date | None:
        """Return the first day on which the entry or one of its facilities is closed.

        EntryQuerySet.running() is the same rule in SQL.
        """
        days = [self.closed_on, *(facility.closed_on for facility in self.facilities)]
        return min(filter(None, days), default=None)

    @property
    def is_closed(self) -> bool:
        return (self.closing_date or date.max) <= today()

    @property
    def expected_closing_date(self) -> date | None:
        """The first closure of the entry or a facility, even one that only awaits the authority."""
        announced = date.fromisoformat(self.announced_closure) if self.announced_closure else None
        days = [announced, self.closed_on, *(facility.closed_on for facility in self.facilities)]
        return min(filter(None, days), default=None)

    @property
    def is_reported_closed(self) -> bool:
        return (self.expected_closing_date or date.max) <= today()

    @property
    def closure_label(self) -> str:
        """« Fermeture annoncée » with its date, or "" if none is."""
        closing_date = self.expected_closing_date
        return f"Fermeture annoncée au {french_date(closing_date)}" if closing_date else ""

    @property
    def change_notice(self) -> str:
        """A French sentence for the public if a closure or another critical change is known, otherwise ""."""
        if not (self.closure_label or self.is_changing):
            return ""
        return f"{self.closure_label or 'Modification en cours'} : {self.CHANGE_ADVICE}."

    @cached_property
    def has_public_page(self) -> bool:
        """Whether its directory is on the public site. Listings use EntryQuerySet.with_public_page()."""
        return select_public_page(self.specific.PAGE_MODEL).exists()

    @property
    def suspensions(self) -> list[Suspension]:
        """List the suspensions of the entry and of its facilities, past ones included."""
        suspensions = [facility.suspension for facility in self.facilities if facility.suspension]
        if self.suspended_from:
            suspensions.append(Suspension(self.suspended_from, self.suspended_until, self.suspension_reason))
        return suspensions

    def is_paused(self, day: date) -> bool:
        """Tell whether the entry, or one of its facilities, is closed or suspended on that day."""
        return (self.closing_date or date.max) <= day or any(pause.covers(day) for pause in self.suspensions)

    @property
    def is_suspended(self) -> bool:
        return self.is_paused(today())

    @property
    def announced_suspensions(self) -> list[Suspension]:
        """List the suspensions that are current or to come."""
        return [suspension for suspension in self.suspensions if not suspension.is_over(today())]

    @property
    def is_doubtful(self) -> bool:
        """Whether the last confirmation, or the validation if there is none, is at least a year old."""
        known_on = self.confirmed_on or self.validated_on
        if known_on is None:
            return False
        return rules.have_months_elapsed(known_on, rules.DOUBTFUL_AFTER_MONTHS, today())

    @classmethod
    def get_submission_errors(cls, values: dict[str, Any]) -> dict[str, str]:
        """Return what prevents submitting these values to the authority, as {field: French message}."""
        return {}

    def get_backoffice_url(self) -> str:
        return reverse(f"{self.directory}:inspect", args=[self.pk])


class EntryConfirmation(models.Model):
    """A statement by a directory contact that an entry is accurate.

    A correction made by staff does not count as a confirmation.
    """

    class Method(models.TextChoices):
        ESPACE = "space", "dans Mon espace"
        LINK = "link", "par lien personnel"
        YEARLY = "yearly", "par la confirmation annuelle des adhérents"
        REPORTED_TO_STAFF = "told", "par téléphone ou par écrit"

    entry = models.ForeignKey(Entry, models.CASCADE, related_name="confirmations", verbose_name="fiche")
    on = models.DateField("le", default=today)
    method = models.CharField("mode de confirmation", max_length=10, choices=Method)
    noted_by = account_field("par")

    class Meta:
        verbose_name = "confirmation d’une fiche"
        verbose_name_plural = "confirmations des fiches"
        ordering = ["-on"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["entry", "on"], name="entry_confirmed_once_a_day")]

    def __str__(self) -> str:
        return f"{self.entry}, le {self.on:%d/%m/%Y}"


@register_setting(icon="list-ul")
class DirectorySettings(BaseGenericSetting):
    requires_authority_approval = models.BooleanField(
        "soumettre toutes les modifications à l’autorité",
        default=False,
        help_text="Si la case est décochée, les informations pratiques (téléphone, salle) sont publiées "
        "dès leur vérification par le réseau. Un report ou une annulation de séance est toujours "
        "publié immédiatement.",
    )

    dcc_url = models.URLField(
        "adresse du dossier communicant (DCC)",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Les RCP tenues dans le DCC affichent un bouton vers cette adresse.",
    )

    territories = CleanedField(
        "territoires de santé",
        cleaner=clean_territories,
        max_length=100_000,
        blank=True,
        help_text="Un par ligne, avec ses départements, codes postaux ou communes. Exemple : « Plateau : 48, "
        "12100, Meyrueis (48150) ». Les annuaires du site proposent alors ce filtre.",
    )

    #: The screen « Registre » of the trials sets this switch, and shows the outcome of the last reading.
    reads_trial_register = models.BooleanField("lire le registre des essais chaque semaine", default=False)
    trials_requested_at = models.DateTimeField(null=True, editable=False)
    trials_read_at = models.DateTimeField(null=True, editable=False)
    trials_result = models.TextField(blank=True, editable=False)
    trials_error = models.TextField(blank=True, editable=False)

    panels = [
        FieldPanel("requires_authority_approval"),
        FieldPanel("dcc_url"),
        FieldPanel("territories", widget=forms.Textarea),
    ]

    class Meta:
        verbose_name = "annuaires"

    @classmethod
    def is_strict(cls) -> bool:
        """Return whether changes to practical fields must also wait for the authority."""
        return cls.objects.filter(requires_authority_approval=True).exists()
