"""Tests of the fetching and storing of other networks' publications. No site is really fetched."""

import json
from datetime import timedelta

import pytest
from wagtail.models import Page

from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NewsIndexPage
from knowledge.models import OtherNetwork, SharedItem
from knowledge.other_networks import maillage_api, services
from knowledge.other_networks.items import FetchedItem
from tests import factories
from tests.effects import record_effects
from tests.knowledge.test_other_networks import JSON, follow
from tests.knowledge.test_other_networks import other_sites as other_sites
from tests.public_site import add_page

pytestmark = pytest.mark.django_db


def save(network, **warnings):
    """Save one fetched item for each name, with its warning."""
    items = [FetchedItem(url=name, title="Nouveau", warning=warning) for name, warning in warnings.items()]
    services.save_shared_items(network, services.build_shared_items(network, items))


def test_fetching_a_feed_dates_its_own_network_and_clears_its_error(other_sites):
    other = follow("https://autre.invalid/")
    network = follow()
    OtherNetwork.objects.update(last_error="Panne")
    other_sites[network.url] = JSON.encode()
    services.fetch_network(network)
    assert (
        OtherNetwork.objects.get(last_error="", read_at__isnull=False, due_at__gt=factories.now()) == network
    )
    assert (network.items.get().title, other.items.count()) == ("Journée d’étude", 0)


def test_api_is_read_page_by_page_until_a_short_one(other_sites):
    def serve(kind, *counts):
        entry = {"title": kind, "meta": {"html_url": "/a"}}
        for path, count in zip(maillage_api.get_listing_urls(kind), counts, strict=False):
            other_sites[url + path] = json.dumps({"items": [entry] * count}).encode()

    url = "https://voisins.invalid"
    other_sites[url] = b"<p>Bonjour</p>"
    serve("news", 1)
    serve("guideline", maillage_api.API_PAGE_SIZE, 1)
    serve("document", 0)
    assert len(services.fetch_items(url)) == maillage_api.API_PAGE_SIZE + 2


def test_only_a_new_warning_about_a_known_item_makes_it_unseen():
    network = follow()
    for name, warning in {"calm": "", "lifted": "Retiré", "known": "Retiré", "warned": ""}.items():
        network.items.create(url=name, warning=warning, is_seen=True)
    save(network, calm="", lifted="", known="Retiré", warned="Retiré", unknown="Retiré")
    assert list(network.items.values_list("title", flat=True)) == ["Nouveau"] * 4
    assert network.items.get(is_seen=False).url == "warned"
    assert (services.mark_seen(), services.mark_seen()) == (1, 0)


def test_old_item_is_deleted_unless_it_is_still_listed_or_was_imported():
    network = follow()
    for name, page in {"old": None, "listed": None, "imported": Page.objects.first()}.items():
        network.items.create(url=name, page=page)
    network.items.update(found_at=factories.now() - timedelta(days=366))
    network.items.create(url="recent")
    save(network, listed="")
    assert set(network.items.values_list("url", flat=True)) == {"listed", "imported", "recent"}


def test_nothing_is_saved_for_a_network_deleted_meanwhile():
    follow("https://autre.invalid/")
    network = follow()
    OtherNetwork.objects.filter(pk=network.pk).delete()
    save(network, late="")
    assert not SharedItem.objects.exists()


@pytest.mark.parametrize(("licence", "is_copied"), [("CC BY", True), ("", False)])
def test_item_becomes_a_draft_once_with_its_text_only_if_licensed(licence, is_copied):
    def take(by):
        return services.import_as_draft(item=item, user=by)

    user = factories.UserFactory(is_superuser=True)
    item = follow().items.create(
        kind="news", url="https://voisins.invalid/a", title="A < B", text="<p>Tout</p>", licence=licence
    )
    with pytest.raises(BusinessRuleError, match="n’existe pas"):
        take(user)
    add_page(Page.get_first_root_node(), NewsIndexPage(title="Actualités", slug="actualites"))
    with pytest.raises(BusinessRuleError, match="pas le droit"):
        take(factories.UserFactory())
    with record_effects() as effects:
        take(user)
    page = SharedItem.objects.get(is_seen=True).page.specific
    text = page.body[0].value.source
    assert (page.live, "Tout" in text, 'invalid/a">A &lt; B</a>' in text) == (False, is_copied, True)
    assert (effects.actions, effects.emails) == (["knowledge.take_over"], [])
    with pytest.raises(BusinessRuleError, match="déjà reprise"):
        take(user)


def test_item_with_a_warning_is_not_imported():
    with pytest.raises(BusinessRuleError, match="Retiré"):
        services.check_can_import(SharedItem(warning="Retiré"))
