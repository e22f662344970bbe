"""Custom fields and tags: definitions, forms, lists, imports, merges and personal data."""

from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.custom_fields.models import CustomField
from association.custom_fields.rules import update_choices
from association.merging.services import undoing
from association.merging.services.merging import merge
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.personal_data import anonymise_person
from association.privacy.services.erasure import erase_person
from association.privacy.services.export import as_json
from association.privacy.services.subjects import build_subject
from association.questions.lists import build_list_url
from association.questions.question import Condition, Group, dump_question
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists import uses as list_uses
from cms.core.models import AuditEntry
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.undo import undo
from newsletter.audiences.models import Contact
from tests import factories
from tests.cms.imports.helpers import upload
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
LABELS = {
    "text": "Référent",
    "number": "Lits",
    "date": "Visite",
    "yes_no": "Urgences",
    "choice": "GHT",
    "tag": "Pilote",
}
DESCRIPTION = {
    "Étiquettes": "Pilote",
    "Référent": "Hélène Roux",
    "Lits": "120,5",
    "Visite": "01/03/2024",
    "Urgences": "Non",
    "GHT": "Nord",
}


def create_fields(model):
    """Create a field of each kind, and return their keys by kind, with the `values` of DESCRIPTION."""
    keys = {
        kind: CustomField.objects.create(
            target=model._meta.label_lower,
            label=label,
            kind=kind,
            choices=[["N", "Nord"], ["S", "Sud"]] if kind == "choice" else [],
        ).key
        for kind, label in LABELS.items()
    }
    values = dict(zip(keys.values(), ["Hélène Roux", "120.5", "2024-03-01", "non", "N", "oui"], strict=True))
    return SimpleNamespace(**keys, values=values)


@shared_fixture
def keys():
    return create_fields(Organisation)


@shared_fixture
def hospital(keys):
    return factories.OrganisationFactory(custom_values=keys.values)


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


@given(st.lists(st.lists(st.sampled_from("abcde"), unique=True)))
def test_choices_keep_distinct_and_stable_codes(edits):
    choices = []
    for labels in edits:
        before = {label: code for code, label in choices}
        choices = update_choices(choices, labels)
        assert [label for _, label in choices] == labels
        assert len(dict(choices)) == len(labels)
        assert all(before.get(label, code) == code for code, label in choices)


def test_used_choice_can_be_renamed_but_not_removed(manager, hospital):
    url = reverse("customfield:edit", args=[CustomField.objects.get(label="GHT").pk])
    assert "Des fiches utilisent" in manager.post(url, {"label": "GHT", "choices": "Sud"}).text
    assert "déjà utilisé" in manager.post(url, {"label": "LITS", "choices": "Nord\nSud"}).text
    manager.post(url, {"label": "GHT", "choices": "Nord-Est\nSud"})
    assert hospital.describe_custom_values()["GHT"] == "Nord-Est"


def test_form_validates_saves_and_logs_values(manager):
    keys = create_fields(Person)
    person = factories.create_person()
    url = reverse("person:edit", args=[person.pk])
    data = {"last_name": "Essai", "emails-TOTAL_FORMS": 0, "emails-INITIAL_FORMS": 0}
    data |= keys.values | {"custom_tags": keys.tag}
    assert "Saisissez un nombre" in manager.post(url, data | {keys.number: "beaucoup"}).text
    manager.post(url, data)
    person.refresh_from_db()
    assert person.describe_custom_values() == DESCRIPTION
    assert AuditEntry.objects.for_instance(person).latest("pk").values["GHT"] == ["", "Nord"]


def test_filter_selects_the_contacts_of_a_tag(admin_client):
    keys = create_fields(Contact)
    anne = Contact.objects.create(address="anne@presse.invalid", custom_values=keys.values)
    Contact.objects.create(address="paul@presse.invalid")
    response = admin_client.get(reverse("contact:index_results"), {"tags": keys.tag})
    assert list(response.context["object_list"]) == [anne]


def test_export_has_custom_columns(manager, hospital):
    CustomField.objects.create(label="Commune")
    headings, row = manager.get(build_list_url("organisation", export="csv")).getvalue().decode().splitlines()
    assert ";".join([*DESCRIPTION, "Commune (champ personnalisé)"]) in headings
    assert ";".join([*DESCRIPTION.values(), ""]) in row


@pytest.mark.parametrize("model", [Organisation, Person])
def test_list_query_count_is_independent_of_field_count(manager, model):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            response = manager.get(
                build_list_url(model._meta.model_name, columns=[f"champ-{n}" for n in range(20)])
            )
        return len(queries), response.text.count(">valeur<")

    factories.create_affiliation()
    count_queries()
    baseline, _ = count_queries()
    for _ in range(4):
        factories.create_affiliation()
    fields = [
        CustomField.objects.create(target=model._meta.label_lower, label=f"Champ {n}") for n in range(20)
    ]
    model.objects.update(custom_values={field.key: "valeur" for field in fields})
    assert count_queries() == (baseline, 100)


@pytest.mark.parametrize(
    ("name", "model", "cells"),
    [
        ("organisations", Organisation, {"Raison sociale": "Clinique d’Essai", "Nature": "Entité juridique"}),
        ("people", Person, {"Nom": "Essai", "Prénom": "Anne"}),
    ],
)
def test_import_creates_updates_and_restores_values(name, model, cells):
    def stage(values):
        return upload(name, [[*cells, *values], [*cells.values(), *values.values()]])

    keys = create_fields(model)
    import_format = get_format(name)
    assert stage({"Étiquettes": "Inconnue"}).rows.get().has_warning
    confirm(batch=stage(DESCRIPTION), user=None)
    assert model.objects.get().custom_values == keys.values
    headings, rows = import_format.export_rows()
    assert upload(name, [headings, *rows]).rows.get().state == "unchanged"

    batch = stage({"GHT": "sud", "Lits": "(vide)"})
    assert import_format.describe_rows(list(batch.rows.all())) == [
        [("Champs personnalisés", "Lits : 120,5, GHT : Nord", "GHT : Sud")]
    ]
    confirm(batch=batch, user=None)
    described = model.objects.get().describe_custom_values()
    assert (described["GHT"], described["Étiquettes"], "Lits" in described) == ("Sud", "Pilote", False)
    undo(batch=batch, user=None)
    assert model.objects.get().custom_values == keys.values


def test_merge_combines_values_and_can_be_undone(keys, hospital):
    before = {keys.choice: "S", keys.number: "9"}
    survivor = factories.OrganisationFactory(custom_values=before)
    chosen = {keys.choice: "absorbed", keys.number: "survivor"}
    row = merge(
        model=Organisation, survivor_id=survivor.pk, absorbed_id=hospital.pk, user=None, chosen=chosen
    )
    assert Organisation.objects.get().custom_values == keys.values | {keys.number: "9"}
    assert undoing.undo(merge=row, user=None).custom_values == keys.values
    assert Organisation.objects.get(pk=survivor.pk).custom_values == before


def test_values_are_in_personal_data_and_erased(keys, hospital):
    person = factories.create_person(
        first_name="Hélène", last_name="Roux", custom_values=create_fields(Person).values
    )
    assert "Nord" in str(as_json(build_subject(person=person)))
    erase_person(person=person)
    assert Organisation.objects.get().custom_values.keys() == keys.values.keys() - {keys.text}
    retained = factories.create_person(custom_values={"custom_1": "oui"})
    anonymise_person(retained)
    assert Person.objects.get(pk=retained.pk).custom_values == {}


def save_list(name, code, *values):
    question = dump_question(Group([Condition(code, {code: values})]))
    SavedList.objects.create(list_name="organisation", name=name, parameters={"question": [question]})


def test_deletion_page_names_the_saved_lists_that_use_the_field(admin_client, keys):
    save_list("Pilotes", "tag", keys.tag)
    save_list("Grands", keys.number, "400", "")
    save_list("Voisins", f"{keys.number}0", "1")
    save_list("Nordistes", keys.choice, "N")
    names = {"Pilote": "Pilotes", "Lits": "Grands", "GHT": "Nordistes", "Visite": None}
    for label, expected in names.items():
        url = reverse("customfield:supprimer", args=[CustomField.objects.get(label=label).pk])
        page = admin_client.get(url).text
        named = [name for name in ("Pilotes", "Grands", "Voisins", "Nordistes") if name in page]
        assert named == ([expected] if expected else []), label


def test_removing_a_choice_is_refused_for_a_list_in_use_and_confirmed_for_another(
    admin_client, keys, monkeypatch
):
    field = CustomField.objects.get(label="GHT")
    url = reverse("customfield:edit", args=[field.pk])
    save_list("Nordistes", keys.choice, "N")
    save_list("Sudistes", keys.choice, "S")
    uses_by_name = {"Nordistes": [list_uses.ListUse("un envoi", "")]}
    monkeypatch.setattr(list_uses, "_finders", [lambda saved: uses_by_name.get(saved.name, [])])
    assert "Nordistes" in admin_client.post(url, {"label": "GHT", "choices": "Sud"}).text
    warning = admin_client.post(url, {"label": "GHT", "choices": "Nord"})
    assert "Sudistes" in warning.text
    assert len(CustomField.objects.get(pk=field.pk).choices) == 2
    read = BeautifulSoup(warning.text, "html.parser").find("input", {"name": "read_warnings"})["value"]
    admin_client.post(url, {"label": "GHT", "choices": "Nord", "read_warnings": read})
    assert CustomField.objects.get(pk=field.pk).choices == [["N", "Nord"]]
