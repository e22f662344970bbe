"""Mapping of a file's columns to import fields."""

import pytest
from django.urls import reverse

from cms.imports.column_mapping import get_heading_answer_key, suggest_column_mapping
from cms.imports.formats import get_format
from cms.imports.models import ImportBatch
from cms.imports.stored_answers import store_answer
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import count_states, stage_rows, upload

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]

LINE = {"Établissement membre": "Clinique du Lac", "Localité": "Albi", "Entré le": "10/01/2024", "Vu": "x"}


@pytest.fixture(autouse=True)
def lake():
    factories.CollegeFactory(name="Établissements")
    return factories.OrganisationFactory(name="CLINIQUE DU LAC", display_name="Clinique du Lac", city="Albi")


def test_column_mapping_is_suggested_submitted_and_reused(secretary_client):
    batch = stage_rows("memberships", LINE)
    assert batch.status == "pairing"
    page = secretary_client.get(reverse("imports:batch", args=[batch.pk]), follow=True)
    assert "correspond sans doute à « Organisation »" in get_html(page)
    assert "Clinique du Lac" in get_html(page), "an example of what each column holds"
    form = page.context["form"]
    suggested_mapping = {field.label: field.initial for field in form.mapping_fields}
    assert suggested_mapping == {
        "Établissement membre": "Organisation",
        "Localité": "Commune",
        "Entré le": "",
        "Vu": "",
    }

    form_data = {field.name: field.initial for field in form.mapping_fields} | {"column_2": "Admission le"}
    (college_field,) = [field.name for field in form.needed_constant_fields if field.label == "Collège"]
    url = reverse("imports:columns", args=[batch.pk])
    preview = get_html(secretary_client.post(url, form_data, follow=True))
    assert "il manque au fichier&nbsp;: Collège." in preview, "the empty year of the dues is not needed"
    preview = get_html(secretary_client.post(url, form_data | {college_field: "Établissements"}, follow=True))
    assert "Créer 1 adhésion" in preview
    assert "il manque au fichier" not in preview
    assert "« Entré le » est associée à « Admission le »" in preview

    second_batch = stage_rows("memberships", LINE | {"Collège": "Établissements"})
    assert count_states(second_batch) == {"new": 1}, "the next file asks nothing"


def test_field_can_be_mapped_only_once(secretary_client):
    batch = stage_rows("memberships", LINE)
    url = reverse("imports:columns", args=[batch.pk])
    duplicate_mapping = {f"column_{number}": "Admission le" for number in range(2)}
    assert "est choisie deux fois" in get_html(secretary_client.post(url, duplicate_mapping))
    assert ImportBatch.objects.get().status == "pairing"


def test_missing_required_column_is_reported_in_preview(secretary_client):
    batch = upload("memberships", [["Organisation", "Candidature le"], ["Clinique du Lac", "10/01/2024"]])
    mapping = {"column_0": "Organisation", "column_1": "Candidature le"}
    page = secretary_client.post(reverse("imports:columns", args=[batch.pk]), mapping, follow=True)
    assert "Indiquez le collège" in get_html(page)


def test_header_similar_to_known_column_needs_confirmation_once(secretary_client):
    line = {"Nom": "Noël", "Prénom": "Anne", "Mail pro.": "anne@exemple.invalid", "Vu": "x"}
    batch = stage_rows("people", line)
    assert batch.error == "À vérifier : « Mail pro. » correspond sans doute à « Adresses e-mail »."
    url = reverse("imports:columns", args=[batch.pk])
    form = secretary_client.get(url).context["form"]
    response = secretary_client.post(
        url, {field.name: field.initial for field in form.mapping_fields}, follow=True
    )
    assert "anne@exemple.invalid" in get_html(response)
    assert stage_rows("people", line).status == "ready", "what was said once is not asked again"


def test_header_mapping_is_suggested_for_other_formats():
    store_answer(get_heading_answer_key(get_format("memberships"), "Sigle interne"), "Organisation")
    assert suggest_column_mapping(get_format("organisations"), ["Sigle interne"]) == {
        "Sigle interne": "Raison sociale"
    }


def test_nature_is_asked_only_when_not_inferable_from_name(secretary_client):
    names = ("CH de Dieppe", "Polyclinique du Parc", "Rose des sables, association de patients")
    assert count_states(stage_rows("organisations", *({"Nom": name} for name in names))) == {"new": 3}
    batch = stage_rows("organisations", {"Nom": "CH de Dieppe"}, {"Nom": "3C de l’Eure"})
    assert count_states(batch) == {"new": 1, "asked": 1}
    url = reverse("imports:columns", args=[batch.pk])
    (kind,) = secretary_client.get(url).context["form"].needed_constant_fields
    form_data = {"column_0": "Raison sociale", kind.name: "Entité juridique"}
    assert "Créer 2 organisations" in get_html(secretary_client.post(url, form_data, follow=True))


def test_common_header_variants_are_recognized():
    headings = ["Tél.", "N°", "Mail", "NOM", "Prenom", "Ville", "Structure", "Téléphone portable"]
    assert suggest_column_mapping(get_format("people"), headings) == {
        "NOM": "Nom", "Prenom": "Prénom", "Ville": "Organisation : commune", "Structure": "Organisation",
        "Tél.": "Téléphone", "Mail": "Adresses e-mail",
    }  # fmt: skip
    assert suggest_column_mapping(
        get_format("memberships"), ["Étab.", "Coll.", "Adhérent depuis le", "Rem."]
    ) == {
        "Étab.": "Organisation",
        "Coll.": "Collège",
        "Adhérent depuis le": "Admission le",
        "Rem.": "Notes internes",
    }
