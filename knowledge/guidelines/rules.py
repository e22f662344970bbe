"""Business rules for guidelines, as pure functions that do not access the database."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Self

from dateutil.relativedelta import relativedelta
from django.db.models import TextChoices

# Requirements that a guideline must meet before it can be validated (circulaire 2007/357).


class ValidationRequirement(StrEnum):
    """A requirement that a guideline must meet before it can be validated."""

    DERIVATION = "derivation"
    SOURCE_TEXT = "source_text"
    TEXT = "text"
    SOURCE = "source"
    METHOD = "method"
    TREE_TEXT = "tree_text"
    AUTHORS = "authors"
    DECLARATION = "declaration"


@dataclass(frozen=True)
class UnmetRequirement:
    """A requirement that a guideline does not meet.

    Attributes:
        requirement: The requirement.
        subject: The title of the decision tree or the name of the author concerned, if any.
    """

    requirement: ValidationRequirement
    subject: str = ""


@dataclass(frozen=True)
class ContentSummary:
    """The facts about a guideline's content that the validation requirements depend on.

    Attributes:
        procedure: Whether the text is a procedure, which describes how the network works and covers no
            disease.
        levels: The level of each cited source: "national", "international" or another value.
        trees: (title, text alternative) for each decision tree.
        declarations: (author's name, status of their declaration of interests on the day checked). The
            statuses come from `association.people.rules.declarations`.
    """

    procedure: bool = False
    derivation: str = ""
    source_text: bool = False
    text: bool = False
    levels: tuple[str, ...] = ()
    method: bool = False
    trees: tuple[tuple[str, str], ...] = ()
    declarations: tuple[tuple[str, str], ...] = ()


#: Derivations for which the guideline must cite the text it is based on.
DERIVATIONS_WITH_SOURCE = frozenset({"adopted", "adapted", "interregional"})
COMPULSORY_LEVELS = frozenset({"national", "international"})
#: Statuses in which a declaration of interests counts as valid. "expiring" means that it expires within the
#: month.
VALID_DECLARATION_STATUSES = frozenset({"valid", "expiring"})


def get_unmet_requirements(content: ContentSummary) -> list[UnmetRequirement]:
    """Return the unmet requirements in page order. An empty list means the guideline can be validated."""
    unmet = []
    if not content.derivation:
        unmet.append(UnmetRequirement(ValidationRequirement.DERIVATION))
    elif content.derivation in DERIVATIONS_WITH_SOURCE and not content.source_text:
        unmet.append(UnmetRequirement(ValidationRequirement.SOURCE_TEXT))
    if not content.text:
        unmet.append(UnmetRequirement(ValidationRequirement.TEXT))
    unmet += [
        UnmetRequirement(ValidationRequirement.TREE_TEXT, title)
        for title, text in content.trees
        if not text.strip()
    ]
    if not (COMPULSORY_LEVELS & set(content.levels) or content.procedure):
        unmet.append(UnmetRequirement(ValidationRequirement.SOURCE))
    if not content.method:
        unmet.append(UnmetRequirement(ValidationRequirement.METHOD))
    if not content.declarations:
        unmet.append(UnmetRequirement(ValidationRequirement.AUTHORS))
    return unmet + [
        UnmetRequirement(ValidationRequirement.DECLARATION, name)
        for name, status in content.declarations
        if status not in VALID_DECLARATION_STATUSES
    ]


# The states of a guideline and the transitions between them.


class State(TextChoices):
    """The editorial state of a guideline. The status shown to visitors is `PublicStatus`."""

    DRAFTING = "drafting", "En rédaction"
    INTERNAL_REVIEW = "internal_review", "En relecture interne"
    EXTERNAL_REVIEW = "external_review", "En relecture externe"
    VALIDATED = "validated", "Validé"
    PUBLISHED = "published", "Publié"
    UNDER_REVISION = "under_revision", "En révision"
    WITHDRAWN = "withdrawn", "Retiré"

    @classmethod
    def editable_states(cls) -> frozenset[Self]:
        """Return the states in which the text can be edited."""
        return frozenset({cls.DRAFTING, cls.UNDER_REVISION})

    @classmethod
    def review_states(cls) -> frozenset[Self]:
        return frozenset({cls.INTERNAL_REVIEW, cls.EXTERNAL_REVIEW})


class GuidelineAction(TextChoices):
    """An action that moves a guideline from one state to another."""

    SUBMIT = "submit", "Soumettre à la relecture"
    PASS = "pass", "Passer à la relecture externe"
    SEND_BACK = "send_back", "Renvoyer aux auteurs"
    VALIDATE = "validate", "Valider"
    PUBLISH = "publish", "Publier"
    PUBLISH_PDF = "publish_pdf", "Publier une version validée hors du site"
    REVISE = "revise", "Ouvrir une révision"
    WITHDRAW = "withdraw", "Retirer"


class PublicStatus(TextChoices):
    """The status of a guideline shown to the public, once a version is published."""

    IN_FORCE = "en-vigueur", "En vigueur"
    UNDER_REVISION = "en-revision", "Révision en cours"
    OVERDUE = "a-reviser", "Révision dépassée"
    WITHDRAWN = "retire", "Retiré"

    @classmethod
    def warning_statuses(cls) -> frozenset[Self]:
        """Return the statuses that are shown as a warning wherever the guideline is linked."""
        return frozenset({cls.OVERDUE, cls.WITHDRAWN})


#: Maps each transition to (allowed source states, target state).
TRANSITION_TABLE = {
    GuidelineAction.SUBMIT: (State.editable_states(), State.INTERNAL_REVIEW),
    GuidelineAction.PASS: (frozenset({State.INTERNAL_REVIEW}), State.EXTERNAL_REVIEW),
    GuidelineAction.SEND_BACK: (State.review_states() | {State.VALIDATED}, State.DRAFTING),
    GuidelineAction.VALIDATE: (frozenset({State.EXTERNAL_REVIEW}), State.VALIDATED),
    GuidelineAction.PUBLISH: (frozenset({State.VALIDATED}), State.PUBLISHED),
    GuidelineAction.PUBLISH_PDF: (
        State.editable_states() | {State.PUBLISHED, State.WITHDRAWN},
        State.PUBLISHED,
    ),
    GuidelineAction.REVISE: (frozenset({State.PUBLISHED, State.WITHDRAWN}), State.UNDER_REVISION),
    GuidelineAction.WITHDRAW: (frozenset(State) - {State.WITHDRAWN}, State.WITHDRAWN),
}


def is_transition_allowed(state: State, action: GuidelineAction, *, published: bool) -> bool:
    """Return whether an action is allowed from a state.

    Args:
        published: Whether a version has ever been published. Only such a guideline can be withdrawn.
    """
    sources, _ = TRANSITION_TABLE[action]
    return state in sources and (published or action != GuidelineAction.WITHDRAW)


def next_state(state: State, action: GuidelineAction, *, published: bool) -> State | None:
    """Return the state that an action leads to, or None if the action is not allowed.

    A guideline that has already been published is sent back to UNDER_REVISION, never to DRAFTING.
    """
    if not is_transition_allowed(state, action, published=published):
        return None
    _, target = TRANSITION_TABLE[action]
    return State.UNDER_REVISION if target == State.DRAFTING and published else target


def get_public_status(
    state: str, *, withdrawn_on: date | None, review_due: date | None, on: date
) -> PublicStatus:
    """Return the public status, on a given day, of a guideline that has a published version.

    A withdrawn guideline stays withdrawn until a new version is published. An overdue guideline is shown as
    overdue even while it is being revised.
    """
    if withdrawn_on is not None:
        return PublicStatus.WITHDRAWN
    if review_due is not None and on > review_due:
        return PublicStatus.OVERDUE
    return PublicStatus.IN_FORCE if state == State.PUBLISHED else PublicStatus.UNDER_REVISION


# Representation of both hospitals and private practice among the authors (circulaire 2007/357).


class PracticeSetting(StrEnum):
    HOSPITAL = "hospital"
    PRIVATE = "private"


#: The practice mode code for self-employment in the RPPS (national register of health professionals).
SELF_EMPLOYED = "L"
#: The practice implied by a facility's sector. Non-profit hospitals (Espic) count with public hospitals, as
#: they do in a guideline's list of authors.
PRACTICE_BY_SECTOR = {
    "public": PracticeSetting.HOSPITAL,
    "non_profit": PracticeSetting.HOSPITAL,
    "private": PracticeSetting.PRIVATE,
}
#: The practice implied by an organisation type code, used when the sector is unknown.
PRACTICE_BY_ORGANISATION_TYPE = {
    "chu": PracticeSetting.HOSPITAL,
    "clcc": PracticeSetting.HOSPITAL,
    "ch": PracticeSetting.HOSPITAL,
    "hopital-proximite": PracticeSetting.HOSPITAL,
    "hopital-militaire": PracticeSetting.HOSPITAL,
    "espic": PracticeSetting.HOSPITAL,
    "clinique": PracticeSetting.PRIVATE,
    "radiotherapie": PracticeSetting.PRIVATE,
    "association-professionnels": PracticeSetting.PRIVATE,
    "urps-medecins": PracticeSetting.PRIVATE,
    "urps-pharmaciens": PracticeSetting.PRIVATE,
    "urps-infirmiers": PracticeSetting.PRIVATE,
    "urps-autres": PracticeSetting.PRIVATE,
}


@dataclass(frozen=True)
class Workplace:
    """A place where an author works.

    Attributes:
        mode: The RPPS practice mode code.
        sector: The sector of the health facility, or "" if the organisation is not a facility.
        type: The organisation type code.
    """

    mode: str = ""
    sector: str = ""
    type: str = ""

    @property
    def practice(self) -> PracticeSetting | None:
        """Return the practice that this workplace implies, or None if it is unknown."""
        if self.mode == SELF_EMPLOYED:
            return PracticeSetting.PRIVATE
        return PRACTICE_BY_SECTOR.get(self.sector) or PRACTICE_BY_ORGANISATION_TYPE.get(self.type)


@dataclass(frozen=True)
class Author:
    """An author of a guideline.

    Attributes:
        entered_practice: The practice entered for this author in the guideline ("none" if not applicable).
        workplaces: The author's current workplaces.
    """

    entered_practice: str = ""
    workplaces: tuple[Workplace, ...] = ()

    @property
    def represented_practices(self) -> set[PracticeSetting]:
        """Return the practices implied by the workplaces, or else the one entered in the guideline."""
        known = {post.practice for post in self.workplaces if post.practice}
        if not known and self.entered_practice in set(PracticeSetting):
            return {PracticeSetting(self.entered_practice)}
        return known


def get_missing_practices(authors: Sequence[Author]) -> list[PracticeSetting]:
    """Return the practices that no author represents, hospital first, or [] if there are no authors."""
    represented = set().union(*(author.represented_practices for author in authors))
    return [practice for practice in PracticeSetting if practice not in represented] if authors else []


# Review dates and reminders. A guideline is revised at least every two years (circulaire 2007/357).

#: The circulaire says « en tout état de cause, tous les deux ans ».
MAX_REVIEW_INTERVAL_MONTHS = 24
#: Offsets of the reminders from the review date, keyed by the number of months before it.
REMINDER_OFFSETS = {months: relativedelta(months=-months) for months in (6, 3, 1)}


def get_latest_review_date(validated_on: date) -> date:
    """Return the latest review date allowed for a guideline validated on the given day."""
    return validated_on + relativedelta(months=MAX_REVIEW_INTERVAL_MONTHS)


def is_valid_review_date(validated_on: date, review_due: date) -> bool:
    """Return whether the review date falls after the validation date and within 24 months of it."""
    return validated_on < review_due <= get_latest_review_date(validated_on)


def is_overdue(review_due: date, on: date) -> bool:
    """Return whether a guideline or a drug sheet is overdue, as it is from the day after its review date."""
    return on > review_due
