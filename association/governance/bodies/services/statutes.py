"""The life cycle of a body's rule sets: draft, edit, discard, adopt. A used version keeps its rules."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import copy
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Max, Model, Q

from association.governance.bodies.rules.statutes import Statutes, VoteWeight, get_adoption_error
from association.governance.bodies.rules.wording import Clause, compare_statutes
from association.governance.bodies.services.proposed_bodies import PROPOSED_RULES_NOTE, get_proposed_rules
from association.governance.meetings.services.participants import get_weights_by_college
from association.governance.models import (
    Body,
    CollegeVoteWeight,
    DecisionRule,
    Meeting,
    RuleSet,
    TypeVoteWeight,
)
from association.membership.models import College, Membership
from association.organisations.models import OrganisationType
from cms.core import audit
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import french_date
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


#: The fields that a new draft does not copy from the last adopted version.
UNCOPIED_FIELDS = ("id", "body", "version", "effective_on", "adopted_by", "updated_at")
CONCURRENT_EDIT_MESSAGE = (
    "Quelqu’un a modifié cette version entre-temps. Rien n’a été enregistré : relisez la version actuelle "
    "ci-dessous, puis recommencez."
)


class RuleSetChangedError(BusinessRuleError):
    """The error raised when somebody else has changed the rule set since the form was displayed."""


def load_statutes(rule_set: RuleSet, *, colleges: Sequence[College] | None = None) -> Statutes:
    """Return the Statutes of a saved rule set, in four queries, or fewer if its relations are prefetched.

    Args:
        colleges: All the colleges, if the caller has already loaded them.
    """
    colleges = list(College.objects.all()) if colleges is None else colleges
    votes_by_college = get_weights_by_college(rule_set, colleges)
    types = {row.type: row.vote_weight for row in rule_set.type_weights.all()}
    return build_statutes(rule_set, rule_set.decision_rules.all(), votes_by_college, colleges, types)


def build_statutes(
    rule_set: RuleSet,
    decisions: Iterable[DecisionRule],
    college_weights: Mapping[int, int],
    colleges: Iterable[College],
    types: Mapping[OrganisationType, int],
) -> Statutes:
    """Build Statutes from instances that may be unsaved.

    Args:
        college_weights: Votes per member, by college id.
        types: Votes per member, by organisation type.
    """
    regimes = DecisionRule.Regime.values
    body = rule_set.body
    ordered_decisions = sorted(decisions, key=lambda rule: regimes.index(rule.regime))
    by_college = [
        VoteWeight(college.pk, college.short_name, college_weights[college.pk])
        for college in colleges
        if college.in_use
    ]
    by_type = [VoteWeight(group.pk, str(group), number) for group, number in types.items()]
    return Statutes(
        rules=rule_set,
        decisions=ordered_decisions,
        college_weights=by_college,
        type_weights=by_type,
        is_assembly=body.is_assembly,
    )


def get_type_vote_weights(rule_set: RuleSet) -> dict[OrganisationType, int | None]:
    """Return the votes per member for each organisation type that has a member or a weight in this rule set.

    None means that the college's weight applies. The result is empty for a body made of seats.
    """
    if not rule_set.body.is_assembly:
        return {}
    weights = {row.type_id: row.vote_weight for row in rule_set.type_weights.all()}
    members = Membership.objects.active().values("organisation__type")
    types = OrganisationType.objects.filter(Q(pk__in=members) | Q(pk__in=weights))
    return {organisation_type: weights.get(organisation_type.pk) for organisation_type in types}


def get_previous_rule_set(rule_set: RuleSet) -> RuleSet | None:
    """Return the version adopted before this one (for a draft, the last adopted), or None."""
    adopted = rule_set.body.rule_sets.select_related("body").exclude(effective_on=None)
    if rule_set.adopted:
        adopted = adopted.filter(effective_on__lt=rule_set.effective_on)
    return adopted.order_by("-effective_on").first()


def get_rule_set_fingerprint(rule_set: RuleSet) -> str:
    """Return a string that changes with every edit. Forms send it back to detect concurrent edits."""
    return rule_set.updated_at.isoformat()


@transaction.atomic
def draft_rules(*, body: Body, user: User | None = None) -> RuleSet:
    """Create and return a body's next draft rule set, as a copy of the last adopted version.

    A first version starts from the defaults for this kind of body. The votes of each college are stored
    explicitly, so that a later change to a college does not alter the rule set.

    Raises:
        BusinessRuleError: The body already has a draft.
    """
    body = lock_record(body)
    if body.rule_sets.filter(effective_on=None).exists():
        raise BusinessRuleError("Une version est déjà en préparation pour cette instance.")
    last = body.rule_sets.order_by("-effective_on").first()
    version = (body.rule_sets.aggregate(last=Max("version"))["last"] or 0) + 1
    if last is None:
        proposed = get_proposed_rules(body.kind)
        values = proposed.values
        decisions = proposed.decisions
    else:
        values = _copy_field_values(last, UNCOPIED_FIELDS)
        decisions = {
            rule.regime: _copy_field_values(rule, ("id", "rule_set", "regime"))
            for rule in last.decision_rules.all()
        }
    draft = RuleSet.objects.create(body=body, version=version, **values)
    types = {row.type: row.vote_weight for row in (last or draft).type_weights.all()}
    _create_related_rows(draft, decisions, get_weights_by_college(last or draft), types)
    audit.record(draft, "governance.draft_rules", user=user, data={"body": body.pk})
    return draft


@transaction.atomic
def change_rules(
    *,
    rule_set: RuleSet,
    values: Mapping[str, object],
    decisions: Mapping[str, dict],
    college_weights: Mapping[int, int],
    types: Mapping[OrganisationType, int],
    user: User | None = None,
) -> RuleSet:
    """Update a rule set that no meeting has used, adopted or not, and return it.

    Args:
        values: The RuleSet's field values.
        decisions: The DecisionRule field values, by regime. A regime that is left out loses its rule.
        college_weights: Votes per member, by college id.
        types: Votes per member, for the organisation types that override their college.

    Raises:
        BusinessRuleError: The version is used or deleted, nothing changes, or an adopted version would
            become incomplete.
    """
    draft = _lock_rule_set(rule_set)
    check_is_unused(draft)
    before = load_statutes(draft)
    draft = copy(draft)
    for name, value in values.items():
        setattr(draft, name, value)
    draft.decision_rules.all().delete()
    draft.college_weights.all().delete()
    draft.type_weights.all().delete()
    _create_related_rows(draft, decisions, college_weights, types)
    after = load_statutes(draft)
    if draft.adopted and (error := get_adoption_error(after)):
        raise BusinessRuleError(error)
    differences = compare_statutes(before, after)
    if draft.adopted_by == PROPOSED_RULES_NOTE:
        draft.adopted_by = "Statuts"
    elif not differences:
        raise BusinessRuleError("Rien ne change.")
    draft.save()
    audit.record(
        draft,
        "governance.change_rules",
        user=user,
        data={"body": draft.body_id},
        changes={
            change.key: [_format_clause_for_log(change.before), _format_clause_for_log(change.after)]
            for change in differences
        },
    )
    return draft


@transaction.atomic
def discard_rules(*, rule_set: RuleSet, user: User | None = None) -> Body:
    """Delete a draft rule set and return its body.

    Raises:
        BusinessRuleError: The version is adopted or already deleted.
    """
    draft = _lock_rule_set(rule_set)
    check_is_draft(draft)
    audit.record(draft, "governance.discard_rules", user=user, data={"body": draft.body_id})
    draft.delete()
    return draft.body


@transaction.atomic
def adopt_rules(
    *,
    rule_set: RuleSet,
    effective_on: date,
    adopted_by: str,
    seen_as: str | None = None,
    user: User | None = None,
) -> RuleSet:
    """Put a rule set in force from a date, or correct the date of an adopted one, and return it.

    Draft meetings on or after that date switch to it. Meetings already convened keep their version.

    Args:
        adopted_by: The reference of the decision that adopts it.
        seen_as: The fingerprint of the version that the user was shown.

    Raises:
        RuleSetChangedError: Somebody else has edited the draft since `seen_as`.
        BusinessRuleError: The version is deleted or incomplete, `adopted_by` is blank, the versions would
            not follow each other in order, or a meeting that applies this one is before that date.
    """
    draft = _lock_rule_set(rule_set, seen_as)
    if error := get_adoption_error(load_statutes(draft)):
        raise BusinessRuleError(error)
    if not adopted_by.strip():
        raise BusinessRuleError("Indiquez la décision qui adopte ces règles.")
    _check_effective_date(draft, effective_on)
    changes = {"effective_on": [draft.effective_on, effective_on]}
    draft.effective_on = effective_on
    draft.adopted_by = check_length(adopted_by, 200)
    draft.save(update_fields=["effective_on", "adopted_by", "updated_at"])
    draft_meetings = Meeting.objects.filter(
        body=draft.body_id, state=Meeting.State.DRAFT, first_call=None, starts_at__date__gte=effective_on
    )
    draft_meetings.filter(rule_set__version__lt=draft.version).update(rule_set=draft)
    audit.record(draft, "governance.adopt_rules", user=user, changes=changes)
    return draft


def _check_effective_date(rule_set: RuleSet, day: date) -> None:
    versions = RuleSet.objects.filter(body=rule_set.body_id)
    is_earlier = Q(version__lt=rule_set.version, effective_on__gte=day)
    if other := versions.filter(is_earlier | Q(version__gt=rule_set.version, effective_on__lte=day)).first():
        raise BusinessRuleError(
            f"La version {other.version} est en vigueur à partir du {french_date(other.effective_on)} : "
            f"choisissez une date {'postérieure' if other.version < rule_set.version else 'antérieure'}, ou "
            "corrigez d’abord la sienne."
        )
    meetings = rule_set.meetings.exclude(state=Meeting.State.CANCELLED).filter(starts_at__date__lt=day)
    if meeting := meetings.order_by("starts_at").first():
        raise BusinessRuleError(
            f"La séance du {french_date(meeting.day)} applique ces règles : elles ne peuvent pas entrer en "
            "vigueur plus tard."
        )


def check_is_draft(rule_set: RuleSet) -> None:
    """Raise BusinessRuleError if a rule set is adopted."""
    if rule_set.adopted:
        raise BusinessRuleError(
            f"Cette version est déjà adoptée, en vigueur à partir du {french_date(rule_set.effective_on)}."
        )


def check_is_unused(rule_set: RuleSet) -> None:
    """Raise BusinessRuleError if a meeting was called under a rule set. It needs `with_version_status()`."""
    if rule_set.is_used:
        raise BusinessRuleError(
            "Une séance a été convoquée avec cette version : elle n’est plus modifiable. Préparez une "
            "nouvelle version."
        )


def _lock_rule_set(rule_set: RuleSet, seen_as: str | None = None) -> RuleSet:
    """Lock the body, and the meetings that could be called meanwhile, then return the rule set, reloaded."""
    lock_record(rule_set.body_id, Body.objects, full=True)
    list(
        Meeting.objects.filter(rule_set=rule_set.pk, state=Meeting.State.DRAFT).select_for_update(
            of=("self",)
        )
    )
    draft = RuleSet.objects.select_related("body").with_version_status().filter(pk=rule_set.pk).first()
    if draft is None:
        raise BusinessRuleError("Cette version n’existe plus : quelqu’un l’a abandonnée.")
    if seen_as is not None and seen_as != get_rule_set_fingerprint(draft):
        raise RuleSetChangedError(CONCURRENT_EDIT_MESSAGE)
    return draft


def _create_related_rows(
    rule_set: RuleSet,
    decisions: Mapping[str, dict],
    college_weights: Mapping[int, int],
    types: Mapping[OrganisationType, int],
) -> None:
    """Create the DecisionRule, CollegeVoteWeight and TypeVoteWeight rows of a rule set."""
    DecisionRule.objects.bulk_create(
        DecisionRule(rule_set=rule_set, regime=regime, **decisions[regime])
        for regime in DecisionRule.Regime.values
        if regime in decisions
    )
    CollegeVoteWeight.objects.bulk_create(
        CollegeVoteWeight(rule_set=rule_set, college_id=college, vote_weight=number)
        for college, number in college_weights.items()
    )
    TypeVoteWeight.objects.bulk_create(
        TypeVoteWeight(rule_set=rule_set, type=type_, vote_weight=number) for type_, number in types.items()
    )


def _format_clause_for_log(clause: Clause | None) -> str | None:
    """Format a clause for the audit log, with the article first because the log truncates long texts."""
    if clause is None:
        return None
    return f"{clause.article} : {clause.text}" if clause.article else clause.text


def _copy_field_values(row: Model, excluded_fields: Collection[str]) -> dict[str, object]:
    return {
        field.name: getattr(row, field.name)
        for field in row._meta.concrete_fields
        if field.name not in excluded_fields
    }
