"""The tags of contacts: typed, imported, used in a list, and treated as personal data."""

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.custom_fields.models import CustomField
from association.custom_fields.rules import YES
from association.custom_fields.services import delete_field
from association.merging.services.merging import merge
from association.people.models import Profession
from association.privacy.services.erasure import erase_subject
from association.privacy.services.export import as_json
from association.privacy.services.subjects import build_subject
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.undo import undo
from cms.imports.uploads import save_column_mapping
from newsletter.audiences.listed_contacts import ListedContacts
from newsletter.audiences.models import Contact
from newsletter.audiences.tags import get_or_create_tag_keys, parse_tags, remove_repeated_tags
from tests.cms.forms.helpers import read_form
from tests.cms.imports.helpers import count_states, run_import, stage_rows, upload
from tests.factories import UserFactory
from tests.newsletter.audiences.factories import create_contact, create_person, create_preference
from tests.newsletter.saved_lists import (
    NOBODY,
    add_list,
    build_list,
    create_list,
    find_recipients,
    get_sender,
    having,
)
from tests.newsletter.sending.factories import create_campaign, create_issue

pytestmark = pytest.mark.django_db

ANNE = {"Adresse e-mail": "anne@chu.invalid", "Source": "Congrès"}


def tag(contact, *labels):
    contact.custom_values = dict.fromkeys(get_or_create_tag_keys(labels).values(), YES)
    contact.save()
    return contact


def get_tags():
    return Contact.objects.get().format_tags().replace(" ", " ").split(" ; ")


def get_addresses(newsletter, *saved_lists, **options):
    recipients = find_recipients(newsletter, *saved_lists, **options)
    return {row.address.partition("@")[0] for row in recipients if not row.exclusion_reason}


@pytest.mark.parametrize(
    "cell",
    [
        '"Cadre d\'unité","Presse"',
        "[\"Cadre d'unité\", 'Presse']",
        "['Cadre d'unité'|'Presse']",
        "Cadre d'unité ; Presse ;",
        "Cadre  d'unité\nPresse, PRESSE, cadre-d'unite",
    ],
)
def test_tags_are_read_as_each_tool_writes_them(cell):
    assert parse_tags(cell) == ["Cadre d'unité", "Presse"]


@given(st.lists(st.from_regex(r"[aAéE]([ '-]?[aAéE]){0,5}", fullmatch=True)))
def test_exported_tags_are_read_back(labels):
    assert parse_tags(", ".join(labels)) == remove_repeated_tags(labels)


@pytest.mark.parametrize(
    ("cell", "count"),
    [
        ("Sage-femme, sage femme, Sages-femmes, SAGES FEMMES", 1),
        ("Médecin libéral, Médecins libéraux", 1),
        ("Réseau, Réseaux", 1),
        ("IDE, IDES", 1),
        ("Élu, Élus", 1),
        ("AR, ARS", 2),
        ("CCA, CCAS", 2),
        ("Cour, Cours", 2),
        ("Pharmacie, Pharmacien", 2),
    ],
)
def test_plural_is_the_same_tag_but_another_word_is_not(cell, count):
    assert len(parse_tags(cell)) == count


def test_imported_plural_joins_the_singular_of_the_file_or_of_the_network():
    get_or_create_tag_keys(["Pharmacien"])
    other = {"Adresse e-mail": "lea@chu.invalid", "Source": "Congrès", "Tags": "Sages-femmes, Pharmaciens"}
    run_import("contacts", ANNE | {"Tags": "Sage-femme"}, other)
    counts = {field.label: field.get_records().count() for field in CustomField.objects.all()}
    assert counts == {"Pharmacien": 1, "Sage-femme": 2}
    assert count_states(stage_rows("contacts", other)) == {"unchanged": 1}


def test_singular_and_plural_that_both_exist_are_kept_and_pointed_out():
    labels = ["Sage-femme", "Sages-femmes"]
    for label in labels:
        CustomField.objects.create(target=CustomField.Target.CONTACT, kind=CustomField.Kind.TAG, label=label)
    tag(create_contact("anne"), *labels)
    run_import("contacts", ANNE | {"Tags": "Gard"})
    assert get_tags() == ["Gard", *labels]
    midwives = build_list(having("profession", Profession.objects.get(label="Sage-femme")))
    assert ListedContacts(open_list(midwives, get_sender())).unticked_tags == labels


def test_tags_come_from_two_columns_and_from_the_whole_file():
    content = 'Email Address,PROFESSION,TAGS\nanne@chu.invalid,Sage-femme,"""Gard"",""Hérault"""\n'
    batch = upload("contacts", content.encode())
    filled = {"Source": "Mailchimp", "Étiquette pour tout le fichier": "Congrès"}
    batch = save_column_mapping(batch=batch, columns={}, filled=filled)
    assert not CustomField.objects.exists()
    [warning] = get_format("contacts").get_preview_warnings(batch.rows.all())
    assert warning.endswith("Gard, Hérault, Sage-femme, Congrès.")
    confirm(batch=batch, user=None)
    assert get_tags() == ["Congrès", "Gard", "Hérault", "Sage-femme"]
    headings, rows = get_format("contacts").export_rows()
    assert count_states(upload("contacts", [headings, *rows])) == {"unchanged": 1}


def test_second_import_adds_tags_resubscribes_nobody_and_can_be_undone(newsletter):
    create_preference(tag(create_contact("anne"), "Hérault"), newsletter, False)
    assert count_states(stage_rows("contacts", ANNE | {"Tags": "HERAULT"})) == {"unchanged": 1}
    line = ANNE | {"Tags": "herault, Gard", "Abonné à": newsletter.name, "Date de collecte": "2026"}
    batch = run_import("contacts", line)
    assert get_tags() == ["Gard", "Hérault"]
    assert not get_addresses(newsletter)
    undo(batch=batch, user=UserFactory())
    assert get_tags() == ["Hérault"]
    run_import("contacts", ANNE | {"Tags": "(vide)"})
    assert Contact.objects.get().custom_values == {}


def test_tag_added_since_the_preview_is_not_lost():
    contact = create_contact("anne")
    batch = stage_rows("contacts", ANNE | {"Tags": "Gard"})
    tag(contact, "Hérault")
    assert get_format("contacts").find_stale_rows(batch, list(batch.rows.all()))


def test_list_of_a_tag_reaches_nobody_else(newsletter, reader):
    contacts = [tag(create_contact(name), "Sage-femme") for name in ("tagged", "left")]
    for contact in [*contacts, tag(create_contact("other"), "Gard"), create_contact("untagged")]:
        create_preference(contact, newsletter, True)
    create_preference(contacts[1], newsletter, False, at=1)
    keys = get_or_create_tag_keys(["Sage-femme", "Sage femme", "Unused"])
    assert keys["Sage femme"] == keys["Sage-femme"]
    midwives = create_list(NOBODY, name="Sages-femmes", contacts=[keys["Sage-femme"]])
    assert get_addresses(newsletter, midwives) == {"tagged"}
    assert not get_addresses(newsletter, build_list(NOBODY, contacts=[keys["Unused"]]))
    assert get_addresses(newsletter, midwives, lists=["subscribers"]) == {
        "anne",
        "tagged",
        "other",
        "untagged",
    }
    add_list(create_campaign(create_issue(newsletter), "scheduled"), midwives)
    with pytest.raises(BusinessRuleError, match="Sages-femmes"):
        delete_field(field=CustomField.objects.get(label="Sage-femme"), user=UserFactory())


def test_tag_named_like_a_wanted_value_is_pointed_out_until_it_is_ticked():
    keys = get_or_create_tag_keys(["sage femme", "Gard"])
    midwife = Profession.objects.get(label="Sage-femme")
    for saved_list, labels in [
        (build_list(having("profession", midwife)), ["sage femme"]),
        (build_list(having("profession", midwife), contacts=[keys["sage femme"]]), []),
        (build_list(having("profession", midwife, is_negated=True)), []),
    ]:
        assert ListedContacts(open_list(saved_list, get_sender())).unticked_tags == labels


def test_exclusion_applies_to_a_person_who_is_also_a_contact(newsletter):
    included, excluded = Profession.objects.all()[:2]
    create_person("director").professions.set([excluded])
    create_person("known")
    for name in ("director", "known", "outside"):
        create_contact(name)
    conditions = having("profession", included), having("profession", excluded, is_negated=True)
    assert get_addresses(newsletter, build_list(*conditions, contacts=["press"])) == {"known", "outside"}


def test_tags_follow_a_merge_and_are_exported_and_erased_with_the_person():
    kept = create_person("kept")
    duplicate = create_person("anne")
    tag(create_contact("anne"), "Sage-femme")
    merge(model="people.Person", survivor_id=kept.pk, absorbed_id=duplicate.pk, user=UserFactory())
    assert "Sage-femme" in str(as_json(build_subject(person=kept)))
    erase_subject(build_subject(person=kept))
    assert not Contact.objects.exists()


def test_manager_types_tags_changes_them_in_bulk_filters_and_exports(manager_client):
    other = tag(create_contact("other"), "Hérault")
    [key] = other.custom_values
    data = {"address": "anne@chu.invalid", "kind": "other", "source": "Congrès", "known_since": "2026-03-01"}
    manager_client.post(reverse("contact:add"), data | {"new_tags": "herault, Sage-femme"})
    anne = Contact.objects.get(address="anne@chu.invalid")
    assert len(anne.custom_values) == 2 and key in anne.custom_values
    edit_url = reverse("contact:edit", args=[anne.pk])
    manager_client.post(edit_url, read_form(manager_client.get(edit_url)) | {"name": "Anne"})
    assert Contact.objects.get(name="Anne").custom_values == anne.custom_values
    selection = {"selected": [anne.pk, other.pk], "removed": key, "new_label": "Gard"}
    manager_client.post(reverse("contact:etiqueter_bulk"), selection)
    assert not CustomField.objects.get(label="Hérault").get_records()
    assert CustomField.objects.get(label="Gard").get_records().count() == 2
    query = {"tags": CustomField.objects.get(label="Sage-femme").key}
    with_people = manager_client.get(reverse("person:index"), {"contacts": query["tags"]}).text
    assert "Et 1 contact hors réseau" in with_people and anne.get_backoffice_url() in with_people
    listed = manager_client.get(reverse("contact:index"), query)
    assert list(listed.context["object_list"]) == [anne]
    exported = manager_client.get(reverse("contact:index"), query | {"export": "csv"})
    assert "Sage-femme" in exported.getvalue().decode()
