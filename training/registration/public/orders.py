"""The page of an order, opened by its e-mailed link: first its summary, then its people and documents."""

from typing import cast

from django import forms
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.utils.datastructures import MultiValueDict
from django.utils.functional import cached_property

from association.finance.models import Invoice
from association.finance.services.files import get_invoice_pdf
from cms.backoffice.private_files import generated_file_response
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import elide, euros
from cms.core.modules import is_available
from cms.links.views import PersonalLinkMixin
from training.billing.document_kinds import get_billing_pdf
from training.billing.models import Fee
from training.billing.payer_proof import PayerProof
from training.billing.proof_download import get_proof_response
from training.billing.services.fees import get_order_documents, is_in_force, is_paid_outside_order
from training.registration.forms import get_form_data
from training.registration.models import Registration, SignUpRequest
from training.registration.order_forms import (
    AddedPersonForm,
    OrderedPersonForm,
    OrderForm,
    OrderPayerForm,
    TypedAddressForm,
)
from training.registration.public.sign_up import SignUpPage
from training.registration.question_fields import QuestionFields, get_questions
from training.registration.rules.lifecycle import State
from training.registration.services import (
    addresses,
    cancelling,
    certificates,
    order_amendments,
    order_claims,
    orders,
    replacing,
    seats,
)
from training.registration.services.guests import OrderLink


class OrderView(PersonalLinkMixin, SignUpPage):
    """The page of an order. `?personne=ID`, `?ajouter`, `?facturation` and `?document=NUMBER` open a part."""

    link_class = OrderLink
    target_name = "order"
    order: SignUpRequest
    invalid_link_template = "training/registration/invalid_link.html"

    @property
    def session(self):
        return self.order.session

    @property
    def account(self):
        return self.request.user if self.request.user.is_authenticated else None

    def get_template_names(self):
        return [f"training/registration/{'order' if self.order.confirmed_at else 'confirm_order'}.html"]

    def get(self, request, token):
        if "document" in request.GET:
            return self.download(request.GET["document"])
        return self.render_form(self.get_form())

    def post(self, request, token):
        if "justificatifs" in request.GET:
            return get_proof_response(
                request, proof=PayerProof.for_order(self.order), key=f"order:{self.order.pk}"
            )
        form = self.get_form()
        act = self.amend if self.order.confirmed_at else self.confirm
        try:
            if act(form):
                return redirect(request.path)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return self.render_form(form)

    def get_form(self) -> forms.Form | None:
        """Return the order, as corrected on this page or else as stored. Later, return an amendment."""
        if self.order.confirmed_at:
            return self.get_amendment_form()
        data = self.request.POST
        answers = MultiValueDict(dict(data.lists()) if "line_keys" in data else self.order.form_data)
        answers["orderer_email"] = self.order.email
        form = OrderForm(answers, session=self.session)
        form.fields["orderer_email"].widget.attrs["readonly"] = True
        return form

    def get_context_data(self, form, **kwargs):
        context = self.get_people_context(form) if self.order.confirmed_at else self.get_summary(form)
        return super().get_context_data(form=form, order=self.order, **kwargs) | context

    # Before confirmation.

    def get_summary(self, form: OrderForm) -> dict:
        """Return the total and how many people would get a seat, or nothing while the form is incomplete.

        `digest` changes with either. The button that confirms sends it back, with the `answers`.
        """
        if form.is_draft or not form.is_valid():
            return {}
        people = len(form.lines)
        free = seats.count_open_seats(self.session)
        is_pending = orders.needs_approval(self.order, people, form.employer, self.account)
        for line in form.lines:
            ticket_type = line.get_ticket_type(form.employer)
            line.has_seat = free.take_if_free(ticket_type.pk if ticket_type else None)
        seated = sum(line.has_seat for line in form.lines)
        return {
            "is_pending": is_pending,
            "seated": seated,
            "answers": get_form_data(form, *form.lines),
            "digest": f"{form.get_total_price()} {people} {is_pending or seated}",
        }

    def confirm(self, form: OrderForm) -> bool:
        """Confirm the order if the button of its summary was pressed, and return whether it was."""
        if not (seen := self.request.POST.get("digest")):
            return False
        if seen != self.get_summary(form).get("digest"):
            raise BusinessRuleError(
                "Le total ou les places disponibles viennent de changer : vérifiez-les, puis confirmez de "
                "nouveau."
            )
        for existing in orders.confirm_order(order=self.order, user=self.account, **form.get_order_values()):
            messages.info(
                self.request, f"{existing.name_for_payer} a déjà une inscription, qui n’a pas été modifiée."
            )
        messages.success(
            self.request, "Votre commande est enregistrée. Chaque personne va recevoir un e-mail."
        )
        return True

    # After confirmation.

    @cached_property
    def registrations(self) -> list[Registration]:
        return order_claims.get_lines_for_orderer(self.order)

    @cached_property
    def can_amend(self) -> bool:
        return order_amendments.can_amend(self.session)

    @cached_property
    def chosen(self) -> Registration | None:
        """The registration to change, replace or cancel."""
        pk = self.request.GET.get("personne")
        upcoming = [row for row in self.registrations if row.state in State.upcoming()]
        return next((row for row in (*upcoming, *self.refillable) if str(row.pk) == pk), None)

    @cached_property
    def refillable(self) -> list[Registration]:
        """The lines that were cancelled late, and for which somebody else can still be named."""
        late = [row for row in self.registrations if row.is_cancelled_late]
        return [row for row in late if not get_refusal(order_amendments.check_can_refill, row)]

    @cached_property
    def can_correct_payer(self) -> bool:
        return self.can_amend and is_available(Fee) and any(row.agreed_price for row in self.registrations)

    def get_amendment_form(self) -> forms.Form | None:
        """Return the form of the part that is open, if any. For a person, it is that of their replacement."""
        data = self.request.POST if self.request.method == "POST" else None
        if self.chosen:
            is_submitted = "last_name" in self.request.POST
            return OrderedPersonForm(data if is_submitted else None, course=self.session.course)
        if "ajouter" in self.request.GET and self.can_amend:
            return AddedPersonForm(data, order=self.order)
        if "facturation" in self.request.GET and self.can_correct_payer:
            return OrderPayerForm(data, order=self.order)
        return None

    @cached_property
    def choices_form(self) -> QuestionFields | None:
        """The ticket and options of the chosen person. The answers that they typed are theirs alone."""
        if self.chosen is None or self.chosen.is_cancelled_late or self.session.has_started():
            return None
        form = QuestionFields(
            self.request.POST if "choose" in self.request.POST else None,
            session=self.session,
            registration=self.chosen,
            questions=[question for question in get_questions(self.session) if question.has_options],
        )
        return form if form.fields else None

    @cached_property
    def address_form(self) -> TypedAddressForm | None:
        """The address of the chosen person, while the author of the order may correct it."""
        line = self.chosen
        address = addresses.get_typed_address(line) if line and not line.is_cancelled_late else ""
        if not address:
            return None
        data = self.request.POST if "address" in self.request.POST else None
        return TypedAddressForm(data, initial={"address": address})

    def get_people_context(self, form: forms.Form | None) -> dict:
        chosen = self.chosen
        is_own = chosen is not None and not is_paid_outside_order(chosen)
        is_refill = chosen in self.refillable
        can_replace = chosen is not None and is_own and replacing.can_be_replaced_without_staff(chosen)
        can_cancel = chosen is not None and is_own and cancelling.can_cancel_online(chosen)
        is_late = chosen is not None and cancelling.is_late_for_refund(chosen)
        is_confirmed = chosen is not None and chosen.state == State.CONFIRMED
        needs_staff = not can_cancel or (is_confirmed and not can_replace)
        total = order_claims.sum_order(self.registrations)
        documents = get_order_documents(self.order)
        invoices = [document for document in documents if isinstance(document, Invoice)]
        invoiced = sum(invoice.total - invoice.credited for invoice in invoices if is_in_force(invoice))
        typed_addresses = addresses.get_typed_addresses(self.order)
        return {
            "registrations": self.registrations,
            "lines": [(row, typed_addresses.get(row.person_id)) for row in self.registrations],
            "partly_present_ids": certificates.get_partly_present_ids(self.order),
            "refillable": self.refillable,
            "open_states": State.upcoming() if self.can_amend else (),
            "total": total,
            "is_invoiced_for_less": 0 < invoiced < total,
            "documents": documents,
            "terms": orders.get_order_terms(self.order),
            "can_amend": self.can_amend,
            "can_correct_payer": self.can_correct_payer,
            "is_adding": isinstance(form, AddedPersonForm),
            "is_correcting_payer": isinstance(form, OrderPayerForm),
            "chosen": chosen,
            "choices_form": self.choices_form,
            "address_form": self.address_form,
            "can_replace": can_replace or is_refill,
            "is_late": is_late,
            "can_cancel": can_cancel and not is_refill,
            "needs_staff": needs_staff and not is_refill,
        }

    def amend(self, form: forms.Form | None) -> bool:
        """Make the change that was submitted, and return whether its form is done with.

        After a double click, nobody is chosen any more.
        """
        if form is None:
            return True
        if self.chosen:
            result = self.change_person(self.chosen, form)
        elif not form.is_valid():
            result = ""
        elif isinstance(form, AddedPersonForm):
            result = self.add_person(form)
        else:
            details = cast(OrderPayerForm, form).fee() or {}
            issued = order_amendments.correct_order_payer(
                order=self.order, details=details, user=self.account
            )
            result = f"La facturation est corrigée. {issued}".strip()
        if result:
            messages.success(self.request, result)
        return bool(result)

    def add_person(self, form: AddedPersonForm) -> str:
        former = set(get_order_documents(self.order))
        line = order_amendments.add_to_order(order=self.order, line=form.get_line(), user=self.account)
        result = f"{line.name_for_payer} fait maintenant partie de la commande, et va recevoir un e-mail."
        for document in get_order_documents(self.order):
            if isinstance(document, Invoice) and not document.is_credit_note and document not in former:
                result += f" La facture {document.number} ({euros(document.total)}) remplace la précédente."
        return result

    def change_person(self, line: Registration, form: forms.Form) -> str:
        """Cancel, change or replace a line, and say so in French. Return "" if its form has errors."""
        if "cancel" in self.request.POST:
            order_amendments.cancel_line(line=line, user=self.account)
            return "L’inscription est annulée."
        if self.address_form and self.address_form.is_valid():
            address = self.address_form.cleaned_data["address"]
            addresses.correct_typed_address(line=line, address=address)
            return f"{line.name_for_payer} va recevoir son inscription à {address}."
        if self.choices_form and self.choices_form.is_valid():
            order_amendments.change_line(
                line=line,
                options=self.choices_form.get_chosen_options(),
                ticket_type=self.choices_form.cleaned_data.get("ticket_type"),
                user=self.account,
            )
            return f"Les choix {elide('de', line.name_for_payer)} sont enregistrés."
        if not form.is_valid():
            return ""
        newcomer = cast(OrderedPersonForm, form).newcomer
        order_amendments.replace_line(order=self.order, line=line, newcomer=newcomer, user=self.account)
        return f"{newcomer['first_name']} {newcomer['last_name']} remplace {line.name_for_payer}."

    def download(self, number: str) -> HttpResponse:
        for document in get_order_documents(self.order):
            if document.number == number:
                pdf = (
                    get_invoice_pdf(document) if isinstance(document, Invoice) else get_billing_pdf(document)
                )
                return generated_file_response(pdf, f"{number}.pdf")
        raise Http404


urlpatterns = [path("<str:token>/", OrderView.as_view(), name="order_page")]
