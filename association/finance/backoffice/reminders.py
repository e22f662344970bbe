"""The screen that reminds debtors, from one invoice, from a selection, or all together."""

from django import forms
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.text import capfirst
from wagtail.admin.utils import get_valid_next_url_from_request

from association.finance.models import BankLine, Invoice
from association.finance.rules import Source
from association.finance.services import reminders
from association.finance.services.reminders import Reminder
from association.finance.services.sending import check_payment_instructions
from cms.backoffice.link_permissions import link_if_allowed
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.bulk import SELECTION_PARAM, filter_selected
from cms.core.errors import get_refusal
from cms.core.french import euros, format_count
from cms.mail.counts import describe_email_count


class ReminderForm(forms.Form):
    invoices = forms.ModelMultipleChoiceField(
        Invoice.objects.none(), error_messages={"required": "Cochez les factures à relancer."}
    )


class BaseReminderView(ActionView):
    """Base view that lists all the overdue invoices of some debtors, so that each gets one e-mail."""

    label = "Relancer"
    icon = "mail"
    email_opening = "dues_reminder_opening"
    template_name = "association/finance/backoffice/reminders.html"
    form_class = ReminderForm
    reject_stale_preview = True
    success_counts_emails = True

    def filter_requested(self, invoices: QuerySet[Invoice]) -> QuerySet[Invoice]:
        """Return the overdue invoices that the user came for."""
        raise NotImplementedError

    @cached_property
    def reminders(self) -> list[Reminder]:
        late = Invoice.objects.for_staff(self.request.user).late()
        debtors = {invoice.customer_key for invoice in self.filter_requested(late)}
        late = late.select_related("organisation", "person").order_by("customer_name", "deadline", "pk")
        return reminders.prepare_reminders([invoice for invoice in late if invoice.customer_key in debtors])

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["invoices"].queryset = Invoice.objects.for_staff(self.request.user)
        return form

    def get_email_opening_url(self):
        has_dues = any(reminder.invoice.is_unpaid_call for reminder in self.reminders)
        return super().get_email_opening_url() if has_dues else ""

    def build_row(self, reminder: Reminder) -> dict[str, object]:
        key = str(reminder.invoice.pk)
        is_posted = self.request.method == "POST"
        return {
            "reminder": reminder,
            "key": key,
            "outstanding": euros(reminder.invoice.outstanding),
            "ticked": key in self.request.POST.getlist("invoices") if is_posted else not reminder.doubt,
        }

    def link_to_pending_credits(self) -> str:
        """Return the number of credits to reconcile, as a link, or "" if there is none."""
        count = BankLine.objects.credits().pending().count()
        text = f"{format_count(count, 'encaissement')} à rapprocher"
        return link_if_allowed(reverse("bankline:reconciliation"), text) if count else ""

    def get_context_data(self, **kwargs):
        possible = [reminder for reminder in self.reminders if not reminder.refusal]
        groups = {
            "À relancer": [reminder for reminder in possible if not reminder.doubt],
            "À vérifier avant de relancer": [reminder for reminder in possible if reminder.doubt],
            "Relance impossible": [reminder for reminder in self.reminders if reminder.refusal],
        }
        return super().get_context_data(**kwargs) | {
            "rows": [(reminder, reminder.invoice.outstanding) for reminder in self.reminders],
            "groups": [
                {"title": title, "rows": [self.build_row(reminder) for reminder in group]}
                for title, group in groups.items()
                if group
            ],
            "can_remind": bool(possible),
            "pending_credits": self.link_to_pending_credits(),
            "missing_prerequisite": get_refusal(check_payment_instructions),
        }

    def perform(self, data):
        email_count = reminders.send_reminders(invoices=data["invoices"], user=self.request.user)
        done = format_count(len(data["invoices"]), "facture relancée")
        self.success_message = f"{done}. {capfirst(describe_email_count(email_count))}."


class BulkReminderView(BaseReminderView):
    """The reminders of the selected invoices or, without a selection, of some sources, by default all."""

    transition: type[TransitionView] | None = None

    def get_sources(self) -> list[str]:
        return self.request.GET.getlist("source") or Source.values

    def filter_requested(self, invoices):
        if SELECTION_PARAM in self.request.GET:
            return filter_selected(invoices, self.request.GET)
        return invoices.filter(source__in=self.get_sources())

    def get_back_url(self):
        if SELECTION_PARAM not in self.request.GET:
            return get_valid_next_url_from_request(self.request) or reverse("invoice:index")
        list_parameters = self.request.GET.copy()
        del list_parameters[SELECTION_PARAM]
        return reverse("invoice:index", query=list_parameters)
