"""The merge of one record into another. The rules of each table are tested in the parent folder."""

import pytest

from association.merging.models import Merge
from association.merging.services.columns import state_hash
from association.merging.services.merging import merge
from association.organisations.models import Department
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from tests.association.merging.services.helpers import absorb, get_pairs, store_pair
from tests.association.people.services.helpers import ADDRESS_CHANGED, get_addresses, reload
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person, today


def test_survivor_gets_the_chosen_values_and_the_rows_of_the_absorbed_record(duplicate_people):
    survivor, absorbed = duplicate_people
    Person.objects.filter(pk=absorbed.pk).update(rpps="10001234567", profile_confirmed_on=today())
    kept_post = create_affiliation(survivor, main=True)
    create_affiliation(absorbed, kept_post.organisation, function="Interne")
    moved_post = create_affiliation(absorbed, main=True)
    bystander = create_affiliation().person
    store_pair(survivor.pk, absorbed.pk)
    user = UserFactory()
    keys = {"survivor_id": survivor.pk, "absorbed_id": absorbed.pk}
    seen = state_hash(reload(survivor), reload(absorbed))

    with record_effects() as effects:
        merge(model=Person, **keys, user=user, chosen={"name": "absorbed"}, expected_hash=seen)

    assert set(Person.objects.all()) == {survivor, bystander}
    assert (str(reload(survivor)), list(Person.objects.matching("10001234567"))) == ("EVA DURAND", [survivor])
    assert get_addresses(survivor) == {"eva@chu.invalid": True, "eva@exemple.invalid": False}
    assert set(survivor.affiliations.values_list("pk", "function", "main")) == {
        (kept_post.pk, "Interne", True),
        (moved_post.pk, "", False),
    }
    assert get_pairs() == {(survivor.pk, absorbed.pk, "merged")}
    assert Merge.objects.get(merged_by=user).has_details
    assert effects.actions == ["merging.absorbed", "merging.merge"]
    assert set(effects.entries[1].data["fields"]) == {"first_name", "last_name", "rpps"}
    assert effects.emails == [(ADDRESS_CHANGED, "eva@exemple.invalid")]


def test_log_names_the_account_or_the_department_that_the_survivor_gets():
    account = UserFactory()
    department = Department.objects.get(code="31")

    with record_effects() as effects:
        absorb(create_person(last_name="Roy"), create_person(last_name="Roy", user=account))
        absorb(OrganisationFactory(), OrganisationFactory(department=department))

    of_person, of_organisation = (
        entry.values for entry in effects.entries if entry.action == "merging.merge"
    )
    assert (of_person["user"][1], of_organisation["department"][1]) == (str(account), str(department))


def test_merge_is_refused_if_the_records_are_not_the_two_that_were_compared(duplicate_people):
    survivor, absorbed = duplicate_people

    for other, options, refusal in (
        (survivor, {}, "elle-même"),
        (Person(pk=0), {}, "n’existe plus"),
        (absorbed, {"expected_hash": "ancien"}, "vient d’être modifiée"),
        (create_person(source=Person.ERASED), {}, "effacée"),
    ):
        with pytest.raises(BusinessRuleError, match=refusal):
            absorb(survivor, other, **options)

    assert not Merge.objects.exists()
