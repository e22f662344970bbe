"""The base class of what a condition of a list can be about: an involvement, or a field of the record."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from association.involvements.asking import ORGANISATION, PERSON, Asking, Link, Period
from association.involvements.qualifiers import Qualifier


class Criterion:
    """Something that a person or an organisation has or lacks.

    Attributes:
        code: Its name in addresses and saved lists, which never changes.
        label: Its French name.
        noun: One row, with its article, as it reads after « avec »: « un rôle dans un groupe ».
            It loses that article after « sans », so write a yes/no or plural field likewise: « un compte »,
            « une étiquette ». With a definite article, it reads after « dont »: « la profession est… ».
            Without a noun, a sentence quotes the label.
        current_words: What follows the noun for the rows that hold today.
        qualifiers: What narrows the rows, such as their group.
        includes_sites: Whether a legal entity has the rows of its sites.
        applies_to_sites: Whether the people of a site are people of a legal entity that has a row.
        is_link: Whether a condition may go on to the organisation of a person's row, and the reverse.
        link_words: What then follows the noun, by the model of the list.
        link_labels: How the picker offers that link, by the model of the list, if it is a usual one.
        past_values: The values, by qualifier, that are about ended rows. The editor asks them at any date.
        is_staff_controlled: Whether only the network writes the rows. A closed newsletter goes to somebody
            whose identity is unconfirmed only through such criteria, which they cannot give themselves.
    """

    code: str
    label: str
    noun = ""
    current_words = "en cours"
    qualifiers: Sequence[Qualifier] = ()
    includes_sites = True
    applies_to_sites = True
    is_link = False
    link_words: Mapping[str, str] = {PERSON: "pour une organisation", ORGANISATION: "pour une personne"}
    link_labels: Mapping[str, str] = {}
    past_values: Mapping[str, Sequence[str]] = {}
    is_staff_controlled = False

    @property
    def can_be_current(self) -> bool:
        """Whether a condition may ask for the rows that hold now."""
        return False

    @property
    def is_dated(self) -> bool:
        """Whether a condition may ask for the rows between two days."""
        return False

    def is_askable(self, asking: Asking) -> bool:
        """Return whether the user may know which records have a row."""
        raise NotImplementedError

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the rows of a period that the user may read, once for each way from a row to a record.

        Raises:
            QuestionError: The rows do not tell what held on the day of the question.
        """
        raise NotImplementedError
