"""The data subject (in the GDPR sense) of an export or an erasure."""

from dataclasses import dataclass
from functools import cached_property

from django.apps import apps

from cms.core import merged_records


@dataclass(frozen=True)
class Subject:
    """The identifiers by which tables may refer to one person.

    Any of them may be missing: a person may have no account, and an account may not be linked to a person
    yet.

    Attributes:
        emails: Lower-case addresses. One that is shared with somebody else, such as a secretariat's, is
            omitted.
        names: (first name, last name) pairs.
        rpps: The number in the French register of health professionals.
        phones: Every way of writing each phone number.
        include_mentions: Whether to include other people's texts that merely mention the person.
        is_self_service: Whether this is a self-service export, which no staff member reviews.
        was_staff: Whether the signed-in account has, or once had, a staff role.
        added_rows: The (model label, primary key) of rows that are theirs although no identifier finds them.
        spared_rows: The same for rows that an identifier finds, but that are somebody else's.
        shared_emails: The addresses that `emails` omits. An erasure removes them only from `claimed_rows`.
        claimed_rows: The added rows in which staff have said that a shared address is theirs.
        is_limited_to_rows: The identifiers may be somebody else's too, so an erasure changes only the rows
            that it has selected.
        is_purge: Nobody asked for the erasure under way. `erase_subject()` sets it.
    """

    person_id: int | None = None
    user_id: int | None = None
    emails: tuple[str, ...] = ()
    names: tuple[tuple[str, str], ...] = ()
    rpps: str = ""
    phones: tuple[str, ...] = ()
    include_mentions: bool = True
    is_self_service: bool = False
    was_staff: bool = False
    added_rows: frozenset[tuple[str, object]] = frozenset()
    spared_rows: frozenset[tuple[str, object]] = frozenset()
    shared_emails: tuple[str, ...] = ()
    claimed_rows: frozenset[tuple[str, object]] = frozenset()
    is_limited_to_rows: bool = False
    is_purge: bool = False

    @cached_property
    def merged_person_pks(self) -> list[int]:
        """The primary keys of the Person records that were merged into theirs."""
        return merged_records.get_merged_pks(apps.get_model("people.Person")(pk=self.person_id))
