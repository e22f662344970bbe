"""Tests of the configurable site layout: menu, footer, banner, button, helpline and social links."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.test import RequestFactory
from django.utils import timezone
from wagtail.blocks.struct_block import StructBlockValidationError
from wagtail.contrib.settings.views import get_setting_edit_handler
from wagtail.test.utils.form_data import nested_form_data, streamfield

from cms.site.pages.layout import banners
from cms.site.pages.layout.menu_and_footer import SiteFrame
from cms.site.pages.models import AlertBanner, EventIndexPage, NetworkSettings, StandardPage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.pages.sections.site_section_creation import get_or_create_section, publish_new_section
from demo.cms.site.pages.layout import FOOTER_LINKS, MENU
from tests.public_site import add_page, create_image, restrict_to_signed_in
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries


def link(label, page=None, url=""):
    return {"label": label, "page": page, "url": url}


def entry(label, page=None, links=()):
    return ("entry", {"label": label, "page": page, "links": list(links)})


def frame(**fields):
    settings = MenuAndFooterSettings.load()
    for name, value in fields.items():
        setattr(settings, name, value)
    settings.save()


# Menu


def test_show_in_menus_pages_appear_under_their_section(client, site):
    site.missions.show_in_menus = True
    site.missions.save_revision().publish()
    page = client.get("/actualites/").text
    menu = page[page.index('class="menu__list"') : page.index("</nav>")]
    assert menu.index("<summary>Le réseau") < menu.index('<a href="/le-reseau/missions/">Missions</a>')
    assert '<a href="/adherents/">Adhérents</a>' in menu
    assert "Mentions légales" not in menu


def test_custom_menu_replaces_default(client, site):
    frame(
        menu=[
            entry(
                "Soigner",
                links=[link("Les actualités", site.news), link("Ailleurs", url="https://a.invalid/")],
            ),
            entry("Qui nous sommes", site.about),
        ]
    )
    page = client.get("/actualites/").text
    menu = page[page.index('class="menu__list"') : page.index("</nav>")]
    assert '<summary class="is-current">Soigner' in menu
    assert '<a href="/actualites/" aria-current="page">Les actualités</a>' in menu
    assert 'href="https://a.invalid/"' in menu
    assert "Adhérents" not in menu


def get_menu_titles():
    menu = SiteFrame(RequestFactory().get("/"), NetworkSettings.load()).menu
    return [entry.title for item in menu for entry in (item, *item.children)]


def save_menu_form(*added_pages):
    """Submit the form of the menu as it opens, with more entries that have no label."""
    form_class = get_setting_edit_handler(MenuAndFooterSettings).get_form_class()
    shown = form_class(instance=MenuAndFooterSettings.load()).initial["menu"]
    pages = [*(block.value["page"] for block in shown), *added_pages]
    entries = [("entry", {"page": page.pk, "label": "", "links": {"count": 0}}) for page in pages]
    data = {"menu": streamfield(entries), "footer": streamfield([]), "social": streamfield([])}
    form_class(nested_form_data(data), instance=MenuAndFooterSettings.load()).save()


def test_adding_a_menu_entry_keeps_the_others(site):
    before = get_menu_titles()
    save_menu_form()
    assert not MenuAndFooterSettings.load().menu, "an unchanged menu still follows the pages"
    save_menu_form(site.missions)
    assert get_menu_titles() == [*before, "Missions"] == ["Le réseau", "Actualités", "Adhérents", "Missions"]


def test_composed_menu_follows_the_changes_of_the_menu_box(site):
    frame(menu=[entry("Réseau", site.about)])
    agenda = get_or_create_section(EventIndexPage, None)
    assert get_menu_titles() == ["Réseau"]
    publish_new_section(agenda)
    for is_ticked, expected in ((True, ["Réseau", "Missions", "Agenda"]), (False, ["Réseau", "Agenda"])):
        site.missions.refresh_from_db()
        site.missions.show_in_menus = is_ticked
        site.missions.save_revision().publish()
        assert get_menu_titles() == expected
    frame(menu=[entry("Réseau", site.about)])
    EventIndexPage.objects.get().save_revision().publish()
    assert get_menu_titles() == ["Réseau"], "a page that was taken out stays out"


def test_menu_entry_without_target_is_rejected():
    block = MenuAndFooterSettings.menu.field.stream_block.child_blocks["entry"]
    with pytest.raises(StructBlockValidationError) as excinfo:
        block.clean(block.normalize({"label": "Vide", "page": None, "links": []}))
    assert "Choisissez une page" in excinfo.value.block_errors["page"].messages[0]


def test_footer_helpline_button_and_social_links_are_settings(client, site):
    NetworkSettings.objects.update(
        helpline_label="Une question ?",
        helpline_number="0536491001",
        header_button_label="Dossier communicant",
        header_button_url="https://dcc.invalid/",
        structure_acronym="RRC",
    )
    frame(
        footer=[("column", {"title": "Utile", "links": [link("Les actualités", site.news)]})],
        social=[("account", {"kind": "linkedin", "url": "https://linkedin.invalid/reseau"})],
    )
    page = client.get("/le-reseau/").text
    assert "(RRC)" in page
    assert 'href="tel:+33536491001"' in page
    assert '<a class="menu__outside" href="https://dcc.invalid/">Dossier communicant' in page
    assert "<h2>Utile</h2>" in page
    assert 'href="https://linkedin.invalid/reseau"' in page
    assert 'aria-label="LinkedIn"' in page


def test_button_requires_label_and_url():
    with pytest.raises(ValidationError, match="le texte et l’adresse"):
        NetworkSettings(header_button_label="Dossier").clean()


# Banner


def alert(**fields):
    banner = AlertBanner.load()
    for name, value in {"active": True, "text": "Le réseau ferme vendredi.", **fields}.items():
        setattr(banner, name, value)
    banner.full_clean()
    banner.save()
    return banner


def test_banner_shows_on_every_page_until_removed(client, site):
    alert(tone="warning", link_label="En savoir plus", link_page=site.about)
    for path in ("/", "/actualites/", "/nulle-part/", "/compte/login/"):
        page = client.get(path).text
        assert "alert-banner--warning" in page
        assert '<a href="/le-reseau/">En savoir plus</a>' in page
    alert(active=False)
    assert "alert-banner" not in client.get("/").text


def test_banner_does_not_link_to_restricted_page(client, site):
    alert(link_label="En savoir plus", link_page=site.missions)
    restrict_to_signed_in(site.about)
    page = client.get("/actualites/").text
    assert "Le réseau ferme vendredi." in page
    assert "En savoir plus" not in page


@pytest.mark.search_index
def test_footer_omits_restricted_page(client, site):
    contact = add_page(site.home, StandardPage(title="Nous contacter", slug="nous-joindre"))
    privacy = add_page(site.home, StandardPage(title="Vos données", slug="vos-donnees"))
    NetworkSettings.objects.update(contact_page=contact, privacy_page=privacy)
    page = client.get("/recherche/?q=introuvable").text
    assert (
        page.count('href="/nous-joindre/"') == 2
    )  # One link is in the footer, the other in the no-results help.
    assert page.index("Nous contacter") < page.index("Mentions légales") < page.index("Vos données")
    for restricted_page in (contact, privacy):
        restrict_to_signed_in(restricted_page)
    page = client.get("/recherche/?q=introuvable").text
    assert "Mentions légales" in page
    assert "nous-joindre" not in page
    assert "Vos données" not in page


def test_banner_respects_its_dates(site):
    now = timezone.now()
    alert(starts_at=now + timedelta(hours=1), ends_at=now + timedelta(hours=3))
    assert banners.get_banner(now) is None
    assert banners.get_next_change(now) == now + timedelta(hours=1)
    assert banners.get_banner(now + timedelta(hours=2)).text == "Le réseau ferme vendredi."
    assert banners.get_next_change(now + timedelta(hours=2)) == now + timedelta(hours=3)
    assert banners.get_banner(now + timedelta(hours=3)) is None
    assert banners.get_next_change(now + timedelta(hours=3)) is None


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"text": " "}, "Saisissez le texte du bandeau"),
        ({"link_label": "Lire"}, "le texte et la destination"),
        ({"link_url": "https://a.invalid/"}, "le texte et la destination"),
    ],
)
def test_banner_without_text_or_with_incomplete_link_is_rejected(site, fields, message):
    with pytest.raises(ValidationError, match=message):
        alert(**fields)


def test_a_banner_cannot_end_before_it_begins(site):
    now = timezone.now()
    with pytest.raises(ValidationError, match="postérieure à la date de début"):
        alert(starts_at=now, ends_at=now)


def test_app_can_provide_its_own_banner(client, site, monkeypatch):
    def crisis(on):
        return banners.Banner("Plan blanc.", "alert", "La page", "/crise/")

    monkeypatch.setattr(banners, "_sources", {})
    banners.register(crisis, order=10)
    assert "Plan blanc." in client.get("/").text


# Query counts, defaults and screen sizes


def test_full_layout_adds_no_query(client, site):
    baseline = count_page_queries(client, "/le-reseau/")
    alert(link_label="Lire", link_page=site.about)
    frame(
        menu=[entry(f"Entrée {n}", site.about, [link("Lien", site.news)] * 5) for n in range(8)],
        footer=[
            ("column", {"title": f"Colonne {n}", "links": [link("Lien", site.news)] * 8}) for n in range(3)
        ],
        social=[("account", {"kind": "x", "url": "https://x.invalid/"})] * 8,
    )
    assert count_page_queries(client, "/le-reseau/") <= baseline <= MAX_PUBLIC_PAGE_QUERIES


def test_layout_renders_before_settings_are_saved(client, site):
    NetworkSettings.objects.all().delete()
    page = client.get("/").text
    assert "Réseau régional de cancérologie" in page
    assert not MenuAndFooterSettings.objects.exists()


def test_header_shows_name_or_short_name_unless_the_logo_has_it(client, site):
    short = '<span class="brand__name brand__name--short" aria-hidden="true">{}</span>'
    NetworkSettings.objects.update(name="Réseau régional de Bretagne")
    assert short.format("Réseau régional de Bretagne") in client.get("/").text
    NetworkSettings.objects.update(short_name="OncoBretagne")
    page = client.get("/").text
    assert short.format("OncoBretagne") in page
    assert '<span class="brand__name brand__name--full">Réseau régional de Bretagne</span>' in page
    NetworkSettings.objects.update(logo=create_image())
    page = client.get("/").text
    assert 'alt="Réseau régional de Bretagne"' in page
    assert "brand__name" not in page
    assert "Bretagne" not in page.partition("hero__headline")[2].partition("</")[0]
    NetworkSettings.objects.update(logo_has_name=False)
    assert short.format("OncoBretagne") in client.get("/").text


def test_form_accepts_the_menu_and_the_footer_of_the_demonstration(db):
    def links(rows):
        return [link(label, url="https://exemple.invalid/") for label, _ in rows]

    settings = MenuAndFooterSettings(
        menu=[entry(label, links=links(rows or [(label, slug)])) for label, slug, rows in MENU],
        footer=[("column", {"title": "Le réseau", "links": links(FOOTER_LINKS)})],
    )
    for value in (settings.menu, settings.footer):
        assert len(value.stream_block.clean(value)) == len(value)
