"""Checks that list what prevents a guideline from being validated or published.

The checks read the serialized content of page revisions, so a list of guidelines takes the same number of
queries as a single one.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from typing import TYPE_CHECKING, cast

from django.db.models import Field
from django.utils.html import strip_tags
from django.utils.text import capfirst
from wagtail.fields import RichTextField, StreamField
from wagtail.models import Revision

from association.people.models import Person, Specialty
from association.people.rules.declarations import get_declaration_status
from association.people.services.declarations import annotate_latest_declaration
from cms.core.dated import today
from cms.site.pages.editing.placeholders import get_placeholder_errors
from knowledge.guidelines.models.reviews import Stage
from knowledge.guidelines.rules import (
    VALID_DECLARATION_STATUSES,
    ContentSummary,
    State,
    ValidationRequirement,
    get_unmet_requirements,
)
from knowledge.guidelines.sections import get_raw_text, get_sections
from knowledge.models import GuidelinePage, GuidelineReview

if TYPE_CHECKING:
    from knowledge.guidelines.models.versions import GuidelineLifecycle


REQUIREMENT_MESSAGES = {
    ValidationRequirement.DERIVATION: "L’origine n’est pas renseignée : texte adopté, adapté, "
    "interrégional ou régional.",
    ValidationRequirement.SOURCE_TEXT: "Le titre ou l’adresse du texte d’origine n’est pas renseigné.",
    ValidationRequirement.TEXT: "Les recommandations sont vides.",
    ValidationRequirement.TREE_TEXT: "L’arbre « {subject} » n’a ni questions, ni description textuelle.",
    ValidationRequirement.SOURCE: "Aucune source nationale ou internationale n’est citée : "
    "il en faut une au moins.",
    ValidationRequirement.METHOD: "La méthode n’est pas décrite.",
    ValidationRequirement.AUTHORS: "Aucun auteur n’est renseigné.",
    ValidationRequirement.DECLARATION: "{subject} n’a pas de déclaration d’intérêts à jour.",
}


def get_latest_contents(lifecycles: Collection[GuidelineLifecycle]) -> dict[int, dict]:
    """Return the content of each guideline's latest page revision, keyed by GuidelineLifecycle ID."""
    revisions = Revision.objects.in_bulk(
        {lifecycle.page.latest_revision_id for lifecycle in lifecycles} - {None}
    )
    contents = {}
    for lifecycle in lifecycles:
        revision = revisions.get(lifecycle.page.latest_revision_id)
        contents[lifecycle.pk] = revision.content if revision else lifecycle.page.serializable_data()
    return contents


def get_authors_with_status(
    contents: Iterable[dict], on: date | None = None
) -> dict[int, tuple[Person, str]]:
    """Return {person ID: (person, status of their declaration of interests on the day)} for all authors."""
    on = on or today()
    people = annotate_latest_declaration(
        Person.objects.filter(pk__in={pk for content in contents for pk in get_author_ids(content)}), on
    )
    return {
        person.pk: (person, get_declaration_status(person.declared_on, person.declared_until, on))
        for person in people
    }


def get_author_ids(content: dict) -> dict[int, None]:
    """Return the person IDs of the authors, in order and without duplicates, as the keys of a dict."""
    return dict.fromkeys(author["person"] for author in content.get("authors", ()))


def get_validation_errors(
    content: dict, on: date | None = None, authors: dict[int, tuple[Person, str]] | None = None
) -> list[str]:
    """Return a message for each problem that prevents validating a revision's content on a day.

    Args:
        authors: The result of `get_authors_with_status`, if it is already loaded.
    """
    authors = get_authors_with_status([content], on) if authors is None else authors
    own_authors = [authors[pk] for pk in get_author_ids(content) if pk in authors]
    trees = []
    for block in json.loads(content.get("body") or "[]"):
        if block["type"] == "tree":
            tree = block["value"]
            description = tree.get("outline") or get_plain_text(tree["text"])
            trees.append((tree["title"], description))
    summary = ContentSummary(
        procedure=content.get("family") == "procedure",
        derivation=content.get("derivation", ""),
        source_text=bool(content.get("source_title", "").strip() and content.get("source_url")),
        text=bool(get_block_values(content, "body")),
        levels=tuple(source["level"] for source in get_block_values(content, "sources")),
        method=bool(get_plain_text(content.get("method", ""))),
        trees=tuple(trees),
        declarations=tuple((str(person), status) for person, status in own_authors),
    )
    unmet = get_unmet_requirements(summary)
    errors = [REQUIREMENT_MESSAGES[item.requirement].format(subject=item.subject) for item in unmet]
    return errors + get_draft_marks(content)


def get_draft_marks(content: dict) -> list[str]:
    """Return a message for each section or field of a revision's content that holds a draft mark."""
    sections = get_sections(json.loads(content.get("body") or "[]"))
    places = [(section.title or "Début du texte", f"{section.title} {section.text}") for section in sections]
    for name in ("title", "seo_title", "search_description", *GuidelinePage.searched_fields):
        if name != "body" and content.get(name):
            field = cast("Field", GuidelinePage._meta.get_field(name))
            value = get_block_values(content, name) if isinstance(field, StreamField) else content[name]
            text = get_raw_text(value, is_html=isinstance(field, RichTextField))
            places.append((capfirst(str(field.verbose_name)), text))
    return [f"« {place} » – {error}" for place, text in places for error in get_placeholder_errors(text)]


def get_block_values(content: dict, field_name: str) -> list:
    """Return the block values of a StreamField from a revision's content."""
    return [block["value"] for block in json.loads(content.get(field_name) or "[]")]


def get_plain_text(html: str | None) -> str:
    """Return rich text without its tags, so that an empty paragraph gives an empty string."""
    return strip_tags(html or "").replace("&nbsp;", " ").strip()


def get_blockers_by_guideline(
    lifecycles: Collection[GuidelineLifecycle], on: date | None = None
) -> dict[int, list[str]]:
    """Return the reasons why each version in preparation cannot be published, by GuidelineLifecycle ID."""
    in_preparation = [guideline for guideline in lifecycles if guideline.is_in_preparation]
    contents = get_latest_contents(in_preparation)
    authors = get_authors_with_status(contents.values(), on)
    answered = defaultdict(set)
    rows = GuidelineReview.objects.filter(page__in=[guideline.page_id for guideline in in_preparation])
    for page, version, stage in rows.exclude(answered_at=None).values_list("page", "version", "stage"):
        answered[page, version].add(stage)
    blockers: dict[int, list[str]] = {lifecycle.pk: [] for lifecycle in lifecycles}
    for guideline in in_preparation:
        errors = get_validation_errors(contents[guideline.pk], on, authors)
        blockers[guideline.pk] = errors + _get_remaining_steps(
            guideline, answered[guideline.page_id, guideline.next_number]
        )
    return blockers


def _get_remaining_steps(lifecycle: GuidelineLifecycle, answered_stages: Collection[str]) -> list[str]:
    if lifecycle.state == State.VALIDATED:
        return []
    steps = [
        f"{stage.label} : aucun relecteur n’a répondu." for stage in Stage if stage not in answered_stages
    ]
    if lifecycle.state in State.editable_states():
        return [*steps, "Le texte n’est pas encore soumis à la relecture."]
    if not lifecycle.reviews_closed_on:
        return [*steps, "Les relectures ne sont pas closes."]
    return [*steps, "Le texte n’est pas encore validé."]


def get_undeclared_authors(content: dict, authors: dict[int, tuple[Person, str]]) -> list[Person]:
    """Return the authors in a revision's content who have no valid declaration of interests."""
    own_authors = [authors[pk] for pk in get_author_ids(content) if pk in authors]
    return [person for person, status in own_authors if status not in VALID_DECLARATION_STATUSES]


def get_authors_without_declaration(lifecycle: GuidelineLifecycle) -> list[Person]:
    """Return the authors of the latest revision who have no valid declaration of interests today."""
    content = get_latest_contents([lifecycle])[lifecycle.pk]
    return get_undeclared_authors(content, get_authors_with_status([content]))


def missing_specialties(content: dict) -> list[Specialty]:
    """Return the required specialties that none of the authors has."""
    required = Specialty.objects.filter(pk__in=content.get("required_specialties", ()))
    covered = Person.objects.filter(pk__in=get_author_ids(content)).values("specialties")
    return list(required.exclude(pk__in=covered.exclude(specialties=None)))
