"""The list of registrations, which has more to show once it is filtered on one session."""

from __future__ import annotations

from collections.abc import Callable
from typing import cast

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button, HeaderButton

from association.people.models import Affiliation
from cms.backoffice.display import StatusColumn, link
from cms.backoffice.views.listing import RecordIndexView
from training.billing.backoffice.detail_sections import get_billing_statuses
from training.billing.services.payers import Payer, get_session_payers
from training.catalogue.models import CourseSession, TicketType
from training.registration.backoffice.answers import get_answer_columns
from training.registration.backoffice.detail_parts import RegistrationsPart
from training.registration.models import Registration
from training.registration.querysets import RegistrationQuerySet
from training.registration.rules.lifecycle import State
from training.registration.services.certificates import get_session_certificates
from training.registration.services.waiting_list import get_waiting_registrations
from training.registration.tones import get_state_tone


def get_price_warnings(session: CourseSession) -> dict[int, str]:
    """Return a warning, by registration id, for each members' price that rests on an unconfirmed post."""
    if not any(kind.is_for_members for kind in session.course.ticket_types.all()):
        return {}
    confirmed_posts = Affiliation.objects.filter(
        Q(end_on=None) | Q(end_on__gt=OuterRef("asked_at__date")),
        person=OuterRef("person"),
        person__to_confirm="",
        organisation=OuterRef("organisation"),
    )
    rows = session.registrations.filter(
        ~Exists(confirmed_posts), ticket_type__access=TicketType.Access.MEMBERS
    )
    return dict.fromkeys(
        rows.exclude(state=State.CANCELLED).values_list("pk", flat=True), "prix adhérent, poste non confirmé"
    )


def format_options(registration: Registration) -> str:
    return ", ".join(map(str, registration.sorted_options))


class RegistrationIndexView(RecordIndexView):
    @cached_property
    def session(self) -> CourseSession | None:
        """The session on which the list is filtered, if there is exactly one."""
        sessions = self.filters.form.cleaned_data["session"] if self.filters.is_valid() else ()
        return sessions[0] if len(sessions) == 1 else None

    @property
    def header_buttons(self) -> list[Button]:
        if self.session is None:
            return super().header_buttons
        buttons = [HeaderButton("Voir la session", url=self.session.get_backoffice_url(), icon_name="date")]
        if self.request.user.has_perm("registration.add_registration"):
            actions = RegistrationsPart(self.session, self.request.user).get_add_person_actions()
            buttons += [
                HeaderButton(action["label"], url=action["url"], icon_name="plus") for action in actions
            ]
        return buttons

    def get_base_queryset(self) -> QuerySet:
        return cast(RegistrationQuerySet, super().get_base_queryset()).without_claims()

    def order_queryset(self, queryset: QuerySet) -> QuerySet:
        """Order a session by status, cancellations last, and its waiting list as seats will be offered."""
        if self.session is None or "ordering" in self.parameters:
            return super().order_queryset(queryset)
        queryset = queryset.alias(is_withdrawn=Q(state__in=State.withdrawn()))
        return queryset.order_by("is_withdrawn", "state", "-priority", "queued_at", "pk")

    @cached_property
    def columns(self) -> list[Column]:
        """For a session, the workplace, ticket, options and price replace the course and its date."""
        if self.session is None:
            return super().columns
        ranks = {row.pk: rank for rank, row in enumerate(get_waiting_registrations(self.session), 1)}

        def format_state(row: Registration) -> str:
            if (replacement := getattr(row, "replaced_by", None)) and replacement.person:
                return f"Remplacée par {replacement.person}"
            if row.pk in ranks:
                return f"{row.get_state_display()} (n° {ranks[row.pk]})"
            return row.state_for_staff

        columns = [
            super().columns[0],
            Column("workplace_name", label="Établissement", classname="bo-wide"),
            StatusColumn(
                "state", label="Statut", accessor=format_state, sort_key="state", tone=get_state_tone
            ),
        ]
        if self.session.course.ticket_types.exists():
            columns.append(Column("ticket_type", label="Billet", sort_key="ticket_type__sort_order"))
        if self.session.registrations.filter(options__isnull=False).exists():
            columns.append(Column("options", label="Ateliers et options", accessor=format_options))
        if self.certified_pks:
            columns.append(Column("certificate", label="Certificat", accessor=self.link_to_certificate))
        if prices := self.billing_statuses:
            columns.append(Column("billing", label="Facturation", accessor=lambda row: prices.get(row.pk)))
        if self.price_warnings:
            columns.append(Column("warning", label="À vérifier", accessor=self.get_price_warning))
        return columns

    @cached_property
    def billing_statuses(self) -> dict[int, str]:
        return get_billing_statuses(self.session)

    @cached_property
    def payers(self) -> dict[int, Payer]:
        """The payer of each seat that is or may become owed, by registration ID."""
        return {
            fee.registration_id: payer for payer in get_session_payers(self.session) for fee in payer.fees
        }

    @cached_property
    def certified_pks(self) -> set[int]:
        return set(get_session_certificates(self.session).values_list("registration", flat=True))

    def link_to_certificate(self, registration: Registration) -> str:
        if registration.pk not in self.certified_pks:
            return ""
        return link("Télécharger", self.get_record_url("certificate", registration))

    @cached_property
    def price_warnings(self) -> dict[int, str]:
        return get_price_warnings(self.session)

    def get_price_warning(self, registration: Registration) -> str:
        return self.price_warnings.get(registration.pk, "")

    @cached_property
    def export_columns(self) -> list[tuple[str, str | Callable]]:
        """A session also exports its prices and payers, and a column for each question or option."""
        if self.session is None:
            return super().export_columns
        billing = [
            ("Payeur", lambda row: str(self.payers.get(row.pk, ""))),
            ("Bon de commande", lambda row: getattr(self.payers.get(row.pk), "order_number", "")),
            ("Facturation", lambda row: self.billing_statuses.get(row.pk, "")),
        ]
        columns = [*super().export_columns, ("Prix", "agreed_price")]
        if self.billing_statuses:
            columns += billing
        columns += get_answer_columns(self.session, self.session.registrations.all())
        if self.price_warnings:
            columns.append(("À vérifier", self.get_price_warning))
        return columns
