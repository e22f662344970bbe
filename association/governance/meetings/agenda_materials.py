"""The material to read before a meeting: agenda documents, resolutions and candidates."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import Prefetch, QuerySet, prefetch_related_objects

from association.governance.meetings.convocation_document import get_agenda_parts, get_meeting_header_data
from association.governance.models import AgendaDocument, AgendaItem, Candidate, Meeting, Resolution
from association.governance.votes.outgoing import get_outgoing_without_candidacy
from association.governance.votes.result_wording import describe_last_result
from association.governance.votes.seat_terms import get_term_announcements
from cms.documents.pdf_bundle import build_bundle


@dataclass
class ItemMaterials:
    """An agenda item with the material that a reader can see.

    Attributes:
        documents: Its documents, as (title, URL). One that the reader cannot open has a generic title and no
            URL.
        texts: Its resolutions, each with `active_candidates`, the candidates who have not withdrawn,
            `outgoing`, the mandates of the outgoing members who do not stand, and `short_terms`.
    """

    item: AgendaItem
    documents: list
    texts: list

    @property
    def results(self) -> list[tuple[str, str]]:
        """Return each text with its result, which is empty until it is counted."""
        prefetch_related_objects(self.texts, "ballots")
        return [(resolution.text, describe_last_result(resolution)) for resolution in self.texts]


def get_agenda_materials(
    meeting: Meeting, audiences: Collection[str], get_document_url: Callable[[int], str]
) -> list[tuple[str, list[ItemMaterials]]]:
    """Return the agenda as (heading, items) pairs for a reader, in a constant number of queries.

    Args:
        audiences: The AgendaItem.Audience values that the reader has access to.
        get_document_url: Returns the URL of a document from its id.
    """
    parts = get_agenda_parts(meeting, with_documents=True)
    candidates = Candidate.objects.filter(withdrawn=False).select_related("person", "organisation", "deputy")
    resolutions = Resolution.objects.exclude(state=Resolution.State.WITHDRAWN).order_by("order", "pk")
    resolutions = resolutions.prefetch_related(
        Prefetch("candidates", candidates, to_attr="active_candidates")
    )
    items: list[Any] = [item for _, part_items in parts for item in part_items]
    prefetch_related_objects(items, Prefetch("resolutions", resolutions, to_attr="texts"))
    texts = [text for item in items for text in item.texts]
    outgoing = get_outgoing_without_candidacy(texts, meeting.day)
    short_terms = get_term_announcements(meeting, texts)
    for text in texts:
        text.short_terms = short_terms.get(text.pk, "")
        text.outgoing = outgoing.get(text.pk, [])

    def get_materials(item):
        readable = item.audience in audiences
        documents = [
            (document.title, get_document_url(document.pk)) if readable else ("Un document", "")
            for document in item.documents.all()
        ]
        return ItemMaterials(item, documents, item.texts if readable else [])

    return [(heading, [get_materials(item) for item in part_items]) for heading, part_items in parts]


def get_readable_documents(meeting: Meeting, audiences: Collection[str]) -> QuerySet[AgendaDocument]:
    """Return the documents of a meeting that these audiences can open, in agenda order."""
    documents = AgendaDocument.objects.filter(item__meeting=meeting, item__audience__in=audiences)
    return documents.select_related("item").order_by("-item__regime", "item__order", "item", "pk")


def render_bundle(meeting: Meeting, documents: Iterable[AgendaDocument]) -> bytes:
    """Merge some documents of a meeting into one PDF, after a table of contents."""
    rows = [
        {"title": document.title, "item": document.item.title, "file": document.file}
        for document in documents
    ]
    template = "association/governance/meetings/documents/document_bundle.typ"
    return build_bundle(template, get_meeting_header_data(meeting), rows)
