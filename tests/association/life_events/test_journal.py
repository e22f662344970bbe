import pytest

from association.life_events.journal import restore_rows, watch_rows
from association.merging.services.merging import merge
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.factories import OrganisationFactory, PersonFactory, create_affiliation

pytestmark = pytest.mark.django_db


def test_added_changed_and_deleted_rows_go_back_and_later_edits_of_other_columns_stay():
    person = PersonFactory()
    ended, moved, deleted = (create_affiliation(person) for _ in range(3))
    came_in = create_affiliation()
    expected = list(Affiliation.objects.order_by("pk").values())
    with watch_rows([Affiliation.objects.filter(person=person)]) as journal:
        Affiliation.objects.filter(pk=ended.pk).update(end_on=today())
        Affiliation.objects.filter(pk=moved.pk).update(person=PersonFactory())
        Affiliation.objects.filter(pk=came_in.pk).update(person=person)
        deleted.delete()
        create_affiliation(person)
    Affiliation.objects.filter(pk=ended.pk).update(service="Urgences")
    restore_rows(journal)
    expected[0]["service"] = "Urgences"
    expected[3]["person_id"] = person.pk  # It was not watched, and must not pass for a new row.
    assert list(Affiliation.objects.order_by("pk").values()) == expected


def test_added_row_to_which_a_changed_one_points_is_deleted_last():
    post = create_affiliation()
    former = post.organisation
    with watch_rows([Organisation.objects.all(), Affiliation.objects.all()]) as journal:
        Affiliation.objects.update(organisation=OrganisationFactory())
    restore_rows(journal)
    assert Affiliation.objects.get().organisation == Organisation.objects.get() == former


def test_added_row_on_which_another_now_depends_is_not_deleted():
    with watch_rows([Person.objects.all()]) as journal:
        person = PersonFactory()
    create_affiliation(person)
    with pytest.raises(BusinessRuleError, match="a servi depuis"):
        restore_rows(journal)


def test_deleted_row_comes_back_at_the_organisation_into_which_its_own_was_merged():
    post = create_affiliation()
    duplicate_id = post.organisation_id
    with watch_rows([Affiliation.objects.all()]) as journal:
        post.delete()
    survivor = OrganisationFactory()
    merge(model=Organisation, survivor_id=survivor.pk, absorbed_id=duplicate_id, user=None)
    restore_rows(journal)
    assert Affiliation.objects.get().organisation == survivor
