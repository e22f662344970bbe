"""The list of organisations, which opens on the members, and its « Écrire »."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import OuterRef, Prefetch, QuerySet, Subquery
from django.urls import reverse
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button, HeaderButton

from association.correspondence.entry_points import ListWriteView
from association.finance.customer_accounts import Account
from association.finance.models import BankLine
from association.involvements.asking import NOW
from association.membership.backoffice import organisation_columns as cells
from association.membership.backoffice.membership_actions import MEMBERSHIP_ACTION_VIEWS, AddMemberView
from association.membership.backoffice.requirements import annotate_missing_signatures
from association.membership.conditions import having_status, in_college
from association.membership.dues.rules import DueState
from association.membership.mail_audiences import MEMBERS
from association.membership.models import CollegePeriod, Membership, MembershipRules
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.questions.lists import QuestionIndexView, build_list_url
from association.questions.question import Condition, Group, dump_question
from cms.backoffice.bars import BarPart, SummaryBar
from cms.backoffice.display import EuroColumn
from cms.backoffice.filters import AS_OF_DATE_PARAM
from cms.backoffice.views.listing import PK_PLACEHOLDER
from cms.backoffice.views.tables import RecordTable
from cms.core.dated import active_on_q
from cms.core.french import format_count
from cms.imports.formats import get_allowed_formats


@dataclass(frozen=True)
class Scope:
    """A question that is one click away, with the statuses of the organisations that it finds."""

    label: str
    conditions: Sequence[Condition]
    statuses: Collection[str]

    @classmethod
    def of(cls, label: str, *statuses: Status) -> Scope:
        return cls(label, [having_status(*statuses)], statuses)


PRESENT_MEMBERS = Scope.of("Adhérents", Status.ACTIVE, Status.SUSPENDED)
SCOPES = (
    PRESENT_MEMBERS,
    Scope.of("Candidats", Status.CANDIDATE, Status.ADMITTED),
    Scope(
        "Anciens",
        [Condition("membership"), Condition("membership", period=NOW, is_negated=True)],
        set(Status) - Status.open(),
    ),
)
#: The names of the columns, after the first, that are shown until the user chooses others.
MEMBER_COLUMNS = frozenset({"college", "membership_status", "representant", "e-mail", "reste-du"})
OTHER_COLUMNS = frozenset({"town", "department_id", "type", "membership_status", "representant"})
#: The label of the button of each import, by format.
IMPORT_LABELS = {
    "memberships": "Importer des adhérents",
    "organisations": "Importer d’autres organisations",
    "facilities": "Importer depuis FINESS",
}
UNPAID_STATES = frozenset({"unpaid", *DueState.unsettled()})


class OrganisationListView(QuestionIndexView):
    results_template_name = "association/membership/backoffice/organisation_results.html"
    default_question = Group(PRESENT_MEMBERS.conditions)

    @property
    def on(self) -> date | None:
        return self.answerer.asking.on

    def get_base_queryset(self) -> QuerySet:
        user = self.request.user
        memberships = cells.select_memberships(self.on).with_college(self.on)  # type: ignore[attr-defined]
        memberships = annotate_missing_signatures(
            memberships.select_related("resignation"), self.on, self.rules
        )
        periods = CollegePeriod.objects.filter(active_on_q(self.on), membership__organisation=OuterRef("pk"))
        rows = super().get_base_queryset().alias(college_order=Subquery(periods.values("college__order")[:1]))
        rows = rows.prefetch_related(Prefetch("memberships", memberships, "listed_memberships"))
        if user.has_perm(cells.VIEW_DUES):
            invoices = Account.for_membership_staff(user).invoices
            rows = rows.annotate(amount_owed=invoices.build_amount_owed(OuterRef("pk"), self.on))
        if user.has_perm(cells.VIEW_REPRESENTATIVES):
            terms = Representative.objects.active(self.on).select_related("person")
            terms = terms.prefetch_related("person__emails")
            rows = rows.prefetch_related(Prefetch("representatives", terms, "listed_terms"))
        return rows

    @cached_property
    def rules(self) -> MembershipRules:
        return MembershipRules.current()

    @cached_property
    def export_columns(self) -> list[tuple[str, Any]]:
        return [*super().export_columns, *cells.get_lazy_columns(self.request.user, self.on)]

    @cached_property
    def columns(self) -> list[Column]:  # type: ignore[override]
        user = self.request.user
        get_college = cells.read_membership("college_short_name")
        extra = [
            Column(
                "college",
                label="Collège",
                accessor=get_college,
                sort_key="college_order",
                classname="bo-wide",
            )
        ]
        if user.has_perm(cells.VIEW_MEMBERSHIPS):
            get_missing = cells.format_missing_requirements
            extra.append(
                Column(
                    "elements-manquants",
                    label="Éléments manquants",
                    accessor=get_missing,
                    classname="bo-wide",
                )
            )
        if user.has_perm(cells.VIEW_REPRESENTATIVES):
            extra += [
                Column(
                    "representant", label="Représentant", accessor=cells.get_holder_name, classname="bo-wide"
                ),
                Column("e-mail", label="E-mail", accessor=cells.get_holder_email, classname="bo-wide"),
            ]
        if user.has_perm(cells.VIEW_DUES):
            extra.append(EuroColumn("reste-du", label="Reste dû", accessor=cells.get_unpaid_amount))
        return [*super().columns, *extra]

    def get_table(self, object_list: Any) -> RecordTable:
        table = super().get_table(object_list)
        if "columns" not in self.request.GET:
            shown = self.choose_columns(object_list)
            for name in list(table.columns)[1:]:
                if name not in shown:
                    del table.columns[name]
        return table

    def choose_columns(self, rows: Iterable[Any]) -> frozenset[str]:
        """Return the names of the columns that tell something of these rows."""
        statuses = {row.membership_status for row in rows}
        names = MEMBER_COLUMNS
        if None in statuses or not self.request.user.has_perm(cells.VIEW_REPRESENTATIVES):
            names = OTHER_COLUMNS
        elif statuses <= {Status.CANDIDATE, Status.ADMITTED}:
            names = names - {"reste-du"} | {"elements-manquants"}
        if statuses == {None}:
            return names - {"membership_status", "representant"}
        return names - {"membership_status"} if statuses == {Status.ACTIVE} else names

    @cached_property
    def counts(self) -> Counter[tuple[str, int | None, str | None]]:
        """The number of organisations by (status, college id, short name), in the order of the colleges."""
        memberships = cells.select_memberships(self.on).with_college(self.on)  # type: ignore[attr-defined]
        latest: dict[int, Any] = {}
        fields = ("organisation", "status_on", "college_id", "college_short_name", "college_order")
        for row in memberships.values_list(*fields, named=True):
            latest.setdefault(row.organisation, row)
        rows = sorted(latest.values(), key=lambda row: (row.college_order or 0, row.college_id or 0))
        return Counter((row.status_on, row.college_id, row.college_short_name) for row in rows)

    def get_url(self, *conditions: Condition) -> str:
        """Return the address of another question, for the same date and columns."""
        kept = {name: self.request.GET.getlist(name) for name in (AS_OF_DATE_PARAM, "columns")}
        return build_list_url("organisation", *conditions, **kept)

    def asks(self, *conditions: Condition) -> bool:
        """Return whether the question is made of these conditions alone."""
        return not self.filter_errors and dump_question(self.question) == dump_question(Group(conditions))

    @property
    def scope_links(self) -> list[dict[str, object]]:
        links: list[dict[str, object]] = []
        for scope in SCOPES:
            count = sum(count for (status, *_), count in self.counts.items() if status in scope.statuses)
            label = f"{scope.label} ({count})"
            url = self.get_url(*scope.conditions)
            links.append({"label": label, "url": url, "is_current": self.asks(*scope.conditions)})
        return [*links, {"label": "Toutes", "url": self.get_url(), "is_current": self.asks()}]

    def get_summary_bar(self) -> SummaryBar | None:
        """Show the present members by college, above their list or that of one college."""
        by_college: Counter[tuple[int | None, str | None]] = Counter()
        for (status, college_id, name), count in self.counts.items():
            if status in PRESENT_MEMBERS.statuses:
                by_college[college_id, name] += count
        parts = []
        for (key, name), count in by_college.items():
            if key and name:
                conditions = [*PRESENT_MEMBERS.conditions, in_college(key)]
                url = self.get_url(*conditions)
                parts.append(BarPart(name, str(count), count, url, is_current=self.asks(*conditions)))
        is_relevant = self.asks(*PRESENT_MEMBERS.conditions) or any(part.is_current for part in parts)
        if self.count_code or not (parts and is_relevant):
            return None
        return SummaryBar(f"{format_count(by_college.total(), 'adhérent')}, par collège", parts)

    @cached_property
    def imports(self) -> list[str]:
        """The formats that the user may import. The first is « Importer »."""
        allowed = {import_format.name for import_format in get_allowed_formats(self.request.user)}
        if self.asks():
            names = ["organisations", "memberships", "facilities"]
        else:
            names = ["memberships", "organisations", "facilities"]
        return [name for name in names if name in allowed]

    def build_add_buttons(self, button_class: type[Button]) -> list[Button]:
        """Return the buttons that add a record. « Toutes » puts an organisation before a member."""
        buttons = []
        if self.request.user.has_perm("membership.add_membership"):
            buttons.append(button_class(AddMemberView.label, url=reverse("membership:add"), icon_name="plus"))
        if self.add_url:
            buttons.append(button_class(self.add_item_label, url=self.add_url, icon_name="plus", priority=10))
        return buttons[::-1] if self.asks() else buttons

    @property
    def header_buttons(self) -> list[Button]:  # type: ignore[override]
        buttons = self.build_add_buttons(HeaderButton)[:1]
        for name in self.imports[:1]:
            url = reverse("imports:upload", args=[name])
            buttons.append(HeaderButton("Importer", url=url, icon_name="upload"))
        return buttons

    @property
    def header_more_buttons(self) -> list[Button]:  # type: ignore[override]
        buttons = self.build_add_buttons(Button)[1:]
        for name in self.imports[1:]:
            url = reverse("imports:upload", args=[name])
            buttons.append(Button(IMPORT_LABELS[name], url=url, icon_name="upload"))
        if self.request.user.has_perm("membership.add_representative"):
            url = reverse("representative:inviter")
            buttons.append(Button("Inviter les représentants", url=url, icon_name="mail"))
        return buttons

    def get_list_more_buttons(self, instance: Any) -> list[Button]:
        """Add the actions of the membership, which a list of another day does not know."""
        buttons = super().get_list_more_buttons(instance)
        membership = cells.get_membership(instance)
        if membership is None or self.on:
            return buttons
        for view, template in self.membership_url_templates.items():
            if view.is_available(self.request.user, membership):
                url = template.replace(PK_PLACEHOLDER, str(membership.pk))
                buttons.append(Button(view.label, url=url, icon_name=view.icon))
        return buttons

    @cached_property
    def membership_url_templates(self) -> dict[Any, str]:
        return {
            view: reverse(f"membership:{view.slug}", args=[PK_PLACEHOLDER])
            for view in MEMBERSHIP_ACTION_VIEWS
        }


class WriteToOrganisationsView(ListWriteView):
    audience = MEMBERS

    def get_page_subtitle(self) -> str:
        return format_count(len(self.recipient_keys), "organisation")

    def get_warnings(self) -> list[str]:
        sentences = []
        active = Membership.objects.filter(status=Status.ACTIVE).values_list("organisation", flat=True)
        if count := len(set(self.recipient_keys) - set(active)):
            sentences.append(
                f"La liste comprend {format_count(count, 'organisation')} sans adhésion active. "
                "Pour n’écrire qu’aux membres, revenez à la liste et demandez le statut « Actif »."
            )
        if any(map(_asks_for_debt, self.index.question.iter_conditions())):
            sentences.append(
                "Pour une relance avec le montant et la facture, utilisez plutôt « Relancer les impayés », "
                "dans la liste des factures."
            )
            if count := BankLine.objects.credits().pending().count():
                sentences.append(
                    f"Attention : {format_count(count, 'encaissement')} à rapprocher. Certains destinataires "
                    "ont peut-être déjà payé."
                )
        return sentences


def _asks_for_debt(condition: Condition) -> bool:
    if condition.code not in ("due", "invoice") or condition.is_negated:
        return False
    is_unpaid = not UNPAID_STATES.isdisjoint(condition.values.get("state", ()))
    return is_unpaid or condition.period.is_now or "outstanding" in condition.values
