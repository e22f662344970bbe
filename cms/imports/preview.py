"""The preview of an import: its counts, its tabs, one page of its rows."""

from __future__ import annotations

from dataclasses import dataclass, field

from django.core.paginator import Page, Paginator
from django.db.models import Count, Q, QuerySet
from django.utils.functional import cached_property

from cms.imports.formats import ERROR, INFO, QUESTION, FileWarning, get_format
from cms.imports.models import ImportBatch, ImportRow
from cms.imports.summaries import describe_import_result, format_line_count, get_confirm_button_label

PAGE_SIZE = 50
#: The questions of this many rows are asked at a time.
MAX_ASKED_ROWS = 300
State = ImportRow.State
TO_WRITE = Q(state__in=(State.NEW, State.CHANGED))


@dataclass(frozen=True)
class PreviewTab:
    key: str
    label: str
    count: int
    is_current: bool


@dataclass(frozen=True)
class PreviewRow:
    """A staged row, with the values that the preview table displays."""

    row: ImportRow
    changes: list[tuple[str, str, str]]  # (label, old value, new value)

    @property
    def applied_answers(self) -> list[dict]:
        """The messages of the row that give an earlier answer, with its other choices."""
        return [
            message for message in self.row.messages if message["level"] == INFO and message.get("choices")
        ]

    @property
    def can_be_included(self) -> bool:
        return self.row.state in (State.NEW, State.CHANGED)


@dataclass
class Question:
    """A question that is asked once for all the rows that have it.

    Attributes:
        targets: The row and the index of the message, for each of them.
    """

    message: dict
    targets: list[tuple[ImportRow, int]] = field(default_factory=list)

    @property
    def field_name(self) -> str:
        return "_".join(f"reponse-{row.line}-{index}" for row, index in self.targets)


class Preview:
    """The data displayed on the page of an analysed import.

    Args:
        tab: The key of the selected tab. An unknown key selects all the rows.
        page: The page number within that tab.
    """

    TABS = (
        ("", "Toutes", Q()),
        ("nouvelles", "Nouvelles", Q(state=State.NEW)),
        ("modifiees", "Modifiées", Q(state=State.CHANGED)),
        ("inchangees", "Inchangées", Q(state=State.UNCHANGED)),
        ("a-preciser", "À préciser", Q(state=State.ASKED)),
        ("refusees", "Refusées", Q(state=State.REFUSED)),
        ("avertissement", "Avec avertissement", Q(has_warning=True)),
        ("ecartees", "Ignorées", TO_WRITE & Q(is_included=False)),
    )

    def __init__(self, batch: ImportBatch, tab: str = "", page: int | str | None = 1) -> None:
        self.batch = batch
        self.format = get_format(batch.format)
        self.tab = tab if tab in {key for key, _, _ in self.TABS} else ""
        self.page_number = page

    @cached_property
    def counts(self) -> dict[str, int]:
        """The number of rows in each tab, plus "new" and "changed" for those that confirming would write."""
        return self.batch.rows.aggregate(
            **{key or "all": Count("pk", filter=condition) for key, _, condition in self.TABS},
            new=Count("pk", filter=Q(state=State.NEW, is_included=True)),
            changed=Count("pk", filter=Q(state=State.CHANGED, is_included=True)),
        )

    @cached_property
    def tabs(self) -> list[PreviewTab]:
        tabs = [
            PreviewTab(key, label, self.counts[key or "all"], key == self.tab) for key, label, _ in self.TABS
        ]
        return [tab for tab in tabs if tab.count or tab.is_current or not tab.key]

    @cached_property
    def page(self) -> Page:
        condition = next(condition for key, _, condition in self.TABS if key == self.tab)
        return Paginator(self.batch.rows.filter(condition), PAGE_SIZE).get_page(self.page_number)

    @cached_property
    def rows(self) -> list[PreviewRow]:
        rows = list(self.page)
        descriptions = self.format.describe_rows(rows)
        return [PreviewRow(row, description) for row, description in zip(rows, descriptions, strict=True)]

    @cached_property
    def questions(self) -> list[Question]:
        """The open questions of the whole file, those that concern the most rows first."""
        questions: dict[tuple, Question] = {}
        rows = self.batch.rows.filter(state__in=ImportRow.BLOCKED_STATES, messages__icontains=f'"{QUESTION}"')
        for row in rows[:MAX_ASKED_ROWS]:
            for index, message in enumerate(row.messages):
                if message["level"] == QUESTION:
                    subject = message["text"] if message.get("shared") else message["remember"]
                    key = subject or (row.line, index), str(message["choices"])
                    questions.setdefault(key, Question(message)).targets.append((row, index))
        return sorted(questions.values(), key=lambda question: -len(question.targets))

    @cached_property
    def missing_columns(self) -> list[str]:
        """The columns that the file lacks and that were left without a value, if that rejects some rows."""
        empty = [name for name, value in self.batch.options.get("filled", {}).items() if not value]
        if not empty:
            return []
        rows = self.batch.rows.filter(state__in=ImportRow.BLOCKED_STATES)[:MAX_ASKED_ROWS]
        messages = [message for row in rows for message in row.messages]
        rejecting = {message["column"] for message in messages if message["level"] == ERROR}
        return [name for name in empty if name in rejecting]

    @cached_property
    def has_applied_answers(self) -> bool:
        """Whether a row of this page has an earlier answer, which can be changed."""
        messages = (message for preview_row in self.rows for message in preview_row.row.messages)
        return any(message["level"] == INFO and "choices" in message for message in messages)

    @property
    def questions_notice(self) -> str:
        """A message such as « 23 lignes attendent une précision », or "" if no row awaits an answer."""
        number = self.counts["a-preciser"]
        if not number:
            return ""
        verb = "attendent" if number > 1 else "attend"
        return f"{format_line_count(number)} {verb} une précision"

    @cached_property
    def confirm_label(self) -> str:
        """The label of the confirm button, or "" if confirming would do nothing."""
        counts = {
            "new": self.counts["new"],
            "changed": self.counts["changed"],
            "asked": self.counts["a-preciser"],
            "refused": self.counts["refusees"],
            "excluded": self.counts["ecartees"],
        }
        scope = self.format.describe_scope(self.rows_to_write)
        label = get_confirm_button_label(self.format, counts, scope)
        return label or self.format.describe_refused_rows(self.batch)

    @property
    def rows_to_write(self) -> QuerySet[ImportRow]:
        return self.batch.rows.filter(TO_WRITE, is_included=True).order_by()

    @cached_property
    def confirmation_question(self) -> FileWarning | None:
        return self.format.get_confirmation_question(self.batch)

    @cached_property
    def out_of_scope_counts(self) -> dict[str, int]:
        """The numbers of out-of-scope rows that are included and excluded."""
        rows = self.format.get_out_of_scope_rows(self.batch.rows.order_by())
        return rows.aggregate(
            included=Count("pk", filter=Q(is_included=True)),
            excluded=Count("pk", filter=Q(is_included=False)),
        )

    @cached_property
    def warnings(self) -> list[str]:
        return self.format.get_preview_warnings(self.rows_to_write)

    @cached_property
    def result_summary(self) -> str:
        """The summary of what a confirmed import created and changed."""
        return describe_import_result(self.format, self.batch)
