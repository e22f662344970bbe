"""The list of members: the columns that come from other tables, and « Écrire à ces adhérents »."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from datetime import date
from decimal import Decimal
from functools import cache, partial
from typing import TYPE_CHECKING

from django.db.models import OuterRef, Prefetch, Subquery, TextChoices
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from association.correspondence.entry_points import ListWriteView
from association.finance.customer_accounts import Account
from association.finance.models import BankLine
from association.involvements.registry import Involvement, Reading, Topic, get_involvements
from association.membership.backoffice.requirements import get_missing_requirements
from association.membership.mail_audiences import MEMBERS
from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.organisations.models import Organisation
from association.people.models import Affiliation
from cms.backoffice.bars import BarPart, SummaryBar
from cms.backoffice.display import EuroColumn
from cms.backoffice.filters import AS_OF_DATE_PARAM, get_as_of_date
from cms.backoffice.views.bulk import SELECTION_PARAM
from cms.backoffice.views.listing import RecordIndexView
from cms.core.french import format_count, round_to_cents

if TYPE_CHECKING:
    from association.people.models import User
    from cms.backoffice.viewsets import Accessor

VIEW_DUES_PERMISSION = "membership.view_due"
VIEW_REPRESENTATIVES_PERMISSION = "membership.view_representative"


def make_representative_accessor(kind: Representative.Kind, attribute: str) -> Callable[[Membership], str]:
    """Return the accessor of a column that gives an attribute of the holder, or of each deputy."""

    def get_cell(membership: Membership) -> str:
        people = [row.person for row in membership.organisation.current_terms if row.kind == kind]
        values = (getattr(person, attribute) for person in people if membership.status_on in Status.open())
        return ", ".join(filter(None, values))

    return get_cell


get_holder_name = make_representative_accessor(Representative.Kind.HOLDER, "formal_name")
get_holder_email = make_representative_accessor(Representative.Kind.HOLDER, "preferred_email")
REPRESENTATIVE_COLUMNS = [
    ("Représentant", get_holder_name, VIEW_REPRESENTATIVES_PERMISSION),
    ("E-mail du représentant", get_holder_email, VIEW_REPRESENTATIVES_PERMISSION),
    (
        "Téléphone du représentant",
        make_representative_accessor(Representative.Kind.HOLDER, "phone"),
        "people.change_person",
    ),
    *(
        (
            heading,
            make_representative_accessor(Representative.Kind.DEPUTY, attribute),
            VIEW_REPRESENTATIVES_PERMISSION,
        )
        for heading, attribute in (
            ("Suppléants", "formal_name"),
            ("E-mails des suppléants", "preferred_email"),
        )
    ),
]


def make_lazy_accessor(get_values: Callable[[], Mapping[int, object]]) -> Callable[[Membership], object]:
    """Return an accessor that loads the values of all the memberships once, and only if it is used."""
    get_cached_values = cache(get_values)
    return lambda membership: get_cached_values().get(membership.pk)


def count_people() -> dict[int, int]:
    """Return the number of people who work today at each member or at its sites, by membership."""
    posts = Affiliation.objects.active().values_list("person", "organisation", "organisation__parent")
    counts = Counter(key for _, key in {(person, key) for person, *keys in posts for key in keys})
    return {pk: counts[key] for pk, key in Membership.objects.values_list("pk", "organisation")}


def get_credits(user: User) -> dict[int, Decimal | None]:
    """Return the credit that each member holds today, by membership."""
    credits = Account.for_membership_staff(user).get_credits()
    return {pk: credits.get(key) for pk, key in Membership.objects.values_list("pk", "organisation")}


def get_listed_involvements(user: User) -> list[Involvement]:
    """Return the involvements that give the user a column, and a choice of the filter « Depuis un an »."""
    reading = Reading(Organisation(), user)
    listed = [
        involvement
        for involvement in get_involvements()
        if involvement.last_date_label and involvement.is_readable(reading)
    ]
    return sorted(listed, key=lambda involvement: Topic.values.index(involvement.topic))


def get_last_dates(involvement: Involvement, user: User) -> dict[int, date | None]:
    """Return the latest date of an involvement, by membership, in one query."""
    rows = involvement.get_dated_rows(OuterRef("organisation"), user)
    latest = rows.order_by("-day").values("day")[:1]
    return dict(Membership.objects.order_by().values_list("pk", Subquery(latest)))


def get_computed_columns(user: User) -> list[tuple[str, Accessor]]:
    """Return the columns that count or date the rows of other tables, as they are today."""
    sources: list[tuple[str, Callable[[], Mapping[int, object]]]] = [
        (involvement.last_date_label, partial(get_last_dates, involvement, user))
        for involvement in get_listed_involvements(user)
    ]
    if user.has_perm("people.view_person"):
        sources.insert(0, ("Personnes en poste", count_people))
    if user.has_perm(VIEW_DUES_PERMISSION):
        sources.append(("Trop-perçu", partial(get_credits, user)))
    return [(heading, make_lazy_accessor(get_values)) for heading, get_values in sources]


def get_unpaid_amount(membership: Membership) -> Decimal | None:
    return round_to_cents(membership.amount_owed) or None


class Scope(TextChoices):
    MEMBERS = "members", "Adhérents"
    CANDIDATES = "candidates", "Candidats"
    FORMER = "former", "Anciens"
    ALL = "all", "Tous"


STATUSES_BY_SCOPE = {
    Scope.MEMBERS: {Status.ACTIVE, Status.SUSPENDED},
    Scope.CANDIDATES: {Status.CANDIDATE, Status.ADMITTED},
    Scope.FORMER: set(Status) - Status.open(),
    Scope.ALL: set(Status),
}
#: A search, a debt or a missing signature is looked for among candidates and former members too.
UNSCOPED_PARAMS = ("q", "unpaid", "missing", SELECTION_PARAM)


class MemberListView(RecordIndexView):
    results_template_name = "association/membership/backoffice/member_results.html"

    @cached_property
    def scope(self) -> Scope:
        """The part of the list that is shown: present members, unless the URL asks for something else."""
        query = self.request.GET
        if query.get("status"):
            return Scope.ALL
        if query.get("scope") in Scope.values:
            return Scope(query["scope"])
        return Scope.ALL if any(query.get(name) for name in UNSCOPED_PARAMS) else Scope.MEMBERS

    @cached_property
    def counts(self) -> Counter[tuple[str, int | None, str | None]]:
        """The number of memberships by (status, college id, short name), in the order of the colleges."""
        day = get_as_of_date(self.request)
        rows = Membership.objects.with_status(day).with_college(day).order_by("college_order", "college_id")
        return Counter(rows.values_list("status_on", "college_id", "college_short_name"))

    def get_url(self, **query: object) -> str:
        """Return the URL of this list for the same date and columns, with no other filter than `query`."""
        kept = {name: self.request.GET.getlist(name) for name in (AS_OF_DATE_PARAM, "columns")}
        return reverse("membership:index", query=kept | query)

    @property
    def scope_links(self) -> list[dict[str, object]]:
        links = []
        for scope, statuses in STATUSES_BY_SCOPE.items():
            count = sum(count for (status, *_), count in self.counts.items() if status in statuses)
            url = self.get_url() if scope == Scope.MEMBERS else self.get_url(scope=scope.value)
            links.append(
                {"label": scope.label, "count": count, "url": url, "is_current": scope == self.scope}
            )
        return links

    def get_summary_bar(self):
        """Show the present members by college."""
        by_college: Counter[tuple[int | None, str | None]] = Counter()
        for (status, college_id, name), count in self.counts.items():
            if status in STATUSES_BY_SCOPE[Scope.MEMBERS]:
                by_college[college_id, name] += count
        if self.scope != Scope.MEMBERS or not by_college:
            return None
        chosen = self.request.GET.getlist("college")
        parts = [
            BarPart(name, str(count), count, self.get_url(college=pk), is_current=str(pk) in chosen)
            for (pk, name), count in by_college.items()
            if name
        ]
        return SummaryBar(f"{format_count(by_college.total(), 'adhérent')}, par collège", parts)

    @cached_property
    def active_filters(self):
        """The filters in force, except the scope, which has its own links."""
        return [active for active in super().active_filters if active.auto_id != "id_scope"]

    def get_base_queryset(self):
        day = get_as_of_date(self.request)
        terms = Representative.objects.active(day).select_related("person").prefetch_related("person__emails")
        invoices = Account.for_membership_staff(self.request.user).invoices
        owed = invoices.build_amount_owed(OuterRef("organisation"), day)
        rows = super().get_base_queryset().filter(status_on__in=sorted(STATUSES_BY_SCOPE[self.scope]))
        rows = rows.annotate(amount_owed=owed)
        return rows.prefetch_related(Prefetch("organisation__representatives", terms, "current_terms"))

    @cached_property
    def columns(self):
        user = self.request.user
        extra = []
        if user.has_perm(VIEW_REPRESENTATIVES_PERMISSION):
            extra += [
                Column("titulaire", label="Représentant", accessor=get_holder_name, classname="bo-wide"),
                Column("email", label="E-mail", accessor=get_holder_email, classname="bo-wide"),
            ]
        if user.has_perm(VIEW_DUES_PERMISSION):
            extra.append(EuroColumn("unpaid", label="Reste dû", accessor=get_unpaid_amount))
        return [*super().columns, *extra]

    def get_table(self, object_list):
        """Show what is missing only in a list of candidates, where it takes the place of their debt."""
        table = super().get_table(object_list)
        if "columns" not in self.request.GET:
            are_candidates = bool(object_list) and all(map(get_missing_requirements, object_list))
            table.columns.pop("unpaid" if are_candidates else "lacking", None)
        return table

    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        without_account = Representative.objects.active().filter(person__user=None)
        if self.request.user.has_perm("membership.add_representative") and without_account.exists():
            url = reverse("representative:inviter")
            buttons.append(HeaderButton("Inviter les représentants", url=url, icon_name="mail"))
        return buttons


class WriteToMembersView(ListWriteView):
    """« Écrire », for the members of the list's query string: its selection, or else all its pages."""

    model = Membership
    label = "Écrire à ces adhérents"
    audience = MEMBERS
    key_field = "organisation"

    def get_page_subtitle(self) -> str:
        return format_count(len(self.recipient_keys), "organisation")

    def get_warnings(self) -> list[str]:
        sentences = []
        active = Membership.objects.filter(status=Status.ACTIVE).values_list("organisation", flat=True)
        if count := len(set(self.recipient_keys) - set(active)):
            sentences.append(
                f"La liste comprend {format_count(count, 'organisation')} dont l’adhésion n’est pas active. "
                "Pour n’écrire qu’aux membres, revenez à la liste et choisissez le statut « Actif »."
            )
        if self.request.GET.get("unpaid"):
            sentences.append(
                "Pour une relance avec le montant et la facture, utilisez plutôt « Relancer les impayés », "
                "dans la liste des factures."
            )
            if count := BankLine.objects.credits().pending().count():
                sentences.append(
                    f"Attention : {format_count(count, 'encaissement')} à rapprocher. Certains destinataires "
                    "ont peut-être déjà payé."
                )
        return sentences
