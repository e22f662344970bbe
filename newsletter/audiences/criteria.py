"""The criteria available in segments. Each one is defined by querysets that link people to values.

The same querysets are used to filter all people and to explain why one person is in a segment. Values are
strings: primary keys or choice codes.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from functools import reduce
from operator import and_, or_

from django.db.models import Exists, F, Model, OuterRef, Q, QuerySet, Value

from association.custom_fields.models import CustomField, CustomFieldSet
from association.governance.models import Body, Mandate
from association.groups.models import GroupRole, WorkingGroup
from association.membership.models import College, CollegePeriod
from association.organisations.models import Department, Organisation, OrganisationType
from association.people.models import (
    Affiliation,
    Consent,
    ConsentPurpose,
    Person,
    Profession,
    Specialty,
)
from cms.core.dated import active_on_q
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.core.primary_keys import parse_pk
from cms.site.pages.audiences import Audience
from newsletter.audiences.models import Segment, SubscriptionPreference, select_owner
from newsletter.audiences.rules import evaluate_tree
from newsletter.issues.models import Newsletter
from training.catalogue.models import Course
from training.registration.models import Registration


@dataclass(frozen=True)
class Criterion:
    """One attribute by which a segment selects people.

    Attributes:
        rows: Returns [(queryset, lookup path to the person, lookup path to the value)].
        choices: Returns [(value, label)] for the current choices, plus any values passed to it that were
            chosen earlier and are no longer offered.
    """

    code: str
    label: str
    rows: Callable
    choices: Callable


def _get_current_affiliations() -> QuerySet[Affiliation]:
    return Affiliation.objects.filter(active_on_q())


def _by_affiliation(*paths: str) -> Callable[[], list[tuple[QuerySet, str, str]]]:
    """Build the `rows` of a criterion on a person's current workplace, given lookups from Affiliation."""
    return lambda: [(_get_current_affiliations(), "person", path) for path in paths]


def _get_college_rows() -> list[tuple[QuerySet, str, str]]:
    """Return the rows that assign the people working at a member, or at one of its sites, to its college."""
    periods = CollegePeriod.objects.filter(active_on_q(), membership__status="active")
    at_member = "membership__organisation__affiliations"
    at_site = "membership__organisation__sites__affiliations"
    return [(_annotate_current_worker(periods, path), "worker", "college") for path in (at_member, at_site)]


def _annotate_current_worker(periods: QuerySet[CollegePeriod], path: str) -> QuerySet[CollegePeriod]:
    """Annotate the periods with `worker`, the person of a current affiliation.

    The annotation reuses the join whose dates are filtered. A later filter() would add a new join and match
    any affiliation.
    """
    current = periods.filter(active_on_q(start=f"{path}__start_on", end=f"{path}__end_on"))
    return current.annotate(worker=F(f"{path}__person"))


def _get_latest_answers(model: type[Model], subject_field: str) -> QuerySet:
    """Return each person's latest row of `model` for each value of `subject_field`."""
    later = {"person": OuterRef("person"), subject_field: OuterRef(subject_field), "at__gt": OuterRef("at")}
    return model.objects.exclude(Exists(model.objects.filter(**later)))


def _get_current_subscriptions() -> QuerySet[SubscriptionPreference]:
    """Return the latest preferences that are subscriptions, granted by staff for a closed newsletter."""
    granted = SubscriptionPreference.objects.granted().filter(
        person=OuterRef("person"), newsletter=OuterRef("newsletter")
    )
    return _get_latest_answers(SubscriptionPreference, "newsletter").filter(
        Exists(granted), is_subscribed=True
    )


def _get_subscription_rows() -> list[tuple[QuerySet, str, str]]:
    """Return the rows of people's subscriptions, including those that they hold as contacts."""
    of_contacts = SubscriptionPreference.objects.granted().active_subscriptions().filter(person=None)
    return [
        (_get_current_subscriptions(), "person", "newsletter"),
        (of_contacts.annotate(owner_id=select_owner("contact__address")), "owner_id", "newsletter"),
    ]


def _model_choices(get_queryset: Callable[[], QuerySet]) -> Callable[..., list[tuple[str, str]]]:
    """Build the `choices` of a criterion whose values are primary keys."""

    def choices(chosen=()):
        labels = {str(record.pk): str(record) for record in get_queryset()}
        keys = [parse_pk(value) for value in set(chosen) - labels.keys()]
        if keys := [key for key in keys if key]:
            before = get_queryset().model._default_manager.filter(pk__in=keys)
            labels |= {str(record.pk): str(record) for record in before}
        return list(labels.items())

    return choices


def _fixed_choices(choices: Iterable[tuple[str, str]]) -> Callable[..., list[tuple[str, str]]]:
    return lambda chosen=(): list(choices)


CRITERIA_BY_CODE = {
    criterion.code: criterion
    for criterion in (
        Criterion(
            "profession",
            "Profession",
            lambda: [(Person.professions.through.objects.all(), "person", "profession")],
            _model_choices(lambda: Profession.objects.filter(in_use=True)),
        ),
        Criterion(
            "specialty",
            "Spécialité",
            lambda: [(Person.specialties.through.objects.all(), "person", "specialty")],
            _model_choices(lambda: Specialty.objects.filter(in_use=True)),
        ),
        Criterion(
            "department",
            "Département d’exercice",
            _by_affiliation("organisation__department"),
            _model_choices(lambda: Department.objects.all()),
        ),
        Criterion(
            "college",
            "Collège",
            _get_college_rows,
            _model_choices(lambda: College.objects.filter(in_use=True)),
        ),
        Criterion(
            "organisation",
            "Organisation",
            _by_affiliation("organisation", "organisation__parent"),
            _model_choices(lambda: Organisation.objects.members()),
        ),
        Criterion(
            "organisation_type",
            "Type d’organisation",
            _by_affiliation("organisation__type"),
            _model_choices(OrganisationType.objects.all),
        ),
        Criterion(
            "group",
            "Groupe de travail",
            lambda: [(GroupRole.objects.active().excluding_guests(), "person", "group")],
            _model_choices(lambda: WorkingGroup.objects.running()),
        ),
        Criterion(
            "led_group",
            "Anime le groupe",
            lambda: [(GroupRole.objects.active().filter(role=GroupRole.Role.LEAD), "person", "group")],
            _model_choices(lambda: WorkingGroup.objects.running()),
        ),
        Criterion(
            "group_role",
            "Rôle dans un groupe",
            lambda: [(GroupRole.objects.active(), "person", "role")],
            _fixed_choices(GroupRole.Role.choices),
        ),
        Criterion(
            "body",
            "Mandat dans une instance",
            lambda: [(Mandate.objects.filter(active_on_q()), "person", "seat__body")],
            _model_choices(Body.objects.all),
        ),
        Criterion(
            "course",
            "Formation suivie",
            lambda: [(Registration.objects.filter(state="attended"), "person", "session__course")],
            _model_choices(
                lambda: Course.objects.filter(
                    sessions__registrations__state="attended", audience=Audience.PROFESSIONALS
                ).distinct()
            ),
        ),
        Criterion(
            "letter",
            "Abonnement à une newsletter",
            _get_subscription_rows,
            _model_choices(lambda: Newsletter.objects.filter(in_use=True)),
        ),
        Criterion(
            "consent",
            "Consentement",
            lambda: [(_get_latest_answers(Consent, "purpose").filter(given=True), "person", "purpose")],
            _fixed_choices(ConsentPurpose.choices),
        ),
    )
}

#: The criteria that are not offered while a module is off. The segments that use them go on working.
CRITERIA_BY_MODULE = {
    Module.GROUPS: ("group", "led_group", "group_role"),
    Module.GOVERNANCE: ("body",),
    Module.TRAINING: ("course",),
}

#: For each model with custom fields: the end of its criteria's labels, and a function that returns
#: [(queryset, lookup path to the person, lookup prefix of the record)].
CUSTOM_FIELD_SOURCES: dict[type[Model], tuple[str, Callable[[], list[tuple[QuerySet, str, str]]]]] = {
    Person: ("", lambda: [(Person.objects.all(), "pk", "")]),
    Organisation: (" (organisation)", _by_affiliation("organisation__", "organisation__parent__")),
}


def _build_field_criterion(field: CustomField, suffix: str, sources: Callable) -> Criterion:
    """Build the criterion of a custom field. A field without a list of choices offers the values in use."""

    def get_rows():
        return [
            (rows.annotate(custom_value=field.get_expression(path)), person, "custom_value")
            for rows, person, path in sources()
        ]

    def get_choices(chosen=()):
        if field.options:
            return field.options
        labels = {value: field.format(value) for value in field.get_used_values()}
        return list((labels | {value: value for value in chosen if value not in labels}).items())

    return Criterion(field.key, f"{field.label}{suffix}", get_rows, get_choices)


def _build_tags_criterion(
    code: str, tags: list[tuple[str, str]], suffix: str, sources: Callable
) -> Criterion:
    def get_rows():
        return [
            (rows.filter(Q((f"{path}custom_values__has_key", key))).annotate(tag=Value(key)), person, "tag")
            for rows, person, path in sources()
            for key, _ in tags
        ]

    return Criterion(code, f"Étiquette{suffix}", get_rows, _fixed_choices(tags))


def get_criteria(codes: Collection[str] | None = None) -> dict[str, Criterion]:
    """Return the criteria by code, including those of the network's tags and custom fields.

    Args:
        codes: The criteria that the caller needs. If they are all standard, no query is made.
    """
    criteria = dict(CRITERIA_BY_CODE)
    if codes is not None and criteria.keys() >= set(codes):
        return criteria
    for model, (suffix, sources) in CUSTOM_FIELD_SOURCES.items():
        definitions = CustomFieldSet(model)
        if definitions.tags:
            code = f"{model._meta.model_name}_tag"
            criteria[code] = _build_tags_criterion(code, definitions.tag_choices, suffix, sources)
        criteria |= {
            field.key: _build_field_criterion(field, suffix, sources) for field in definitions.fields
        }
    return criteria


#: The criteria that only the network controls: people cannot use them to add themselves to a segment.
STAFF_CONTROLLED_CRITERIA = frozenset({"group", "led_group", "group_role", "body", "course", "person_tag"})

MATCH_NOBODY = Q(pk__isnull=True)


def build_segment_filter(tree: dict) -> Q:
    """Return the Q object that selects the people matching a segment's condition tree."""
    match_all = _make_combiner(and_, ~MATCH_NOBODY)
    match_any = _make_combiner(or_, MATCH_NOBODY)
    return evaluate_tree(tree, _build_criterion_filter, match_all, match_any, negate=lambda q: ~q)


def _make_combiner(operator: Callable[[Q, Q], Q], default: Q) -> Callable[[Sequence[Q]], Q]:
    """Build a function that joins Q objects with `operator`, and uses `default` only if there are none."""
    return lambda parts: reduce(operator, parts) if parts else default


def _build_criterion_filter(code: str, values: Iterable[str]) -> Q:
    """Return the Q object for one criterion.

    It uses IN rather than Exists, so that the database evaluates the subquery once and not for each person.
    """
    subqueries = [
        rows.filter(**{f"{person}__isnull": False, f"{value}__in": list(values)}).order_by().values(person)
        for rows, person, value in get_criteria([code])[code].rows()
    ]
    return reduce(or_, [Q(pk__in=people) for people in subqueries])


def get_criteria_values(
    people: Iterable[Person | int], codes: Collection[str] | None = None
) -> dict[int, dict[str, set[str]]]:
    """Return {person id: {criterion code: values}}, with one query per queryset of each criterion.

    Args:
        codes: The criteria to load. None means all of them.
    """
    values_by_person: dict[int, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    criteria = get_criteria(codes)
    if codes is None:
        codes = criteria.keys()
    for code in codes:
        for rows, person, value in criteria[code].rows():
            matching = rows.filter(**{f"{person}__in": people, f"{value}__isnull": False}).order_by()
            for person_id, person_value in matching.values_list(person, value):
                values_by_person[person_id][code].add(str(person_value))
    return values_by_person


def get_criteria_labels(lines: Iterable[dict]) -> dict[str, dict[str, str]]:
    """Return {criterion code: {value: label}} for the criteria used in a segment's conditions."""
    chosen = defaultdict(set)
    for line in lines:
        chosen[line["is"]].update(line["of"])
    criteria = get_criteria(chosen)
    return {code: dict(criteria[code].choices(values)) for code, values in chosen.items()}


def check_segments(segments: Iterable[Segment]) -> None:
    """Raise BusinessRuleError if a segment names something that was deleted, such as a group or a choice.

    Such a segment selects nobody: without the value, a « sauf » would let in the people it was to exclude.
    """
    for segment in segments:
        labels = get_criteria_labels(segment.lines)
        for line in segment.lines:
            if set(line["of"]) - labels[line["is"]].keys():
                criterion = get_criteria([line["is"]])[line["is"]]
                raise BusinessRuleError(
                    f"Le segment « {segment} » ne sélectionne personne : sa condition « {criterion.label} » "
                    "cite une valeur qui a été supprimée ou fusionnée. Modifiez ce segment."
                )
