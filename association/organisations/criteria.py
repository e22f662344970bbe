"""The fields by which organisations are listed."""

from django.db.models import Q, QuerySet, TextChoices, Value
from django.db.models.functions import Concat

from association.involvements.asking import Asking, Link
from association.involvements.qualifiers import (
    Case,
    Cases,
    Choices,
    DateRange,
    MergeableRecords,
    Records,
    Text,
)
from association.organisations.models import Department, Organisation, OrganisationType, TerritorySettings
from association.questions.criteria import (
    Field,
    Trait,
    build_phone_field,
    build_text_field,
    link_records,
    register,
)
from cms.core.dated import active_on_q, ends_after_q

UNKNOWN = "unknown"


def get_organisations(asking: Asking) -> QuerySet[Organisation]:
    return Organisation.objects.only("name", "display_name")


def build_department_qualifier(label: str, path: str) -> Records:
    """Return the qualifier `department`, which offers the departments that have an organisation."""
    is_used = Q(pk__in=Organisation.objects.values("department"))
    return Records("department", label, path, lambda _: Department.objects.all(), is_used)


def build_known_field(noun: str, name: str, label: str, choices: type[TextChoices]) -> Field:
    """Return a field whose stored choice « Non renseigné » is asked as the lack of a value."""
    known = [choice for choice in choices.choices if choice[0] != UNKNOWN]
    return Field(noun, Choices(name, label, name, known), link_records(~Q((name, UNKNOWN))))


def link_named(asking: Asking) -> list[Link]:
    names = Concat("display_name", Value(" "), "name", Value(" "), "short_name")
    return [Link(Organisation.objects.annotate(names=names), "pk")]


def link_positioned(asking: Asking) -> list[Link]:
    return [Link(Organisation.objects.exclude(pk__in=Organisation.objects.without_map_position()), "pk")]


def link_regional(asking: Asking) -> list[Link]:
    """Until the network names its region, every organisation is in it."""
    region = TerritorySettings.objects.values_list("region", flat=True).first()
    return [Link(Organisation.objects.filter(Q(department__region=region) if region else Q()), "pk")]


STATES = {
    "open": Case("Ouverte", lambda asking: ends_after_q(asking.day, "closed_on")),
    "suspended": Case(
        "Activité suspendue", lambda asking: active_on_q(asking.day, "suspended_from", "suspended_until")
    ),
    "closed": Case("Fermée", lambda asking: Q(closed_on__lte=asking.day)),
}

register(
    Organisation,
    Field(
        "le département",
        build_department_qualifier("Département", "department"),
        link_records(Q(department__isnull=False)),
    ),
    Field(
        "le type",
        Records("type", "Type", "type", lambda _: OrganisationType.objects.all(), Q(in_use=True)),
        link_records(Q(type__isnull=False)),
    ),
    Field(
        "la famille",
        Choices("type_family", "Famille d’organisations", "type__family", OrganisationType.Family.choices),
        link_records(Q(type__isnull=False)),
    ),
    build_known_field("le secteur", "sector", "Secteur", Organisation.Sector),
    Trait(
        "authorised",
        "Établissement autorisé ou associé",
        "un statut d’établissement autorisé ou associé",
        lambda asking: [Link(Organisation.objects.authorised(asking.day), "pk")],
    ),
    build_known_field(
        "le statut en cancérologie", "cancer_status", "Statut en cancérologie", Organisation.CancerStatus
    ),
    Trait(
        "referral_centre",
        "Pôle régional de recours",
        "un statut de pôle régional de recours",
        link_records(Q(is_regional_referral_centre=True)),
    ),
    Field("le nom", Text("name", "Nom ou sigle", "names"), link_named),
    build_text_field("la commune", "town", "Commune", "city"),
    Trait("in_region", "Dans la région du réseau", "une adresse dans la région du réseau", link_regional),
    build_text_field("le code postal", "postcode", "Code postal", "postcode"),
    Field("la situation", Cases("state", "Ouverte ou fermée", STATES)),
    Field(
        "la personnalité juridique",
        Choices("kind", "Personnalité juridique", "kind", Organisation.Kind.choices),
    ),
    Field(
        "l’entité juridique",
        MergeableRecords(
            "legal_entity",
            "Entité juridique",
            "parent",
            get_organisations,
            Q(pk__in=Organisation.objects.values("parent")),
        ),
        link_records(Q(parent__isnull=False)),
    ),
    build_text_field("l’adresse e-mail", "email_address", "Adresse e-mail", "email"),
    build_phone_field(),
    build_text_field("le site internet", "website", "Site internet", "website"),
    build_text_field("le n° FINESS", "finess", "N° FINESS", "finess"),
    build_text_field("le n° SIRET", "siret", "N° SIRET", "siret"),
    Trait("map_position", "Position sur la carte", "une position sur la carte", link_positioned),
    Field("la date de création de la fiche", DateRange("created_on", "Fiche créée le", "created_at")),
    build_text_field("la source", "source", "Source de la fiche", "source"),
)
