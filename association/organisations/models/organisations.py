"""The Organisation model (legal entities, their sites, informal bodies) and its contacts."""

from typing import Any

from django.contrib.contenttypes.fields import GenericRelation
from django.core.exceptions import ValidationError
from django.db import models
from django.urls import reverse
from modelcluster.fields import ParentalKey
from wagtail.models import Orderable

from association.custom_fields.models import CustomValuesModel
from association.organisations.contact_details import CONTACT_DETAILS, ContactDetail
from association.organisations.identifiers import clean_finess, clean_siret
from association.organisations.models.reference import Department, OrganisationType
from association.organisations.querysets import OrganisationQuerySet
from association.organisations.rules.places import clean_postcode
from association.organisations.rules.sectors import deduce_sector
from association.organisations.rules.suspensions import Suspension
from association.organisations.towns import find_town, get_official_town_name, get_postal_town_name
from association.records.names import normalize_for_search, slug_for
from cms.core.cleaners import MAX_URL_LENGTH, clean_phone, clean_rna
from cms.core.clusters import QuickClusterableModel
from cms.core.dated import today
from cms.core.fields import CleanedField
from cms.core.slugs import make_unique_slug


class Organisation(CustomValuesModel, QuickClusterableModel):
    """An organisation known to the network.

    `name` is stored as it was received. `display_name` is chosen by the network and shown to the public.
    """

    class Kind(models.TextChoices):
        LEGAL_ENTITY = "legal_entity", "Entité juridique"
        SITE = "site", "Site géographique"
        OTHER = "other", "Sans personnalité morale"

    class Sector(models.TextChoices):
        PUBLIC = "public", "Public"
        NON_PROFIT = "non_profit", "Privé d’intérêt collectif"
        PRIVATE = "private", "Privé"
        UNKNOWN = "unknown", "Non renseigné"

    class CancerStatus(models.TextChoices):
        AUTHORISED = "authorised", "Autorisé"
        ASSOCIATED = "associated", "Associé"
        NONE = "none", "Ni autorisé ni associé"
        UNKNOWN = "unknown", "Non renseigné"

    class ManualFieldGroup(models.TextChoices):
        """The groups of fields that staff can maintain by hand, which imports of published files skip."""

        NAME = "name", "Raison sociale"
        SIRET = "siret", "N° SIRET"
        SECTOR = "sector", "Secteur"
        CANCER_STATUS = "cancer_status", "Statut en cancérologie"
        ADDRESS = "address", "Adresse"
        POSITION = "position", "Position"
        CONTACT = "contact", "Téléphone, adresse e-mail et site"
        CLOSING = "closing", "Fermeture"

    #: The model fields that each ManualFieldGroup choice protects from imports.
    MANUAL_FIELDS_BY_GROUP = {
        ManualFieldGroup.NAME: ("name",),
        ManualFieldGroup.SIRET: ("siret",),
        ManualFieldGroup.SECTOR: ("sector",),
        ManualFieldGroup.CANCER_STATUS: ("cancer_status",),
        ManualFieldGroup.ADDRESS: ("street", "address_extra", "postcode", "city", "department"),
        ManualFieldGroup.POSITION: ("latitude", "longitude"),
        ManualFieldGroup.CONTACT: tuple(detail.name for detail in CONTACT_DETAILS),
        ManualFieldGroup.CLOSING: ("closed_on",),
    }

    kind = models.CharField("personnalité juridique", max_length=15, choices=Kind, default=Kind.LEGAL_ENTITY)
    type = models.ForeignKey(
        OrganisationType,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="organisations",
        verbose_name="type",
    )
    parent = models.ForeignKey(
        "self",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="sites",
        verbose_name="entité juridique",
        limit_choices_to={"kind": Kind.LEGAL_ENTITY},
        help_text="Pour un site : l’entité juridique dont il dépend.",
    )
    name = models.CharField("raison sociale", max_length=200, help_text="Nom officiel de l’organisation.")
    display_name = models.CharField(
        "nom affiché", max_length=200, blank=True, help_text="Nom affiché sur le site public."
    )
    short_name = models.CharField("sigle", max_length=40, blank=True)

    finess = CleanedField(
        "n° FINESS",
        cleaner=clean_finess,
        max_length=9,
        blank=True,
        null=True,
        unique=True,
        help_text="9 caractères.",
    )
    siret = CleanedField(
        "n° SIRET",
        cleaner=clean_siret,
        max_length=14,
        blank=True,
        null=True,
        unique=True,
        help_text="14 chiffres.",
    )
    rna = CleanedField(
        "n° RNA",
        cleaner=clean_rna,
        max_length=10,
        blank=True,
        null=True,
        unique=True,
        help_text="W suivi de 9 chiffres.",
    )

    sector = models.CharField("secteur", max_length=12, choices=Sector, default=Sector.UNKNOWN)
    cancer_status = models.CharField(
        "statut en cancérologie",
        max_length=12,
        choices=CancerStatus,
        default=CancerStatus.UNKNOWN,
        help_text="Usage interne : jamais affiché sur le site public.",
    )
    is_regional_referral_centre = models.BooleanField("pôle régional de recours", default=False)

    service_code = models.CharField(
        "code service Chorus Pro", max_length=100, blank=True, help_text="Repris sur chaque nouvelle facture."
    )
    order_number = models.CharField(
        "n° d’engagement de la cotisation",
        max_length=50,
        blank=True,
        help_text="Figure sur l’appel de cotisation d’une seule année, et sur aucune autre facture.",
    )
    order_year = models.PositiveSmallIntegerField(
        "année de ce n° d’engagement",
        null=True,
        blank=True,
        help_text="L’année de la cotisation. Par défaut, l’année en cours.",
    )
    requires_service_code = models.BooleanField("exige un code service", default=False)
    requires_order_number = models.BooleanField("exige un n° d’engagement", default=False)

    street = models.CharField("adresse", max_length=200, blank=True)
    address_extra = models.CharField("complément d’adresse", max_length=200, blank=True)
    postcode = CleanedField("code postal", cleaner=clean_postcode, max_length=5, blank=True)
    city = models.CharField("commune", max_length=100, blank=True)
    department = models.ForeignKey(
        Department,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="organisations",
        verbose_name="département",
    )
    latitude = models.DecimalField(
        "latitude", max_digits=8, decimal_places=5, null=True, blank=True, help_text="WGS84, degrés."
    )
    longitude = models.DecimalField(
        "longitude", max_digits=8, decimal_places=5, null=True, blank=True, help_text="WGS84, degrés."
    )
    phone = CleanedField("téléphone", cleaner=clean_phone, max_length=20, blank=True)
    email = models.EmailField("adresse e-mail", blank=True)
    website = models.URLField("site internet", max_length=MAX_URL_LENGTH, blank=True)

    closed_on = models.DateField("fermé le", null=True, blank=True)
    suspended_from = models.DateField(
        "activité suspendue à partir du",
        null=True,
        blank=True,
        help_text="Suspend ses RCP, ses offres de soins et ses sites associés. Sans effet sur l’adhésion. "
        "Chaque site géographique a ses propres dates.",
    )
    suspended_until = models.DateField(
        "reprise de l’activité le",
        null=True,
        blank=True,
        help_text="Laissez vide si la date n’est pas connue.",
    )
    source = models.CharField("source", max_length=200, blank=True)
    source_date = models.DateField("date de la source", null=True, blank=True)
    notes = models.TextField("notes internes", blank=True)

    manual_fields = models.JSONField(
        "champs protégés",
        default=list,
        blank=True,
        help_text="Les imports de fichiers publiés (FINESS) ne modifient pas ces champs.",
    )

    slug = models.SlugField("adresse web de la fiche", max_length=220, unique=True, editable=False)
    search_text = models.TextField(editable=False, default="")
    created_at = models.DateTimeField("créée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    objects = OrganisationQuerySet.as_manager()

    class Meta:
        verbose_name = "organisation"
        verbose_name_plural = "organisations"
        ordering = ["search_text", "id"]  # search_text has no accents or capitals to affect the order.
        permissions = [("close_organisation", "Peut saisir la fermeture ou la suspension d’une organisation")]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(kind="site") | models.Q(parent__isnull=True),
                name="organisation_parent_only_for_sites",
                violation_error_message="Seul un site peut dépendre d’une entité juridique.",
            ),
            models.CheckConstraint(
                condition=~models.Q(parent=models.F("id")),
                name="organisation_not_its_own_parent",
                violation_error_message="Une organisation ne peut pas dépendre d’elle-même.",
            ),
            models.CheckConstraint(
                condition=models.Q(latitude__isnull=True, longitude__isnull=True)
                # A comparison with NULL is unknown, which a constraint lets through.
                | models.Q(latitude__isnull=False, longitude__isnull=False)
                & models.Q(latitude__range=(-90, 90), longitude__range=(-180, 180)),
                name="organisation_position_whole_and_in_range",
                violation_error_message="Indiquez à la fois la latitude et la longitude, en degrés.",
            ),
            models.CheckConstraint(
                condition=models.Q(suspended_until__isnull=True)
                | models.Q(suspended_from__isnull=False, suspended_until__gt=models.F("suspended_from")),
                name="organisation_resumes_after_suspension",
                violation_error_message="La date de reprise doit suivre le début de la suspension.",
            ),
        ]
        indexes = [models.Index(fields=["department", "kind"])]

    def __str__(self) -> str:
        return self.display_name or self.name

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.prepare_for_save()
        if not self.pk:
            self.slug = make_unique_slug(type(self), self.slug)
        super().save(*args, **kwargs)

    def prepare_for_save(self) -> None:
        """Fill in the derived fields. Bulk writes, which bypass save(), must call this too."""
        if not self.display_name:
            self.display_name = self.name
        if self.sector == self.Sector.UNKNOWN:
            self.sector = deduce_sector(self.siret, self.type.code if self.type else "")
        self.search_text = normalize_for_search(
            " ".join([self.display_name, self.name, self.short_name, self.city, self.finess or ""])
        )
        if not self.slug:
            self.slug = self.build_slug()
        if not self.order_number:
            self.order_year = None
        elif self.order_year is None:
            self.order_year = today().year

    def build_slug(self) -> str:
        """Return a readable slug that includes the FINESS, SIRET or RNA number, which is never reassigned."""
        return slug_for(self.display_name or self.name, self.finess or self.siret or self.rna)

    @property
    def reference(self) -> str:
        """The stable identifier used in the network's spreadsheets: "O" and the primary key, as in O00012."""
        return f"O{self.pk:05d}" if self.pk else ""

    @property
    def is_closed(self) -> bool:
        return self.closed_on is not None and self.closed_on <= today()

    @property
    def suspension(self) -> Suspension | None:
        """The recorded suspension of its activity, whether past, current or upcoming."""
        if self.suspended_from is None:
            return None
        return Suspension(self.suspended_from, self.suspended_until, f"{self} : activité suspendue.")

    @property
    def announced_suspensions(self) -> list[Suspension]:
        """Its current or upcoming suspension, as a list because directory entries use the same interface."""
        return [self.suspension] if self.suspension and not self.suspension.is_over(today()) else []

    @property
    def is_suspended(self) -> bool:
        return self.suspension is not None and self.suspension.covers(today())

    @property
    def is_site_without_parent(self) -> bool:
        return self.kind == self.Kind.SITE and self.parent_id is None

    @property
    def has_position(self) -> bool:
        return self.latitude is not None and self.longitude is not None

    @property
    def map_position(self) -> tuple[float, float] | None:
        """Its (latitude, longitude) in degrees, falling back to the centre of its town, then to None."""
        if self.latitude is not None and self.longitude is not None:
            return float(self.latitude), float(self.longitude)
        town = find_town(self.postcode, self.city, self.department_id)
        return (town.latitude, town.longitude) if town else None

    @property
    def town(self) -> str:
        """The name of its town in the official spelling, for public display."""
        return get_official_town_name(self.postcode, self.city, self.department_id)

    @property
    def address_lines(self) -> list[str]:
        """The postal address, without empty lines."""
        town = get_postal_town_name(self.postcode, self.city, self.department_id)
        last_line = f"{self.postcode} {town}".strip()
        return [line for line in (self.street, self.address_extra, last_line) if line]

    @property
    def billing_lines(self) -> list[str]:
        """Its name and postal address, as printed on dues notices, receipts and invoices."""
        return [str(self), *self.address_lines]

    @property
    def billing_email(self) -> str:
        """The e-mail address of its first billing contact, or "". Lists must prefetch `contacts`."""
        for contact in self.contacts.all():
            if contact.role == OrganisationContact.Role.BILLING:
                return contact.email
        return ""

    def get_order_number(self, year: int) -> str:
        """Return the order number that the organisation gave for the dues of a year, or ""."""
        return self.order_number if self.order_year == year else ""

    def describe_manual_fields(self) -> str:
        """Return the labels of the field groups maintained by hand, such as « Adresse, Position »."""
        return ", ".join(group.label for group in self.ManualFieldGroup if group.value in self.manual_fields)

    @property
    def contact_details(self) -> list[tuple[ContactDetail, str]]:
        """Each type of contact detail with its value, including empty values."""
        return [(detail, getattr(self, detail.name)) for detail in CONTACT_DETAILS]

    def get_backoffice_url(self) -> str:
        return reverse("organisation:inspect", args=[self.pk])


class OrganisationContact(Orderable):
    """A person or a department to contact in an organisation. It has no account, and never votes or signs.

    A contact that has a role is written to, and opens the organisation's page by a personal link. One that
    has none is a desk, such as a switchboard.
    """

    class Role(models.TextChoices):
        CORRESPONDENT = "correspondent", "Correspondant"
        BILLING = "billing", "Facturation"
        TRAINING = "training", "Formation"

    organisation = ParentalKey(Organisation, on_delete=models.CASCADE, related_name="contacts")
    role = models.CharField(
        "rôle",
        max_length=15,
        choices=Role,
        blank=True,
        help_text="Correspondant (secrétariat de direction) : en copie de ce que reçoit le représentant. "
        "Facturation : reçoit les factures. Formation : voit les formations suivies.",
    )
    name = models.CharField("prénom et nom", max_length=120, blank=True)
    label = models.CharField("service ou fonction", max_length=120, blank=True)
    phone = CleanedField("téléphone", cleaner=clean_phone, max_length=20, blank=True)
    email = models.EmailField("adresse e-mail", blank=True)
    public = models.BooleanField("affiché sur le site public", default=False)

    class Meta(Orderable.Meta):
        verbose_name = "contact"
        verbose_name_plural = "contacts"
        constraints = [
            models.CheckConstraint(
                condition=models.Q(role="") | ~models.Q(email=""), name="contact_with_role_has_email"
            )
        ]

    def __str__(self) -> str:
        return ", ".join(filter(None, [self.name, self.label])) or self.get_role_display()

    def clean(self) -> None:
        self.email = self.email.lower()
        if self.role and not self.email:
            raise ValidationError({"email": "Indiquez l’adresse e-mail de ce contact."})
        if not str(self):
            raise ValidationError({"label": "Indiquez un rôle, un nom ou un service."})
