"""The global search of the back office can display every kind of record, and finds every printed number."""

import pytest
from django.apps import apps

from cms.backoffice.global_search import RecordSource, get_sources, search_sources
from tests.factories import UserFactory

pytestmark = pytest.mark.slow

#: The model that carries a number, the attribute that gives it, and the list in which it is found.
PRINTED_NUMBERS = [
    ("organisations.Organisation", "reference", "organisation"),
    ("people.Person", "reference", "person"),
    ("membership.OnlineSignature", "reference", "organisation"),
    ("finance.Invoice", "number", "invoice"),
    ("finance.Payment", "number", "payment"),
    ("governance.RegisterEntry", "__str__", "register"),
    ("catalogue.Course", "reference", "course"),
    ("charter.FundingLine", "reference", "fundingcharter"),
    ("registration.Certificate", "__str__", "registration"),
    ("billing.BillingDocument", "number", "billingdocument"),
    ("care.TumorBoard", "reference", "tumorboard"),
    ("care.CareService", "reference", "careservice"),
]


@pytest.fixture
def sources(sample_data, rf):
    request = rf.get("/")
    request.user = UserFactory(is_superuser=True)
    return [source for source in get_sources(request) if isinstance(source, RecordSource)]


def test_every_list_can_describe_its_records(sources):
    for source in sources:
        assert all(result.title for result in source.get_results(source.queryset, "essai", 1)), source.name


def test_printed_numbers_find_their_record(sources):
    for label, attribute, name in PRINTED_NUMBERS:
        number = getattr(apps.get_model(label).objects.earliest("pk"), attribute)
        groups = search_sources(sources, number() if callable(number) else number)
        assert name in {group.source.name for group in groups}, label
