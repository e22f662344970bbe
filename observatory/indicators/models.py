"""Indicators, their definitions, their values and their targets."""

from datetime import date
from typing import Any, Self

from django.core.validators import MaxValueValidator, MinValueValidator, RegexValidator
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.groups.models import GroupMeeting
from association.organisations.models import Organisation, Partnership, TumourSite
from care.entries.models.contacts import CENTRE_TYPE_CODE
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from observatory.indicators.rules import Unit, Value

YEAR_VALIDATORS = [MinValueValidator(2000), MaxValueValidator(2100)]


def year_field(name: str = "année", **options: Any) -> models.PositiveSmallIntegerField:
    return models.PositiveSmallIntegerField(name, validators=YEAR_VALIDATORS, **options)


def amount_field(name: str, **options: Any) -> models.DecimalField[Any, Any]:
    return models.DecimalField(
        name, max_digits=14, decimal_places=2, validators=[MinValueValidator(0)], **options
    )


def adoption_meeting_field(name: str) -> models.ForeignKey[GroupMeeting | None, GroupMeeting | None]:
    """Return an optional foreign key to a working group's meeting that was held."""
    return models.ForeignKey(
        GroupMeeting, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name=name,
        limit_choices_to={"state": "held"},
    )  # fmt: skip


class Topic(models.TextChoices):
    """The standard chapters of the activity report, in the order in which a first report has them."""

    FOREWORD = "mot", "Mot de la présidence"
    NETWORK = "reseau", "Le réseau et ses membres"
    BODIES = "instances", "Les instances"
    TEAM = "equipe", "L’équipe et les partenaires"
    GROUPS = "groupes", "Les groupes de travail"
    ORGANISATION = "organisation", "Axe 1 : organisation des soins"
    SHARED_RECORD = "dcc", "Le dossier communicant de cancérologie"
    DIRECTORIES = "annuaires", "Les annuaires régionaux"
    QUALITY = "qualite", "Axe 2 : qualité et référentiels"
    EXPERTISE = "expertise", "Axe 3 : expertise et projets"
    TRIALS = "essais", "Les essais cliniques"
    INFORMATION = "information", "Axe 4 : information et formation"
    INDEPENDENCE = "independance", "Indépendance"
    EVALUATION = "evaluation", "Auto-évaluation"
    FINANCES = "finances", "Bilan financier et comptes"
    OUTLOOK = "perspectives", "Perspectives"


class Indicator(models.Model):
    class Domain(models.TextChoices):
        """The domains in which a network is evaluated (circular DHOS/CNAMTS/INCA/2007/357)."""

        WORKING = "fonctionnement", "Organisation et fonctionnement"
        PARTICIPATION = "participation", "Participation des acteurs"
        PRACTICE = "pratiques", "Impact sur les pratiques"

    class Respondents(models.TextChoices):
        CENTRES = "3c", "Aux 3C"
        FACILITIES = "etablissements", "Aux établissements autorisés"

    code = models.CharField(
        "code", max_length=40, unique=True,
        validators=[RegexValidator(r"\A[a-z0-9_]+(\.[a-z0-9_]+)?\Z",
        "Minuscules, chiffres et un point au plus.")],
        help_text="Exemple : « rcp.dossiers ». Ce code est utilisé dans les textes du rapport et ne pourra "
        "plus être modifié.",
    )  # fmt: skip
    label = models.CharField("nom", max_length=160)
    unit = models.CharField("unité", max_length=12, choices=Unit, default=Unit.COUNT)
    topic = models.CharField("chapitre du rapport", max_length=15, choices=Topic, default=Topic.EVALUATION)
    domain = models.CharField("domaine d’évaluation", max_length=15, choices=Domain, default=Domain.PRACTICE)
    requested_from = models.CharField("demandé chaque année", max_length=15, choices=Respondents, blank=True)
    lower_is_better = models.BooleanField("une valeur basse est préférable", default=False)
    counts_patients = models.BooleanField(
        "porte sur des patients",
        default=False,
        help_text="Les valeurs inférieures à 5 ne sont jamais publiées.",
    )
    headline = models.BooleanField("parmi les chiffres clés de l’année", default=False)
    in_grid = models.BooleanField(
        "retenu pour l’export",
        default=False,
        help_text="Si aucun indicateur n’est retenu, le tableau de bord les exporte tous.",
    )
    public = models.BooleanField(
        "publié", default=True, help_text="Décochez pour l’exclure du rapport et du tableau de bord publiés."
    )
    in_use = models.BooleanField("suivi", default=True)
    #: What the curves draw, kept by `store_yearly_values()`: for each year, the value as it is published and
    #: whether it can be compared with that of the year before.
    yearly_values = models.JSONField("valeurs par année", default=dict, editable=False)

    class Meta:
        verbose_name = "indicateur"
        verbose_name_plural = "indicateurs"
        ordering = ["pk"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.label

    def get_definition(self, year: int) -> Definition | None:
        """Return the definition in force in a year, or else the earliest one, or None if there is none."""
        definitions = list(self.definitions.all())
        for definition in reversed(definitions):
            if definition.from_year <= year:
                return definition
        return definitions[0] if definitions else None

    def has_series_break_in(self, year: int) -> bool:
        """Return whether a new definition prevents comparing a year with the previous one."""
        definition = self.get_definition(year)
        previous = self.get_definition(year - 1)
        return definition is not None and definition != previous and not definition.comparable

    def get_backoffice_url(self) -> str:
        return reverse("indicator:inspect", args=[self.pk])


def get_expected_organisations(kind: str, on: date | None = None) -> models.QuerySet[Organisation]:
    """Return the open organisations that an Indicator.Respondents value designates, by default today."""
    organisations = Organisation.objects.open(on)
    if kind == Indicator.Respondents.CENTRES:
        return organisations.filter(type__code=CENTRE_TYPE_CODE)
    return organisations.authorised(on).exclude(type__code=CENTRE_TYPE_CODE)


class Definition(models.Model):
    """A version of an indicator's definition. It is never edited: a later version supersedes it."""

    indicator = models.ForeignKey(
        Indicator, models.CASCADE, related_name="definitions", verbose_name="indicateur"
    )
    version = models.PositiveSmallIntegerField("version")
    from_year = year_field("à partir de l’année")
    numerator = models.CharField("élément compté (numérateur)", max_length=300)
    denominator = models.CharField("dénominateur", max_length=300, blank=True)
    details = models.TextField("critères d’inclusion et d’exclusion", max_length=1000, blank=True)
    source = models.CharField("source", max_length=200)
    partnership = models.ForeignKey(
        Partnership,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="accord avec cette source",
    )
    adoption_meeting = adoption_meeting_field("adoptée à la réunion")
    adopted_by = models.CharField(
        "ou adoptée par", max_length=120, blank=True, help_text="Une instance, l’INCa…"
    )
    comparable = models.BooleanField("comparable aux années précédentes", default=False)

    class Meta:
        verbose_name = "définition d’indicateur"
        verbose_name_plural = "définitions d’indicateurs"
        ordering = ["from_year", "version"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["indicator", "version"], name="definition_numbered_once")
        ]

    def __str__(self) -> str:
        return (
            f"Rapport entre « {self.numerator} » et « {self.denominator} »"
            if self.denominator
            else self.numerator
        )


class ValueQuerySet(models.QuerySet):
    def current(self) -> Self:
        """Return the current rows, which no later row corrects."""
        return self.filter(correction=None)


class IndicatorValue(models.Model):
    """A recorded value of an indicator. It is never edited: a correction is a new row that points to it."""

    class Status(models.TextChoices):
        KNOWN = "connu", "Définitif"
        PROVISIONAL = "provisoire", "Provisoire ou estimé"
        NOT_CONCERNED = "non-concerne", "Non concerné"
        UNAVAILABLE = "non-disponible", "Non disponible"
        WITHDRAWN = "retire", "Retiré"

    class Quarter(models.IntegerChoices):
        YEAR = 0, "Toute l’année"
        FIRST = 1, "1er trimestre"
        SECOND = 2, "2e trimestre"
        THIRD = 3, "3e trimestre"
        FOURTH = 4, "4e trimestre"

    indicator = models.ForeignKey(Indicator, models.PROTECT, related_name="values", verbose_name="indicateur")
    #: None means the whole region.
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="structure"
    )
    year = year_field()
    quarter = models.PositiveSmallIntegerField("période", choices=Quarter, default=Quarter.YEAR)
    status = models.CharField("statut", max_length=15, choices=Status, default=Status.KNOWN)
    numerator = amount_field("numérateur", null=True)
    denominator = amount_field("dénominateur", null=True)
    source = models.CharField("source", max_length=200)
    comment = models.CharField("commentaire", max_length=500, blank=True)
    corrects = models.OneToOneField("self", models.PROTECT, null=True, related_name="correction")
    recorded_at = models.DateTimeField("enregistré le", auto_now_add=True)
    recorded_by = account_field("enregistré par")

    objects = ValueQuerySet.as_manager()

    class Meta:
        verbose_name = "valeur d’indicateur"
        verbose_name_plural = "valeurs d’indicateurs"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(status__in=("connu", "provisoire"), numerator__isnull=False)
                | (~Q(status__in=("connu", "provisoire")) & Q(numerator=None)),
                name="value_or_its_reason",
            )
        ]

    def __str__(self) -> str:
        return f"{self.indicator}, {self.year}"

    @property
    def value(self) -> Value | None:
        return None if self.numerator is None else Value(self.numerator, self.denominator)


class Target(models.Model):
    """A yearly target, which the ARS and the INCa validate (circular DHOS/CNAMTS/INCA/2007/357)."""

    indicator = models.ForeignKey(
        Indicator, models.CASCADE, related_name="targets", verbose_name="indicateur"
    )
    year = year_field()
    number = amount_field("cible")
    adoption_meeting = adoption_meeting_field("adoptée à la réunion")
    ars_on = models.DateField(
        "validée par l’ARS le", null=True, blank=True, validators=[validate_plausible_date]
    )
    inca_on = models.DateField(
        "validée par l’INCa le", null=True, blank=True, validators=[validate_plausible_date]
    )

    class Meta:
        verbose_name = "cible"
        verbose_name_plural = "cibles"
        ordering = ["-year"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["indicator", "year"], name="target_one_a_year")]

    def __str__(self) -> str:
        return f"{self.indicator}, {self.year}"

    @property
    def validations(self) -> str:
        """The authorities that validated the target, such as « ARS et INCa »."""
        return " et ".join(name for name, day in (("ARS", self.ars_on), ("INCa", self.inca_on)) if day)


class OpenTrialCount(models.Model):
    """How many trials were open for a tumour site at the end of a year. Trials keep no history."""

    year = year_field()
    site = models.ForeignKey(TumourSite, models.CASCADE, related_name="+", verbose_name="localisation")
    count = models.PositiveIntegerField("essais ouverts")

    class Meta:
        verbose_name = "nombre d’essais ouverts en fin d’année"
        verbose_name_plural = "nombres d’essais ouverts en fin d’année"
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["year", "site"], name="open_trials_once_a_year")]

    def __str__(self) -> str:
        return f"{self.site}, {self.year}"
