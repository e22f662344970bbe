"""The answer to a request for access (GDPR art. 15): the export of « Mes données », completed by staff.

What Mon espace shows by itself is handed over as it is. What it promises on request, and what was found by a
name or an address alone, is sorted by staff first, because it may be somebody else's (art. 15.4).
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from functools import cached_property

from django.db import transaction

from association.people.models import DeclarationAccess, InterestDeclaration, User
from association.people.services.declarations import log_declaration_access
from association.privacy.services import export, review
from association.privacy.services.export import ExportSection
from association.privacy.services.former_identifiers import add_former_identifiers
from association.privacy.services.identities import Occurrence, get_recorded_names, read_occurrences
from association.privacy.services.requesters import Requester
from association.privacy.services.review import Candidate, find_keys
from association.privacy.services.subjects import get_linked_subjects
from cms.core import audit
from cms.core.dated import today
from cms.core.french import format_list
from cms.privacy.mentions import Mentions, iter_strings, remember_searches, split_words
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import TablePolicy, get_table_policies

READING_REASON = "Réponse à votre demande d’accès à vos données"
MENTION_DOUBT = "Ce texte parle peut-être aussi d’autres personnes."
OTHER_AUTHOR_DOUBT = "Quelqu’un d’autre a pu l’écrire ou le recevoir."
CONFIDENTIAL_DOUBT = "Confidentiel : à relire avant de le remettre."
MAX_NAMES_IN_DOUBT = 3


class Extract:
    """All that is held about a requester, whatever module is off. Get it from `open_extract()`.

    Attributes:
        candidates: The rows that staff decide on.
    """

    @remember_searches()
    def __init__(self, requester: Requester) -> None:
        self.requester = requester
        subject = requester.subject
        was_staff = User.objects.filter(pk=subject.user_id or 0, was_staff=True).exists()
        self._subject = replace(subject, was_staff=was_staff)
        former = add_former_identifiers(subject) if requester.has_record else subject
        emails = tuple(sorted({*former.emails, *requester.addresses}))
        self._widest = replace(former, emails=emails, was_staff=was_staff)
        self._rows: dict[str, list[dict]] = defaultdict(list)
        self._confidential_rows: set[tuple[str, object]] = set()
        self.candidates: list[Candidate] = []
        former_accounts = get_linked_subjects(subject)[1:]
        for policy in self._policies:
            self._sort_rows(policy)
            for account in former_accounts:
                self._rows[policy.model] += review.hide_links(list(export.export_rows(policy, account)))

    def get_sections(
        self, ticked: Collection[str] | None = None, texts: Mapping[tuple[str, str], str] | None = None
    ) -> list[ExportSection]:
        """Return what is handed over.

        Args:
            ticked: The references of the candidates to include. By default, the presumed ones.
            texts: {(reference, label): text}, for the texts that staff have shortened.
        """
        texts = texts or {}
        rows = {policy.model: list(self._rows[policy.model]) for policy in self._policies}
        for candidate in self.candidates:
            is_included = candidate.is_presumed if ticked is None else candidate.reference in ticked
            if is_included:
                values = dict(candidate.values)
                for label in candidate.editable:
                    values[label] = texts.get((candidate.reference, label), values[label])
                rows[candidate.policy.model].append(values)
        return [ExportSection(policy, rows[policy.model]) for policy in self._policies if rows[policy.model]]

    @cached_property
    def _policies(self) -> list[TablePolicy]:
        """The tables, from the record itself to the logs."""
        return sorted(get_table_policies(), key=_get_rank)

    def _sort_rows(self, policy: TablePolicy) -> None:
        rows = dict(export.read_rows(policy, self._widest)[0])
        if not rows:
            return
        rows = review.hide_links(rows)
        self._confidential_rows |= _find_confidential_rows(policy, rows)
        is_handled = policy.is_handled_by(self._subject)
        user_id = None if is_handled else self._subject.user_id
        owner = replace(self._subject, include_mentions=False, user_id=user_id, added_rows=frozenset())
        by_key = find_keys(policy, replace(owner, emails=()))
        by_address = find_keys(policy, owner) - by_key
        by_any_address = find_keys(policy, replace(owner, emails=self._widest.emails))
        certain = find_keys(policy, replace(owner, is_self_service=True)) - by_address
        own_occurrences = _group_by_row(policy, self.requester.occurrences)
        stranger_keys = _group_by_row(policy, self.requester.strangers).keys()
        signed = read_occurrences(policy, certain) if policy.reviewed_columns else ()
        signed_by_others = {
            found.pk for found in signed if found.identity.words != self.requester.named.words
        }
        signed_by_others -= own_occurrences.keys()
        mentioning = {}
        for pk, values in rows.items():
            if pk in certain and not policy.reviewed_columns:
                self._rows[policy.model].append(values)
            elif pk in certain:
                is_theirs = policy.person and pk not in signed_by_others
                self._add(policy, pk, values, "" if is_theirs else OTHER_AUTHOR_DOUBT)
            elif pk in by_key:
                self._add(policy, pk, values, OTHER_AUTHOR_DOUBT)
            elif pk in own_occurrences:
                self._add(policy, pk, review.hide_links(review.read_identity(own_occurrences[pk])) or values)
            elif pk not in by_any_address:
                mentioning[pk] = values
            elif pk in stranger_keys:
                self._add(policy, pk, values, review.OTHER_NAME_DOUBT)
            else:
                self._add(policy, pk, values, "" if pk in by_address else review.SHARED_ADDRESS_DOUBT)
        if mentioning:
            self._sort_mentions(policy, mentioning)

    def _sort_mentions(self, policy: TablePolicy, rows: dict[object, dict]) -> None:
        """Reduce to its passages a row that mentions them, and to its dates one that they only worked on."""
        worked_on = find_keys(policy, Subject(user_id=self._subject.user_id, include_mentions=False))
        stranger_keys = _group_by_row(policy, self.requester.strangers).keys()
        namesake_keys = _group_by_row(policy, self.requester.namesake_occurrences).keys()
        for pk, values in review.read_passages(policy, rows, Mentions(self._widest)).items():
            if pk in worked_on and review.PASSAGE_LABEL not in values:
                if dates := {label: value for label, value in values.items() if isinstance(value, date)}:
                    self._rows[policy.model].append(dates)
            elif pk in stranger_keys:
                self._add(policy, pk, values, review.OTHER_NAME_DOUBT)
            elif pk in namesake_keys or self.requester.namesake_ids:
                self._add(policy, pk, values, review.NAMESAKE_DOUBT)
            else:
                self._add(policy, pk, values, MENTION_DOUBT)

    def _add(self, policy: TablePolicy, pk: object, values: dict, doubt: str = "") -> None:
        if (policy.model, pk) in self._confidential_rows:
            doubt = f"{CONFIDENTIAL_DOUBT} {doubt}".strip()
        if names := self._find_other_names(values):
            doubt = f"{doubt} Cite aussi {format_list(names[:MAX_NAMES_IN_DOUBT])}.".strip()
        editable = tuple(label for label, value in values.items() if _is_editable(policy, label, value))
        self.candidates.append(Candidate(policy, pk, values, not doubt, doubt, editable))

    def _find_other_names(self, values: dict) -> list[str]:
        """Return the names of the other people on file that the values contain."""
        words = split_words(" ".join(iter_strings(list(values.values()))))
        present = set(words)
        text = f" {' '.join(words)} "
        return [
            name
            for name, name_words, spellings in self._other_names
            if name_words <= present and any(spelling in text for spelling in spellings)
        ]

    @cached_property
    def _other_names(self) -> list[tuple[str, frozenset[str], list[str]]]:
        names = []
        for words, ((_, first, last), *_) in get_recorded_names().items():
            if first and words != self.requester.named.words:
                orders = (f"{first} {last}", f"{last} {first}")
                spellings = [f" {' '.join(split_words(order))} " for order in orders]
                names.append((f"{first} {last}", words, spellings))
        return names


@transaction.atomic
def open_extract(*, requester: Requester, by: User) -> Extract:
    """Log that a member of staff reads all that is held about somebody, and return it.

    The entry is on the record or the account. For somebody who has neither, it is on the reader's account
    with the key of a row, so that the log holds no new copy of a name.
    """
    extract = Extract(requester)
    data = {}
    if not requester.has_record:
        data["rows"] = [review.get_reference(*found.row) for found in requester.occurrences[:1]]
    audit.record(requester.record or by, "privacy.disclose", user=by, data=data)
    # A declarant is told of each reading of their interests. The steps of one answer count as one.
    read_today = DeclarationAccess.objects.filter(reader=by, reason=READING_REASON, accessed_at__date=today())
    declarations = InterestDeclaration.objects.filter(person=requester.subject.person_id or 0)
    for declaration in declarations.exclude(pk__in=read_today.values("declaration")):
        log_declaration_access(declaration=declaration, reader=by, reason=READING_REASON)
    return extract


def _get_rank(policy: TablePolicy) -> int:
    if "pk" in policy.person:
        return 0
    if policy.is_history:
        return 3
    return 1 if policy.person or policy.identities else 2


def _find_confidential_rows(policy: TablePolicy, keys: Collection[object]) -> set[tuple[str, object]]:
    if policy.is_row_confidential is None:
        return set()
    rows = policy.table.filter(pk__in=keys).iterator()
    return {(policy.model, row.pk) for row in rows if policy.is_row_confidential(row)}


def _group_by_row(policy: TablePolicy, occurrences: list[Occurrence]) -> dict[object, list[Occurrence]]:
    by_row: dict[object, list[Occurrence]] = defaultdict(list)
    for occurrence in occurrences:
        if occurrence.policy.model == policy.model:
            by_row[occurrence.pk].append(occurrence)
    return by_row


def _is_editable(policy: TablePolicy, label: str, value: object) -> bool:
    if not value or not isinstance(value, str):
        return False
    return label in (review.PASSAGE_LABEL, *policy.reviewed_columns) or "\n" in value
