"""Tests that private, unlisted, draft and expired content is never indexed."""

from datetime import timedelta

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Collection, CollectionViewRestriction, Page, PageViewRestriction

from association.groups.models import GroupsPage, StatusPeriod, WorkingGroup
from association.people.models import Affiliation
from association.people.services.consents import record_consent
from association.people.services.public_profiles import set_public_profile
from cms.site.pages.models import StandardPage
from cms.site.search.models import SearchEntry, SearchWord
from cms.site.search.views import get_suggestions
from tests import factories
from tests.cms.site.search.helpers import search_titles
from tests.public_site import (
    add_member,
    add_page,
    create_public_document,
    create_restricted_collection,
    publish,
    restrict_to_signed_in,
)


@pytest.fixture
def secret(site, run_on_commit):
    """Return an indexed public page under « Le réseau », with a child and a word found nowhere else."""
    with run_on_commit():
        page = publish(site.about, StandardPage(title="Page canari", slug="canari", introduction="zirconium"))
        child = publish(page, StandardPage(title="Sous le canari", slug="dessous"))
    assert titles() == {"Page canari", "Sous le canari"}
    page.below = child
    return page


def titles():
    return set(SearchEntry.objects.filter(title__icontains="canari").values_list("title", flat=True))


def assert_not_indexed():
    """Assert that the page left no entry, word, result or suggestion."""
    assert "Page canari" not in titles()
    assert not SearchWord.objects.filter(word="zirconium").exists()
    assert "Page canari" not in search_titles(q="zirconium") + search_titles(q="canari")
    assert "Page canari" not in str(get_suggestions("page canari"))


RESTRICTIONS = [
    {"restriction_type": PageViewRestriction.LOGIN},
    {"restriction_type": PageViewRestriction.PASSWORD, "password": "x"},
    {"restriction_type": PageViewRestriction.GROUPS},
]


@pytest.mark.parametrize("kind", RESTRICTIONS, ids=lambda kind: kind["restriction_type"])
def test_restriction_removes_subtree_until_lifted(secret, run_on_commit, kind):
    with run_on_commit():
        restriction = PageViewRestriction.objects.create(page=secret, **kind)
    assert_not_indexed()
    assert titles() == set()
    with run_on_commit():
        restriction.delete()
    assert titles() == {"Page canari", "Sous le canari"}


def test_ancestor_restriction_covers_descendants(site, secret, run_on_commit):
    with run_on_commit():
        restrict_to_signed_in(site.about)
    assert_not_indexed()
    with run_on_commit():
        publish(site.about, StandardPage(title="Autre canari", slug="autre"))
    assert titles() == set()


def test_a_page_moved_under_a_restriction_is_private(site, secret, run_on_commit):
    private = publish(site.home, StandardPage(title="Réservé", slug="reserve"))
    restrict_to_signed_in(private)
    with run_on_commit():
        Page.objects.get(pk=secret.pk).move(Page.objects.get(pk=private.pk), pos="last-child")
    assert_not_indexed()
    assert titles() == set()


def test_move_updates_urls_of_subtree(site, secret, run_on_commit):
    with run_on_commit():
        Page.objects.get(pk=secret.pk).move(site.home, pos="last-child")
    assert get_indexed_urls() == {"/canari/", "/canari/dessous/"}


def test_url_change_updates_descendants(secret, run_on_commit, django_capture_on_commit_callbacks):
    with run_on_commit(), django_capture_on_commit_callbacks(execute=True):
        secret.slug = "serin"
        secret.save_revision().publish()
    assert get_indexed_urls() == {"/le-reseau/serin/", "/le-reseau/serin/dessous/"}


def get_indexed_urls():
    return set(SearchEntry.objects.filter(title__icontains="canari").values_list("url", flat=True))


def test_unpublished_page_is_removed(secret, run_on_commit):
    with run_on_commit():
        secret.unpublish()
    assert_not_indexed()


def test_deleted_page_is_removed_with_descendants(secret, run_on_commit):
    with run_on_commit():
        Page.objects.get(pk=secret.pk).delete()
    assert_not_indexed()
    assert titles() == set()


def test_a_draft_is_not_found_before_it_is_published(site, run_on_commit):
    with run_on_commit():
        page = add_page(site.about, StandardPage(title="Page canari", slug="canari", live=False))
        page.save_revision()
    assert_not_indexed()
    with run_on_commit():
        page.save_revision().publish()
    assert titles() == {"Page canari"}


def test_unpublished_edits_are_not_found(secret, run_on_commit):
    with run_on_commit():
        secret.introduction = "kryptonite"
        secret.save_revision()
    assert not SearchWord.objects.filter(word="kryptonite").exists()
    assert "Page canari" in search_titles(q="zirconium")


def test_words_removed_from_page_are_unindexed(secret, run_on_commit):
    with run_on_commit():
        secret.introduction = "platine"
        secret.save_revision().publish()
    assert not SearchWord.objects.filter(word="zirconium").exists()
    assert "Page canari" in search_titles(q="platine")


def test_scheduled_page_is_found_once_live(site, run_on_commit):
    with run_on_commit():
        page = add_page(site.about, StandardPage(title="Page canari", slug="canari", live=False))
        page.go_live_at = timezone.now() + timedelta(minutes=10)
        page.save_revision().publish()
    assert_not_indexed()
    past = timezone.now() - timedelta(minutes=1)
    revision = page.get_latest_revision()
    revision.content["go_live_at"] = past.isoformat()
    revision.approved_go_live_at = past
    revision.save()
    with run_on_commit():
        call_command("publish_scheduled")
    assert titles() == {"Page canari"}


def test_nightly_job_repairs_untracked_changes(secret, reindex):
    Page.objects.filter(pk=secret.pk).update(live=False)
    reindex()
    assert_not_indexed()


def test_signed_in_user_finds_only_public_content(client, secret, run_on_commit):
    with run_on_commit():
        restrict_to_signed_in(secret)
    client.force_login(factories.UserFactory(is_superuser=True))
    assert "Page canari" not in client.get("/recherche/?q=canari").text


def test_document_is_indexed_only_while_its_collection_is_public(site, run_on_commit):
    root = Collection.get_first_root_node()
    outer = root.add_child(name="Rayon")
    inner = outer.add_child(name="Tiroir")
    notice = create_public_document("Document canari")
    with run_on_commit():
        notice.collection = inner
        notice.save()
    assert titles() == {"Document canari"}
    with run_on_commit():
        restriction = CollectionViewRestriction.objects.create(
            collection=outer, restriction_type=CollectionViewRestriction.LOGIN
        )
    assert titles() == set()
    for collection, expected in ((root, {"Document canari"}), (inner, set())):
        with run_on_commit():
            notice.collection = collection
            notice.save()
        assert titles() == expected
    with run_on_commit():
        restriction.delete()
    assert titles() == {"Document canari"}
    with run_on_commit():
        notice.delete()
    assert titles() == set()


def test_collection_moved_under_restriction_hides_documents(site, run_on_commit, reindex):
    restricted = create_restricted_collection()
    public = Collection.get_first_root_node().add_child(name="Rayon")
    notice = create_public_document("Document canari")
    with run_on_commit():
        notice.collection = public
        notice.save()
    assert titles() == {"Document canari"}
    public.move(Collection.objects.get(pk=restricted.pk), pos="sorted-child")
    with run_on_commit():
        Collection.objects.get(pk=public.pk).save()
    assert titles() == set()


def test_documents_bulk_moved_to_private_collection_are_removed(client, site, run_on_commit):
    restricted = create_restricted_collection()
    with run_on_commit():
        notice = create_public_document("Document canari")
    assert titles() == {"Document canari"}
    client.force_login(factories.UserFactory(is_superuser=True))
    url = reverse(
        "wagtail_bulk_action",
        kwargs={"app_label": "wagtaildocs", "model_name": "document", "action": "add_to_collection"},
    )
    with run_on_commit():
        client.post(f"{url}?id={notice.pk}", {"collection": restricted.pk})
    notice.refresh_from_db()
    assert notice.collection == restricted
    assert titles() == set()


def test_only_consenting_people_are_found_by_public_fields(client, site, run_on_commit):
    person = factories.create_person(first_name="Iris", last_name="Canari", phone="05 36 49 00 99")
    user = factories.UserFactory()
    with run_on_commit():
        person.save()
    assert titles() == set()
    profile_fields = {"show_phone": True, "show_presentation": True, "presentation": "zirconium"}
    with run_on_commit():
        set_public_profile(person=person, published=True, user=user, **profile_fields)
    entry = SearchEntry.objects.get(title__icontains="canari")
    assert client.get(entry.url).status_code == 200
    assert "zirconium" in entry.text
    assert "0099" not in entry.words.replace(" ", "")
    with run_on_commit():
        set_public_profile(person=person, published=True, user=user)
    assert "zirconium" not in SearchEntry.objects.get(title__icontains="canari").text
    with run_on_commit():
        set_public_profile(person=person, published=False, user=user)
    assert titles() == set()
    assert not SearchWord.objects.filter(word="zirconium").exists()


def test_consent_withdrawn_by_staff_removes_person(site, run_on_commit):
    person = factories.create_person(last_name="Canari")
    user = factories.UserFactory()
    with run_on_commit():
        set_public_profile(person=person, published=True, user=user)
    assert len(titles()) == 1
    with run_on_commit():
        record_consent(person=person, purpose="public_profile", given=False, source="paper", user=user)
    assert titles() == set()


def test_person_entry_follows_position_changes(site, run_on_commit):
    person = factories.create_person(last_name="Canari")
    user = factories.UserFactory()
    with run_on_commit():
        set_public_profile(person=person, published=True, user=user, show_affiliations=True)
    organisation = factories.OrganisationFactory(name="Hôpital Zirconium", display_name="Hôpital Zirconium")
    with run_on_commit():
        Affiliation.objects.create(person=person, organisation=organisation, start_on=factories.today())
    assert "Zirconium" in SearchEntry.objects.get(title__icontains="canari").text


def test_current_members_are_found_but_not_internal_notes(site, run_on_commit, reindex):
    with run_on_commit():
        organisation = add_member(
            "Clinique canari", city="Albi", notes="kryptonite", phone="0561000000", email="x@exemple.invalid"
        )
        factories.create_candidate(factories.OrganisationFactory(display_name="Canari candidat"))
    entry = SearchEntry.objects.get(title__icontains="canari")
    assert (entry.title, entry.url) == ("Clinique canari", f"/adherents/{organisation.slug}/")
    assert "albi" in entry.words
    for hidden in ("kryptonite", "exemple", "0561000000"):
        assert hidden not in entry.words
    with run_on_commit():
        restrict_to_signed_in(site.members)
    assert titles() == set()


def test_member_entries_follow_page_url(site, run_on_commit):
    add_member("Clinique canari")
    with run_on_commit(), run_on_commit():
        site.members.slug = "membres"
        site.members.save_revision().publish()
    assert get_indexed_urls() == {"/membres/clinique-canari/"}


def test_groups_are_found_while_public_and_active(site, run_on_commit):
    add_page(site.home, GroupsPage(title="Groupes", slug="groupes"))
    group = WorkingGroup(name="Groupe canari", slug="canari", kind="project", mission="Une mission.")
    with run_on_commit():
        group.save()
        period = StatusPeriod.objects.create(group=group, start_on=factories.today(), reason="kryptonite")
    entry = SearchEntry.objects.get(title="Groupe canari")
    assert (entry.url, entry.text) == ("/groupes/canari/", "Une mission.")
    assert "kryptonite" not in entry.words
    with run_on_commit():
        group.is_published = False
        group.save()
    assert titles() == set()
    with run_on_commit():
        group.is_published = True
        group.save()
    assert titles() == {"Groupe canari"}
    with run_on_commit():
        period.delete()
    assert titles() == set()
