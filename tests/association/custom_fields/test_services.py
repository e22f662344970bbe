"""Tagging records, and converting or deleting a custom field."""

import pytest

from association.custom_fields import services
from association.custom_fields.models import CustomField
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_person
from tests.newsletter.audiences.factories import create_other_newsletter
from tests.newsletter.saved_lists import add_list, create_list, having
from tests.newsletter.sending.factories import create_campaign, create_issue

pytestmark = pytest.mark.django_db


def read_values(record):
    record.refresh_from_db()
    return record.custom_values


def test_field_is_found_whatever_its_spelling_and_a_name_has_one_kind():
    beds = services.get_or_create_field(model=Organisation, label="Lits d’aval", kind="number")

    assert services.get_or_create_field(model=Organisation, label="LITS-D’AVAL", kind="number") == beds
    assert services.get_or_create_field(model=Person, label="Lits d’aval", kind="tag") != beds
    with pytest.raises(BusinessRuleError, match="déjà utilisé"):
        services.get_or_create_field(model=Organisation, label="Lits d’aval", kind="tag")


def test_tags_are_added_and_removed_and_only_a_change_is_logged():
    former, chosen, kept = (CustomField.objects.create(label=label, kind="tag").key for label in "ABC")
    hospital = OrganisationFactory(custom_values={former: "oui", kept: "oui"})

    with record_effects() as effects:
        for _ in range(2):
            services.change_tags(
                record=hospital, user=None, added=[chosen], removed=[former], new_label="Pilote"
            )

    new = CustomField.objects.get(label="Pilote").key
    assert read_values(hospital) == dict.fromkeys([chosen, kept, new], "oui")
    assert (effects.actions, effects.emails) == (["backoffice.edit"], [])


def test_erased_person_is_not_tagged():
    with pytest.raises(BusinessRuleError, match="effacée"):
        services.change_tags(record=create_person(source=Person.ERASED), user=None, new_label="Pilote")


def test_text_field_becomes_a_number_once_all_its_values_are_numbers():
    field = CustomField.objects.create(label="Lits")
    OrganisationFactory(custom_values={field.key: "1 200,50"})
    vague = OrganisationFactory(custom_values={field.key: "env. 300"})
    with pytest.raises(BusinessRuleError, match=r"env\. 300"):
        services.convert_to_number(field=field, user=None)
    vague.custom_values[field.key] = "300"
    vague.save()

    with record_effects() as effects:
        services.convert_to_number(field=field, user=None)

    field.refresh_from_db()
    assert (field.kind, field.get_used_values()) == ("number", ["1200.5", "300"])
    assert (effects.actions, effects.emails) == (["custom_fields.convert"], [])
    with pytest.raises(BusinessRuleError, match="Texte"):
        services.convert_to_number(field=field, user=None)


def test_deleted_field_leaves_every_record_unless_a_scheduled_newsletter_uses_it():
    used, unused = (CustomField.objects.create(label=label, kind="tag") for label in ("Pilote", "Ancien"))
    hospital = OrganisationFactory(custom_values={used.key: "oui", unused.key: "oui"})
    pilots = create_list(having("tag", used.key), name="Pilotes", list_name="organisation")
    add_list(create_campaign(create_issue(create_other_newsletter()), "scheduled"), pilots)
    with pytest.raises(BusinessRuleError, match="Pilotes"):
        services.delete_field(field=used, user=None)

    with record_effects() as effects:
        services.delete_field(field=unused, user=None)

    assert (CustomField.objects.get(), read_values(hospital)) == (used, {used.key: "oui"})
    assert (effects.actions, effects.emails) == (["custom_fields.delete"], [])
