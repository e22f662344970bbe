"""Tests of the detection of broken internal and external links in pages."""

from datetime import date

import pytest
from wagtail.contrib.redirects.models import Redirect

from cms.site.editorial.models import CrisisItem, ExternalURL, PageLink
from cms.site.editorial.services import collect_page_links
from cms.site.pages.models import FormPage, LinksPage, StandardPage
from tests.cms.site.editorial.factories import create_crisis_page
from tests.public_site import add_page, create_document, restrict_to_signed_in
from tests.queries import CapturedQueries

pytestmark = pytest.mark.django_db


def write(site, *blocks, html=""):
    page = add_page(site.about, StandardPage(title="Liens", slug=f"liens-{PageLink.objects.count()}"))
    page.body = [*blocks, ("paragraph", html)]
    page.save_revision().publish()
    return page


def link(target, words="ici"):
    return f'<p><a href="{target}">{words}</a></p>'


def get_broken_links():
    return {(page_link.target, page_link.problem) for page_link in PageLink.objects.filter(external_url=None)}


def test_external_urls_are_recorded_with_their_page(site):
    links = [{"label": "Un site", "url": "https://exemple.invalid/0", "publisher": "", "note": ""}]
    subjects = [("links", {"title": "Sites", "links": links})]
    add_page(site.home, LinksPage(title="Liens utiles", slug="liens-utiles", subjects=subjects))
    add_page(site.home, LinksPage(title="En préparation", slug="plus-tard", subjects=subjects, live=False))
    button = ("button", {"label": "Là", "page": None, "url": "https://exemple.invalid/bouton"})
    html = link("https://exemple.invalid/texte?a=1&amp;b=2") + link("http://testserver/adherents/")
    write(site, button, html=html)
    collect_page_links()
    recorded_links = {
        (page_link.external_url.url, page_link.page.title)
        for page_link in PageLink.objects.exclude(external_url=None)
    }
    assert {
        ("https://exemple.invalid/0", "Liens utiles"),
        ("https://exemple.invalid/texte?a=1&b=2", "Liens"),
        ("https://exemple.invalid/bouton", "Liens"),
    } <= recorded_links
    assert not any("testserver" in url for url, _ in recorded_links)
    assert not any(title == "En préparation" for _, title in recorded_links)


def test_a_link_to_a_page_unpublished_or_deleted_is_dead(site):
    live, unpublished, deleted = (
        add_page(site.about, StandardPage(title=name, slug=name.lower()))
        for name in ("Là", "Retirée", "Effacée")
    )
    links = "".join(
        f'<p><a linktype="page" id="{page.pk}">x</a></p>' for page in (live, unpublished, deleted)
    )
    write(site, html=links)
    collect_page_links()
    assert get_broken_links() == set()
    unpublished.unpublish()
    title = deleted.title
    deleted.delete()
    collect_page_links()
    assert get_broken_links() == {
        ("Retirée", "Cette page n’est plus publiée."),
        (title, "Cette page a été supprimée."),
    }


@pytest.mark.parametrize(
    ("go", "expected_problem"),
    [
        (FormPage.unpublish, "Cette page n’est plus publiée."),
        (FormPage.delete, "Cette page a été supprimée."),
        (restrict_to_signed_in, "Ce formulaire est réservé : le bloc ne s’affiche pas."),
    ],
    ids=["unpublished", "deleted", "reserved"],
)
def test_form_block_that_renders_nothing_is_reported(site, go, expected_problem):
    form = add_page(site.home, FormPage(title="Nous écrire", slug="nous-ecrire"))
    write(site, ("form", {"title": "", "form": form}))
    collect_page_links()
    assert get_broken_links() == set()
    go(form)
    collect_page_links()
    assert {problem for _, problem in get_broken_links()} == {expected_problem}


def test_link_to_moved_page_is_not_broken(site):
    moved = add_page(site.about, StandardPage(title="Nomade", slug="nomade"))
    write(site, html=f'<a linktype="page" id="{moved.pk}">x</a>')
    moved.move(site.home, pos="last-child")
    collect_page_links()
    assert get_broken_links() == set()


def test_blocks_and_child_rows_are_scanned(site):
    leaflet = create_document("Tri")
    target = add_page(site.about, StandardPage(title="Cible", slug="cible"))
    write(
        site,
        ("button", {"label": "Voir", "page": target, "url": ""}),
        ("document", {"documents": [leaflet]}),
        ("callout", {"tone": "info", "title": "", "text": link("/le-reseau/absente/")}),
        ("timeline", [{"date": "1999", "title": "x", "text": link("https://frise.invalid/")}]),
    )
    page = create_crisis_page(site)
    page.items.add(
        CrisisItem(title="x", source="ARS", published_on=date(2020, 3, 17), link="https://ars.invalid/x")
    )
    page.save_revision().publish()
    leaflet.delete()
    target.unpublish()
    collect_page_links()
    assert {problem for _, problem in get_broken_links()} == {
        "Cette page n’est plus publiée.",
        "Ce document a été supprimé.",
        "Aucune page du site n’est à cette adresse.",
    }
    urls = set(ExternalURL.objects.values_list("url", flat=True))
    assert {"https://frise.invalid/", "https://ars.invalid/x"} <= urls


@pytest.mark.parametrize(
    ("address", "there"),
    [
        ("/le-reseau/missions/", True),
        ("/le-reseau/missions/?a=1#b", True),
        ("http://testserver/le-reseau/", True),
        ("http://testserver/le-reseau/absente/", False),
        ("/adherents/clinique-des-pins/", True),  # Only the routable page knows its own sub-paths.
        ("/compte/login/", True),
        ("/ancienne/", True),
        ("/documents/999999/x.pdf", False),
        ("/nulle-part/", False),
        ("mailto:a@exemple.invalid", True),
        ("#haut", True),
        ("http://[cassée", True),
    ],
)
@pytest.mark.slow
def test_hand_typed_internal_url_is_resolved(site, address, there):
    Redirect.objects.create(old_path="/ancienne", redirect_page=site.about)
    write(site, html=link(address))
    collect_page_links()
    assert (get_broken_links() == set()) == there


def test_scan_makes_as_many_queries_for_more_pages(site):
    counts = []
    for number in range(2):
        body = [("paragraph", link(f"https://exemple.invalid/{number}"))]
        add_page(site.about, StandardPage(title=f"P{number}", body=body))
        collect_page_links()
        with CapturedQueries() as queries:
            collect_page_links()
        counts.append(len(queries))
    assert counts[0] == counts[1]


def test_report_gives_the_reason_why_an_external_link_is_dead(site, editor_client):
    write(site, html=link("https://a.invalid/morte") + link("https://a.invalid/vive"))
    collect_page_links()
    ExternalURL.objects.filter(url__endswith="morte").update(is_dead=True, reason="Réponse 404.")
    text = editor_client.get("/admin/reports/liens-morts/").text
    assert "/morte" in text
    assert "Réponse 404." in text
    assert "/vive" not in text
