"""Tests of how the FINESS+ structures file updates recorded organisations, with synthetic data."""

import pytest
from django.urls import reverse

from association.organisations.models import Organisation, Region, TerritorySettings
from cms.imports.confirmation import confirm
from cms.imports.models import ImportBatch
from tests.association.organisations.finess_files import (
    build_ege,
    build_json_file,
    build_pmej,
    make_finess,
    make_siret,
)
from tests.association.organisations.import_helpers import post_file
from tests.association.organisations.test_finess_plus import (
    create_known_organisation,
    run_import,
    stage_structures,
)
from tests.cms.imports.helpers import count_states, get_row_messages
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db
CATEGORY = "categorieentiteGeographiqueExercice"


def read(*sites, **how):
    return stage_structures(build_pmej(1, *sites), **how)


def imported(*sites):
    return run_import(read(*sites))


def with_phone_number(number, site):
    """Return a copy of the site data with another phone number."""
    return site | {"contact": [{"telecom": {"telephone": number}}]}


# --- Upload, preview, confirmation and undo ---


def test_staff_upload_preview_confirm_and_undo_an_import(backoffice_client):
    """The region's departments are preselected; the file creates one site and changes another."""
    settings = TerritorySettings.load()
    settings.region = Region.objects.get(code="76")
    settings.save()
    existing = create_known_organisation(2, phone="05 61 99 99 99")
    form = backoffice_client.get(reverse("imports:upload", args=["finess-plus"])).text
    assert form.count("checked") == 13 + 1, "the departments of the region, and the facilities"
    assert "modele.csv" not in form

    content = build_json_file(build_pmej(1, build_ege(1), build_ege(2), build_ege(3, "75")))
    html = post_file(backoffice_client, "finess-plus", "finess-structures.json", content, departments=["31"])
    assert "Créer 1 organisation, en modifier 1" in html
    assert "05 61 99 99 99" in html
    assert "3 sites lus, 2 lignes retenues" in html
    batch = ImportBatch.objects.get()
    html = backoffice_client.post(reverse("imports:confirm", args=[batch.pk]), follow=True).text
    assert "1 organisation créée, 1 modifiée" in html
    existing.refresh_from_db()
    assert existing.phone == "05 61 00 00 00"
    assert Organisation.objects.filter(finess=make_finess(1)).exists()

    html = backoffice_client.post(reverse("imports:undo", args=[batch.pk]), follow=True).text
    assert "les données précédentes sont restaurées" in html
    existing.refresh_from_db()
    assert existing.phone == "05 61 99 99 99"
    assert not Organisation.objects.filter(finess=make_finess(1)).exists()


def test_a_department_must_be_chosen(backoffice_client):
    assert "Choisissez au moins un département." in post_file(
        backoffice_client, "finess-plus", "s.json", build_json_file(build_pmej(1))
    )


def test_original_file_can_be_downloaded(backoffice_client):
    batch = read(build_ege(1))
    response = backoffice_client.get(reverse("imports:original", args=[batch.pk]))
    assert b"".join(response.streaming_content) == build_json_file(build_pmej(1, build_ege(1)))
    assert backoffice_client.get(reverse("imports:template", args=["finess-plus", "csv"])).status_code == 404


def test_wrong_file_type_is_refused_on_upload(backoffice_client):
    for name, content, error in [
        ("e.csv", b"a;b", "Seuls les fichiers .json et .json.gz sont acceptés ici."),
        (
            "e.json.gz",
            build_json_file(build_pmej(1)),
            "a l’extension .json.gz, mais n’est pas dans ce format",
        ),
    ]:
        assert error in post_file(backoffice_client, "finess-plus", name, content, departments=["31"])
    assert not ImportBatch.objects.exists()


# --- Selection of rows ---


def test_leading_zeros_and_corsican_codes_are_kept():
    batch = read(build_ege(1, "09"), build_ege(1, "2A"), departments=["09", "2A"])
    assert [row.values["finess"][:2] for row in batch.rows.all()] == ["09", "2A"]
    assert [row.values["department"] for row in batch.rows.all()] == ["09", "2A"]


def test_only_facilities_in_chosen_departments_or_known_are_imported():
    create_known_organisation(3)
    sites = [
        build_ege(1),
        build_ege(2) | {CATEGORY: "620"},
        build_ege(3) | {CATEGORY: "620"},
        build_ege(4, "81"),
    ]
    assert [row.values["finess"] for row in read(*sites).rows.all()] == [make_finess(1), make_finess(3)]
    assert [row.values["finess"] for row in read(*sites, scope="known").rows.all()] == [make_finess(3)]


# --- Comparison with existing records ---


def test_later_file_changes_only_modified_sites():
    imported(build_ege(1), build_ege(2))
    later = read(
        build_ege(1), with_phone_number("0561222222", build_ege(2)), generatedAt="2026-06-20T02:00:00Z"
    )
    assert count_states(later) == {"unchanged": 1, "changed": 1}


def test_a_site_without_a_finess_number_is_found_by_its_siret():
    existing = Organisation.objects.create(name="CLINIQUE SYNTHETIQUE 1", siret=make_siret(1), kind="site")
    imported(build_ege(1))
    existing.refresh_from_db()
    assert existing.finess == make_finess(1)
    assert Organisation.objects.count() == 1


def test_legal_entity_siret_does_not_match_its_site():
    legal_entity = Organisation.objects.create(
        name="ENTITE SYNTHETIQUE", siret=make_siret(1), kind="legal_entity"
    )
    batch = imported(build_ege(1))
    assert "il n’est pas repris" in str(get_row_messages(batch.rows.get()))
    assert Organisation.objects.get(finess=make_finess(1)).siret is None
    legal_entity.refresh_from_db()
    assert (legal_entity.siret, legal_entity.finess) == (make_siret(1), None)


def test_siret_shared_by_two_sites_is_saved_on_neither():
    imported(build_ege(1, siret=make_siret(9)), build_ege(2, siret=make_siret(9)))
    assert list(Organisation.objects.values_list("siret", flat=True)) == [None, None]


def test_existing_display_name_and_kind_are_kept():
    existing = create_known_organisation(1, display_name="La belle clinique")
    imported(with_phone_number("0561222222", build_ege(1)))
    existing.refresh_from_db()
    assert (existing.display_name, existing.kind) == ("La belle clinique", "site")
    assert existing.phone == "05 61 22 22 22"


def test_manually_set_fields_are_kept_and_reported(backoffice_client):
    existing = create_known_organisation(
        1, phone="05 61 11 11 11", street="1 rue tenue", manual_fields=["contact", "address"]
    )
    batch = read(build_ege(1))
    confirm(batch=batch, user=UserFactory())
    existing.refresh_from_db()
    assert (existing.phone, existing.street, existing.siret) == (
        "05 61 11 11 11",
        "1 rue tenue",
        make_siret(1),
    )
    assert "Champ protégé sur la fiche, non modifié : adresse" in " ".join(
        " ".join(get_row_messages(batch.rows.get())).split()
    )
    detail_page = backoffice_client.get(reverse("organisation:inspect", args=[existing.pk])).text
    assert "Adresse, Téléphone, adresse e-mail et site" in detail_page
    assert "Champs protégés" in backoffice_client.get(reverse("organisation:edit", args=[existing.pk])).text


def test_invalid_site_rejects_only_that_site():
    batch = read(build_ege(1, numFinessEge="123"), build_ege(2))
    assert count_states(batch) == {"refused": 1, "new": 1}
    batch = read(with_phone_number("12", build_ege(3, siret="123")))
    assert count_states(batch) == {"new": 1}
    assert "vérifiez ses 14 chiffres. Cette valeur n’est pas importée." in str(
        get_row_messages(batch.rows.get())
    )
    batch = read(build_ege(1), build_ege(1))
    assert count_states(batch) == {"refused": 1, "new": 1}
    assert "Même identifiant que la ligne 2" in str(get_row_messages(batch.rows.get(line=3)))
