"""The back-office form in which staff complete or correct a registration's price and payer."""

from django.db.models import Model
from django.forms import BaseForm, model_to_dict
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property

from cms.backoffice.transitions import ActionView
from training.billing.models import Fee
from training.billing.payer_fields import PayerFields, make_fee_formfield
from training.billing.services.fees import correct_fee


class FeeForm(PayerFields):
    price = make_fee_formfield("price", required=True, min_value=0, localize=True)
    field_order = ("price",)
    complete = False


class EditFeeView(ActionView):
    label = "Prix et payeur"
    icon = "tag"
    button_label = "Enregistrer"
    permission_required = "manage"
    form_class = FeeForm
    consequences = [
        "Les devis et conventions déjà établis ne sont pas modifiés. Établissez-en de nouveaux si "
        "nécessaire.",
        "Avant la fin de la session, un changement de prix est annoncé par e-mail à la personne inscrite.",
    ]
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.fee

    @cached_property
    def fee(self) -> Fee:
        related = ("registration__person", "registration__session__course")
        return get_object_or_404(Fee.objects.select_related(*related), registration=self.kwargs["pk"])

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"price": self.fee.price, "initial": model_to_dict(self.fee)}

    def get_page_subtitle(self):
        return str(self.fee)

    def get_back_url(self):
        return reverse("billingdocument:session", args=[self.fee.registration.session_id])

    def get_detail_url(self, record):
        return self.get_back_url()

    def perform(self, data):
        payer_details = self.form.fee() or {}
        return correct_fee(fee=self.fee, price=data["price"], user=self.request.user, **payer_details)
