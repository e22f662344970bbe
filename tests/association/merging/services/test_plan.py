"""What a merge proposes before anything is written."""

import pytest
from django.contrib.contenttypes.models import ContentType

from association.custom_fields.models import CustomField
from association.merging.registry import MergeField, get_mergeable
from association.merging.services.plan import compare_field, get_final_values, plan_merge
from association.organisations.models import Organisation
from association.people.models import Person, User
from tests.association.privacy.services.factories import create_row
from tests.factories import create_affiliation, create_person, today

PHONE = MergeField("phone", "Téléphone", ("phone",))
NOTES = MergeField("notes", "Notes", ("notes",), can_keep_both=True)


@pytest.mark.parametrize(
    ("field", "values", "options", "is_conflict", "result"),
    [
        (PHONE, ("1", "1"), {}, False, "1"),
        (PHONE, ("1", ""), {"taken": "absorbed"}, False, "1"),
        (PHONE, ("", "2"), {"better_verified": "survivor"}, False, "2"),
        (PHONE, ("1", "2"), {}, True, "1"),
        (PHONE, ("1", "22"), {}, True, "22"),
        (PHONE, ("1", "22"), {"better_verified": "survivor"}, True, "1"),
        (PHONE, ("1", "22"), {"taken": "survivor"}, True, "1"),
        (PHONE, ("1", "22"), {"taken": "both"}, True, "22"),
        (NOTES, ("1", "2"), {"better_verified": "survivor"}, True, "1\n2"),
        (NOTES, ("1", "2"), {"taken": "absorbed"}, True, "2"),
    ],
)
def test_conflict_is_settled_by_the_choice_else_the_better_record_else_the_fuller_value(
    field, values, options, is_conflict, result
):
    records = (Person(**{field.code: value}) for value in values)

    comparison = compare_field(field, *records, **options)

    assert (comparison.is_conflict, comparison.values()) == (is_conflict, (result,))
    assert ("both" in dict(comparison.options)) is (field is NOTES)


def test_values_are_shown_as_on_a_detail_page():
    name = MergeField("name", "Nom", ("title", "first_name", "last_name"))
    account = MergeField("user", "Compte", ("user",), display=lambda person: person.user.email)
    first = Person(title="dr", last_name="Durand", user=User(pk=1, email="eva@chu.invalid"))
    second = Person(last_name="Roy")

    comparisons = [compare_field(field, first, second) for field in (name, account)]

    assert [(row.survivor_display, row.absorbed_display) for row in comparisons] == [
        ("Dr Durand", "Roy"),
        ("eva@chu.invalid", ""),
    ]


@pytest.mark.parametrize(
    ("unverified", "last_name"), [(None, "Durand-Roy"), ("survivor", "Durand-Roy"), ("absorbed", "Durand")]
)
def test_plan_takes_the_name_of_the_better_verified_record_and_both_tags(unverified, last_name):
    tags = [CustomField.objects.create(target="people.person", label=label, kind="tag").key for label in "AB"]
    people = {
        "survivor": create_person(last_name="Durand", custom_values={tags[0]: "oui"}),
        "absorbed": create_person(last_name="Durand-Roy", custom_values={tags[1]: "oui"}),
    }
    people["absorbed"].profile_confirmed_on = today()
    if unverified:
        people[unverified].to_confirm = "identity"

    plan = plan_merge(get_mergeable(Person), *people.values())

    assert (plan.values["last_name"], plan.values["profile_confirmed_on"]) == (last_name, today())
    assert plan.values["custom_values"] == dict.fromkeys(tags, "oui")
    assert [conflict.merge_field.code for conflict in plan.conflicts] == ["name"]


def test_plan_counts_what_moves_and_reports_what_collides_or_blocks():
    survivor = create_person()
    absorbed = create_person(last_name=survivor.last_name, email="eva@chu.invalid", phone="05 61 00 00 00")
    shared = create_affiliation(survivor)
    for organisation in (shared.organisation, None, None):
        create_affiliation(absorbed, organisation)
    create_affiliation()
    create_row("privacy.ErasureRequest", person=survivor)
    create_row("governance.Meeting", president=absorbed)
    for model in (Person, User, Organisation):
        kind = ContentType.objects.get_for_model(model)
        create_row("outbox.Message", recipient_type=kind, recipient_id=absorbed.pk)

    plan = plan_merge(get_mergeable(Person), survivor, absorbed)

    assert set(plan.get_moved_row_counts()) == {(1, "adresse e-mail"), (2, "postes"), (1, "e-mail envoyé")}
    assert ["un seul poste" in notice for notice in plan.collisions] == [True]
    assert ["demande d’effacement" in obstacle for obstacle in plan.obstacles] == [True]
    assert get_final_values(plan).keys() == {"phone", "updated_at"}
