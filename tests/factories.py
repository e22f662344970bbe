"""Factories of the main records."""

from datetime import date, timedelta

import factory
from allauth.account.models import EmailAddress
from django.utils import timezone

from association.groups.models import GroupRole, StatusPeriod, WorkingGroup
from association.groups.services import meetings
from association.membership import models
from association.membership.representatives.services import representatives
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.organisations.services.contacts import add_contact
from association.people.models import Affiliation, Person, PersonEmail, User


class UserFactory(factory.django.DjangoModelFactory):
    class Meta:
        model = User
        skip_postgeneration_save = True

    email = factory.Sequence(lambda n: f"personne{n}@exemple.invalid")
    first_name = "Camille"
    last_name = factory.Sequence(lambda n: f"Martin {n}")
    password = factory.django.Password("un mot de passe de test")

    @factory.post_generation
    def verified(self, create, extracted, **kwargs):
        """Mark the e-mail address as verified, unless `verified=False`."""
        if create and extracted is not False:
            EmailAddress.objects.create(user=self, email=self.email, verified=True, primary=True)


class PersonFactory(factory.django.DjangoModelFactory):
    class Meta:
        model = Person

    first_name = "Dominique"
    last_name = factory.Sequence(lambda n: f"Lafont {n}")


def create_person(*, email=None, **fields):
    """Create a person, with a preferred e-mail address if one is given."""
    new_person = PersonFactory(**fields)
    if email:
        PersonEmail.objects.create(person=new_person, address=email, preferred=True)
    return new_person


def create_affiliation(person=None, organisation=None, start_on=date(2022, 1, 3), **fields):
    """Create an affiliation, starting in January 2022 by default."""
    return Affiliation.objects.create(
        person=person or PersonFactory(),
        organisation=organisation or OrganisationFactory(),
        start_on=start_on,
        **fields,
    )


def create_representative(person=None, organisation=None, kind="holder", start_on=date(2024, 4, 1), **fields):
    """Designate a representative of an organisation, from April 2024 by default."""
    return representatives.designate(
        person=person or PersonFactory(),
        organisation=organisation or OrganisationFactory(),
        kind=kind,
        start_on=start_on,
        **fields,
    )


class OrganisationFactory(factory.django.DjangoModelFactory):
    class Meta:
        model = Organisation
        skip_postgeneration_save = True

    name = factory.Sequence(lambda n: f"CENTRE HOSPITALIER D’ESSAI {n}")
    display_name = factory.Sequence(lambda n: f"Centre hospitalier d’essai {n}")
    kind = Organisation.Kind.LEGAL_ENTITY
    city = "Toulouse"
    postcode = "31000"

    @factory.post_generation
    def billing_email(self, create, email, **kwargs):
        if email:
            add_contact(organisation=self, role="billing", email=email)


class CollegeFactory(factory.django.DjangoModelFactory):
    class Meta:
        model = models.College

    name = factory.Sequence(lambda n: f"Collège d’essai {n}")
    short_name = factory.Sequence(lambda n: f"Collège {n}")
    slug = factory.Sequence(lambda n: f"college-{n}")


class FoundingTextFactory(factory.django.DjangoModelFactory):
    class Meta:
        model = models.FoundingText
        django_get_or_create = ("kind", "version")

    kind = models.FoundingText.Kind.FOUNDING_AGREEMENT
    version = "1"
    adopted_on = date(2018, 1, 1)


REQUIRED_TEXTS = ["founding_agreement", "network_charter"]


def create_founding_texts():
    """Return the two founding texts. Every member must sign them, unless the test has set other rules."""
    if not models.MembershipRules.objects.exists():
        require_founding_texts()
    return [FoundingTextFactory(kind=kind) for kind in REQUIRED_TEXTS]


def require_founding_texts():
    rules = models.MembershipRules.current()
    rules.required_texts = REQUIRED_TEXTS
    rules.save()
    return rules


def create_candidate(organisation=None, college=None, on=date(2024, 1, 10)):
    return memberships.apply_for_membership(
        organisation=organisation or OrganisationFactory(), college=college or CollegeFactory(), on=on
    )


def sign_founding_texts(membership, on=date(2024, 2, 1)):
    for text in create_founding_texts():
        membership = memberships.sign_text(
            membership=membership, text=text, signed_on=on, signatory="Dominique Petit", capacity="directrice"
        )
    return membership


def create_member(organisation=None, college=None, on=date(2024, 3, 15)):
    """Create a membership with both founding texts signed, admitted on the given date."""
    membership = sign_founding_texts(create_candidate(organisation, college, on), on)
    return memberships.admit(membership=membership, on=on, decision="CA du 15 mars 2024, n° 2024-03")


class WorkingGroupFactory(factory.django.DjangoModelFactory):
    class Meta:
        model = WorkingGroup

    name = factory.Sequence(lambda n: f"Groupe d’essai {n}")
    slug = factory.Sequence(lambda n: f"groupe-d-essai-{n}")
    kind = WorkingGroup.Kind.TRANSVERSAL


def create_working_group(*, since=date(2020, 1, 1), **fields):
    """Create a working group, active since January 2020 by default."""
    group = WorkingGroupFactory(**fields)
    StatusPeriod.objects.create(group=group, start_on=since)
    return group


def create_group_role(group=None, person=None, role="member", start_on=date(2022, 1, 3), **fields):
    """Create a role in a working group, starting in January 2022 by default."""
    return GroupRole.objects.create(
        group=group or create_working_group(),
        person=person or PersonFactory(),
        role=role,
        start_on=start_on,
        **fields,
    )


def create_group_meeting(group=None, *, in_days=10, **values):
    """Plan a two-hour group meeting, ten days from now by default."""
    starts_at = values.pop("starts_at", None) or timezone.now() + timedelta(days=in_days)
    return meetings.plan(
        **{
            "group": group or create_working_group(),
            "title": "Réunion d’essai",
            "starts_at": starts_at,
            "ends_at": starts_at + timedelta(hours=2),
            "mode": "mixed",
            "place": "Salle Garonne",
            "link": "https://visio.exemple.invalid/salle",
            "agenda": "Le référentiel\nLes délais",
        }
        | values
    )


def today():
    return timezone.localdate()


def now():
    return timezone.now()
