"""Accessibility of every Mon espace page, for an empty and a full profile, on mobile and desktop."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from association.people.models import Profession, Specialty
from association.people.services.consents import record_consent
from association.people.services.declarations import declare_interests, log_declaration_access
from association.people.services.email_verification import add_own_email
from association.people.services.public_profiles import VISIBILITY_FIELDS, set_public_profile
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person, today
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

WORDS = "Anesthésiologie-réanimation-et-médecine-périopératoire-de-l’établissement"
LONG = f"{WORDS}{WORDS}"[:80]
#: These pages say something else when there is nothing to list.
LISTS = ("espace_home", "espace_profile", "espace_consents", "espace_declarations", "espace_public_profile")
FORMS = ("espace_profile_edit", "espace_email_add", "espace_declare")


def newcomer():
    """Create a newly linked person who has only a name."""
    return create_person(first_name="Anne", last_name="Martin", user=UserFactory())


def veteran():
    """Create a person with every kind of data and names of the maximum length."""
    professional = create_person(
        first_name=LONG, last_name=LONG, title="pr", phone="05 61 00 00 00", palliative_care=True,
        email=f"{'x' * 60}@{'y' * 50}.invalid", user=UserFactory(),
    )  # fmt: skip
    professional.professions.set(Profession.objects.all()[:6])
    professional.specialties.set(Specialty.objects.all()[:12])
    add_own_email(person=professional, address=f"{'z' * 60}@exemple.invalid", user=professional.user)
    hospital = OrganisationFactory(display_name=f"Centre hospitalier {LONG}"[:190])
    create_affiliation(professional, hospital, function=LONG, service=LONG, main=True)
    create_affiliation(professional, function="Interne", end_on=date(2024, 1, 1))
    create_affiliation(professional, function="Vacataire", end_on=today() + timedelta(days=30))
    link = {
        "company": LONG,
        "nature": "trial",
        "subject": LONG,
        "start_on": date(2025, 1, 1),
        "amount_band": "none",
    }
    for days_ago in (500, 350):
        declaration = declare_interests(
            person=professional, nothing_to_declare=False, links=[link] * 3, source="paper",
            on=today() - timedelta(days=days_ago),
        )  # fmt: skip
    log_declaration_access(declaration=declaration, reader=UserFactory(first_name=LONG), reason=LONG)
    for purpose, given in (("newsletters", True), ("surveys", False)):
        record_consent(person=professional, purpose=purpose, given=given, source="paper")
    set_public_profile(
        person=professional,
        published=True,
        user=professional.user,
        presentation=f"{LONG}\n\n{LONG}",
        **dict.fromkeys(VISIBILITY_FIELDS, True),
    )
    return professional


def screen_urls(known):
    yield from map(reverse, LISTS + FORMS)
    yield reverse("espace_organisation_find") + "?q=centre"
    yield reverse("espace_email_prove", args=["jeton"])
    current_affiliation = known.affiliations.get(main=True)
    yield reverse("espace_affiliation_end", args=[current_affiliation.pk])
    yield reverse("espace_affiliation_begin", args=[current_affiliation.organisation_id])
    yield reverse("espace_declaration", args=[known.declarations.first().pk])
    yield reverse("public_profile", args=[known.public_profile.slug])


@pytest.mark.parametrize("persona", [newcomer, veteran])
def test_every_page_is_accessible_and_fits_the_screen(
    open_page_as_user, find_defects_at_both_widths, persona
):
    make_site()
    professional = persona()
    page = open_page_as_user(professional.user)
    problems = []
    for url in screen_urls(professional) if persona is veteran else map(reverse, LISTS):
        page.goto(url)
        problems += find_defects_at_both_widths(page, fits=True)
    assert problems == []
