"""The billing page of a session: its payers, their trainees, and the documents issued or still to issue."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.finance.backoffice.seller import describe_vat_notice
from association.finance.models import FinanceSettings, Invoice
from cms.backoffice.transitions import ActionView
from cms.core.errors import apply_to_each
from cms.core.french import euros, format_count, format_list
from training.billing.content import format_attended_hours, list_missing_agreement_details
from training.billing.models import BillingDocument, BillingDocumentLine, Fee, InvoicedSeat
from training.billing.rules import ELIGIBLE_STATES_BY_KIND, BillingDocumentKind
from training.billing.services.corrections import get_misdated_invoices, replace_misdated_invoice
from training.billing.services.fees import fees_to_invoice, get_session_invoices
from training.billing.services.issuing import count_documents, issue_all
from training.billing.services.payers import (
    Payer,
    get_keys_ordered_by_representative,
    get_payer_warnings,
    get_session_payers,
)
from training.catalogue.models import CourseSession
from training.registration.models import Registration
from training.registration.rules.signed_documents import SignedDocumentKind

NO_PAYER_SELECTED = "Cochez au moins un payeur."
#: The choice of a document kind names the payers concerned only if there are at most this many.
MAX_NAMED_PAYERS = 3
#: The success message names at most this many of the payers who are left to invoice.
MAX_PAYERS_LEFT = 10


class IssueDocumentsForm(forms.Form):
    """A form that selects a kind of document and some of the session's payers, passed as `payers`."""

    payers = forms.MultipleChoiceField(
        label="Payeurs", widget=forms.CheckboxSelectMultiple, error_messages={"required": NO_PAYER_SELECTED}
    )
    kind = forms.ChoiceField(
        label="Document à établir, pour les seuls payeurs cochés", widget=forms.RadioSelect
    )

    def __init__(self, *args, payers, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["payers"].choices = [(payer.key, str(payer)) for payer in payers]
        self.fields["kind"].choices = get_issuable_kind_choices(payers)


def get_issuable_kind_choices(payers: Sequence[Payer]) -> list[tuple[str, str]]:
    """Return a (kind, label) choice for each kind of document that can be issued to at least one payer."""
    choices = []
    for kind in ELIGIBLE_STATES_BY_KIND:
        if eligible := [payer for payer in payers if payer.can_be_issued(kind)]:
            label = count_documents(kind, eligible)
            if len(eligible) <= MAX_NAMED_PAYERS:
                label += f" : {format_list([str(payer) for payer in eligible])}"
            choices.append((kind, label))
    return choices


def describe_partial_attendance(fee: Fee) -> str:
    """Return the hours attended and the amount due, or an empty string unless the person missed some."""
    return f"{format_attended_hours(fee)}, soit {euros(fee.amount_due)}" if fee.is_partly_attended else ""


class SessionSalesView(ActionView):
    """The view that lists a session's payers and issues one kind of document to all those selected."""

    label = "Devis et factures de la session"
    icon = "tag"
    button_label = "Établir et envoyer"
    permission_required = "manage"
    template_name = "training/billing/backoffice/session.html"
    form_class = IssueDocumentsForm

    @cached_property
    def session(self) -> CourseSession:
        sessions = CourseSession.objects.select_related("course__provider")
        return get_object_or_404(sessions, pk=self.kwargs["pk"])

    @cached_property
    def payers(self) -> list[Payer]:
        return get_session_payers(self.session)

    @cached_property
    def payer_warnings(self) -> dict[Fee, str]:
        return get_payer_warnings(self.payers)

    @cached_property
    def keys_ordered_by_representative(self) -> set[str]:
        return get_keys_ordered_by_representative(self.payers)

    @cached_property
    def claims(self) -> list[Registration]:
        """The lines of orders whose people have yet to say whether their own seat joins the order."""
        return list(self.session.registrations.awaiting_answer().select_related("person"))

    @cached_property
    def external_documents(self):
        """Return the agreements and invoices issued outside the site and attached to the session."""
        return list(
            self.session.signed_documents.filter(
                kind__in=(SignedDocumentKind.AGREEMENT, SignedDocumentKind.INVOICES)
            )
        )

    @cached_property
    def misdated_invoices(self) -> list[Invoice]:
        return get_misdated_invoices(self.session, self.payers)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "replace" not in request.POST:
            return super().post(request, *args, **kwargs)
        self.replace_invoices(request.POST.getlist("invoices"), notify="notify" in request.POST)
        return redirect(self.get_detail_url(self.session))

    def replace_invoices(self, ids: Sequence[str], *, notify: bool) -> None:
        """Replace each ticked invoice that gives former dates independently, and report the outcome."""
        ticked = [invoice for invoice in self.misdated_invoices if str(invoice.pk) in ids]
        if not ticked:
            messages.warning(self.request, "Aucune facture à remplacer n’est cochée.")
            return
        started_at = timezone.now()
        outcome = apply_to_each(
            ticked,
            lambda invoice: replace_misdated_invoice(
                session=self.session, invoice=invoice, notify=notify, user=self.request.user
            ),
        )
        for reason in dict.fromkeys(reason for _, reason in outcome.refused):
            messages.error(self.request, reason)
        if outcome.done:
            count = format_count(len(outcome.done), "facture remplacée")
            unsent = "" if notify else " Aucun e-mail n’a été envoyé."
            self.report_success(f"{count}.{unsent}", started_at)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"payers": self.payers}

    def get_initial(self):
        """Preselect the most advanced kind of document that can be issued, and the payers who need it.

        Payers that staff must check are not preselected, nor are those whose invoice a credit note settled.
        Nothing is preselected if documents were issued outside the site.
        """
        owed = set(fees_to_invoice(self.session))
        if self.external_documents:
            return {}
        for kind, _ in reversed(get_issuable_kind_choices(self.payers)):
            eligible = [payer for payer in self.payers if payer.can_be_issued(kind)]
            if kind == BillingDocumentKind.INVOICE:
                eligible = [payer for payer in eligible if owed.issuperset(payer.get_fees_to_list(kind))]
            if eligible:
                keys = [payer.key for payer in eligible if not self.get_reason_to_check(payer)]
                return {"kind": kind, "payers": keys}
        return {}

    def get_reason_to_check(self, payer: Payer) -> str:
        """Return in French why a payer is not preselected, or an empty string."""
        for fee in payer.get_fees_to_list(BillingDocumentKind.INVOICE):
            if any(claim.person_id == fee.registration.person_id for claim in self.claims):
                return (
                    f"une place a aussi été commandée pour {fee.registration.participant.formal_name}, qui "
                    "n’a pas encore répondu. Attendez sa réponse, car son payeur peut changer."
                )
        orders = {fee.registration.order_id for fee in payer.get_fees_to_list(BillingDocumentKind.INVOICE)}
        for claim in self.claims if orders else ():
            if claim.order_id in orders and payer.kind != Fee.Payer.PERSON:
                return (
                    f"cette commande nomme aussi {claim.name_for_payer}, qui a déjà une inscription et n’a "
                    "pas encore répondu. Attendez sa réponse, car sa place peut s’ajouter à la facture."
                )
        if payer.is_named_by_stranger and payer.key not in self.keys_ordered_by_representative:
            if payer.fees[0].registration.order_id:
                origin = "dans une commande dont l’adresse n’est pas connue comme celle d’un représentant"
            else:
                origin = "pour une personne dont l’identité n’est pas vérifiée"
            return f"ce payeur a été indiqué {origin}. Vérifiez-le, puis cochez-le."
        if any(fee in self.payer_warnings for fee in payer.fees):
            return "vérifiez ce payeur, puis cochez-le."
        return ""

    def describe_payers_left(self) -> str:
        """Return a French sentence that names the payers who are still to invoice, or an empty string."""
        owed = set(fees_to_invoice(self.session))
        names = [str(payer) for payer in get_session_payers(self.session) if owed.intersection(payer.fees)]
        if len(names) > MAX_PAYERS_LEFT:
            return f"Il reste {len(names)} payeurs à facturer."
        return f"Il reste à facturer : {format_list(names)}." if names else ""

    def documents(self) -> dict[int, set[BillingDocument | Invoice]]:
        """Return the documents that list each registration, credited ones included, by registration ID."""
        by_registration: dict[int, set[BillingDocument | Invoice]] = defaultdict(set)
        lines = BillingDocumentLine.objects.filter(document__session=self.session)
        for line in lines.select_related("document__session"):
            by_registration[line.registration_id].add(line.document)
        invoices = get_session_invoices(self.session).in_bulk()
        seats = InvoicedSeat.objects.filter(line__invoice__in=invoices)
        for registration_id, *ids in seats.values_list(
            "registration", "line__invoice", "line__credit_lines__invoice"
        ):
            by_registration[registration_id].update(invoices[pk] for pk in ids if pk in invoices)
        return by_registration

    def get_payer_rows(self, ticked_keys: set[str]) -> list[dict]:
        documents_by_registration = self.documents()
        rows = []
        for payer in self.payers:
            people = []
            documents: set[BillingDocument | Invoice] = set()
            for fee in payer.fees:
                warning = self.payer_warnings.get(fee)
                people.append((fee, euros(fee.price), warning, describe_partial_attendance(fee)))
                documents |= documents_by_registration[fee.registration_id]
            # A seat may have passed from its holder to an employer, or back.
            own = [document for document in documents if bool(document.person_id) == bool(payer.person)]
            invoices_last = sorted(own, key=lambda document: (isinstance(document, Invoice), document.pk))
            rows.append(
                {
                    "payer": payer,
                    "ticked": payer.key in ticked_keys,
                    "reason_to_check": self.get_reason_to_check(payer),
                    "total": euros(payer.total),
                    "people": people,
                    "documents": invoices_last,
                }
            )
        return rows

    def has_prorated_fee_to_invoice(self) -> bool:
        for payer in self.payers:
            fees = payer.get_fees_to_list(BillingDocumentKind.INVOICE)
            if any(fee.is_partly_attended for fee in fees):
                return True
        return False

    def lacks_payment_instructions(self, settings: FinanceSettings) -> bool:
        if settings.payment_instructions:
            return False
        return any(payer.can_be_issued(BillingDocumentKind.INVOICE) for payer in self.payers)

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        ticked_keys = set(context["form"]["payers"].value() or ())
        course = self.session.course
        can_issue = bool(get_issuable_kind_choices(self.payers))
        lacks_activity_number = can_issue and course.is_training and not course.provider.nda_number
        missing_details = list_missing_agreement_details(course) if course.is_training else []
        settings = FinanceSettings.current()
        return context | {
            "session": self.session,
            "rows": self.get_payer_rows(ticked_keys),
            "external_documents": self.external_documents,
            "prorated": self.has_prorated_fee_to_invoice(),
            "lacks_payment_instructions": self.lacks_payment_instructions(settings),
            "vat_notice": describe_vat_notice(settings, is_training=course.is_training),
            "lacks_activity_number": lacks_activity_number,
            "is_changed": any(payer.outdated_documents for payer in self.payers),
            "misdated_invoices": self.misdated_invoices,
            "missing_details": missing_details,
            "incomplete": any(payer.missing_details_message for payer in self.payers),
            "makes": can_issue,
        }

    def get_page_subtitle(self):
        return str(self.session)

    def perform(self, data):
        self.success_message = issue_all(
            session=self.session, payers=data["payers"], kind=data["kind"], user=self.request.user
        )
        if data["kind"] == BillingDocumentKind.INVOICE:
            self.success_message = f"{self.success_message} {self.describe_payers_left()}".strip()
        return self.session

    def get_back_url(self):
        return self.session.get_backoffice_url()

    def get_detail_url(self, record):
        return reverse("billingdocument:session", args=[self.session.pk])

    def get_extra_breadcrumbs(self):
        return [{"url": self.get_back_url(), "label": "Session"}, {"url": "", "label": self.label}]
