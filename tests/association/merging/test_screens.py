"""Tests of the back-office views that list, compare and merge duplicates, and undo merges."""

import pytest
from django.contrib.contenttypes.models import ContentType
from django.urls import reverse

from association.merging.models import Merge, PossibleDuplicate
from association.people.models import Affiliation, Person
from cms.backoffice.roles import Role
from tests import factories

pytestmark = pytest.mark.django_db


def compare(survivor, absorbed, kind="personnes"):
    return f"/admin/doublons/{kind}/{survivor.pk}/{absorbed.pk}/"


def test_queue_shows_both_records_and_match_reasons(
    backoffice_client, duplicate_people, create_possible_duplicate
):
    create_possible_duplicate(*duplicate_people)
    page = backoffice_client.get("/admin/doublons/")
    assert "Même nom, même organisation" in page.text
    assert "eva@chu.invalid" in page.text
    assert "eva@exemple.invalid" in page.text
    assert compare(*duplicate_people) in page.text or compare(*duplicate_people[::-1]) in page.text


def test_queue_opens_on_kind_with_pending_pairs(backoffice_client, create_possible_duplicate):
    create_possible_duplicate(factories.OrganisationFactory(), factories.OrganisationFactory())
    assert len(backoffice_client.get("/admin/doublons/").context["pairs"]) == 1


@pytest.mark.parametrize(
    ("kind", "make"),
    [("personnes", factories.create_person), ("organisations", factories.OrganisationFactory)],
)
def test_the_queue_of_each_kind_shows_many_pairs(backoffice_client, create_possible_duplicate, kind, make):
    for _ in range(7):
        create_possible_duplicate(make(), make())
    assert len(backoffice_client.get("/admin/doublons/", {"genre": kind}).context["pairs"]) == 7


def test_dismissed_pair_leaves_queue_and_can_be_restored(
    backoffice_client, duplicate_people, create_possible_duplicate
):
    duplicate = create_possible_duplicate(*duplicate_people)
    backoffice_client.post(f"/admin/doublons/{duplicate.pk}/ecarter/")
    assert "Aucun doublon à examiner" in backoffice_client.get("/admin/doublons/").text
    assert "Durand" in backoffice_client.get("/admin/doublons/", {"etat": "ecartes"}).text
    backoffice_client.post(f"/admin/doublons/{duplicate.pk}/reprendre/")
    assert "Durand" in backoffice_client.get("/admin/doublons/").text


def test_comparison_shows_conflicts_and_related_rows(backoffice_client, duplicate_people):
    survivor, absorbed = duplicate_people
    Person.objects.filter(pk=survivor.pk).update(phone="05 36 49 00 01", notes="Vue au congrès.")
    Person.objects.filter(pk=absorbed.pk).update(phone="05 36 49 00 02", notes="Rappeler.")
    factories.create_affiliation(absorbed, function="Interne")
    page = backoffice_client.get(compare(survivor, absorbed))
    conflicts = {conflict.merge_field.code: conflict for conflict in page.context["plan"].conflicts}
    assert set(conflicts) == {"name", "phone", "notes"}
    assert conflicts["name"].proposed == "survivor"
    assert conflicts["notes"].proposed == "both"
    assert "1 poste passe sur la fiche conservée" in page.text
    assert "1 adresse e-mail passe" in page.text


def test_merge_keeps_chosen_values_and_moves_related_rows(
    backoffice_client, duplicate_people, create_possible_duplicate
):
    survivor, absorbed = duplicate_people
    duplicate = create_possible_duplicate(*duplicate_people)
    Person.objects.filter(pk=survivor.pk).update(phone="05 36 49 00 01")
    Person.objects.filter(pk=absorbed.pk).update(phone="05 36 49 00 02", rpps="10001234567")
    post = factories.create_affiliation(absorbed, function="Interne", main=True)
    records_hash = backoffice_client.get(compare(survivor, absorbed)).context["expected_hash"]
    response = backoffice_client.post(
        compare(survivor, absorbed), {"expected_hash": records_hash, "choix_phone": "absorbed"}, follow=True
    )
    assert "ont été fusionnées" in response.text
    assert response.redirect_chain[-1][0] == f"/admin/person/inspect/{survivor.pk}/"
    survivor.refresh_from_db()
    assert (str(survivor), survivor.phone, survivor.rpps) == ("Éva Durand", "05 36 49 00 02", "10001234567")
    assert "10001234567" in survivor.search_text
    assert survivor.preferred_email == "eva@chu.invalid"
    assert Affiliation.objects.get(pk=post.pk).person == survivor
    duplicate.refresh_from_db()
    assert duplicate.state == PossibleDuplicate.State.MERGED


def test_double_click_merges_once_and_redirects_to_surviving_record(backoffice_client, duplicate_people):
    survivor, absorbed = duplicate_people
    data = {"expected_hash": backoffice_client.get(compare(survivor, absorbed)).context["expected_hash"]}
    backoffice_client.post(compare(survivor, absorbed), data)
    second_response = backoffice_client.post(compare(survivor, absorbed), data, follow=True)
    assert "déjà été fusionnées" in second_response.text
    assert second_response.redirect_chain[-1][0] == f"/admin/person/inspect/{survivor.pk}/"
    assert Merge.objects.count() == 1


def test_record_changed_since_comparison_must_be_reviewed_again(backoffice_client, duplicate_people):
    survivor, absorbed = duplicate_people
    stale_hash = backoffice_client.get(compare(survivor, absorbed)).context["expected_hash"]
    Person.objects.filter(pk=absorbed.pk).update(phone="05 36 49 00 09")
    response = backoffice_client.post(compare(survivor, absorbed), {"expected_hash": stale_hash})
    assert "vient d’être modifiée" in response.text
    assert Person.objects.count() == 2
    assert backoffice_client.post(compare(survivor, absorbed), {}).status_code == 200, (
        "without a mark, nothing was read"
    )
    assert Person.objects.count() == 2


def test_merged_record_url_redirects_to_surviving_record(
    backoffice_client, duplicate_people, completed_merge
):
    survivor, absorbed = duplicate_people
    page = backoffice_client.get(f"/admin/person/inspect/{absorbed.pk}/", follow=True)
    assert page.redirect_chain == [(f"/admin/person/inspect/{survivor.pk}/", 302)]
    assert "a été fusionnée avec celle-ci" in page.text
    assert backoffice_client.get("/admin/person/inspect/99999999/").status_code == 404


def test_merge_can_be_started_from_detail_page(backoffice_client, duplicate_people):
    survivor, absorbed = duplicate_people
    url = f"/admin/doublons/personnes/{absorbed.pk}/avec/"
    assert url in backoffice_client.get(reverse("life_event_person", args=[absorbed.pk])).text
    assert backoffice_client.get(url).status_code == 200
    response = backoffice_client.post(url, {"other": survivor.pk})
    assert response.headers["Location"] in (compare(survivor, absorbed), compare(absorbed, survivor))
    assert "autre fiche que celle-ci" in backoffice_client.post(url, {"other": absorbed.pk}).text


def test_undo_previews_its_effects_then_applies_them(backoffice_client, duplicate_people, completed_merge):
    survivor, absorbed = duplicate_people
    factories.create_affiliation(survivor, function="Chef")
    page = backoffice_client.get(f"/admin/doublons/fusions/{completed_merge.pk}/")
    assert "EVA DURAND" in page.text
    assert "1 adresse e-mail retourne" in page.text
    assert "1 poste datant d’après la fusion reste" in page.text
    response = backoffice_client.post(f"/admin/doublons/fusions/{completed_merge.pk}/", follow=True)
    assert "de nouveau une fiche distincte" in response.text
    assert Person.objects.get(pk=absorbed.pk).preferred_email == "eva@exemple.invalid"
    assert "Annulée le" in backoffice_client.get("/admin/doublons/fusions/").text


def test_undo_blockers_are_explained(backoffice_client, duplicate_people, completed_merge):
    Person.objects.filter(pk=duplicate_people[0].pk).update(phone="05 36 49 00 09")
    url = f"/admin/doublons/fusions/{completed_merge.pk}/"
    assert "La fiche conservée a changé depuis (téléphone professionnel)." in backoffice_client.get(url).text
    assert "n’a pas été annulée" in backoffice_client.post(url).text
    assert Person.objects.count() == 1


def test_deleted_record_is_shown_by_its_unformatted_id(backoffice_client):
    kind = ContentType.objects.get_for_model(Person)
    Merge.objects.create(content_type=kind, survivor_id=9_000_001, absorbed_id=9_000_000)
    assert "Fiche n°&nbsp;9000001" in backoffice_client.get("/admin/doublons/fusions/").text


def test_the_list_shows_many_merges(backoffice_client):
    content_type = ContentType.objects.get_for_model(Person)
    user = factories.UserFactory()
    for _ in range(7):
        survivor = factories.create_person()
        Merge.objects.create(
            content_type=content_type, survivor_id=survivor.pk, absorbed_id=9_000_000, merged_by=user
        )
    assert backoffice_client.get("/admin/doublons/fusions/").text.count("Annuler la fusion…") == 7


def test_comparison_reports_each_of_many_duplicate_posts(backoffice_client, duplicate_people):
    survivor, absorbed = duplicate_people
    for rank in range(7):
        post = factories.create_affiliation(absorbed, function=f"Chef {rank}")
        factories.create_affiliation(survivor, organisation=post.organisation, function=f"Chef {rank}")
    assert len(backoffice_client.get(compare(survivor, absorbed)).context["plan"].collisions) == 7


def test_dashboard_shows_pending_pair(backoffice_client, duplicate_people, create_possible_duplicate):
    create_possible_duplicate(*duplicate_people)
    page = backoffice_client.get("/admin/").text
    assert "Doublons possibles" in page
    assert "Éva Durand et EVA DURAND" in page


def test_merge_actions_are_hidden_without_permission(staff_client, duplicate_people):
    response = staff_client(Role.TRAINING_MANAGER).get(f"/admin/person/inspect/{duplicate_people[0].pk}/")
    assert "Signaler un changement" not in response.text
