"""Models of care services, of their contacts' access links, and of the directories opened in a crisis."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, ClassVar

from django.db import models
from django.db.models import QuerySet

from association.organisations.models import Organisation, SupportiveCare, TumourSite
from association.organisations.rules.places import clean_postcode, get_postcode_department
from association.organisations.towns import Town, find_town, get_official_town_name
from association.people.rules.rpps import clean_rpps
from care.care_services import areas
from care.care_services.kinds import KIND_SPECIFIC_FIELDS, SERVICE_KINDS_BY_CODE, ServiceKind, kind_choices
from care.entries.models.entries import Entry, optional_date_field
from care.entries.querysets import EntryQuerySet
from cms.core.cleaners import MAX_URL_LENGTH, clean_website
from cms.core.dated import today
from cms.core.fields import CleanedField
from cms.site.editorial.models import Crisis

#: The national networks for rare cancers of adults (INCa; labels of 2019, prolonged in 2024).
NATIONAL_NETWORKS = (
    "CANCERVIH", "CARADERM", "CELAC", "ENDOCAN", "GFELC", "K-VIROGREF", "LYMPHOPATH", "MELACHONAT",
    "NET MESO", "NETSARC+", "PREDIR", "REFCOR", "RENAPE", "RENOCLIP-LOC", "RYTHMIC", "TMRO-TMRG", "TTG",
)  # fmt: skip


def _optional_char_field(name: str, length: int = 200, **options: Any) -> models.CharField:
    return models.CharField(name, max_length=length, blank=True, **options)


@dataclass(frozen=True)
class PostalAddress:
    street: str
    postcode: str
    town: str


class CareService(Entry):
    """A care service of any kind.

    A service without an organisation is a professional in private practice, whose name is in the title.
    """

    class Price(models.TextChoices):
        FREE = "gratuit", "Gratuit"
        COVERED = "rembourse", "Pris en charge"
        PAID = "payant", "Payant"

    class Recourse(models.TextChoices):
        OPINION = "avis", "Avis spécialisé"
        SECOND_OPINION = "second-avis", "Second avis"
        EQUIPMENT = "plateau", "Plateau technique"
        TRIAL = "essai", "Accès à un essai"
        INNOVATION = "innovation", "Traitement innovant"

    PAGE_MODEL = "care.HelpPage"
    SUPPLY_FIELDS = (
        "kind", "care_types", "sites", "towns_served", "chemo_authorised_on", "for_women", "for_men",
        "for_children", "recourse_type", "national_network", *Entry.SUPPLY_FIELDS,
    )  # fmt: skip
    PRACTICAL_FIELDS = (
        *Entry.PRACTICAL_FIELDS, "summary", "price", "hours", "street", "postcode", "city", "website",
        "referral", "crisis_access", "before_treatment", "during_treatment", "after_treatment", "open_to_all",
        "for_relatives", "chemo_trained_on", "techniques", "waiting_time", "criteria",
        "review_on", "languages",
    )  # fmt: skip
    STAFF_FIELDS = (*Entry.STAFF_FIELDS, "contact_email", "rpps", "awaits_email_verification")
    PROFESSIONAL_FIELDS = (*Entry.PROFESSIONAL_FIELDS, "referral", "chemo_trained_on")
    CRITICAL_FIELDS = (*SUPPLY_FIELDS, "suspended_from", "street", "postcode", "city", "hours", "open_to_all")

    kind = models.CharField("nature", max_length=30, choices=kind_choices)
    summary = models.TextField(
        "en deux phrases", max_length=400, blank=True, help_text="Deux phrases, rédigées pour les patients."
    )
    price = _optional_char_field("prix", 10, choices=Price)
    hours = _optional_char_field("jours et heures")
    street = _optional_char_field("rue", 120, help_text="Par défaut, l’adresse de l’établissement.")
    postcode = CleanedField("code postal", cleaner=clean_postcode, max_length=5, blank=True)
    city = _optional_char_field("commune", 80)
    website = CleanedField("site web", cleaner=clean_website, max_length=MAX_URL_LENGTH, blank=True)
    referral = models.TextField(
        "pour adresser un patient",
        max_length=1000,
        blank=True,
        help_text="Visible uniquement par les professionnels.",
    )
    crisis_access = _optional_char_field(
        "accès en temps de crise", 300, help_text="Affiché uniquement pendant une crise."
    )

    care_types = models.ManyToManyField(
        SupportiveCare, blank=True, related_name="+", verbose_name="soins proposés"
    )
    sites = models.ManyToManyField(TumourSite, blank=True, related_name="+", verbose_name="localisations")
    before_treatment = models.BooleanField("avant le traitement", default=True)
    during_treatment = models.BooleanField("pendant le traitement", default=True)
    after_treatment = models.BooleanField("après le traitement", default=True)
    open_to_all = models.BooleanField("ouvert aux patients soignés ailleurs", default=True)
    for_relatives = models.BooleanField("ouvert aux proches", default=False)
    towns_served = CleanedField(
        "communes desservies",
        cleaner=areas.clean_area,
        max_length=4000,
        blank=True,
        help_text="Des départements, des codes postaux ou des communes : 48, 12100, Meyrueis (48150).",
    )
    chemo_trained_on = optional_date_field("équipe formée à la chimiothérapie le")
    chemo_authorised_on = optional_date_field("autorisée pour la chimiothérapie le")
    for_women = models.BooleanField("pour les femmes", default=True)
    for_men = models.BooleanField("pour les hommes", default=True)
    for_children = models.BooleanField("pour les enfants", default=False)
    techniques = models.TextField("techniques ou examens", max_length=1000, blank=True)
    waiting_time = _optional_char_field("délai", 120)
    criteria = models.TextField("pour qui, à quelles conditions", max_length=1000, blank=True)
    recourse_type = _optional_char_field("type de recours", 12, choices=Recourse)
    national_network = _optional_char_field(
        "réseau national", 20, choices=[(name, name) for name in NATIONAL_NETWORKS]
    )
    review_on = optional_date_field("à revoir le")
    languages = _optional_char_field("langues parlées", 120)

    contact_email = models.EmailField(
        "adresse e-mail du responsable de la fiche",
        blank=True,
        help_text="Non publiée, elle reçoit le lien de mise à jour. Par défaut, celle du représentant de "
        "l’établissement.",
    )
    rpps = CleanedField("numéro RPPS", cleaner=clean_rpps, max_length=11, blank=True)
    #: True while somebody who applied to be listed has not yet opened the link sent to `contact_email`.
    awaits_email_verification = models.BooleanField("adresse e-mail à vérifier", default=False)
    withdrawn_on = models.DateField("retrait demandé le", null=True, editable=False)

    objects: ClassVar = EntryQuerySet.as_manager()

    class Meta:
        verbose_name = "offre de soins"
        verbose_name_plural = "offres de soins"
        ordering = ["title", "pk"]

    @property
    def reference(self) -> str:
        """The stable reference, such as S00012, that identifies the service in spreadsheets and open data."""
        return f"S{self.pk:05d}"

    @property
    def kind_definition(self) -> ServiceKind:
        """The ServiceKind that describes this service's `kind`."""
        return SERVICE_KINDS_BY_CODE[self.kind]

    def has_field(self, name: str) -> bool:
        return name not in KIND_SPECIFIC_FIELDS or name in self.kind_definition.fields

    @property
    def is_private_practice(self) -> bool:
        return self.organisation_id is None

    @property
    def _host(self) -> Organisation | None:
        """The organisation whose address the service uses, or None if it has an address of its own."""
        return None if self.postcode else self.organisation

    @property
    def map_position(self) -> tuple[float, float] | None:
        """The (latitude, longitude) in degrees of its own town or of its organisation, or None if unknown."""
        if self._host:
            return self._host.map_position
        town = self.known_town
        return (town.latitude, town.longitude) if town else None

    @property
    def known_town(self) -> Town | None:
        """The town where the service is located, or None if it is not recognised."""
        source = self._host or self
        return find_town(source.postcode, source.city)

    @property
    def town(self) -> str:
        if self._host:
            return self._host.town
        return get_official_town_name(self.postcode, self.city)

    @property
    def postal_address(self) -> PostalAddress:
        """The address of the service, or of its organisation if it has none."""
        source = self._host or self
        return PostalAddress(source.street, source.postcode, self.town)

    @property
    def departments(self) -> set[str]:
        """The codes of the service's own department and of those where it makes home visits."""
        own = self._host.department_id if self._host else get_postcode_department(self.postcode)
        visited = areas.get_area_departments(self.towns_served)
        return {code for code in (own, *visited) if code}

    @property
    def area_display(self) -> str:
        return areas.format_area(self.towns_served)

    @property
    def telephone(self) -> str:
        """The service's public phone number, or else its organisation's switchboard."""
        if self.phone:
            return self.phone
        return self.organisation.phone if self.organisation else ""

    @property
    def has_professional_details(self) -> bool:
        return bool(self.referral or self.professional_phone or self.professional_email)

    @property
    def gives_chemotherapy(self) -> bool:
        return self.chemo_authorised_on is not None and self.chemo_authorised_on <= today()

    @classmethod
    def get_submission_errors(cls, values: dict[str, Any]) -> dict[str, str]:
        kind = SERVICE_KINDS_BY_CODE[values["kind"]]
        verbose_names = {
            field.name: field.verbose_name for field in (*cls._meta.fields, *cls._meta.many_to_many)
        }
        errors = {}
        for name in kind.required:
            if not values[name]:
                label = kind.fields.get(name) or verbose_names[name]
                errors[name] = f"Le champ « {label} » est obligatoire."
        is_private_practice = values["organisation"] is None
        postcode = values["postcode"]
        city = values["city"]
        has_own_address = is_private_practice or postcode or city
        if has_own_address and not (postcode and find_town(postcode, city)):
            errors["city"] = "Cette commune n’est pas reconnue avec ce code postal."
        if is_private_practice and not values["phone"]:
            errors["phone"] = "Indiquez un numéro de téléphone."
        if is_private_practice and not values["contact_email"]:
            errors["contact_email"] = (
                "L’adresse e-mail est obligatoire pour un professionnel de ville : elle lui permet de se "
                "retirer de l’annuaire."
            )
        if values["awaits_email_verification"]:
            errors["awaits_email_verification"] = (
                "La personne n’a pas encore ouvert le lien envoyé à son adresse."
            )
        return errors


class ContactLink(models.Model):
    """The access link with which a directory contact confirms and corrects services without an account."""

    address = models.EmailField("adresse e-mail", unique=True)
    sent_on = models.DateField("envoyé le", default=today)

    class Meta:
        verbose_name = "lien d’annuaire"
        verbose_name_plural = "liens d’annuaire"
        default_permissions = ()

    def __str__(self) -> str:
        return f"Lien du {self.sent_on:%d/%m/%Y}"


class CrisisDirectory(models.Model):
    """A directory that the page of a crisis links to while the crisis is ongoing."""

    crisis = models.ForeignKey(Crisis, models.CASCADE, related_name="directories", verbose_name="crise")
    kind = models.CharField("annuaire", max_length=30, choices=kind_choices)
    note = _optional_char_field("informations importantes", 300)

    class Meta:
        verbose_name = "annuaire de crise"
        verbose_name_plural = "annuaires de crise"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["crisis", "kind"], name="crisis_directory_once")]

    def __str__(self) -> str:
        return self.get_kind_display()

    @classmethod
    def open_now(cls) -> QuerySet[CrisisDirectory]:
        """Return the directories of the ongoing crisis."""
        return cls.objects.filter(crisis__state=Crisis.State.ON)
