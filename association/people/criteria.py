"""The fields by which people are listed. Those of a workplace come from the posts held on the day asked."""

from django.db.models import F, Q, QuerySet

from association.involvements.asking import Asking, Link
from association.involvements.qualifiers import Choices, DateRange, MergeableRecords, NormalisedText, Records
from association.organisations.criteria import build_department_qualifier, get_organisations
from association.organisations.models import OrganisationType
from association.people.experts import get_expert_profiles
from association.people.models import Affiliation, Person, PersonEmail, Profession, Specialty
from association.questions.criteria import (
    Field,
    Trait,
    build_phone_field,
    build_text_field,
    link_records,
    register,
)
from association.records.names import normalize_for_search
from cms.core.dated import active_on_q

HAS_PENDING_PROFILE = Q(public_profile__published=True) & ~Q(to_confirm="")
IN_USE = Q(in_use=True)
HAS_STAFF = Q(pk__in=Affiliation.objects.values("organisation")) | Q(
    pk__in=Affiliation.objects.values("organisation__parent")
)


def get_held_posts(asking: Asking) -> QuerySet[Affiliation]:
    return Affiliation.objects.filter(active_on_q(asking.day))


def link_employers(asking: Asking) -> list[Link]:
    """Link people to their workplace and to its legal entity, both as `employer`."""
    posts = get_held_posts(asking)
    at_sites = posts.filter(organisation__parent__isnull=False)
    return [
        Link(posts.annotate(employer=F("organisation")), "person"),
        Link(at_sites.annotate(employer=F("organisation__parent")), "person"),
    ]


def link_specialties(asking: Asking) -> list[Link]:
    return [Link(Person.specialties.through.objects.all(), "person")]


register(
    Person,
    Field(
        "la profession",
        Records("profession", "Profession", "profession", lambda _: Profession.objects.all(), IN_USE),
        lambda _: [Link(Person.professions.through.objects.all(), "person")],
    ),
    Field(
        "la spécialité",
        Records("specialty", "Spécialité", "specialty", lambda _: Specialty.objects.all(), IN_USE),
        link_specialties,
    ),
    Field(
        "la famille de spécialités",
        Choices("specialty_family", "Famille de spécialités", "specialty__family", Specialty.Family.choices),
        link_specialties,
    ),
    Field(
        "le département d’exercice",
        build_department_qualifier("Département d’exercice", "organisation__department"),
        lambda asking: [
            Link(get_held_posts(asking).filter(organisation__department__isnull=False), "person")
        ],
    ),
    Field(
        "l’organisation",
        MergeableRecords("organisation", "Organisation", "employer", get_organisations, HAS_STAFF),
        link_employers,
    ),
    Field(
        "le type d’organisation",
        Records(
            "organisation_type",
            "Type d’organisation",
            "organisation__type",
            lambda _: OrganisationType.objects.all(),
            IN_USE,
        ),
        lambda asking: [Link(get_held_posts(asking).filter(organisation__type__isnull=False), "person")],
    ),
    Field("le nom", NormalisedText("name", "Nom ou prénom", "search_text", normalize_for_search)),
    Field(
        "l’adresse e-mail",
        NormalisedText("email_address", "Adresse e-mail", "address", str.lower),
        lambda _: [Link(PersonEmail.objects.all(), "person")],
    ),
    build_phone_field(),
    Field(
        "la civilité", Choices("title", "Civilité", "title", Person.Title.choices), link_records(~Q(title=""))
    ),
    Field(
        "le genre", Choices("gender", "Genre", "gender", Person.Gender.choices), link_records(~Q(gender=""))
    ),
    Field("le n° RPPS", NormalisedText("rpps", "N° RPPS", "rpps", str.strip), link_records(Q(rpps__gt=""))),
    Trait(
        "palliative_care",
        "Soins palliatifs",
        "une compétence en soins palliatifs",
        link_records(Q(palliative_care=True)),
    ),
    Trait(
        "expert",
        "Compétences publiées sur le site",
        "des compétences publiées sur le site",
        lambda _: [Link(get_expert_profiles(), "person")],
    ),
    Trait("account", "Compte", "un compte", link_records(Q(user__isnull=False))),
    Trait("to_confirm", "Identité à confirmer", "une identité à confirmer", link_records(~Q(to_confirm=""))),
    Trait(
        "pending_profile",
        "Fiche publique en attente",
        "une fiche publique en attente de confirmation d’identité",
        link_records(HAS_PENDING_PROFILE),
    ),
    Field(
        "le motif de départ",
        Choices("departure", "Départ ou décès", "departure_reason", Person.DepartureReason.choices),
        lambda asking: [Link(Person.objects.filter(departed_on__lte=asking.day), "pk")],
    ),
    Field(
        "la date de confirmation de la fiche",
        DateRange("confirmed_on", "Fiche confirmée le", "profile_confirmed_on"),
        link_records(Q(profile_confirmed_on__isnull=False)),
    ),
    Field("la date de création de la fiche", DateRange("created_on", "Fiche créée le", "created_at")),
    build_text_field("la source", "source", "Source de la fiche", "source"),
)
