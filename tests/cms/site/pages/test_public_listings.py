"""What menus, listings, feeds, sitemaps, search and the API offer: nothing draft, restricted or expired."""

from datetime import timedelta

from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.models import Collection, CollectionViewRestriction, Page

from cms.backoffice.roles import Role
from cms.core.modules import Module
from cms.site.editorial.banner import get_crisis_banner
from cms.site.editorial.models import Crisis, CrisisPage
from cms.site.pages.agenda.registry import AgendaQuery
from cms.site.pages.api.endpoints import PublicPagesViewSet
from cms.site.pages.blocks.documents import OpenDocumentChooserBlock
from cms.site.pages.blocks.forms import FormBlock
from cms.site.pages.blocks.related import RelatedPagesBlock
from cms.site.pages.blocks.sections import FeaturedBlock, PublicLinkBlock, filter_visible_links
from cms.site.pages.images.image_serving import is_unrestricted_image, serve_rendition
from cms.site.pages.indexing.sitemaps import get_site_map_tree
from cms.site.pages.layout.languages import get_other_versions
from cms.site.pages.layout.menu_and_footer import SiteFrame
from cms.site.pages.layout.navigation import filter_public_pages, get_public_page_ids
from cms.site.pages.models import (
    AlertBanner,
    EventIndexPage,
    EventPage,
    FormPage,
    MenuAndFooterSettings,
    NetworkSettings,
    NewsCategory,
    NewsIndexPage,
    NewsPage,
    StandardPage,
    Theme,
)
from cms.site.pages.restrictions.public_documents import (
    get_document_if_unrestricted,
    get_unrestricted_documents,
)
from cms.site.pages.sections.site_sections import get_section_page, require_section_access
from cms.site.pages.serving.page_lookup import get_public_page_or_404
from cms.site.pages.syndication import feed_items
from cms.site.pages.templatetags.sections import latest_news
from cms.site.search.document_source import get_document_entries
from cms.site.search.models import SearchEntry
from cms.site.search.page_source import get_page_entries
from cms.site.search.registry import get_person_kind_slugs
from cms.site.search.sitemap import PagesSitemap, RecordsSitemap
from tests import factories
from tests.public_site import (
    add_page,
    create_image,
    create_public_document,
    create_public_image,
    create_restricted_collection,
    restrict_to_signed_in,
)
from tests.routes import add_hidden_pages, filter_found, make_request
from tests.shared_fixtures import shared_fixture
from tests.steering import factories as steering_factories

PUBLIC_TITLES = {"Accueil", "Le réseau", "Missions", "Actualités", "Adhérents", "Mentions légales"}
HOUR = timedelta(hours=1)


def titles(pages):
    return [page.title for page in pages]


@shared_fixture
def hidden(site):
    """A draft, a restricted page, its child and its alias, under « Le réseau » and marked for the menu."""
    draft, restricted = add_hidden_pages(site.about, StandardPage, show_in_menus=True)
    child = add_page(restricted, StandardPage(title="Dessous", slug="dessous", show_in_menus=True))
    alias = add_page(
        site.about, StandardPage(title="Alias", slug="alias", show_in_menus=True, alias_of=child)
    )
    return [draft, restricted, child, alias]


class TestPages:
    def test_sitemap_api_and_search_hold_only_public_pages(self, site, hidden):
        request = make_request()
        ids = list(Page.objects.values_list("pk", flat=True))
        assert set(titles(PagesSitemap(request).items())) == PUBLIC_TITLES
        assert set(titles(PublicPagesViewSet(request=request).get_base_queryset())) == PUBLIC_TITLES
        assert set(titles(get_page_entries(ids))) | {"Accueil"} == PUBLIC_TITLES
        assert get_public_page_ids([site.missions, *hidden]) == {site.missions.pk}

    def test_restriction_covers_its_page_the_descendants_and_their_aliases_only(self, site, hidden):
        pages = [site.about, site.missions, *hidden]
        assert [page for page in pages if page.get_view_restrictions()] == hidden[1:]

    def test_search_drops_a_page_as_soon_as_it_expires(self, site):
        for page, delay in ((site.missions, HOUR), (site.legal, -HOUR)):
            Page.objects.filter(pk=page.pk).update(expire_at=timezone.now() + delay)
        assert titles(get_page_entries([site.missions.pk, site.legal.pk])) == ["Missions"]

    def test_page_of_a_module_that_is_off_is_not_public(self, site, disable_modules):
        pages = Page.objects.filter(pk=steering_factories.create_projects_page(site.home).pk)
        assert filter_public_pages(pages).exists()
        disable_modules(Module.PROJECTS)
        assert not filter_public_pages(pages).exists()

    def test_site_map_shows_public_pages_as_a_tree_without_news_items(self, site, hidden):
        add_page(hidden[0], StandardPage(title="Sous un brouillon", slug="dessous"))
        add_page(site.news, NewsPage(title="Nouvelle", slug="nouvelle"))
        assert [(node.title, titles(node.branches)) for node in get_site_map_tree(make_request())] == [
            ("Le réseau", ["Missions"]), ("Actualités", []), ("Adhérents", []), ("Mentions légales", []),
        ]  # fmt: skip

    def test_sitemap_of_records_leaves_out_people_documents_and_modules_that_are_off(
        self, site, disable_modules
    ):
        person_kind = min(get_person_kind_slugs())
        rows = [
            ("projects", "projets", "/1/"),
            ("projects", "projets", "/?id=2"),
            ("projects", person_kind, "/3/"),
            ("documents", "documents", "/4/"),
        ]
        SearchEntry.objects.bulk_create(
            SearchEntry(source=source, kind=kind, url=url, record_id=rank)
            for rank, (source, kind, url) in enumerate(rows)
        )
        assert [url["location"][-3:] for url in RecordsSitemap().get_urls()] == ["/1/"]
        disable_modules(Module.PROJECTS)
        assert RecordsSitemap().get_urls() == []

    def test_page_links_only_to_its_other_public_versions(self, site):
        version = {"original": site.missions, "language": "en"}
        english = add_page(site.home, StandardPage(title="English", slug="en", **version))
        add_page(site.home, StandardPage(title="Alias", slug="alias", alias_of=english, **version))
        add_hidden_pages(site.home, StandardPage, **version)
        for page, other in ((site.missions, "English"), (english, "Missions")):
            assert [found.page.title for found in get_other_versions(page, site.missions.pk)] == [other]

    def test_feed_exists_only_under_a_public_page_of_its_type(self, site):
        def find(path):
            return get_public_page_or_404(make_request(), path, NewsIndexPage, EventIndexPage)

        restrict_to_signed_in(add_page(site.home, EventIndexPage(title="Agenda", slug="agenda")))
        paths = ["actualites/", "agenda/", "le-reseau/", "rien/", "actualites/actualites/", "\0/", "é é/"]
        assert filter_found(find, paths) == {"actualites/"}

    def test_section_is_linked_only_while_public_and_its_forms_follow_its_restrictions(self, site):
        def get_admitted():
            return filter_found(
                lambda row: require_section_access(make_request(row), NewsIndexPage), [None, user]
            )

        user = factories.UserFactory()
        assert get_section_page(make_request(), NewsIndexPage).pk == site.news.pk
        assert get_admitted() == {None, user}
        restriction = restrict_to_signed_in(site.news)
        assert get_section_page(make_request(user), NewsIndexPage) is None
        assert get_admitted() == {user}
        site.home.view_restrictions.create(restriction_type="groups")
        assert get_admitted() == set()
        type(restriction).objects.all().delete()
        Page.objects.filter(pk=site.news.pk).update(live=False)
        assert get_admitted() == set()


class TestNavigation:
    def test_default_menu_and_section_menu_hold_only_public_pages(self, site, hidden):
        add_page(site.about, StandardPage(title="Équipe", slug="equipe", show_in_menus=True))
        add_hidden_pages(site.home, StandardPage, show_in_menus=True)
        menu = SiteFrame(make_request(), NetworkSettings.current()).menu
        assert [(item.title, titles(item.children)) for item in menu] == [
            ("Le réseau", ["Équipe"]), ("Actualités", []), ("Adhérents", []),
        ]  # fmt: skip
        for page in (site.about, site.missions):
            assert titles(page.get_section_menu(make_request())) == ["Missions", "Équipe"]

    def test_custom_menu_and_footer_drop_hidden_pages_and_what_is_left_empty(self, site, hidden):
        def links(*pages):
            return [{"label": "", "page": page, "url": ""} for page in pages]

        external = {"label": "Ailleurs", "page": None, "url": "https://a.invalid/"}
        settings = MenuAndFooterSettings.load()
        settings.menu = [
            ("entry", {"label": "Caché", "page": hidden[0], "links": links(*hidden)}),
            ("entry", {"label": "Page", "page": site.about, "links": []}),
            ("entry", {"label": "Liens", "page": None, "links": [*links(*hidden, site.missions), external]}),
        ]
        settings.footer = [
            ("column", {"title": "Vide", "links": links(*hidden)}),
            (
                "column",
                {"title": "Liens", "links": [*links(*hidden), {"label": "À lire", "page": site.news}]},
            ),
        ]
        settings.save()
        NetworkSettings.objects.update(contact_page=hidden[0], privacy_page=hidden[1])
        frame = SiteFrame(make_request(), NetworkSettings.current())
        assert [(item.title, titles(item.children)) for item in frame.menu] == [
            ("Page", []), ("Liens", ["Missions", "Ailleurs"]),
        ]  # fmt: skip
        assert [(title, titles(items)) for title, items in frame.footer] == [("Liens", ["À lire"])]
        assert (titles(frame.legal), frame.contact, frame.privacy) == (["Mentions légales"], None, None)
        assert frame.get_public_ids([site.about, *hidden]) == {site.about.pk}

    def test_banner_links_only_to_a_public_page(self, site, hidden):
        urls = [AlertBanner(link_page=page).get_link_url() for page in (site.about, *hidden)]
        assert urls == ["/le-reseau/", "", "", "", ""]
        assert AlertBanner(link_url="https://a.invalid/").get_link_url() == "https://a.invalid/"

    def test_banner_is_visible_only_when_enabled_with_a_text_and_within_its_dates(self):
        now = timezone.now()
        fields = {"active": True, "text": "Fermé."}
        assert AlertBanner(**fields, starts_at=now, ends_at=now + HOUR).is_visible_at(now)
        for reason in ({"active": False}, {"text": ""}, {"starts_at": now + HOUR}, {"ends_at": now}):
            assert not AlertBanner(**fields | reason).is_visible_at(now), reason

    def test_crisis_banner_shows_from_start_to_end_and_links_only_to_a_public_page(self, site):
        now = timezone.now()
        page = add_page(site.home, CrisisPage(title="Crise", slug="crise"))
        Crisis.objects.create(title="Préparée", page=page)
        Crisis.objects.create(title="Passée", page=page, state="over", begun_at=now, ended_at=now + HOUR)
        assert get_crisis_banner(now).link_url == get_crisis_banner().link_url == "/crise/"
        assert get_crisis_banner(now - HOUR) is get_crisis_banner(now + HOUR) is None
        restrict_to_signed_in(page)
        assert get_crisis_banner(now).link_url == ""


class TestBlocks:
    def test_links_related_and_featured_pages_are_public_whether_saved_or_previewed(self, site, hidden):
        pages = [*hidden, site.missions]
        ids = [*(page.pk for page in pages), 0]  # The last page was deleted.
        related = RelatedPagesBlock()
        featured = FeaturedBlock()
        saved = related.bulk_to_python([{"pages": ids}])[0]
        for value in (saved, {"pages": pages}):
            assert titles(related.get_context(value)["pages"]) == ["Missions"]
        value = featured.bulk_to_python([{"items": [{"page": pk} for pk in ids]}])[0]
        assert [page.title for page, _ in featured.get_context(value)["cards"]] == ["Missions"]
        links = PublicLinkBlock().bulk_to_python(
            [*({"page": pk} for pk in ids), {"url": "https://a.invalid/"}]
        )
        assert filter_visible_links(links) == [links[len(hidden)], links[-1]]

    def test_form_block_shows_only_a_public_form(self, site):
        form = add_page(site.home, FormPage(title="Nous écrire", slug="ecrire"))
        block = FormBlock()
        forms = [*add_hidden_pages(site.home, FormPage), None, form]
        saved = block.bulk_to_python([{"form": page.pk if page else 0} for page in forms])
        for values in (saved, [{"form": page} for page in forms]):
            assert [block.get_context(value)["form_page"] for value in values] == [None, None, None, form]
            assert [block.get_context(value)["title"] for value in values] == ["", "", "", "Nous écrire"]


class TestNewsAndEvents:
    def test_index_archive_home_page_and_feed_hold_only_public_news(self, site):
        category = NewsCategory.objects.create(name="Essai", slug="essai")
        filed = add_page(site.news, NewsPage(title="Classée", slug="classee", category=category))
        latest = add_page(site.news, NewsPage(title="Dernière", slug="derniere"))
        add_hidden_pages(site.news, NewsPage, category=category)
        request = make_request()
        assert list(site.news.items()) == latest_news({"request": request})["pages"] == [latest, filed]
        assert {row.category_slug: row.count for row in site.news.counts()} == {"essai": 1, None: 1}
        assert titles(feed_items.get_news_feed_items(request, site.news)) == ["Dernière", "Classée"]
        assert titles(feed_items.get_news_feed_items(make_request(categorie="essai"), site.news)) == [
            "Classée"
        ]

    def test_related_news_are_public_and_share_the_category_or_a_theme(self, site):
        def news(slug, theme, **fields):
            themes = Theme.objects.filter(slug=theme)
            return add_page(site.news, NewsPage(title=slug, slug=slug, themes=list(themes), **fields))

        category = NewsCategory.objects.create(name="Essai", slug="essai")
        page = news("lue", "thorax", category=category)
        related = {news("meme-categorie", "digestif", category=category), news("meme-theme", "thorax")}
        unrelated = news("autre", "urologie")
        add_hidden_pages(site.news, NewsPage, category=category)
        assert set(page.related()) == related
        assert unrelated.related() == []

    def test_agenda_holds_public_events_until_they_end_by_audience_and_theme(self, site):
        def event(title, ends_at, **fields):
            return add_page(
                index,
                EventPage(title=title, slug=title, starts_at=ends_at - 2 * HOUR, ends_at=ends_at, **fields),
            )

        def find(**criteria):
            return list(EventPage.objects.for_agenda(AgendaQuery(now, **criteria)))

        now = timezone.now()
        theme = Theme.objects.get(slug="thorax")
        index = add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
        later = event("demain", now + 24 * HOUR, audience="patients")
        ongoing = event("en-cours", now, themes=[theme])
        older = event("hier", now - 24 * HOUR)
        past = event("fini", now - HOUR)
        add_hidden_pages(index, EventPage, starts_at=now, ends_at=now + HOUR)
        assert find() == [ongoing, later]
        assert find(past=True) == [past, older]
        assert find(audiences=("patients",)) == [later]
        assert find(theme=theme.pk) == [ongoing]
        assert titles(feed_items.get_agenda_feed_items(make_request(quand="passes"), index)) == ["demain"]


class TestFiles:
    def test_document_in_or_below_a_restricted_collection_is_not_public(self, db):
        restricted = create_restricted_collection()
        collections = [
            Collection.get_first_root_node().add_child(name="Rayon"),
            restricted.add_child(name="Tiroir"),
        ]
        documents = [
            create_public_document("Public"),
            create_public_document("Dessous"),
            create_public_document("Dedans"),
        ]
        for row, collection in zip(documents, [*collections, restricted], strict=True):
            Document.objects.filter(pk=row.pk).update(collection=collection)
        ids = [row.pk for row in documents]
        assert list(get_unrestricted_documents()) == documents[:1]
        create_public_document("Non demandé")
        assert titles(get_document_entries(ids)) == ["Public"]
        saved = OpenDocumentChooserBlock().bulk_to_python([*ids, 0])
        for chosen in (saved, [*documents, None]):
            assert [get_document_if_unrestricted(row) for row in chosen] == [documents[0], None, None, None]

    def test_restricted_image_is_served_to_those_who_pass_every_restriction_or_may_choose_it(
        self, db, create_staff_user
    ):
        def serve(user):
            response = serve_rendition(make_request(user), name)
            response.file_to_stream.close()
            return response

        outer = create_restricted_collection()
        image = create_public_image()
        create_image("Autre").get_rendition("width-10")
        name = image.get_rendition("width-10").file.name.removeprefix("images/")
        users = _, visitor, officer = (
            None,
            factories.UserFactory(),
            create_staff_user(Role.COMMUNICATION_OFFICER),
        )
        assert is_unrestricted_image(image)
        assert serve(None)["Cache-Control"] == "public, max-age=86400"
        image.collection = outer.add_child(name="Photos")
        image.save()
        assert not is_unrestricted_image(image)
        assert filter_found(serve, users) == {visitor, officer}
        assert serve(visitor)["Cache-Control"] == "private, no-store"
        CollectionViewRestriction.objects.create(collection=image.collection, restriction_type="groups")
        assert filter_found(serve, users) == {officer}
        image.renditions.all().delete()
        assert not filter_found(serve, users)
