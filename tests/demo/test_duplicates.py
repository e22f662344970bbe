"""Tests that duplicate detection finds the demo's duplicates and no real hospital."""

from django.contrib.contenttypes.models import ContentType

from association.merging.models import PossibleDuplicate
from association.organisations.models import Organisation
from association.people.models import Person
from demo.association.organisations import organisations
from demo.association.people.people import DUPLICATES as PEOPLE_TWICE
from tests.demo.base import DemoTestCase


def get_duplicate_pairs(model):
    kind = ContentType.objects.get_for_model(model)
    return set(PossibleDuplicate.objects.filter(content_type=kind).values_list("first_id", "second_id"))


class TestDuplicates(DemoTestCase):
    def test_duplicate_people_are_detected(self):
        duplicates = Person.objects.filter(title="", phone="", rpps=None).order_by("pk")
        duplicate_ids = {second for _, second in get_duplicate_pairs(Person)}
        assert len(duplicates) == len(PEOPLE_TWICE)
        assert {person.pk for person in duplicates} <= duplicate_ids
        assert len(duplicate_ids) < 2 * len(PEOPLE_TWICE), "a queue full of false alarms is not read"

    def test_duplicate_organisations_are_detected_and_none_is_real(self):
        names = dict(Organisation.objects.values_list("pk", "name"))
        duplicate_names = {
            frozenset(names[key] for key in pair) for pair in get_duplicate_pairs(Organisation)
        }
        assert {
            frozenset((first, duplicate)) for first, duplicate, *_ in organisations.DUPLICATES
        } <= duplicate_names
        names = {name for pair in duplicate_names for name in pair}
        assert not Organisation.objects.filter(name__in=names).exclude(source=organisations.SOURCE).exists()
