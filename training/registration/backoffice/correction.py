"""The screen on which staff correct a registration: ticket, choices, name, price and payer."""

from typing import Any

from django import forms
from django.db import transaction
from django.forms import BoundField, model_to_dict

from association.finance.models import Invoice
from association.people.models import User
from cms.core.french import euros
from cms.core.modules import is_available
from training.billing.models import Fee
from training.billing.payer_fields import PayerFields, make_fee_formfield
from training.billing.services.corrections import get_documents_in_force, get_live_lines
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.registration.backoffice.seat_assignment import DoorActionView
from training.registration.forms import CanonicalEmailField, NameField
from training.registration.models import Registration
from training.registration.question_fields import QuestionFields
from training.registration.rules.lifecycle import State
from training.registration.services import addresses, correcting
from training.registration.services.options import get_order_payer_details

NAME_FIELDS = ("first_name", "last_name", "ordered_name")
PAYMENT_FIELDS = ("price", *PAYER_DETAIL_FIELDS, "for_whole_order")


def can_correct_name(user: User, registration: Registration) -> bool:
    """Return whether a user may change the person's record. That of a verified person is the network's."""
    if user.has_perm("people.change_person"):
        return True
    return user.has_perm("registration.change_registration") and registration.participant.may_be_impostor


class CorrectionForm(QuestionFields, PayerFields):
    """What one user can correct of a registration as it stands."""

    may_overfill = forms.BooleanField(label=correcting.OVERFILL_LABEL, required=False)
    first_name = NameField(label="Prénom", max_length=80, required=False)
    last_name = NameField(
        label="Nom",
        max_length=80,
        required=False,
        help_text="Pour corriger l’orthographe, ici et sur sa fiche. Si quelqu’un d’autre vient, choisissez "
        "plutôt « Remplacer par un collègue ».",
    )
    address = CanonicalEmailField(
        label="Adresse e-mail",
        max_length=254,
        required=False,
        help_text="Pour une adresse mal saisie ou perdue. L’ancienne perd ses liens et l’accès au compte, et "
        "la nouvelle reçoit l’inscription.",
    )
    ordered_name = NameField(
        label="Nom sur les documents du payeur",
        max_length=161,
        required=False,
        help_text="C’est celui de la commande : il ne suit pas la fiche de la personne.",
    )
    price = make_fee_formfield("price", label="Nouveau prix", min_value=0, localize=True)
    for_whole_order = forms.BooleanField(
        label="Appliquer le payeur et sa référence à toute la commande", required=False, initial=True
    )
    notify = forms.BooleanField(
        label="Prévenir par e-mail",
        required=False,
        initial=True,
        help_text="La personne reçoit son inscription modifiée, et le payeur ses nouveaux documents.",
    )

    complete = False
    may_choose_full_options = True

    def __init__(self, *args: Any, registration: Registration, user: User, **kwargs: Any) -> None:
        super().__init__(
            *args,
            session=registration.session,
            registration=registration,
            price=registration.agreed_price,
            is_variable=True,
            **kwargs,
        )
        self.has_choices = registration.state in State.upcoming()
        if hasattr(registration, "fee"):
            self.initial.update(model_to_dict(registration.fee, PAYER_DETAIL_FIELDS))
        else:
            self.initial.update(get_order_payer_details(registration))
        self.initial.update(model_to_dict(registration.participant, NAME_FIELDS))
        self.initial["address"] = addresses.get_participant_address(registration)
        self.initial["ordered_name"] = registration.ordered_name
        self.fields["price"].help_text = (
            f"Prix actuel : {euros(registration.agreed_price)}. Laissez vide pour qu’il suive le billet "
            "et les options. Sinon, saisissez le total, options comprises, ou 0 pour offrir la place."
        )
        for name in self._list_unused_fields(registration, user):
            self.fields.pop(name, None)

    def _list_unused_fields(self, registration: Registration, user: User) -> list[str]:
        names = ["displayed_price"]
        if not self.has_choices:
            names += ["ticket_type", "may_overfill", *self.questions]
        if all(option.capacity is None for option in self.options):
            names.append("may_overfill")
        if not can_correct_name(user, registration):
            names += ["first_name", "last_name"]
        if not addresses.can_correct_address(user, registration.participant):
            names.append("address")
        if not registration.ordered_name:
            names.append("ordered_name")
        if not (is_available(Fee) and user.has_perm("billing.manage_billingdocument")):
            names += PAYMENT_FIELDS
        if not registration.order_id or self.initial.get("payer") == Fee.Payer.PERSON:
            names.append("for_whole_order")
        return names

    def clean(self) -> dict[str, Any]:
        for name in (*NAME_FIELDS, "address"):
            if name not in self.changed_data:  # An imported name may be one that the field would refuse.
                self.errors.pop(name, None)
        return super().clean()

    @property
    def sections(self) -> list[tuple[str, list[BoundField]]]:
        """The heading and the fields of each part of the screen that has any."""
        names_by_heading = {
            "Billet et choix": ("ticket_type", *self.questions, "may_overfill"),
            "Prix et payeur": PAYMENT_FIELDS,
            "Nom et adresse": ("first_name", "last_name", "address", "ordered_name"),
        }
        sections = []
        for heading, names in names_by_heading.items():
            if fields := [self[name] for name in names if name in self.fields]:
                sections.append((heading, fields))
        return sections

    def get_correction(self) -> dict[str, Any]:
        """Return the arguments of correct_registration()."""
        data = self.cleaned_data
        return {
            **(self.get_choices() if self.has_choices else {}),
            "price": data.get("price"),
            "payer_details": self.fee() if data.get("payer") else None,
            "names": {name: data[name] for name in NAME_FIELDS if data.get(name)},
            "for_whole_order": data.get("for_whole_order", False),
            "may_overfill": data.get("may_overfill", False),
            "notify": data["notify"],
        }


class CorrectRegistrationView(DoorActionView):
    slug = "correct"
    label = "Modifier l’inscription"
    button_label = "Enregistrer"
    icon = "edit"
    is_primary = True
    edits_record = True
    form_class = CorrectionForm
    form: CorrectionForm
    template_name = "training/registration/backoffice/correction.html"
    guard = staticmethod(correcting.check_can_correct)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"registration": self.object, "user": self.request.user}

    def get_consequences(self) -> list[str]:
        registration = self.object
        sentences = []
        if registration.state in (State.ATTENDED, State.ABSENT):
            sentences.append("Les présences sont clôturées : le billet et les choix ne changent plus.")
        lines = get_live_lines().filter(seat__registration=registration)
        for invoice in Invoice.objects.filter(pk__in=lines.values("invoice")).with_balance():
            sentences += describe_replacement(invoice)
        for document in get_documents_in_force(registration):
            sentences.append(
                f"Si le prix, le payeur ou le nom change, un nouveau document remplacera « {document} »."
            )
        if not registration.ordered_name and not can_correct_name(self.request.user, registration):
            sentences.append(
                "Le nom se corrige sur la fiche de la personne, par qui gère les adhésions. Enregistrez "
                "ensuite cet écran pour mettre ses documents à jour."
            )
        if not (registration.participant.has_departed() or "address" in self.get_form().fields):
            sentences.append(addresses.PROTECTED_MESSAGE)
        return sentences

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> Registration:
        # The address comes first, so that the former mailbox learns nothing of the other corrections.
        has_new_address = bool(data.get("address")) and "address" in self.form.changed_data
        if has_new_address:
            addresses.correct_address(
                registration=self.object, address=data["address"], user=self.request.user
            )
        reissue = correcting.correct_registration(
            registration=self.object, user=self.request.user, **self.form.get_correction()
        )
        registration = self.get_base_object_queryset().get(pk=self.object.pk)
        sentences = ["l’inscription est enregistrée."]
        if has_new_address:
            sentences.append(f"Ses e-mails vont désormais à {data['address']}.")
        if registration.agreed_price != self.object.agreed_price:
            sentences.append(f"Nouveau prix : {euros(registration.agreed_price)}.")
        sentences.append(reissue.summary or "Aucun document n’a été établi.")
        self.success_message = " ".join(sentences)
        return registration


def describe_replacement(invoice: Invoice) -> list[str]:
    """Say what a correction would do to an invoice, loaded with its balance, and to its payments."""
    sentences = [
        f"Si le prix, une option payante, le payeur ou le nom change, un avoir annulera « {invoice} » "
        f"({euros(invoice.total)}), et une nouvelle facture la remplacera."
    ]
    if invoice.paid:
        sentences.append(
            f"Le paiement reçu ({euros(invoice.paid)}) sera reporté, et la différence sera à payer ou à "
            "rembourser. Si le payeur change, ce qu’il a payé sera à lui rembourser."
        )
    if invoice.written_off:
        sentences.append("Le solde passé en perte le restera, sauf s’il augmente ou si le payeur change.")
    return sentences
