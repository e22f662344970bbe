"""The page of an order, opened by its e-mailed link: first its summary, then its people and documents."""

from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.utils.datastructures import MultiValueDict
from django.utils.functional import cached_property

from association.finance.models import Invoice
from association.finance.services.files import get_invoice_pdf
from cms.backoffice.private_files import generated_file_response
from cms.core.errors import BusinessRuleError
from cms.links.views import PersonalLinkMixin
from training.billing.documents import get_billing_pdf
from training.billing.services.fees import get_order_documents
from training.registration.forms import get_form_data
from training.registration.models import Registration, SignUpRequest
from training.registration.order_forms import OrderedPersonForm, OrderForm
from training.registration.public.sign_up import SignUpPage
from training.registration.rules.lifecycle import State
from training.registration.services import cancelling, orders, replacing, seats
from training.registration.services.guests import OrderLink

CancellationReason = Registration.CancellationReason


class OrderView(PersonalLinkMixin, SignUpPage):
    """The page of an order. `?personne=ID` and `?document=NUMBER` open one of its parts."""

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
        form = self.get_form()
        act = self.change_person if self.order.confirmed_at else self.confirm
        try:
            if act(form):
                return redirect(request.path)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return self.render_form(form)

    def get_form(self) -> OrderForm | OrderedPersonForm:
        """Return the order, as corrected on this page or else as stored. Later, return a replacement."""
        data = self.request.POST
        if self.order.confirmed_at:
            return OrderedPersonForm(data if "last_name" in data else None, course=self.session.course)
        answers = MultiValueDict(dict(data.lists()) if "line_keys" in data else self.order.form_data)
        answers["orderer_email"] = self.order.email
        form = OrderForm(answers, session=self.session)
        form.fields["orderer_email"].widget.attrs["readonly"] = True
        return form

    def get_context_data(self, form, **kwargs):
        context = self.get_people_context() if self.order.confirmed_at else self.get_summary(form)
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
                self.request, f"{existing.person} a déjà une inscription, qui n’a pas été modifiée."
            )
        messages.success(
            self.request, "Votre commande est enregistrée. Chaque personne va recevoir un e-mail."
        )
        return True

    # After confirmation.

    @cached_property
    def registrations(self) -> QuerySet[Registration]:
        rows = self.order.registrations.exclude(person=None).exclude(
            cancellation_reason=CancellationReason.REPLACED
        )
        rows = rows.select_related("session__course__sign_up_terms", "person", "fee")
        return rows.prefetch_related("options").order_by("person__search_text", "pk")

    @cached_property
    def chosen(self) -> Registration | None:
        """The registration to replace or cancel."""
        pk = self.request.GET.get("personne")
        return next(
            (row for row in self.registrations if str(row.pk) == pk and row.state in State.upcoming()), None
        )

    def get_people_context(self) -> dict:
        charged = [
            row
            for row in self.registrations
            if row.agreed_price and (row.holds_seat or row.fee.is_cancelled_late)
        ]
        chosen = self.chosen
        can_replace = chosen is not None and replacing.can_be_replaced_without_staff(chosen)
        can_cancel = chosen is not None and cancelling.can_cancel_online(chosen)
        is_late = chosen is not None and cancelling.is_late_for_refund(chosen)
        is_confirmed = chosen is not None and chosen.state == State.CONFIRMED
        needs_staff = not can_cancel or (is_confirmed and not can_replace)
        return {
            "registrations": self.registrations,
            "charged": charged,
            "open_states": () if self.session.has_started() else State.upcoming(),
            "total": sum(row.agreed_price for row in charged),
            "documents": get_order_documents(self.order),
            "chosen": chosen,
            "can_replace": can_replace,
            "is_late": is_late,
            "can_cancel": can_cancel,
            "needs_staff": needs_staff,
        }

    def change_person(self, form: OrderedPersonForm) -> bool:
        """Replace or cancel the chosen person, and return whether the form is done with.

        After a double click, nobody is chosen any more.
        """
        if self.chosen is None:
            return True
        if "cancel" in self.request.POST:
            cancelling.cancel(registration=self.chosen, reason=CancellationReason.WORK, user=self.account)
            messages.success(self.request, "L’inscription est annulée.")
            return True
        if form.is_valid():
            replacement = replacing.replace_by_colleague(
                registration=self.chosen, newcomer=form.newcomer, order=self.order, user=self.account
            )
            messages.success(self.request, f"{replacement.person} remplace {self.chosen.person}.")
        return form.is_valid()

    def download(self, number: str) -> HttpResponse:
        for document in get_order_documents(self.order):
            if document.number == number:
                pdf = (
                    get_invoice_pdf(document) if isinstance(document, Invoice) else get_billing_pdf(document)
                )
                return generated_file_response(pdf, f"{number}.pdf")
        raise Http404


urlpatterns = [path("<str:token>/", OrderView.as_view(), name="order_page")]
