"""The person whose data is looked for, as every app may know them."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Subject:
    """One person as tables may know them: by record, by account, by address, by name.

    emails are in lower case, and nobody else's: an address shared by two people (a secretariat) is left out.
    names: (first name, last name) pairs. phones: each way of writing them. Any part may be missing: a person
    without an account, an account nobody has linked to a person yet.

    quoted: whether what only quotes them, in a text that is somebody else's, counts as theirs.
    signed_in: whether they read it themselves, and nobody checks what they are given. was_staff: whether
    the account that reads has, or had, a role.
    """

    person_id: int | None = None
    user_id: int | None = None
    emails: tuple[str, ...] = ()
    names: tuple[tuple[str, str], ...] = ()
    rpps: str = ""
    phones: tuple[str, ...] = ()
    quoted: bool = True
    signed_in: bool = False
    was_staff: bool = False
