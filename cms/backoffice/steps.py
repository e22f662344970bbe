"""The steps of a record, which `cms/backoffice/steps.html` draws at the top of its page."""

from collections.abc import Iterable
from dataclasses import dataclass

from cms.backoffice.views.inspection import ActionButton


@dataclass(frozen=True)
class Step:
    """A step in the life of a record.

    Attributes:
        detail: Where it stands, in a few words.
        action: What the user can do about it now, if anything.
        can_wait: Whether a later step comes first, because this one depends on others or its time has passed.
        document_url: The PDF that the step produced, if any.
    """

    label: str
    detail: str
    is_done: bool
    action: ActionButton | None = None
    can_wait: bool = False
    document_url: str = ""


def get_next_step(steps: Iterable[Step]) -> Step | None:
    """Return the first step that the user can take now."""
    return next((step for step in steps if step.action and not (step.is_done or step.can_wait)), None)
