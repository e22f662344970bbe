"""Matching of organisations and people by name when a row has no identifier."""

import pytest
from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from association.membership.models import Membership, Representative
from association.merging.services.detection import scan
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.organisations.models import Organisation
from cms.imports.columns import SKIP_CELL_MARKER
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import count_states, join_row_messages, run_import, stage_rows
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


@shared_fixture
def paimpol():
    factories.CollegeFactory(name="Établissements")
    for name in ("Clinique d’Armor", "Centre hospitalier de Paimpol"):
        organisation = factories.OrganisationFactory(name=name.upper(), display_name=name, city="Paimpol")
    return organisation


def membership(name, town="", since="10/01/2024"):
    return {"Organisation": name, "Ville": town, "Collège": "Établissements", "Candidature le": since}


def accept_suggestions(client, batch, *names):
    """Submit the answers that the preview suggests for these rows."""
    page = reverse("imports:batch", args=[batch.pk])
    fields = {
        f"reponse-{row.line}-{rank}": message["choices"][0][0]
        for row in batch.rows.all()
        for rank, message in enumerate(row.messages)
        if message.get("choices")
    }
    assert all(name in get_html(client.get(page)) for name in (*names, *fields, "Enregistrer les réponses"))
    return get_html(client.post(reverse("imports:answer", args=[batch.pk]), fields, follow=True))


@pytest.mark.parametrize(
    ("name", "town"),
    [("CH Paimpol", "PAIMPOL CEDEX"), ("C.H. de Paimpol", ""), ("Centre Hospitalier", "Paimpol")],
)
def test_unique_name_matches_organisation(paimpol, name, town):
    run_import("memberships", membership(name, town))
    assert Membership.objects.get().organisation == paimpol


def test_unknown_college_is_asked_once_for_all_rows(secretary_client, paimpol):
    college = {"Collège": "1 - Établissement"}
    batch = stage_rows(
        "memberships", *(membership(name, "Paimpol") | college for name in ("CH", "Clinique d’Armor"))
    )
    assert count_states(batch) == {"asked": 2}
    answer_url = reverse("imports:answer", args=[batch.pk])
    assert "1 ligne précisée" in get_html(
        secretary_client.post(answer_url, {"reponse-2-1": "Établissements"}, follow=True)
    )
    assert count_states(batch) == {"new": 2}
    assert "Votre réponse est appliquée" in join_row_messages(batch.rows.get(line=3))


def test_unknown_type_and_missing_nature_are_asked_once_and_stored(secretary_client):
    lines = [
        {"Raison sociale": name, "Commune": town, "Type": kind}
        for name, town, kind in (
            ("Rose des sables", "Brest", "Asso"),
            ("Vivre comme avant", "Angers", "Asso"),
            ("Les Capucins", "Angers", "SSR"),
            ("L’Étoile", "Laval", "Divers"),
        )
    ]
    batch = stage_rows("organisations", *lines)
    assert count_states(batch) == {"asked": 4}
    rehabilitation = batch.rows.get(line=4).messages[0]
    assert (rehabilitation["likely"], "SSR" in rehabilitation["choices"][0][0]) == (True, True)
    form_data = {
        "reponse-2-0": "Association de patients ou d’usagers",
        **{f"reponse-{line}-1": "Entité juridique" for line in range(2, 6)},
        "reponse-4-0": rehabilitation["choices"][0][0],
        "reponse-5-0": SKIP_CELL_MARKER,
    }
    secretary_client.post(reverse("imports:answer", args=[batch.pk]), form_data)
    for import_batch in (batch, stage_rows("organisations", *lines)):
        assert count_states(import_batch) == {"new": 4}
        types = [row.values.get("type") for row in import_batch.rows.order_by("line")]
        assert (types[0], types[3]) == (types[1], None)


def test_likely_match_is_suggested_and_answer_is_reused(secretary_client, paimpol):
    batch = stage_rows(
        "memberships", membership("Hôpital Armore", "Paimpol"), membership("Polyclinique", "Brest")
    )
    assert count_states(batch) == {"asked": 1, "new": 1}
    assert "Nouvelle organisation" in join_row_messages(batch.rows.get(line=3))
    page = accept_suggestions(
        secretary_client, batch, "1 ligne attend une précision", "Clinique d’Armor, Paimpol"
    )
    assert "1 ligne précisée" in page
    assert "Créer 2 adhésions (avec 1 nouvelle organisation)" in page
    second_batch = stage_rows("memberships", membership("HÔPITAL ARMORE", "paimpol"))
    assert (second_batch.rows.get().state, second_batch.rows.get().title) == ("new", "Clinique d’Armor")


def test_merged_organisation_matches_former_name_until_unmerged(paimpol):
    absorbed = factories.OrganisationFactory(display_name="Hôtel-Dieu du Goëlo", city="Paimpol")
    merge_record = merge(
        model=Organisation,
        survivor_id=paimpol.pk,
        absorbed_id=absorbed.pk,
        user=factories.UserFactory(),
        chosen={"display_name": "survivor", "name": "survivor"},
    )
    for town in ("Paimpol", ""):
        line = membership("Hôtel-Dieu du Goëlo", town)
        assert stage_rows("memberships", line).rows.get().title == "Centre hospitalier de Paimpol"
    organisation_row = {"Raison sociale": "Hôtel-Dieu du Goëlo", "Commune": "Paimpol"}
    assert count_states(stage_rows("organisations", organisation_row)) == {"unchanged": 1}
    undo(merge=merge_record, user=factories.UserFactory())
    assert stage_rows("memberships", line).rows.get().title == "Hôtel-Dieu du Goëlo"


def test_an_answer_that_was_not_offered_is_refused(secretary_client, paimpol):
    batch = stage_rows("memberships", membership("Hôpital Armore", "Paimpol"))
    url = reverse("imports:answer", args=[batch.pk])
    assert "n’est plus proposée" in get_html(
        secretary_client.post(url, {"reponse-2-0": "O99999"}, follow=True)
    )
    assert "au moins une réponse" in get_html(secretary_client.post(url, {"reponse-2-0": ""}, follow=True))


def test_likely_duplicates_are_suggested_before_creation(secretary_client, paimpol):
    lines = [
        {"Raison sociale": "Centre Hospitalier de Paimpol", "Commune": "Paimpol", "Adresse": "1 rue du Port"},
        {"Raison sociale": "Polyclinique Armor", "Commune": "Paimpol", "Nature": "Entité juridique"},
        {"Raison sociale": "Ligue d’essai", "Commune": "Brest", "Nature": "Entité juridique"},
    ]
    batch = stage_rows("organisations", *lines)
    assert count_states(batch) == {"changed": 1, "asked": 1, "new": 1}
    url = reverse("imports:answer", args=[batch.pk])
    rank = next(n for n, message in enumerate(batch.rows.get(line=3).messages) if message.get("choices"))
    secretary_client.post(url, {f"reponse-3-{rank}": "nouvelle"})
    secretary_client.post(reverse("imports:confirm", args=[batch.pk]))
    paimpol.refresh_from_db()
    assert (paimpol.name, paimpol.street) == ("CENTRE HOSPITALIER DE PAIMPOL", "1 rue du Port")
    assert Organisation.objects.count() == 4
    assert count_states(stage_rows("organisations", *lines)) == {"unchanged": 3}


def test_one_hospital_written_in_several_ways_is_created_once(secretary_client):
    town = {"Commune": "Auxerre"}
    lines = [{"Raison sociale": "CH AUXERRE", "N° FINESS": "890000037"} | town]
    others = ("C.H. Auxerre", "C H Auxerre", "Centre Hospitalier d'Auxerre")
    lines += [{"Raison sociale": name} | town for name in others]
    batch = stage_rows("organisations", *lines, {"Raison sociale": "CH de Sens", "Commune": "Sens"})
    assert count_states(batch) == {"new": 2, "asked": 3}
    assert "l’organisation de la ligne 2 : sans réponse de votre part" in join_row_messages(
        batch.rows.get(line=4)
    )
    secretary_client.post(reverse("imports:answer", args=[batch.pk]), {"reponse-3-2": "nouvelle"})
    assert count_states(batch) == {"new": 3, "asked": 2}
    secretary_client.post(reverse("imports:confirm", args=[batch.pk]))
    scan(*DBTaskResult.objects.get().args_kwargs["args"])
    assert "C.H. Auxerre" in get_html(
        secretary_client.get(reverse("merging", query={"genre": "organisations"}))
    )


def test_employee_matches_by_name_and_account_needs_confirmation(secretary_client, paimpol):
    eva = factories.create_person(first_name="Éva", last_name="Durand")
    hugo = factories.create_person(first_name="Hugo", last_name="Petit", user=factories.UserFactory())
    for person in (eva, hugo):
        factories.create_affiliation(person, paimpol)
    factories.create_member(paimpol)
    line = {"Organisation": "CH Paimpol"}
    batch = run_import(
        "memberships",
        line | {"Représentant": "DURAND", "Prénom": "Éva"},
        line
        | {"Suppléant : nom": "Petit", "Suppléant : prénom": "Hugo", "Suppléant : e-mail": "h@p.invalid"},
    )
    assert count_states(batch) == {"changed": 1, "refused": 1}
    assert Representative.objects.get().person == eva


def test_people_and_dues_imports_match_organisation_by_name(paimpol):
    run_import("memberships", membership("CH Paimpol") | {"Admission le": "15/03/2024"})
    post = {"Employeur": "CH Paimpol", "Fonction": "Infirmière", "Depuis le": "01/01/2020"}
    batch = run_import("people", {"Nom": "Durand", "Prénom": "Éva"} | post)
    assert batch.rows.get().values["post"]["organisation"] == paimpol.pk
    due = stage_rows(
        "memberships", {"Organisation": "CH Paimpol", "Année": "2024", "Montant": "100"}
    ).rows.get()
    assert due.title == "Centre hospitalier de Paimpol"
