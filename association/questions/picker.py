"""What « Ajouter une condition » offers: the criteria by topic, or what a search finds, values too."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from operator import attrgetter

from association.involvements.asking import EVER, NOW, Period
from association.involvements.criterion import Criterion
from association.involvements.qualifiers import Selection, fold_words
from association.involvements.registry import Involvement, Topic
from association.questions.answers import Answerer
from association.questions.question import Condition, Group, dump_question
from association.questions.sentences import describe_period, is_value

#: The criteria that an office asks most, in the order of the picker.
COMMON_CODES = (
    "profession",
    "department",
    "membership",
    "college",
    "type",
    "organisation",
    "licence",
    "group",
    "seat",
    "training",
    "registration",
    "due",
    "invoice",
    "representative",
    "tag",
)
MIN_VALUE_SEARCH_LENGTH = 2
MAX_VALUES = 30


@dataclass(frozen=True)
class Entry:
    """A line of the picker.

    Attributes:
        code: The criterion whose form the label opens. Without one, the label adds `having`.
        having: The condition that « avec » adds at once, as an address holds it.
        lacking: The same for « sans ».
    """

    label: str
    hint: str = ""
    code: str = ""
    having: str = ""
    lacking: str = ""


@dataclass(frozen=True)
class Section:
    title: str
    entries: Sequence[Entry]


def get_default_period(criterion: Criterion) -> Period:
    return NOW if criterion.can_be_current else EVER


def fit_period(condition: Condition, criterion: Criterion) -> Condition:
    """Ask at any date for a value that no current row has, such as a membership that was resigned."""
    has_past_value = any(
        set(condition.values.get(code, ())) & set(values) for code, values in criterion.past_values.items()
    )
    return replace(condition, period=EVER) if has_past_value and condition.period.is_now else condition


class Picker:
    """The entries for one place of a question.

    Args:
        previous: The part after which the new condition comes.
        offers_links: Whether a condition may cross to the other side. It may not come back from there.
    """

    def __init__(self, answerer: Answerer, previous: Condition | Group | None, *, offers_links: bool) -> None:
        self.answerer = answerer
        self.asking = answerer.asking
        self.criteria = list(answerer.criteria)
        self.offers_links = offers_links
        self.link_title = "Selon leur organisation" if self.asking.is_person else "Selon leurs personnes"
        #: The period of « sans formation depuis 2 ans », which the next « sans » takes too.
        self.shared_period: Period | None = None
        if isinstance(previous, Condition) and previous.is_negated and previous.period not in (NOW, EVER):
            self.shared_period = previous.period

    def get_sections(self, search: str) -> list[Section]:
        words = fold_words(search).split()
        sections = self._search(words) if words else self._list_all()
        return [section for section in sections if section.entries]

    def _list_all(self) -> list[Section]:
        by_code = {criterion.code: criterion for criterion in self.criteria}
        common = [by_code[code] for code in COMMON_CODES if code in by_code]
        by_title: dict[str, list[Entry]] = {title: [] for title in ("Fiche", "Champs personnalisés")}
        by_title |= {str(label): [] for label in Topic.labels}
        for criterion in self.criteria:
            if criterion not in common:
                by_title[self._get_title(criterion)].append(self._build_entry(criterion))
        usual_links = [criterion for criterion in self.criteria if criterion.link_labels]
        others = [criterion for criterion in self.criteria if not criterion.link_labels]
        return [
            Section("Les plus utilisées", [*map(self._build_entry, common)]),
            self._build_link_section(usual_links, self.link_title),
            *(Section(title, entries) for title, entries in by_title.items()),
            self._build_link_section(others, f"{self.link_title} : autres liens"),
        ]

    def _get_title(self, criterion: Criterion) -> str:
        if isinstance(criterion, Involvement):
            return str(criterion.topic.label)
        return "Champs personnalisés" if criterion in self.answerer.criteria.stored_fields else "Fiche"

    def _search(self, words: Sequence[str]) -> list[Section]:
        criteria = sorted(self.criteria, key=_get_rank)
        named = [criterion for criterion in criteria if _has_words(criterion.label, words)]
        related = [
            criterion
            for criterion in criteria
            if criterion not in named and _has_words(self._get_keywords(criterion), words)
        ]
        links = self._build_link_section(criteria, self.link_title)
        values = []
        if len("".join(words)) >= MIN_VALUE_SEARCH_LENGTH:
            values = list(self._find_values(criteria, words))
        title = f"Valeurs : les {MAX_VALUES} premières" if len(values) > MAX_VALUES else "Valeurs"
        return [
            Section("Conditions", [*map(self._build_entry, named + related)]),
            replace(links, entries=[entry for entry in links.entries if _has_words(entry.label, words)]),
            Section(title, values[:MAX_VALUES]),
        ]

    def _get_keywords(self, criterion: Criterion) -> str:
        labels = [qualifier.label for qualifier in criterion.qualifiers if qualifier.is_askable(self.asking)]
        return " ".join([criterion.label, criterion.noun, *labels])

    def _find_values(self, criteria: Sequence[Criterion], words: Sequence[str]) -> Iterator[Entry]:
        """Yield the choices of the fields and of the common criteria. Each list costs a query."""
        for criterion in criteria:
            if isinstance(criterion, Involvement) and criterion.code not in COMMON_CODES:
                continue
            for qualifier in criterion.qualifiers:
                if not (isinstance(qualifier, Selection) and qualifier.is_askable(self.asking)):
                    continue
                names = " › ".join(dict.fromkeys([criterion.label, qualifier.label]))
                folded_names = fold_words(names)
                value_words = [word for word in words if word not in folded_names] or words
                for value, label in qualifier.get_choices(self.asking):
                    if _has_words(label, value_words):
                        condition = Condition(criterion.code, {qualifier.code: [value]})
                        yield self._build_quick_entry(label, criterion, condition, names)

    def _build_link_section(self, criteria: Iterable[Criterion], title: str) -> Section:
        side = self.asking.model._meta.label
        entries = []
        for criterion in criteria:
            if self.offers_links and self.answerer.can_cross(criterion):
                label = (
                    criterion.link_labels.get(side) or f"{criterion.label} {criterion.link_words[side]} qui…"
                )
                condition = Condition(criterion.code, linked=Group())
                entries.append(self._build_quick_entry(label, criterion, condition))
        return Section(title, sorted(entries, key=attrgetter("label")))

    def _build_entry(self, criterion: Criterion) -> Entry:
        if is_value(criterion):
            return Entry(criterion.label, code=criterion.code)
        entry = self._build_quick_entry(criterion.label, criterion, Condition(criterion.code))
        return replace(entry, code=criterion.code)

    def _build_quick_entry(
        self, label: str, criterion: Criterion, condition: Condition, hint: str = ""
    ) -> Entry:
        having = fit_period(replace(condition, period=get_default_period(criterion)), criterion)
        lacking = replace(having, is_negated=True)
        if self.shared_period and criterion.is_dated:
            lacking = replace(lacking, period=self.shared_period)
            hint = " · ".join(filter(None, [hint, f"sans : {describe_period(lacking, self.answerer)}"]))
        return Entry(label, hint, "", dump_question(Group([having])), dump_question(Group([lacking])))


def _get_rank(criterion: Criterion) -> int:
    return COMMON_CODES.index(criterion.code) if criterion.code in COMMON_CODES else len(COMMON_CODES)


def _has_words(text: str, words: Sequence[str]) -> bool:
    folded = fold_words(text)
    return all(word in folded for word in words)
