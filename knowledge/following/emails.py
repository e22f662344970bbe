"""The list of changes that followers and the recipients of « Diffuser » read in their e-mail."""

from collections.abc import Sequence

from django.template.defaultfilters import linebreaksbr
from django.template.loader import render_to_string
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from knowledge.changes.passages import ChangedPassage, Segment
from knowledge.changes.summaries import ChangeSummary

#: Gmail cuts an e-mail at about 100 kB, which would hide the link to unsubscribe.
MAX_PASSAGES = 20
MAX_CHARACTERS = 15_000
#: Outlook ignores the classes of a <span>, and a dark theme would keep the background but lighten the text.
REMOVED_STYLE = "background-color: #fbdcd3; color: #12303b"
ADDED_STYLE = "background-color: #cdeedd; color: #12303b"


def render_changes(changes: ChangeSummary) -> SafeString:
    """Return the editor's sentence and the first passages as HTML, with a link to the others."""
    passages = _get_first_passages(changes.passages)
    rows = [
        {
            "passage": passage,
            "before": _mark_segments(passage.before, REMOVED_STYLE),
            "after": _mark_segments(passage.after, ADDED_STYLE),
        }
        for passage in passages
    ]
    context = {"changes": changes, "rows": rows, "omitted_count": len(changes.passages) - len(passages)}
    return render_to_string("knowledge/following/emails/changes.html", context)


def _get_first_passages(passages: Sequence[ChangedPassage]) -> Sequence[ChangedPassage]:
    """Return the passages that fit in an e-mail. None is cut, since its end may change its meaning."""
    length = 0
    for rank, passage in enumerate(passages):
        length += sum(len(segment.text) for segment in (*passage.before, *passage.after))
        if rank == MAX_PASSAGES or length > MAX_CHARACTERS:
            return passages[:rank]
    return passages


def _mark_segments(segments: Sequence[Segment], style: str) -> SafeString:
    parts = (
        format_html('<strong style="{}">{}</strong>', style, linebreaksbr(segment.text))
        if segment.is_changed
        else linebreaksbr(segment.text)
        for segment in segments
    )
    return format_html_join("", "{}", ((part,) for part in parts))
