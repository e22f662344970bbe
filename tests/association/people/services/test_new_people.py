"""A person is created with what is known of them."""

from association.people.models import Profession
from association.people.services.new_people import create_person
from cms.core.french import UNKNOWN_DATE
from tests.effects import record_effects
from tests.factories import OrganisationFactory


def test_person_is_created_with_profession_address_and_workplace():
    nurse = Profession.objects.get(code="60")
    hospital = OrganisationFactory()

    with record_effects() as effects:
        person = create_person(
            last_name="Petit", profession=nurse, email="n@chu.invalid", organisation=hospital
        )

    assert (person.professions.get(), person.preferred_email) == (nurse, "n@chu.invalid")
    assert list(person.affiliations.values_list("organisation", "start_on")) == [(hospital.pk, UNKNOWN_DATE)]
    assert effects.actions == ["wagtail.create", "people.add_email", "people.begin_affiliation"]
    assert effects.emails == []
