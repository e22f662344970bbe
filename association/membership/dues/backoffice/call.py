"""The screens of « Appeler les cotisations »: the rates of a year, then the preview that sends the calls."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from django import forms
from django.db import transaction
from django.http import Http404
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request

from association.finance.backoffice.customers import (
    describe_missing_details,
    get_seller_warnings,
    link_to_billing_details,
)
from association.finance.models import FinanceSettings
from association.finance.recipients import format_billing_address
from association.finance.services.seller import complete_seller
from association.membership.dues.backoffice import notices
from association.membership.dues.backoffice.call_forms import CallForm, RatesForm
from association.membership.dues.models import FIRST_YEAR, LAST_YEAR
from association.membership.dues.services import dues, years
from association.membership.models import Due
from association.membership.organisation_page import services as order_numbers
from association.membership.representatives.services import get_billing_addresses
from association.organisations.models import Organisation
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, euros, format_count
from cms.mail.counts import describe_email_count


class YearToCallView(PermissionCheckedMixin, View):
    """A redirect to the rates of the year that has members to call."""

    model = Due
    permission_required = "manage"

    def get(self, request):
        return redirect("due:rates", year=years.get_year_to_call())


class DuesYearView(ActionView):
    """The base view of both screens. A year that is out of range gives a 404."""

    label = "Appeler les cotisations"
    permission_required = "manage"

    def dispatch(self, request, *args, **kwargs):
        if not FIRST_YEAR < self.year < LAST_YEAR:
            raise Http404
        return super().dispatch(request, *args, **kwargs)

    @property
    def year(self) -> int:
        return self.kwargs["year"]

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"year": self.year}

    @cached_property
    def members_to_ask(self) -> list[Organisation]:
        """The members that could be asked for the order number of this year."""
        return order_numbers.get_members_without_order_number(self.year)


class RatesView(DuesYearView):
    """The grid of a year's rates, with what the network has yet to enter. Continuing prepares the dues."""

    button_label = "Continuer vers l’aperçu"
    form_class = RatesForm
    template_name = "association/membership/dues/backoffice/rates.html"
    edits_record = True
    shows_success_message = False

    @property
    def will_call(self) -> bool:
        return "save_only" not in self.request.POST

    def get_page_subtitle(self):
        return f"Étape 1 sur 2 : les tarifs de {self.year}. Cette étape n’envoie rien."

    def get_form_kwargs(self):
        options = {"year": self.year, "user": self.request.user, "will_invoice": self.will_call}
        return super().get_form_kwargs() | options

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        return context | {
            "years": [self.year - 1, self.year, self.year + 1],
            "progress": notices.describe_progress(self.year),
            "missing_prerequisite": context["form"].seller_refusal,
        }

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        if data["rates"] and not user.has_perm("membership.change_duesrate"):
            raise BusinessRuleError("Votre rôle ne permet pas de fixer les tarifs.")
        complete_seller(values=data, user=user)
        years.set_rates(rates=data["rates"], user=user)
        # The dues that already wait for their call must follow the new rates.
        if self.will_call or dues.get_dues_to_call(self.year).exists():
            dues.prepare_dues(year=self.year, pro_rata=data.get("pro_rata", False), user=user)

    def form_valid(self, form):
        response = super().form_valid(form)
        if form.errors:
            return response
        if self.will_call:
            return redirect("due:call_all", self.year)
        messages.success(
            self.request, f"Les tarifs de {self.year} sont enregistrés. Aucun appel n’est envoyé."
        )
        return redirect("duesrate:index")


@dataclass(frozen=True)
class CallRow:
    """What the preview says about one call.

    Attributes:
        recipient: The e-mail address and those in copy, or "" if the call has to be printed.
        missing_details: A link that names what Chorus Pro would miss, or "".
        asked_on: The day the member was asked for its order number, if it has not answered.
    """

    due: Due
    amount: str
    recipient: str
    order_number: str
    service_code: str
    missing_details: str
    asked_on: date | None

    @property
    def cents(self) -> int:
        return int((self.due.amount - self.due.reduction) * 100)

    @property
    def is_held(self) -> bool:
        return self.due.awaits_order_number or self.asked_on is not None


class CallAllView(DuesYearView):
    """The preview of a year's calls, which sends those that are ticked."""

    button_label = "Envoyer les appels"
    form_class = CallForm
    template_name = "association/membership/dues/backoffice/call.html"
    reject_stale_preview = True
    success_counts_emails = True

    def get_page_subtitle(self):
        return f"Étape 2 sur 2 : l’aperçu des appels de {self.year}."

    def get_back_url(self):
        if Due.objects.filter(year=self.year).exists():
            return reverse("due:index", query={"year": self.year})
        return reverse("due:index")

    def post(self, request, *args, **kwargs):
        if not self.waiting:
            messages.warning(request, f"Aucune cotisation de {self.year} n’est à appeler.")
            return redirect(self.get_back_url())
        return super().post(request, *args, **kwargs)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {
            "year": self.year,
            "waiting": self.waiting,
            "ready": [row.due for row in self.ready_rows],
        }

    @cached_property
    def waiting(self) -> list[Due]:
        uncalled = dues.get_dues_to_call(self.year).select_related("membership__organisation")
        uncalled = uncalled.prefetch_related("membership__organisation__contacts")
        return list(uncalled.order_by("membership__organisation__search_text", "pk"))

    @cached_property
    def rows(self) -> list[CallRow]:
        """The calls, starting with those that have something to complete."""
        recipients = get_billing_addresses(due.membership.organisation for due in self.waiting)
        unanswered = order_numbers.get_unanswered_requests(self.year)
        rows = []
        for due in self.waiting:
            organisation = due.membership.organisation
            missing = describe_missing_details(organisation, self.year)
            if not missing and (due.awaits_order_number or organisation.pk in unanswered):
                missing = "n° d’engagement"
            link = (
                link_to_billing_details(organisation, missing, self.request.path, self.year)
                if missing
                else ""
            )
            row = CallRow(
                due=due,
                amount=euros(due.amount - due.reduction),
                recipient=format_billing_address(recipients.get(organisation.pk, ""), organisation),
                order_number=organisation.get_order_number(self.year),
                service_code=organisation.service_code,
                missing_details=link,
                asked_on=unanswered.get(organisation.pk),
            )
            rows.append(row)
        return sorted(rows, key=lambda row: not row.missing_details)

    @cached_property
    def ready_rows(self) -> list[CallRow]:
        return [row for row in self.rows if not row.is_held]

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        ticked = {str(key) for key in context["form"]["dues"].value()}
        chosen = [due for due in self.waiting if str(due.pk) in ticked]
        return context | {
            "rows": self.rows,
            "ready_rows": self.ready_rows,
            "held_rows": [row for row in self.rows if row.is_held],
            "ticked": chosen,
            "ticked_total": sum((due.amount - due.reduction for due in chosen), ZERO_EUROS),
        }

    def get_consequences(self):
        skipped = notices.describe_skipped_members(dues.plan_dues_preparation(year=self.year))
        if not self.rows:
            return [f"Aucune cotisation de {self.year} n’est à appeler.", *skipped]
        return [
            "Chaque adhérent coché reçoit son appel par e-mail, en PDF. Les autres restent à appeler.",
            *skipped,
            *notices.describe_credit_use(self.waiting, self.request.user),
            *notices.describe_advance_payers(self.waiting),
            *notices.describe_former_reductions(self.year),
            *self.get_delivery_warnings(),
            *dues.describe_advance_call(self.year),
        ]

    def get_delivery_warnings(self) -> list[str]:
        """Return the sentences about what would stop the calls, or get them rejected by a public body."""
        warnings = get_seller_warnings()
        if unreachable := [row for row in self.rows if not row.recipient]:
            count = format_count(len(unreachable), "adhérent")
            warnings.append(f"{count} sans adresse e-mail : l’appel sera à imprimer.")
        if incomplete := [row for row in self.ready_rows if row.missing_details]:
            warnings.append(
                f"{format_count(len(incomplete), 'adhérent')} à compléter, en tête de liste : un "
                "établissement public ne paie qu’un appel déposé sur Chorus Pro avec ses références."
            )
        sectors = {due.membership.organisation.sector for due in self.waiting}
        may_be_public = sectors & {Organisation.Sector.PUBLIC, Organisation.Sector.UNKNOWN}
        if may_be_public and not FinanceSettings.current().siret:
            warnings.append("Chorus Pro exige le SIRET du réseau : saisissez-le à l’étape précédente.")
        return warnings

    def perform(self, data):
        result = years.call_all(
            year=self.year,
            only=data["dues"],
            due_on=data["due_on"],
            opening=data["opening"],
            with_statements=data["with_statements"],
            user=self.request.user,
        )
        called = format_count(result.called_count, "cotisation appelée")
        statements = " Les relevés de l’année suivront." if data["with_statements"] else ""
        emails = describe_email_count(result.email_count)
        self.success_message = f"{called}. {emails}.{statements} {result.errors}"


class AskOrderNumbersView(DuesYearView):
    """Ask the members that may need one for the order number of a year's dues."""

    label = "Demander les n° d’engagement"
    button_label = "Envoyer la demande"
    icon = "mail"

    def get_page_subtitle(self) -> str:
        return f"Cotisation {self.year}"

    def get_back_url(self) -> str:
        """Return to the step of the call that this screen was opened from."""
        return get_valid_next_url_from_request(self.request) or reverse("due:rates", args=[self.year])

    def get_consequences(self) -> list[str]:
        unknown = notices.describe_unknown_sectors(self.request.get_full_path())
        if not self.members_to_ask:
            return ["Aucun adhérent n’est à interroger.", *unknown]
        return [
            "Sont proposés les établissements publics et ceux qui exigent un n° d’engagement, s’ils ne l’ont "
            "pas encore donné.",
            "Chacun reçoit un lien, sans compte, pour donner son n° d’engagement et son code service.",
            "Un appel déjà émis reçoit ces références tant qu’il n’est pas déposé sur Chorus Pro.",
            *unknown,
        ]

    def get_form(self, form_class: Any = None) -> forms.BaseForm:
        form = super().get_form(form_class)
        recipients = order_numbers.get_order_recipients(self.members_to_ask)
        unanswered = order_numbers.get_unanswered_requests(self.year)
        choices = []
        for member in self.members_to_ask:
            addresses = ", ".join(recipient.address for recipient in recipients[member.pk])
            label = f"{member} : {addresses or 'aucune adresse e-mail'}"
            if asked_on := unanswered.get(member.pk):
                label += f" (sans réponse depuis le {asked_on:%d/%m/%Y})"
            choices.append((member.pk, label))
        reachable = [key for key, rows in recipients.items() if rows]
        requested = self.request.GET.get("member")
        form.fields["members"] = forms.TypedMultipleChoiceField(
            label="Adhérents à interroger",
            choices=choices,
            coerce=int,
            initial=[key for key in reachable if requested in (None, str(key))],
            widget=forms.CheckboxSelectMultiple,
            error_messages={
                "required": "Cochez au moins un adhérent.",
                "invalid_choice": "Un adhérent vient de répondre : relisez la liste, puis confirmez.",
            },
        )
        return form

    def perform(self, data: dict[str, Any]) -> None:
        members = [member for member in self.members_to_ask if member.pk in data["members"]]
        count = order_numbers.ask_order_numbers(year=self.year, organisations=members, user=self.request.user)
        self.success_message = f"{format_count(count, 'adhérent interrogé')}."
