"""What one reads before a meeting: the papers of its agenda, the texts to be voted, the candidates."""

from dataclasses import dataclass

from django.db.models import Prefetch, prefetch_related_objects

from association.governance.meetings.convocation_document import agenda
from association.governance.models import AgendaDocument, AgendaItem, Candidate, Resolution


@dataclass
class ToRead:
    """An item of the agenda. papers: [(title, address, or nothing where its reader may not open it)]; texts:
    what is to be voted, each with its standing candidates."""

    item: AgendaItem
    papers: list
    texts: list


def to_read(meeting, audiences, address):
    """The agenda by part: [(heading, [ToRead])], for somebody of these audiences. Constant queries.

    address: gives that of a paper, by its number.
    """
    parts = agenda(meeting, papers=True)
    standing = Candidate.objects.filter(withdrawn=False).select_related("person", "organisation", "deputy")
    texts = Resolution.objects.exclude(state=Resolution.State.WITHDRAWN).order_by("order", "pk")
    texts = texts.prefetch_related(Prefetch("candidates", standing, to_attr="standing"))
    items = [item for _, some in parts for item in some]
    prefetch_related_objects(items, Prefetch("resolutions", texts, to_attr="texts"))

    def of(item):
        readable = item.audience in audiences
        papers = [
            (one.title, address(one.pk)) if readable else ("Un document", "") for one in item.documents.all()
        ]
        return ToRead(item, papers, item.texts if readable else [])

    return [(heading, [of(item) for item in some]) for heading, some in parts]


def papers_of(meeting, audiences):
    """The papers of a meeting that these audiences may open, in the order of the agenda."""
    papers = AgendaDocument.objects.filter(item__meeting=meeting, item__audience__in=audiences)
    return papers.select_related("item").order_by("-item__regime", "item__order", "item", "pk")
