"""Tests of the fictitious people in the demo data."""

from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import (
    Affiliation,
    Consent,
    InterestDeclaration,
    InterestLink,
    Person,
    PersonEmail,
    PublicProfile,
)
from association.people.rules.rpps import clean_rpps
from demo.association.people.declarations import COMPANIES
from demo.association.people.identities import TEST_NUMBERS
from demo.association.people.people import SOURCE
from demo.size import by_size
from demo.training.catalogue_texts import FICTIVA
from tests.demo.base import DemoTestCase, FullSizeTestCase
from tests.demo.test_demo import FICTION


class TestPeople(DemoTestCase):
    def test_about_five_hundred_people_are_all_marked_fictitious(self):
        assert Person.objects.count() == by_size(small=531, full=561)
        assert not Person.objects.exclude(source=SOURCE).exists()

    def test_emails_phones_and_rpps_numbers_are_fictitious(self):
        assert not PersonEmail.objects.exclude(address__endswith=".invalid").exists()
        numbers = list(Person.objects.exclude(rpps=None).values_list("rpps", flat=True))
        assert len(numbers) > 200
        assert all(clean_rpps(number).startswith(str(TEST_NUMBERS)[:5]) for number in numbers)
        phones = Person.objects.exclude(phone="").values_list("phone", flat=True)
        assert [phone for phone in phones if not FICTION.fullmatch(phone)] == []

    def test_everybody_works_somewhere(self):
        assert not Person.objects.exclude(affiliations__in=Affiliation.objects.active()).exists()

    def test_every_member_is_represented(self):
        represented = Representative.objects.active().filter(kind="holder").values("organisation")
        assert not Organisation.objects.members().exclude(pk__in=represented).exists()

    def test_people_have_interest_declarations_and_consents(self):
        assert 250 < InterestDeclaration.objects.count() < 350
        companies = set(InterestLink.objects.values_list("company", flat=True))
        assert companies <= {*COMPANIES, FICTIVA}
        assert Consent.objects.filter(given=True).exists()
        assert Consent.objects.filter(given=False).exists()

    def test_some_people_have_a_public_profile_marked_noindex(self):
        profiles = PublicProfile.objects.filter(published=True)
        assert 10 < profiles.count() < 50
        response = self.client.get(f"/personnes/{profiles.first().slug}/")
        assert response.status_code == 200
        assert "noindex" in response.headers["X-Robots-Tag"]


class TestPeopleAtFullSize(FullSizeTestCase, TestPeople):
    """The same tests, on the full size."""
