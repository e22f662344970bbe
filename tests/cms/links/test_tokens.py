"""Guarantees common to all personal links. tests/project/test_links_survive.py covers each link type."""

from datetime import timedelta

import pytest
import time_machine
from django.core import signing
from django.utils import timezone

from association.merging.services.merging import merge
from association.people.models import Person
from association.people.services.account_detaching import secure_reclaimed_person
from cms.links.tokens import RevocableLink
from tests import factories
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
MAILBOX = "accueil@hopital.invalid"


class ExampleLink(RevocableLink):
    purpose = "tests.example"
    max_age = timedelta(days=2)

    @classmethod
    def get_queryset(cls):
        return Person.objects.all()

    def get_allowed_recipients(self):
        return [*Person.objects.all(), MAILBOX]


class OtherLink(ExampleLink):
    purpose = "tests.other"


@shared_fixture
def target():
    return factories.create_person()


def test_token_loads_only_for_its_own_purpose(target):
    token = ExampleLink(target, MAILBOX).token
    link = ExampleLink.load(token)
    assert (link.target, link.recipient, link.person) == (target, MAILBOX, None)
    assert OtherLink.load(token) is None


@pytest.mark.parametrize("recipient", ["ancien@hopital.invalid", None])
def test_link_of_a_recipient_who_is_not_allowed_does_not_load(target, recipient):
    assert ExampleLink.load(ExampleLink(target, recipient).token) is None


def test_token_is_made_without_a_query_and_hides_the_email(target, django_assert_num_queries):
    with django_assert_num_queries(0):
        token = ExampleLink(target, MAILBOX).token
    assert b"hopital" not in signing.b64_decode(token.split(":")[0].encode())


def test_link_expires_after_max_age(target):
    token = ExampleLink(target, MAILBOX).token
    with time_machine.travel(timezone.now() + timedelta(days=1)):
        assert ExampleLink.load(token)
    with time_machine.travel(timezone.now() + timedelta(days=2, seconds=1)):
        assert ExampleLink.load(token) is None


def test_link_works_while_its_signing_key_is_a_fallback(target, settings):
    token = ExampleLink(target, MAILBOX).token
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "a new key " * 6, [settings.SECRET_KEY]
    assert ExampleLink.load(token)
    settings.SECRET_KEY_FALLBACKS = []
    assert ExampleLink.load(token) is None


def test_revocation_ends_only_earlier_links_of_that_target_and_purpose(target):
    earlier = ExampleLink(target, MAILBOX)
    other_target = ExampleLink(factories.create_person(), MAILBOX)
    other_purpose = OtherLink(target, MAILBOX)
    ExampleLink.revoke(target)
    links = [earlier, other_target, other_purpose, ExampleLink(target, MAILBOX)]
    assert [bool(link.load(link.token)) for link in links] == [False, True, True, True]


def test_revocation_for_one_person_survives_merge_and_spares_others(target):
    revoked = factories.create_person()
    spared = factories.create_person()
    tokens = [ExampleLink(target, person).token for person in (revoked, spared)]
    ExampleLink.revoke(target, [revoked])
    merge(model="people.Person", survivor_id=factories.create_person().pk, absorbed_id=revoked.pk, user=None)
    assert [bool(ExampleLink.load(token)) for token in tokens] == [False, True]


def test_reclaiming_person_invalidates_only_links_from_stale_instance(target):
    stale = factories.create_person()
    secure_reclaimed_person(stale)
    current = Person.objects.get(pk=stale.pk)
    assert ExampleLink.load(ExampleLink(target, stale).token) is None
    assert ExampleLink.load(ExampleLink(target, current).token)
