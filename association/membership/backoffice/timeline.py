"""The timeline of a membership: its events, signatures and changes of college."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import TYPE_CHECKING

from django.utils import timezone

from association.membership.rules.lifecycle import ENDING_EVENTS, EventKind, get_displayed_date
from cms.backoffice.views.inspection import TimelineEvent

if TYPE_CHECKING:
    from association.membership.models import CollegePeriod, MembershipEvent, Signature


TONE_BY_EVENT_KIND = {
    EventKind.ADMISSION: "good",
    EventKind.REINSTATEMENT: "good",
    EventKind.SUSPENSION: "bad",
    **dict.fromkeys(ENDING_EVENTS, "bad"),
}


#: The reasons for these events are grievances against a member, which only decision makers may read.
CONFIDENTIAL_REASON_KINDS = (EventKind.SUSPENSION, EventKind.EXCLUSION, EventKind.REFUSAL)


def build_timeline(
    events: Iterable[MembershipEvent],
    signatures: Iterable[Signature],
    periods: Sequence[CollegePeriod],
    *,
    with_reasons: bool,
) -> list[TimelineEvent]:
    """Return the timeline entries, newest first. Events of one day are in reverse order of recording.

    Args:
        with_reasons: Whether to show the reasons for events in CONFIDENTIAL_REASON_KINDS.
    """
    moments = [build_event_entry(event, with_reasons) for event in events]
    moments += [build_signature_entry(signature) for signature in signatures]
    moments += [
        build_college_change_entry(before, after)
        for before, after in pairwise(periods)
        if before.membership_id == after.membership_id
    ]
    return sorted(moments, key=lambda moment: moment.on)[::-1]


def build_event_entry(event: MembershipEvent, with_reasons: bool) -> TimelineEvent:
    texts = [event.decision]
    if with_reasons or event.kind not in CONFIDENTIAL_REASON_KINDS:
        texts.append(event.reason)
    author = f" par {event.recorded_by}" if event.recorded_by else ""
    return TimelineEvent(
        on=get_displayed_date(event.kind, event.on),
        label=event.get_kind_display(),
        details=[text for text in texts if text],
        byline=f"Saisi le {timezone.localdate(event.recorded_at):%d/%m/%Y}{author}",
        tone=TONE_BY_EVENT_KIND.get(event.kind, ""),
    )


def build_signature_entry(signature: Signature) -> TimelineEvent:
    return TimelineEvent(
        on=signature.signed_on,
        label=f"Signature : {signature.text}",
        details=[signature.signed_by],
    )


def build_college_change_entry(before: CollegePeriod, after: CollegePeriod) -> TimelineEvent:
    details = [f"{before.college} → {after.college}"]
    if after.decision:
        details.append(after.decision)
    return TimelineEvent(on=after.start_on, label="Changement de collège", details=details)
