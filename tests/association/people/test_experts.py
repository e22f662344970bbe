"""Tests that the skills register lists only people who published their specialty."""

from association.people.backoffice.person_page import describe_published_skills
from association.people.models import Person, Specialty
from association.people.services.public_profiles import set_public_profile
from association.questions.question import Condition
from tests import factories
from tests.association.questions.helpers import ask


def test_specialty_lists_only_people_who_published_it(site, client):
    for name, published, shows in (
        ("Visible", True, True),
        ("Réservée", True, False),
        ("Retirée", False, True),
    ):
        doctor = factories.create_person(last_name=name)
        doctor.specialties.add(Specialty.objects.get(code="SM36"))
        set_public_profile(person=doctor, user=None, published=published, show_specialties=shows)
        assert describe_published_skills(doctor).startswith("Oui" if published and shows else "Non")
    set_public_profile(person=factories.create_person(), user=None, published=True, show_specialties=True)
    assert "Visible" not in client.get("/personnes/").text
    page = client.get("/personnes/?specialite=SM36").text
    assert [name in page for name in ("Visible", "Réservée", "Retirée")] == [True, False, False]
    listed = ask(Person, factories.UserFactory(), Condition("expert"))
    assert [person.last_name for person in listed] == ["Visible"]
