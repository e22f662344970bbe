"""The search of the whole back office, reached from the sidebar and from the keyboard.

It has no index. Each `RecordViewSet` that the user can read is searched as its own list would be, so the
results are always current and never show more than the list does. What has no list adds its own `Source`,
by the hook `register_global_search_source`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from django.contrib.admin.utils import quote
from django.db.models import Case, Model, QuerySet, When
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import capfirst
from django.views.generic import TemplateView
from wagtail import hooks
from wagtail.admin.forms.search import SearchForm
from wagtail.admin.ui.tables import Column
from wagtail.admin.viewsets import viewsets
from wagtail.contrib.settings.registry import registry as settings_registry
from wagtail.contrib.settings.views import get_setting_edit_handler
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.models import Page
from wagtail.permissions import policy_registry

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.help import get_help_pages
from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.menu import get_screens
from cms.backoffice.search import search_words
from cms.backoffice.viewsets import RecordViewSet
from cms.core.cleaners import fold_text
from cms.core.french import french_date
from cms.core.modules import filter_available_pages
from cms.core.words import WORD_PATTERN, find_closest_word, get_search_terms, normalize_word

#: A shorter text, in letters and digits, would match nearly everything.
MIN_QUERY_LENGTH = 2
MAX_QUERY_LENGTH = 200
#: Further groups show only their number of results.
MAX_OPEN_GROUPS = 6
RESULTS_PER_GROUP = 5
#: The limit when a single group is displayed.
MAX_RESULTS = 200


@dataclass(frozen=True)
class Result:
    """One line of the results. `keywords` is searched, but not displayed."""

    title: str
    url: str
    details: Sequence[str] = ()
    keywords: str = ""


@dataclass
class Source:
    """One kind of thing to search. Its results form a group, and the lowest `order` comes first."""

    name: str
    label: str
    icon: str
    order: int

    def search(self, text: str) -> QuerySet | list[Result]:
        raise NotImplementedError

    def get_results(self, matches: QuerySet | list[Result], text: str, limit: int) -> list[Result]:
        """Return the first of the matches that `search()` gave."""
        raise NotImplementedError

    def get_texts(self) -> Iterator[str]:
        """Yield the texts whose words may correct a typo."""
        raise NotImplementedError

    def get_list_url(self, text: str) -> str:
        """Return the URL of the page that shows all the matches."""
        return reverse("global_search", query={"q": text, "type": self.name})


@dataclass
class LinkSource(Source):
    """A source of fixed links, such as screens or help pages, which are compared in memory."""

    links: Sequence[Result]

    def search(self, text):
        """Return the links in which every term begins a word, those with most terms in the title first."""
        prefixes = [
            f" {term.removesuffix('s') if len(term) > 4 else term}" for term in get_search_terms(text)
        ]

        def count_prefixes(content: str) -> int:
            words = " ".join(["", *WORD_PATTERN.findall(fold_text(content))])
            return sum(1 for prefix in prefixes if prefix in words)

        matches = [
            link
            for link, content in zip(self.links, self.get_texts(), strict=True)
            if count_prefixes(content) == len(prefixes)
        ]
        return sorted(matches, key=lambda link: -count_prefixes(link.title))

    def get_results(self, matches, text, limit):
        return matches[:limit]

    def get_texts(self):
        return (f"{link.title} {link.keywords}" for link in self.links)


@dataclass
class ContentSource(Source):
    """A source of Wagtail pages, documents or images, which are found by title and open in their editor."""

    queryset: QuerySet
    title_field: str
    edit_url_name: str
    describe: Callable[[Model], Sequence[str]]

    def search(self, text):
        return search_words(self.queryset, [self.title_field], text)

    def get_results(self, matches, text, limit):
        return [
            Result(
                getattr(item, self.title_field),
                reverse(self.edit_url_name, args=[item.pk]),
                self.describe(item),
            )
            for item in matches[:limit]
        ]

    def get_texts(self):
        return self.queryset.values_list(self.title_field, flat=True)


@dataclass
class RecordSource(Source):
    """The records of a viewset, described by the columns of its list."""

    viewset: RecordViewSet
    queryset: QuerySet

    def search(self, text):
        return self.viewset.search(self.queryset, text)

    def get_results(self, matches, text, limit):
        ordering = self.viewset.ordering
        ordering = list(ordering if isinstance(ordering, (list, tuple)) else matches.model._meta.ordering)
        if "search_text" in self.viewset.search_fields:
            # « Martin » gives Paul Martin before Martine Aubry.
            first_word = get_search_terms(text)[0]
            ordering.insert(0, Case(When(search_text__startswith=f"{first_word} ", then=0), default=1))
        url_name = self.viewset.get_url_name("inspect")
        return [
            Result(str(record), reverse(url_name, args=[quote(record.pk)]), self.describe(record))
            for record in matches.order_by(*ordering)[:limit]
        ]

    def describe(self, record: Model) -> list[str]:
        """Return the texts and dates of the record's row in the list that its title does not already give."""
        title = str(record)
        details: list[str] = []
        for column in self.viewset.list_display[1 : 1 + self.viewset.search_detail_count]:
            value = column.get_value(record) if isinstance(column, Column) else None
            if value and isinstance(value, (str, Model, date)) and str(value) not in title:
                text = french_date(value) if isinstance(value, date) else value
                details.append(format_html("{} : {}", column.label, text))
        return details

    def get_texts(self):
        # The words of related records come from their own source. E-mail addresses are never suggested.
        if fields := [field for field in self.viewset.search_fields if "__" not in field]:
            for row in self.queryset.order_by().values_list(*fields):
                yield from map(str, filter(None, row))

    def get_list_url(self, text):
        return reverse(self.viewset.get_url_name("index"), query={"q": text})


def get_sources(request: HttpRequest) -> list[Source]:
    """Return everything that the user may search, in the order of display."""
    screens = [
        Result(screen.label, screen.url, [" › ".join(screen.path)], " ".join([*screen.path, screen.keywords]))
        for screen in get_screens(request)
    ]
    help_pages = [
        Result(page.title, page.url, [page.section], page.text) for page in get_help_pages(request.user)
    ]
    sources = [
        LinkSource("ecrans", "Écrans", "desktop", 1, screens),
        LinkSource("aide", "Aide", "help", 28, help_pages),
        LinkSource("parametres", "Paramètres", "cog", 27, list(get_setting_links(request))),
        *get_content_sources(request),
        *get_record_sources(request),
        *(build_source(request) for build_source in hooks.get_hooks("register_global_search_source")),
    ]
    return sorted(sources, key=lambda source: (source.order, fold_text(source.label)))


def get_setting_links(request: HttpRequest) -> Iterator[Result]:
    """Yield a link to each field of the settings that the user can change."""
    for model in settings_registry:
        if policy_registry.get_by_type(model).user_has_permission(request.user, "change"):
            url = reverse("wagtailsettings:edit", args=[model._meta.app_label, model._meta.model_name])
            for name, field in get_setting_edit_handler(model).get_form_class().base_fields.items():
                details = list(filter(None, [capfirst(model._meta.verbose_name), field.help_text]))
                yield Result(str(field.label), f"{url}#id_{name}", details, str(field.help_text))


def get_content_sources(request: HttpRequest) -> list[ContentSource]:
    """Return the sources of the pages, documents and images that the user can edit."""

    def get_editable(model: type[Model]) -> QuerySet:
        return policy_registry.get_by_type(model).instances_user_has_permission_for(request.user, "change")

    def describe_page(page: Page) -> list[str]:
        return [capfirst(page.page_type_display_name), "En ligne" if page.live else "Hors ligne"]

    def describe_file(file: Model) -> list[str]:
        return [file.filename, f"Ajout le {french_date(file.created_at)}"]

    pages = filter_available_pages(get_editable(Page)).filter(depth__gt=1).order_by("depth", "-pk")
    documents, images = (
        get_editable(model).order_by("-pk") for model in (get_document_model(), get_image_model())
    )
    return [
        ContentSource(
            "pages",
            "Pages",
            "doc-empty-inverse",
            30,
            pages,
            "draft_title",
            "wagtailadmin_pages:edit",
            describe_page,
        ),
        ContentSource(
            "documents",
            "Documents",
            "doc-full-inverse",
            70,
            documents,
            "title",
            "wagtaildocs:edit",
            describe_file,
        ),
        ContentSource("images", "Images", "image", 80, images, "title", "wagtailimages:edit", describe_file),
    ]


def get_record_sources(request: HttpRequest) -> Iterator[RecordSource]:
    """Yield a source for each searchable list whose detail pages the user can open."""
    for viewset in viewsets.viewsets:
        if (
            isinstance(viewset, RecordViewSet)
            and viewset.search_order is not None
            and viewset.search_fields
            and viewset.permission_policy.user_has_any_permission(request.user, READ_PERMISSIONS)
        ):
            label = capfirst(viewset.model._meta.verbose_name_plural)
            queryset = viewset.get_queryset(request)
            yield RecordSource(viewset.name, label, viewset.icon, viewset.search_order, viewset, queryset)


@dataclass
class Group:
    """The matches of one source. `results` holds the first of them, or none if only the count is shown."""

    source: Source
    count: int
    list_url: str
    results: list[Result]


def search_sources(sources: Sequence[Source], text: str, limit: int = RESULTS_PER_GROUP) -> list[Group]:
    """Return a group for each source that has matches, with at most `limit` results."""
    groups: list[Group] = []
    for source in sources:
        matches = source.search(text)
        count = len(matches) if isinstance(matches, list) else matches.count()
        if count:
            results = source.get_results(matches, text, limit) if len(groups) < MAX_OPEN_GROUPS else []
            groups.append(Group(source, count, source.get_list_url(text), results))
    return groups


def correct_typos(sources: Sequence[Source], text: str) -> str:
    """Replace each word that no source contains with the closest one that a source does.

    Words with a digit and e-mail addresses are left alone: a similar one belongs to somebody else.
    """
    terms = [term for term in get_search_terms(text) if term.isalpha()]
    if not terms or "@" in text:
        return text
    content = " ".join(fold_text(" ".join(source.get_texts())) for source in sources)
    vocabulary = Counter(WORD_PATTERN.findall(content))
    corrections = {term: find_closest_word(term, vocabulary) for term in terms if term not in content}
    return WORD_PATTERN.sub(lambda match: corrections.get(normalize_word(match[0])) or match[0], text)


class GlobalSearchView(TopLevelPageMixin, TemplateView):
    """The results page. The parameter `type` restricts it to one source, and shows more of its results."""

    page_title = "Recherche"
    header_icon = "search"
    template_name = "cms/backoffice/search/page.html"

    def get_context_data(self, **kwargs):
        form = SearchForm(self.request.GET)
        text = form.cleaned_data["q"][:MAX_QUERY_LENGTH] if form.is_valid() else ""
        context = super().get_context_data(query=text, **kwargs)
        if len("".join(get_search_terms(text))) < MIN_QUERY_LENGTH:
            return context
        sources = get_sources(self.request)
        limit = RESULTS_PER_GROUP
        if chosen := [source for source in sources if source.name == self.request.GET.get("type")]:
            sources = chosen
            limit = MAX_RESULTS
        groups = search_sources(sources, text, limit)
        if not groups and (corrected := correct_typos(sources, text)) != text:
            groups = search_sources(sources, corrected, limit)
            context["corrected_query"] = corrected
        return context | {
            "is_searching": True,
            "is_restricted": bool(chosen),
            "total": sum(group.count for group in groups),
            "open_groups": groups[:MAX_OPEN_GROUPS],
            "other_groups": groups[MAX_OPEN_GROUPS:],
        }
