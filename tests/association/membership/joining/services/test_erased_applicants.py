"""An application goes on after the people that it names have been erased."""

import pytest

from association.membership.joining.rules.applications import ERASED_CONTACT_EMAIL
from association.membership.joining.services import admissions, applications, signing
from association.membership.joining.services.applicant_representatives import designate_from_application
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.privacy.mentions import REDACTED_PLACEHOLDER
from tests.association.membership.rows import create_application, create_membership, reload
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory

pytestmark = pytest.mark.django_db


def test_erased_contact_is_neither_asked_for_a_correction_nor_told_of_a_refusal():
    application = create_application(contact_email=ERASED_CONTACT_EMAIL)
    user = UserFactory()
    with pytest.raises(BusinessRuleError, match="a été effacé"):
        applications.ask_correction(application=application, answer="Le SIRET manque.", user=user)
    with record_effects() as effects:
        applications.refuse(application=application, answer="Hors de la région.", user=user)
    assert (reload(application).state, effects.emails) == ("refused", [])


def test_organisation_is_written_to_instead_of_its_erased_contact():
    candidate = create_membership("candidate", email="accueil@ch.invalid")
    create_application("accepted", membership=candidate, contact_email=ERASED_CONTACT_EMAIL)
    assert signing.get_signing_recipient(candidate).address == "accueil@ch.invalid"
    with record_effects() as effects:
        admissions.refuse(membership=candidate, on=today(), reason="Hors de la région.")
    assert effects.emails == []


def test_erased_holder_does_not_become_a_person():
    application = create_application(
        holder_first_name="", holder_last_name=REDACTED_PLACEHOLDER, holder_email=ERASED_CONTACT_EMAIL
    )
    organisation = OrganisationFactory()
    designate_from_application(application, organisation)
    assert not Person.objects.exists()
    assert not organisation.representatives.exists()
