"""The authors, reviewers and versions shown on the page of a guideline, read in one query."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING

from django.apps import apps
from django.db.models import CharField, DateField, IntegerField, Value
from django.db.models.functions import Cast, TruncDate

from association.groups import public_pages
from association.groups.models import GroupsPage
from knowledge.guidelines.models.authors import GuidelineAuthor
from knowledge.guidelines.models.reviews import GuidelineReview, Stage
from knowledge.guidelines.models.versions import GuidelineVersion

if TYPE_CHECKING:
    from knowledge.guidelines.models.guidelines import GuidelinePage


@dataclass(frozen=True)
class Author:
    name: str
    role: str
    practice: str
    function: str


@dataclass(frozen=True)
class Review:
    name: str
    stage: str
    answer: str
    answered_on: date


@dataclass(frozen=True)
class Version:
    number: int
    validated_on: date


@dataclass(frozen=True)
class VersionCredits:
    """Who wrote and who reviewed a version of a guideline.

    Attributes:
        reviews: The reviews of this version that were answered.
        versions: All the versions of the guideline, newest first.
        groups_page: The public page that presents the working group, if any.
    """

    authors: list[Author]
    reviews: list[Review]
    versions: list[Version]
    groups_page: GroupsPage | None


NULL_DATE = Cast(Value(None), DateField())
EMPTY_TEXT = Value("", output_field=CharField())


def _as_text(name: str) -> Cast:
    return Cast(name, CharField())


def _union_branch(rows, kind, order, first, last, code, note, more, day):
    """Build one branch of the UNION query. All branches must have these columns, with the same types."""
    return rows.order_by().values_list(
        Value(kind, output_field=CharField()), Cast(order, IntegerField()), first, last, code, note, more, day
    )


def load_current_version_credits(page: GuidelinePage, number: int, group_id: int | None) -> VersionCredits:
    """Load who wrote and who reviewed the current version of a guideline, in one query.

    Args:
        number: The number of the current version.
        group_id: The working group that wrote the guideline.
    """
    author_rows = _union_branch(
        GuidelineAuthor.objects.filter(page=page.pk),
        "author",
        "sort_order",
        _as_text("person__first_name"),
        _as_text("person__last_name"),
        _as_text("role"),
        _as_text("practice"),
        _as_text("function"),
        NULL_DATE,
    )
    credits, _ = _run_union_query(page, number, group_id, author_rows)
    return credits


def load_earlier_version_credits(page: GuidelinePage, number: int, text: GuidelinePage) -> VersionCredits:
    """Load who wrote and who reviewed an earlier version of a guideline.

    Args:
        text: The page as it was in that version. The authors are read from it, because their rows may no
            longer exist.
    """
    author_rows = list(text.authors.all())
    people = apps.get_model("people.Person").objects.filter(pk__in={row.person_id for row in author_rows})
    person_rows = _union_branch(
        people,
        "person",
        "pk",
        _as_text("first_name"),
        _as_text("last_name"),
        EMPTY_TEXT,
        EMPTY_TEXT,
        EMPTY_TEXT,
        NULL_DATE,
    )
    credits, names = _run_union_query(page, number, text.group_id, person_rows)
    return replace(credits, authors=_build_authors(author_rows, names))


def _run_union_query(page, number, group, author_rows):
    """Load the authors, reviews, versions and working group page of a guideline with one SQL UNION.

    Args:
        author_rows: The branch of the UNION that selects the authors, or only their names.

    Returns:
        The VersionCredits, and {person id: name}.
    """
    answered_reviews = GuidelineReview.objects.filter(page=page.pk, version=number).exclude(answered_at=None)
    rows = _union_branch(
        answered_reviews,
        "review", "pk", _as_text("person__first_name"), _as_text("person__last_name"), _as_text("stage"),
        _as_text("answer"), EMPTY_TEXT, TruncDate("answered_at"),
    ).union(
        author_rows,
        _union_branch(
            GuidelineVersion.objects.filter(page=page.pk),
            "version", "number", EMPTY_TEXT, EMPTY_TEXT, EMPTY_TEXT, EMPTY_TEXT, EMPTY_TEXT,
            Cast("validated_on", DateField()),
        ),
        _union_branch(
            public_pages.get_pages_showing_group(group),
            "groups", "pk", _as_text("url_path"), EMPTY_TEXT, EMPTY_TEXT, EMPTY_TEXT, EMPTY_TEXT, NULL_DATE,
        ),
        all=True,
    ).order_by()  # fmt: skip
    authors = []
    reviews = []
    versions = []
    groups_page = None
    names = {}
    for kind, order, first, last, code, note, more, day in sorted(rows, key=lambda row: row[:2]):
        name = f"{first} {last}".strip()
        if kind == "author":
            authors.append(Author(name, code, note, more))
        elif kind == "person":
            names[order] = name
        elif kind == "review":
            reviews.append(Review(name, Stage(code).label, GuidelineReview.Answer(note).label, day))
        elif kind == "version":
            versions.append(Version(order, day))
        else:
            groups_page = GroupsPage(url_path=first)
    return VersionCredits(authors, reviews, versions[::-1], groups_page), names


def load_draft_authors(text: GuidelinePage) -> list[Author]:
    """Return the authors of an unpublished draft."""
    rows = list(text.authors.all())
    people = apps.get_model("people.Person").objects.in_bulk({row.person_id for row in rows})
    return _build_authors(rows, {key: str(person) for key, person in people.items()})


def _build_authors(rows: Iterable[GuidelineAuthor], names: dict[int, str]) -> list[Author]:
    return [
        Author(names[row.person_id], row.role, row.practice, row.function)
        for row in rows
        if row.person_id in names
    ]
