"""The page of a person or an organisation, whose three tabs show its `Story` and its own fields."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from html import unescape
from typing import TYPE_CHECKING, Any

from django.core.paginator import Page, Paginator
from django.http import HttpRequest
from django.utils.html import conditional_escape, strip_tags
from django.utils.http import urlencode
from django.utils.text import Truncator

from association.involvements.registry import Line, Topic
from association.involvements.story import Entry, Holding, Story
from cms.backoffice.views.inspection import SUMMARY_TAB, DeferredSections, RecordInspectView

if TYPE_CHECKING:
    _View = RecordInspectView
else:
    _View = object

CURRENT_TAB = "En cours"
FIELDS_TAB = "Fiche"
#: The query parameters of the thread, and the fragment that leads to it.
TOPIC_PARAMETER = "sujet"
PAGE_PARAMETER = "p"
THREAD_ID = "fil"

ENTRIES_PER_PAGE = 20
ITEMS_IN_SIGHT = 3
HELD_ROWS_IN_SIGHT = 8
#: The details of an entry are folded past this number of characters, or of lines.
DETAIL_LENGTH_IN_SIGHT = 280
DETAIL_LINES_IN_SIGHT = 4
EXCERPT_LENGTH = 140

EMPTY_LINE_WORDS = {
    Line.CALL: "Aucun contact",
    Line.OWED: "Rien",
    Line.SEATS: "Aucun",
    Line.GROUPS: "Aucun",
    Line.OPEN: "Rien",
}


@dataclass(frozen=True)
class SummaryLine:
    """One of the five lines, with its first items in sight."""

    line: Line
    items: list[str]

    @property
    def first_items(self) -> list[str]:
        return self.items[:ITEMS_IN_SIGHT]

    @property
    def folded_items(self) -> list[str]:
        return self.items[ITEMS_IN_SIGHT:]

    @property
    def empty_word(self) -> str:
        return EMPTY_LINE_WORDS[self.line]


@dataclass(frozen=True)
class Details:
    """The details of an entry: those in sight, then those that are folded under their first words."""

    shown: Sequence[str]
    folded: Sequence[str] = ()
    excerpt: str = ""


def fold_details(details: Sequence[str]) -> Details:
    """Fold the details from the first one that would make the entry long."""
    details = [detail for detail in details if detail]
    length = 0
    line_count = 0
    for position, detail in enumerate(details):
        markup = conditional_escape(detail).replace("<br>", "\n")
        text = unescape(strip_tags(markup))
        length += len(text)
        line_count += len(text.splitlines())
        if length > DETAIL_LENGTH_IN_SIGHT or line_count > DETAIL_LINES_IN_SIGHT:
            excerpt = Truncator(" ".join(text.split())).chars(EXCERPT_LENGTH)
            return Details(details[:position], details[position:], excerpt)
    return Details(details)


@dataclass(frozen=True)
class TopicLink:
    """A choice of the thread's filter."""

    label: str
    count: int
    url: str
    is_current: bool


class Thread:
    """The page of the thread that a request asks for. A wrong topic or page is no error."""

    def __init__(self, story: Story, request: HttpRequest) -> None:
        self.story = story
        self.path = request.path
        asked_topic = request.GET.get(TOPIC_PARAMETER, "")
        self.topic = Topic(asked_topic) if asked_topic in Topic.values else None
        paginator = Paginator(story.get_events(self.topic), ENTRIES_PER_PAGE)
        self.page: Page = paginator.get_page(request.GET.get(PAGE_PARAMETER))

    @cached_property
    def entries(self) -> list[tuple[Entry, Details]]:
        entries = self.story.get_entries(self.page.object_list)
        return [(entry, fold_details(entry.sentence.details)) for entry in entries]

    @cached_property
    def topic_links(self) -> list[TopicLink]:
        """The choices of the filter, if there is anything to choose."""
        counts = self.story.count_by_topic()
        if self.topic:
            counts.setdefault(self.topic, 0)
        elif len(counts) < 2:
            return []
        links = [TopicLink("Tout", sum(counts.values()), self.build_url(None), self.topic is None)]
        for topic, count in counts.items():
            links.append(TopicLink(topic.label, count, self.build_url(topic), topic == self.topic))
        return links

    @property
    def newer_url(self) -> str:
        return self.build_url(self.topic, self.page.number - 1) if self.page.has_previous() else ""

    @property
    def older_url(self) -> str:
        return self.build_url(self.topic, self.page.number + 1) if self.page.has_next() else ""

    def build_url(self, topic: Topic | None, page_number: int = 1) -> str:
        query: dict[str, str | int] = {}
        if topic:
            query[TOPIC_PARAMETER] = topic.value
        if page_number > 1:
            query[PAGE_PARAMETER] = page_number
        address = f"{self.path}?{urlencode(query)}" if query else self.path
        return f"{address}#{THREAD_ID}"


@dataclass
class SummarySection:
    """The five lines, the note box and the thread. It reads nothing until it is rendered."""

    view: StoryMixin
    tab = SUMMARY_TAB
    template_name = "association/involvements/summary.html"

    @cached_property
    def lines(self) -> list[SummaryLine]:
        return [SummaryLine(line, items) for line, items in self.view.story.get_lines().items()]

    @cached_property
    def note_box(self) -> object | None:
        return self.view.get_note_box()

    @cached_property
    def thread(self) -> Thread:
        return Thread(self.view.story, self.view.request)


@dataclass
class HoldingsSection:
    """All that the record holds today."""

    holdings: list[Holding]
    rows_in_sight = HELD_ROWS_IN_SIGHT
    tab = CURRENT_TAB
    template_name = "association/involvements/holdings.html"


class StoryMixin(_View):
    """Gives a `RecordInspectView` the tabs « Résumé », « En cours » and « Fiche »."""

    @cached_property
    def story(self) -> Story:
        return Story(self.object, self.request.user)

    def get_template_names(self) -> list[str]:
        return ["association/involvements/record.html"]

    def get_field_sections(self) -> Sequence[Any]:
        """Return the sections of « Fiche ». It is called only when that tab is loaded."""
        raise NotImplementedError

    def get_note_box(self) -> object | None:
        """Return what goes above the thread. Its `template_name` is included, with it as `note_box`."""
        return None

    def get_sections(self) -> list[Any]:
        return [
            SummarySection(self),
            DeferredSections(CURRENT_TAB, lambda: [HoldingsSection(self.story.get_holdings())]),
            DeferredSections(FIELDS_TAB, self._build_fields_tab),
        ]

    def _build_fields_tab(self) -> list[Any]:
        sections = [section for section in self.get_field_sections() if section is not None]
        for section in sections:
            section.tab = FIELDS_TAB
        return sections
