"""The staff's actions on an order, which start from one of its registrations or from the session's page."""

from itertools import groupby
from typing import cast

from django import forms
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.html import format_html

from cms.backoffice.display import link
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import DeferredSections, Notice, TableSection
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.event_access import MANAGE_EVENTS
from training.catalogue.models import CourseSession
from training.registration.forms import CanonicalEmailField
from training.registration.models import Registration, SignUpRequest
from training.registration.order_forms import AddedPersonForm, OrderPayerForm
from training.registration.rules.lifecycle import State
from training.registration.services import order_amendments, order_claims
from training.registration.services.addresses import correct_orderer_address

#: Anybody can place orders, which must not bury the page of the session.
MAX_CLAIM_NOTICES = 5
ORDERS_TAB = "Commandes"


def make_notify_field() -> forms.BooleanField:
    return forms.BooleanField(
        label="Prévenir qui a commandé, et envoyer les nouveaux documents", initial=True, required=False
    )


class OrderActionView(TransitionView):
    """The base view for an action on the order of a registration."""

    @classmethod
    def is_possible(cls, registration):
        is_running = not registration.session.cancelled_on and registration.state in State.upcoming()
        return registration.order_id is not None and (is_running or bool(registration.ordered_state))

    def get_page_subtitle(self):
        order = self.object.order
        return f"{order}, passée par {order.ordered_by}"


class StaffAddedPersonForm(AddedPersonForm):
    notify = make_notify_field()
    complete = False

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["email"].help_text = "Sans adresse, ses e-mails vont à qui a commandé."
        self.fields["notify"] = self.fields.pop("notify")  # It comes after the questions.


class AddToOrderView(OrderActionView):
    slug = "ajouter-a-la-commande"
    label = "Ajouter un collègue à la commande"
    button_label = "Ajouter à la commande"
    icon = "plus"
    permission_required = "add"
    form_class = StaffAddedPersonForm
    success_message = "la personne fait partie de la commande."
    consequences = [
        "Le payeur et le bon de commande sont ceux de la commande. Si une facture ou une convention est déjà "
        "établie, une nouvelle la remplace.",
        "Une personne déjà inscrite sous ce nom et cette adresse garde sa place et ses choix.",
    ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"order": self.object.order}

    def perform(self, data):
        return order_amendments.add_to_order_by_staff(
            order=self.object.order, line=self.form.get_line(), notify=data["notify"], user=self.request.user
        )


class StaffOrderPayerForm(OrderPayerForm):
    notify = forms.BooleanField(label="Envoyer les nouveaux documents", initial=True, required=False)


class CorrectOrderPayerView(OrderActionView):
    slug = "facturation-de-la-commande"
    label = "Corriger la facturation de la commande"
    button_label = "Enregistrer"
    icon = "tag"
    form_class = StaffOrderPayerForm
    consequences = [
        "La correction vaut pour toutes les places que la commande paie. Si une facture ou une convention "
        "est déjà établie, une nouvelle la remplace."
    ]

    @classmethod
    def is_possible(cls, registration):
        return super().is_possible(registration) and bool(registration.agreed_price)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"order": self.object.order}

    def perform(self, data):
        issued = order_amendments.correct_order_payer(
            order=self.object.order,
            details=self.form.fee(),
            by_staff=True,
            notify=data["notify"],
            user=self.request.user,
        )
        self.success_message = f"la facturation de la commande est corrigée. {issued}".strip()
        return self.object


class OrdererAddressForm(forms.Form):
    address = CanonicalEmailField(label="Nouvelle adresse", max_length=254)


class CorrectOrdererAddressView(OrderActionView):
    slug = "adresse-de-la-commande"
    label = "Remplacer l’adresse de qui a commandé"
    button_label = "Remplacer"
    icon = "mail"
    form_class = OrdererAddressForm
    success_message = "l’adresse de qui a commandé est remplacée."

    def get_consequences(self) -> list[str]:
        return [
            f"Le lien de la commande envoyé à {self.object.order.email} ne fonctionne plus. La nouvelle "
            "adresse en reçoit un autre, puis les prochains documents.",
            "L’adresse d’un participant se remplace avec « Modifier l’inscription ».",
        ]

    def perform(self, data: dict[str, str]) -> Registration:
        correct_orderer_address(order=self.object.order, address=data["address"], user=self.request.user)
        return self.object


class AnswerClaimForm(forms.Form):
    accept = forms.TypedChoiceField(
        label="Sa place",
        choices=[("yes", "La mettre sur la commande"), ("no", "La garder à part")],
        coerce=lambda answer: answer == "yes",
        widget=forms.RadioSelect,
    )
    notify = forms.BooleanField(
        label="Prévenir la personne et qui a commandé, et envoyer les nouveaux documents",
        initial=True,
        required=False,
    )


class AnswerClaimView(OrderActionView):
    slug = "repondre-a-la-commande"
    label = "Répondre à sa place"
    button_label = "Enregistrer"
    is_primary = True
    form_class = AnswerClaimForm

    @classmethod
    def is_possible(cls, registration):
        return registration.order_id is not None and bool(registration.ordered_state)

    def get_consequences(self):
        claim = self.object
        return [
            f"{claim.person} avait déjà une inscription quand {claim.order.email} lui a commandé une place. "
            "Aucune seconde place n’est réservée ni facturée.",
            "Sur la commande, sa place garde ses choix et son prix, mais change de payeur. Qui a commandé "
            "pourra la modifier ou l’annuler : vérifiez qu’il s’agit bien de son établissement.",
            *self.describe_prices(),
        ]

    def describe_prices(self) -> list[str]:
        """Compare the price of the seat with what was ordered, and give the total that accepting leads to."""
        claim = self.object
        seat = order_claims.get_claimed_seat(claim)
        if seat is None or not (seat.agreed_price or claim.agreed_price):
            return []
        others = [line for line in order_claims.get_lines_for_orderer(claim.order) if line != claim]
        total = order_claims.sum_order(line for line in others if line.pk != claim.replaces_id)
        total += seat.agreed_price
        return [
            f"Sa place coûte {euros(seat.agreed_price)}, et la commande prévoyait "
            f"{euros(claim.agreed_price)} pour elle. Avec sa place, le total de la commande sera de "
            f"{euros(total)}."
        ]

    def perform(self, data):
        seat = order_claims.get_claimed_seat(self.object)
        if seat is None:
            raise BusinessRuleError("Son inscription est annulée ou terminée : il n’y a plus rien à décider.")
        order_amendments.answer_claim(claim=self.object, by_staff=True, user=self.request.user, **data)
        return seat


ORDER_ACTION_VIEWS = (AnswerClaimView, AddToOrderView, CorrectOrderPayerView, CorrectOrdererAddressView)


def get_action_url(view: type[TransitionView], registration: Registration) -> str:
    return reverse(f"registration:{view.slug}", args=[registration.pk])


class OrdersPart(DetailPart):
    """The orders of a session, on its detail page."""

    record: CourseSession

    @property
    def can_change(self) -> bool:
        manages_event = not self.record.course.is_training and self.user.has_perm(MANAGE_EVENTS)
        return manages_event or self.user.has_perm("registration.change_registration")

    def notices(self):
        if not self.can_change:
            return []
        claims = self.record.registrations.awaiting_answer().select_related("person", "order")
        return [
            Notice(
                f"{claim.order.ordered_by} a commandé une place pour {claim.person}, qui en avait déjà une "
                "et n’a pas encore répondu.",
                "info",
                button=(AnswerClaimView.label, get_action_url(AnswerClaimView, claim)),
            )
            for claim in claims.order_by("pk")[:MAX_CLAIM_NOTICES]
        ]

    def sections(self):
        if not self.can_change:
            return []
        lines = self.record.registrations.not_withdrawn().filter(order__isnull=False, person__isnull=False)
        return [DeferredSections(ORDERS_TAB, lambda: [self.build_table(lines)])] if lines.exists() else []

    def build_table(self, lines: QuerySet[Registration]) -> TableSection:
        lines = lines.select_related("order", "organisation", "fee").order_by("order", "pk")
        rows = [self.get_row(list(group)) for _, group in groupby(lines, key=lambda line: line.order_id)]
        headings = ["Commande", "Établissement", "Personnes", "Total", "Modifier"]
        return TableSection("Commandes", headings, rows, tab=ORDERS_TAB)

    def get_row(self, lines: list[Registration]) -> list[object]:
        first = max(lines, key=lambda line: bool(line.agreed_price))
        order = cast(SignUpRequest, first.order)
        total = sum(line.agreed_price for line in lines if line.holds_seat)
        actions = ""
        if AddToOrderView.is_possible(first):
            actions = link("Ajouter un collègue", get_action_url(AddToOrderView, first))
        if CorrectOrderPayerView.is_possible(first):
            payer_link = link("Corriger la facturation", get_action_url(CorrectOrderPayerView, first))
            actions = format_html("{} · {}", actions, payer_link)
        name = link(f"N° {order.pk}, {order.ordered_by}", first.get_backoffice_url())
        return [name, first.workplace_name, len(lines), euros(total), actions]
