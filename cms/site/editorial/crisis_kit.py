"""The registry of what each app does when a crisis is announced, updated or ended.

An app registers a CrisisPart in its crisis_part.py, which is imported when Django starts:

    class EmailPart(CrisisPart):
        def describe_announcement(self, crisis, announcement):
            return ["412 personnes reçoivent un e-mail."]

        def announce(self, crisis, announcement, user): ...

    crisis_kit.register_kit_part(EmailPart())

The parts run in registration order, in one transaction: an exception in one part rolls them all back. Side
effects that cannot be rolled back, such as e-mails, must go through the outbox or on_commit.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser
    from django.http import QueryDict

    from cms.backoffice.models import SavedList
    from cms.site.editorial.models import Crisis


@dataclass(frozen=True)
class Announcement:
    """The content published when a crisis is announced or updated.

    Attributes:
        text: Rich text, in Wagtail's database format.
        audiences: The keys of the audiences that receive it by e-mail.
        saved_lists: The lists that receive it too. Without these or an audience, no e-mail is sent.
        excluded_lists: The lists whose members do not receive it.
        author: The user with whose rights the lists are read.
    """

    title: str
    message: str
    text: str = ""
    audiences: tuple[str, ...] = ()
    saved_lists: tuple[SavedList, ...] = ()
    excluded_lists: tuple[SavedList, ...] = ()
    author: Any = None

    @property
    def has_email(self) -> bool:
        return bool(self.audiences or self.saved_lists)


@dataclass(frozen=True)
class Audience:
    """A group of people to whom an announcement can be e-mailed."""

    key: str
    label: str
    count: int
    is_default: bool


class CrisisPart:
    """Base class for what one app does during a crisis. A BusinessRuleError is shown to the user."""

    def get_audiences(self) -> list[Audience]:
        """Return the audiences that this part can write to."""
        return []

    def get_list_fields(self, user: AbstractUser, data: QueryDict) -> list[tuple[str, Any]]:
        """Return the form fields "saved_lists" and "excluded_lists", by name, if this part writes to lists.

        The method `get_lists()` of each turns its cleaned values into saved lists.
        """
        return []

    def describe_announcement(self, crisis: Crisis, announcement: Announcement) -> list[str]:
        """Return French sentences that describe what announce() will do, without writing anything.

        Raises:
            BusinessRuleError: The announcement cannot be made.
        """
        return []

    def get_previews(self, crisis: Crisis, announcement: Announcement) -> list[tuple[str, str]]:
        """Return (heading, HTML document) previews of what readers will see, without writing anything."""
        return []

    def announce(self, crisis: Crisis, announcement: Announcement, user: AbstractUser) -> None:
        """Publish the announcement.

        The crisis is on and its row is locked. It still has its previous title and message.
        """

    def get_summary_rows(self, crisis: Crisis) -> list[tuple[str, object]]:
        """Return (label, value) pairs that report this part's results on the crisis detail page."""
        return []

    def describe_end(self, crisis: Crisis) -> list[str]:
        """Return French sentences that describe what switch_off() will do, without writing anything."""
        return []

    def switch_off(self, crisis: Crisis) -> None:
        """Stop what this part started. The crisis is already marked as over and its row is locked."""


_parts: list[CrisisPart] = []


def register_kit_part(part: CrisisPart) -> CrisisPart:
    """Add a part to the kit. It runs after the parts that are already registered."""
    _parts.append(part)
    return part


def get_parts() -> tuple[CrisisPart, ...]:
    return tuple(filter(is_available, _parts))


def collect_from_parts(method_name: str, *args: object) -> list:
    """Call a method on every part and concatenate the lists that they return."""
    return [result for part in get_parts() for result in getattr(part, method_name)(*args)]
