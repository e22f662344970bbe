"""What the documents of a meeting share: their header, the agenda and the names of the members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.governance.bodies.rules.wording import format_article_reference
from association.governance.meetings.rules.meetings import ItemKind
from association.meetings.schedule import format_meeting_place, format_meeting_time
from cms.core.french import format_count, french_date

if TYPE_CHECKING:
    from association.governance.models import AgendaItem, Meeting, Participant, RuleSet


def get_meeting_header_data(meeting: Meeting) -> dict[str, str]:
    """Return the template data that every document of a meeting starts with."""
    rules = meeting.rule_set
    return {
        "body": str(meeting.body),
        "title": meeting.title,
        "when": format_meeting_time(meeting),
        "place": format_meeting_place(meeting),
        "rules": f"Règles en vigueur depuis le {french_date(rules.effective_on)}",
    }


def get_agenda_parts(meeting: Meeting, *, with_documents: bool = False) -> list[tuple[str, list[AgendaItem]]]:
    """Return the agenda items grouped by regime, as (heading, items). A single group has an empty heading.

    Args:
        with_documents: Whether to prefetch the items' documents.
    """
    items = meeting.items.prefetch_related("documents") if with_documents else meeting.items.all()
    parts = {}
    for item in items:
        parts.setdefault(item.get_regime_display(), []).append(item)
    return [(heading if len(parts) > 1 else "", rows) for heading, rows in parts.items()]


def format_item_kind(item: AgendaItem) -> str:
    """Return the label of an item's kind (« Décision »), or an empty string if its title already says it."""
    return "" if item.kind in (ItemKind.PATIENTS, ItemKind.OTHER_BUSINESS) else item.get_kind_display()


def format_participant(participant: Participant) -> str:
    """Return a participant's display name.

    It is « CHU de Toulouse » at an assembly, and « Dr Anne Martin (CHU de Toulouse) » in a body made of
    seats, where an organisation may have several.
    """
    if participant.seat_id is None:
        return str(participant)
    name = participant.person.formal_name if participant.person else "Siège sans titulaire"
    return f"{name} ({participant.organisation})" if participant.organisation else name


def describe_proxy_rules(rules: RuleSet) -> str:
    """Describe the proxy rules in one French sentence."""
    if not rules.proxy_cap:
        return "Les statuts n’autorisent pas les pouvoirs."
    college_limit = ", dans le même collège" if rules.proxies_same_college else ""
    article = format_article_reference(rules.proxies_article)
    return (
        f"Un membre peut détenir au plus {format_count(rules.proxy_cap, 'pouvoir')}{college_limit}{article}."
    )
