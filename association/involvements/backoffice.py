"""The page of a person or an organisation, whose three tabs show its `Story` and its own fields."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from html import unescape
from typing import TYPE_CHECKING, Any

from django.core.paginator import Page, Paginator
from django.http import HttpRequest
from django.utils.html import conditional_escape, strip_tags
from django.utils.http import urlencode
from django.utils.text import Truncator

from association.involvements.registry import Line, Sentence, Topic
from association.involvements.story import Holding, Story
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
#: A phone shows fewer, so that its first screen reaches the thread.
ITEMS_ON_PHONE = {Line.CALL: 2, Line.OWED: 2, Line.SEATS: 1, Line.GROUPS: 1, Line.OPEN: 2}
HELD_ROWS_IN_SIGHT = 5
#: « En cours » begins with these.
LEADING_TOPICS = (Topic.MEMBERSHIP, Topic.ROLES)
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
PARTLY_READ_WORDS = "Rien de visible pour votre rôle"


@dataclass(frozen=True)
class SummaryLine:
    """One of the five lines, with its first items in sight."""

    line: Line
    items: list[str]
    empty_words: str

    @property
    def phone_items(self) -> list[str]:
        return self.items[: ITEMS_ON_PHONE[self.line]]

    @property
    def wide_items(self) -> list[str]:
        """The items that are in sight, except on a phone."""
        return self.items[ITEMS_ON_PHONE[self.line] : ITEMS_IN_SIGHT]

    @property
    def folded_items(self) -> list[str]:
        return self.items[ITEMS_IN_SIGHT:]

    @property
    def folded_count_on_phone(self) -> int:
        return len(self.items) - len(self.phone_items)


def build_lines(story: Story) -> list[SummaryLine]:
    """Return the lines. An empty one does not say « Rien » to a role that reads only a part of it."""
    refused_lines = story.get_refused_lines()
    lines = []
    for line, items in story.get_lines().items():
        empty_words = PARTLY_READ_WORDS if line in refused_lines else EMPTY_LINE_WORDS[line]
        ordered = _bring_number_in_sight(items) if line == Line.CALL else items
        lines.append(SummaryLine(line, ordered, empty_words))
    return lines


def _bring_number_in_sight(items: list[str]) -> list[str]:
    """Keep the main contact first, then put those who have a telephone before those who have none."""
    return items[:1] + sorted(items[1:], key=lambda item: 'href="tel:' not in item)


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
        entries = story.get_entries(self.page.object_list)
        self.entries = [(entry, fold_details(entry.sentence.details)) for entry in entries]

    @cached_property
    def topic_links(self) -> list[TopicLink]:
        """The choices of the filter, if there is anything to choose."""
        counts = self.story.count_by_topic()
        total = len(self.story.get_events())
        if self.topic:
            counts.setdefault(self.topic, 0)
        elif len(counts) < 2 and total == sum(counts.values()):
            return []
        links = [TopicLink("Tout", total, self.build_url(None), self.topic is None)]
        for topic, count in counts.items():
            links.append(TopicLink(topic.label, count, self.build_url(topic), topic == self.topic))
        return links

    @property
    def repeat_count(self) -> int:
        """The entries of the topic that « Tout » leaves out, because another entry tells the same fact."""
        if self.topic is None:
            return 0
        return len(set(self.story.get_events(self.topic)) - set(self.story.get_events()))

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
        """The thread is read first, since it loads the rows of the lines with its own."""
        return build_lines(self.thread.story)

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
    tab = CURRENT_TAB
    template_name = "association/involvements/holdings.html"

    @property
    def parts(self) -> Iterator[tuple[Holding, list[Sentence], list[Sentence]]]:
        """Each holding, with its rows in sight and its folded rows. A row or two are not worth folding."""
        for holding in sorted(self.holdings, key=lambda held: held.involvement.topic not in LEADING_TOPICS):
            rows = holding.sentences
            count = HELD_ROWS_IN_SIGHT if len(rows) > HELD_ROWS_IN_SIGHT + 2 else len(rows)
            yield holding, rows[:count], rows[count:]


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
