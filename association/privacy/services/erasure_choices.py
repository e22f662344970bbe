"""The rows that an erasure finds by a name or an address alone, and what staff decide for each."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from association.privacy.models import ErasureRequest
from association.privacy.services import export, review
from association.privacy.services.requesters import Requester
from association.privacy.services.review import Candidate, find_keys
from cms.privacy.mentions import Mentions, remember_searches
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import Erasure, TablePolicy, get_table_policies


@dataclass(frozen=True)
class _Choice:
    """One row. `claims_address` says that to tick it is to erase a doubtful address from it too."""

    policy: TablePolicy
    pk: object
    doubt: str
    claims_address: bool

    @property
    def reference(self) -> str:
        return review.get_reference(self.policy.model, self.pk)

    @property
    def row(self) -> tuple[str, object]:
        return self.policy.model, self.pk


class ErasureChoices:
    """What is left to decide in an erasure. The rows linked to a record or an account always go."""

    def __init__(self, requester: Requester) -> None:
        self.requester = requester
        self._widest = replace(requester.subject, emails=requester.addresses)

    @cached_property
    @remember_searches()
    def candidates(self) -> list[Candidate]:
        """The rows to decide on, with enough of each to recognise it."""
        candidates = []
        mentions = Mentions(self._widest)
        for policy in get_table_policies():
            choices = [choice for choice in self._choices if choice.policy is policy]
            if choices:
                rows = dict(export.read_rows(policy, self._widest)[0])
                found = [choice for choice in choices if choice.pk in rows]
                passages = review.read_passages(policy, {row.pk: rows[row.pk] for row in found}, mentions)
                for choice in found:
                    values = self._describe(choice, rows[choice.pk], passages[choice.pk])
                    candidates.append(Candidate(policy, choice.pk, values, not choice.doubt, choice.doubt))
        return candidates

    def decide(self, ticked: Collection[str] | None = None) -> dict[str, bool]:
        """Return {reference: whether the row is erased}. By default, a doubtful row is not."""
        if ticked is None:
            return {choice.reference: not choice.doubt for choice in self._choices}
        return {choice.reference: choice.reference in ticked for choice in self._choices}

    def get_subject(self, decisions: Mapping[str, bool] | None = None) -> Subject:
        """Return the subject to erase. A row that has no decision gets the default one."""
        requester = self.requester
        decisions = self.decide() | dict(decisions or {})
        erased = [choice for choice in self._choices if decisions[choice.reference]]
        spared = [choice for choice in self._choices if not decisions[choice.reference]]
        emails = set(requester.subject.emails)
        doubts = {choice.doubt for choice in spared}
        if review.SHARED_ADDRESS_DOUBT not in doubts and not requester.has_record:
            # Staff have said that all it received is the requester's.
            emails |= set(requester.doubtful_emails) - set(requester.sharers)
        spares_own_identifier = bool(doubts - {review.SHARED_ADDRESS_DOUBT})
        return replace(
            requester.subject,
            emails=tuple(sorted(emails)),
            added_rows=requester.subject.added_rows | {choice.row for choice in erased},
            spared_rows=frozenset(choice.row for choice in spared),
            shared_emails=tuple(sorted(set(requester.doubtful_emails) - emails)),
            claimed_rows=frozenset(choice.row for choice in erased if choice.claims_address),
            is_limited_to_rows=spares_own_identifier or not requester.has_record,
        )

    @cached_property
    @remember_searches()
    def _choices(self) -> list[_Choice]:
        return [
            choice
            for policy in get_table_policies()
            if policy.erasure != Erasure.KEEP and not policy.follows
            if policy.model_class is not ErasureRequest
            for choice in self._iter_choices(policy)
        ]

    def _iter_choices(self, policy: TablePolicy) -> Iterator[_Choice]:
        requester = self.requester
        subject = requester.subject
        keys = find_keys(policy, self._widest)
        if keys:
            keys -= find_keys(policy, Subject(subject.person_id, subject.user_id))
        if not keys:
            return
        own_rows = {found.row for found in requester.occurrences}
        stranger_rows = {found.row for found in requester.strangers}
        namesake_rows = {found.row for found in requester.namesake_occurrences}
        by_own_address = find_keys(policy, replace(subject, names=()))
        by_name = keys
        sent_to_doubtful = set()
        if requester.doubtful_emails:
            by_name = find_keys(policy, replace(subject, added_rows=frozenset()))
            addressed = policy.get_subject_filter(Subject(emails=requester.doubtful_emails))
            sent_to_doubtful = set(policy.table.filter(addressed).values_list("pk", flat=True))
        # Anybody can type any name in a form, even « Centre Hospitalier ».
        is_name_doubtful = bool(requester.namesake_ids) or not requester.has_record
        for pk in sorted(keys):
            row = policy.model, pk
            if row in own_rows and (pk in by_name or row not in stranger_rows):
                doubt = ""
            elif row in stranger_rows:
                doubt = review.OTHER_NAME_DOUBT
            elif pk in by_own_address:
                doubt = ""
            elif pk not in by_name:
                doubt = review.SHARED_ADDRESS_DOUBT
            elif is_name_doubtful or row in namesake_rows:
                doubt = review.NAMESAKE_DOUBT
            else:
                doubt = ""
            is_by_doubtful = pk not in by_name or (bool(doubt) and pk in sent_to_doubtful)
            yield _Choice(policy, pk, doubt, is_by_doubtful and policy.erasure == Erasure.ANONYMISE)

    def _describe(self, choice: _Choice, values: dict, passage: dict) -> dict:
        """Return the short values of a row that names somebody or was sent to them, or else its passage."""
        if choice.policy.texts and not choice.policy.get_identity_columns():
            return passage
        length = review.MAX_CONTEXT_LENGTH
        short = {label: value for label, value in values.items() if value and len(str(value)) <= length}
        has_long_text = any(len(str(value)) > length for value in values.values())
        if has_long_text and review.PASSAGE_LABEL in passage:
            short[review.PASSAGE_LABEL] = passage[review.PASSAGE_LABEL]
        return review.hide_links(short)
