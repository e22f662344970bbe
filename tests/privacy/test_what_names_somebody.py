"""What an erasure takes for the name, or the address, of a person."""

import pytest

from association.people.models import PersonEmail
from association.privacy.services.subjects import subject_of
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from tests import factories

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("<p>Éva <b>D’Arc</b></p>", "<p>[effacé]<b></b></p>"),
        ('<p><a href="/x">Éva</a>&nbsp;D&#x27;Arc</p>', '<p><a href="/x">[effacé]</a></p>'),
    ],
)
def test_a_name_is_found_across_the_marks_of_rich_text_which_stay_whole(text, left):
    assert Mentions(Subject(names=(("Éva", "D’Arc"),))).blanked(text) == left


def test_a_hospital_s_address_that_a_member_gave_for_somebody_is_not_erased_with_them():
    hospital = factories.OrganisationFactory(email="accueil@chu.invalid")
    invented = factories.person()
    PersonEmail.objects.create(person=invented, address=hospital.email, source=PersonEmail.FROM_TRAINING)
    assert subject_of(person=invented).emails == ()
