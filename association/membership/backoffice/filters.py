"""Filter sets for the lists of memberships and organisations."""

from datetime import date

import django_filters
from dateutil.relativedelta import relativedelta
from django import forms
from django.db.models import Exists, OuterRef, QuerySet
from django.utils.text import capfirst

from association.custom_fields.lists import CustomFiltersMixin
from association.finance.customer_accounts import Account
from association.membership.backoffice.member_list import Scope, get_listed_involvements
from association.membership.models import College, Membership, MembershipRules
from association.membership.representatives.models import Representative
from association.membership.representatives.querysets import CONTACT_PROBLEMS
from association.membership.rules.founding_texts import ADMISSION_LABEL, SIGNED_TEXT_LABELS
from association.membership.rules.lifecycle import Status
from association.organisations.backoffice.filters import (
    OrganisationFilterSet,
    get_used_departments,
    get_used_organisation_types,
)
from association.organisations.models import Organisation
from cms.backoffice.filters import CHECKBOXES, AsOfDateFilterSet, RelatedRecordsFilter, checkbox_filter
from cms.core.dated import today


class MemberOrganisationFilterSet(OrganisationFilterSet):
    """The organisation filters, extended with the membership on the requested date."""

    membership = django_filters.ChoiceFilter(
        label="Adhésion",
        method="filter_membership",
        empty_label="Toutes",
        choices=[
            ("member", "Adhérentes"),
            ("open", "Candidates ou admises"),
            ("none", "Sans adhésion en cours"),
        ],
    )

    @classmethod
    def get_filters(cls):
        filters = super().get_filters()
        # The membership filter comes first because it is the most used.
        return {name: filters[name] for name in ("membership", *filters)}

    def filter_membership(self, queryset, name, value):
        if value == "member":
            return queryset.members(self.day)
        memberships = Membership.objects.with_status(self.day).filter(organisation=OuterRef("pk"))
        open_memberships = memberships.filter(status_on__in=Status.open())
        if value == "open":
            waiting = memberships.filter(status_on__in=[Status.CANDIDATE, Status.ADMITTED])
            return queryset.filter(Exists(waiting))
        return queryset.exclude(Exists(open_memberships))


def college_filter() -> RelatedRecordsFilter:
    """Return a filter by college, for a queryset annotated by `with_college()`."""
    return RelatedRecordsFilter(
        label="Collège",
        field_name="college_id",
        queryset=lambda request: College.objects.all(),
        distinct=False,
    )


def get_requirement_choices() -> list[tuple[str, str]]:
    required = MembershipRules.current().required_texts
    texts = [(kind, capfirst(label)) for kind, label in SIGNED_TEXT_LABELS.items() if kind in required]
    return [("decision", capfirst(ADMISSION_LABEL)), *texts]


def exclude_represented(memberships: QuerySet[Membership], on: date | None = None) -> QuerySet[Membership]:
    """Keep the memberships whose organisation has no main representative."""
    holders = Representative.objects.active(on).filter(kind=Representative.Kind.HOLDER)
    return memberships.exclude(organisation__in=holders.values("organisation"))


def filter_contact_problem(
    memberships: QuerySet[Membership], problem: str, on: date | None = None
) -> QuerySet[Membership]:
    """Keep the memberships of which a representative has a problem, given as a key of CONTACT_PROBLEMS."""
    terms = Representative.objects.active(on).with_contact(on).filter(**{problem: False})
    return memberships.filter(organisation__in=terms.values("organisation"))


class MembershipFilterSet(CustomFiltersMixin, AsOfDateFilterSet):
    custom_fields_relation = "organisation"

    scope = django_filters.ChoiceFilter(
        label="Afficher", method="ignore", choices=Scope, widget=forms.HiddenInput
    )
    status = django_filters.MultipleChoiceFilter(
        label="Statut", field_name="status_on", choices=Status, widget=CHECKBOXES
    )
    college = college_filter()
    department = RelatedRecordsFilter(
        label="Département",
        field_name="organisation__department",
        queryset=get_used_departments,
    )
    unpaid = checkbox_filter("Impayés", "filter_unpaid")
    missing = django_filters.ChoiceFilter(
        label="Éléments manquants",
        method="filter_missing",
        empty_label="Tous",
        choices=get_requirement_choices,
    )
    type = RelatedRecordsFilter(
        label="Type", field_name="organisation__type", queryset=get_used_organisation_types
    )
    inactive = django_filters.ChoiceFilter(label="Depuis un an", method="filter_inactive", empty_label="Tous")
    no_holder = checkbox_filter("Sans représentant", "filter_no_holder")
    problem = django_filters.ChoiceFilter(
        label="Représentant à vérifier",
        method="filter_problem",
        empty_label="Tous",
        choices=list(CONTACT_PROBLEMS.items()),
    )
    alone = checkbox_filter("Site sans entité juridique", "filter_alone")

    class Meta:
        model = Membership
        fields: list[str] = []

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        listed = get_listed_involvements(self.request.user)
        self.involvements = {involvement.code: involvement for involvement in listed}
        choices = [(involvement.code, involvement.absence_label) for involvement in listed]
        self.filters["inactive"].extra["choices"] = choices
        if not self.request.user.has_perm("membership.view_due"):
            del self.filters["unpaid"]

    def ignore(self, queryset, name, value):
        """Leave the scope to the list, which also applies it when no filter is set."""
        return queryset

    def filter_unpaid(self, queryset, name, value):
        unpaid = Account.for_membership_staff(self.request.user).invoices.unpaid(self.day).order_by()
        return queryset.filter(organisation__in=unpaid.values("organisation")) if value else queryset

    def filter_inactive(self, queryset, name, value):
        day = self.day or today()
        rows = self.involvements[value].get_dated_rows(OuterRef("organisation"), self.request.user)
        return queryset.filter(~Exists(rows.filter(day__range=(day - relativedelta(years=1), day))))

    def filter_no_holder(self, queryset, name, value):
        return exclude_represented(queryset, self.day) if value else queryset

    def filter_problem(self, queryset, name, value):
        return filter_contact_problem(queryset, value, self.day)

    def filter_missing(self, queryset, name, value):
        if value == "decision":
            return queryset.filter(status_on=Status.CANDIDATE)
        waiting = queryset.filter(status_on__in=[Status.CANDIDATE, Status.ADMITTED])
        return waiting.filter(**{f"lacks_{value}": True})

    def filter_alone(self, queryset, name, value):
        if not value:
            return queryset
        return queryset.filter(organisation__kind=Organisation.Kind.SITE, organisation__parent__isnull=True)
