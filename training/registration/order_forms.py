"""The sign-up form for several people: who orders and who pays, then one form for each person."""

import re
from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from typing import Any, Self, cast

from django import forms
from django.db.models import prefetch_related_objects
from django.utils.datastructures import MultiValueDict

from association.organisations.models import Organisation
from association.people.models import Person, Profession
from cms.core.french import ZERO_EUROS
from cms.mail.rules import MAX_UNVERIFIED_EMAILS_PER_DAY
from cms.site.pages.public_forms.form_fields import HoneypotForm
from training.billing.models import Fee
from training.billing.payer_fields import FIRST_PERSON_PAYER_CHOICES, PayerFields
from training.catalogue.models import Course, CourseSession
from training.registration.forms import CanonicalEmailField, ColleagueForm, NameField
from training.registration.models import Question, SignUpRequest
from training.registration.question_fields import QuestionFields, get_offered_options, get_questions
from training.registration.rules.people_lists import ListedPerson, read_people_list
from training.registration.rules.seats import MAX_PEOPLE_PER_ORDER
from training.registration.services.options import count_places_taken, sum_prices
from training.registration.services.orders import OrderLine, get_order_terms
from training.registration.services.registering import get_employment_fields
from training.registration.services.seats import count_open_seats
from training.registration.workplace import WorkplaceField

#: An order has one payer, so its people cannot each pay for themselves.
ORDER_PAYER_CHOICES: list[tuple[str, str]] = [
    (Fee.Payer.EMPLOYER, "L’établissement, ou la personne qui commande"),
    (Fee.Payer.FUND, Fee.Payer.FUND.label),
]


class OrderedPersonForm(ColleagueForm):
    """A person named in an order, or their replacement."""

    email = CanonicalEmailField(
        label="Adresse e-mail",
        max_length=254,
        required=False,
        help_text="Sans adresse, c’est vous qui recevez ses e-mails.",
    )

    def __init__(self, *args: Any, course: Course, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if course.is_for_general_public:
            del self.fields["profession"]


class OrderLineForm(QuestionFields, OrderedPersonForm):
    """One person of an order, with their workshops and other answers.

    Line "1" has no prefix, so that it takes over what was typed in the form for one person.
    """

    def __init__(
        self, data: MultiValueDict, *, key: str, professions: dict[int, Profession], **kwargs: Any
    ) -> None:
        super().__init__(data, prefix=get_line_prefix(key).rstrip("-"), **kwargs)
        if "profession" in self.fields:  # A ModelChoiceField would query the database for each person.
            self.fields["profession"] = forms.TypedChoiceField(
                label="Profession",
                choices=[("", "Choisir"), *professions.items()],
                coerce=lambda pk: professions[int(pk)],
            )
        self.key = key
        self.price = ZERO_EUROS
        self.has_seat = True
        self.is_complete = self.is_valid()

    def clean(self) -> None:
        for option in self.get_chosen_options():
            name = f"question_{option.question_id}"
            if option.pk in self.fields[name].widget.full:
                self.add_error(name, f"Il ne reste plus de place pour « {option} ».")


class AddedPersonForm(QuestionFields, OrderedPersonForm):
    """A person who joins a confirmed order."""

    def __init__(self, *args: Any, order: SignUpRequest, **kwargs: Any) -> None:
        super().__init__(*args, session=order.session, course=order.session.course, **kwargs)
        self.order = order

    @property
    def price(self) -> Decimal | None:
        """The price of the seat without its options, unless the form asks for a ticket."""
        if "ticket_type" in self.fields:
            return None
        employer = get_order_terms(self.order).organisation
        return self.order.session.course.get_price(self.get_ticket_type(employer))

    def get_line(self) -> OrderLine:
        return OrderLine(self.newcomer, self.get_choices())


class OrderPayerForm(PayerFields):
    """The order number and the billing details of a confirmed order."""

    payers = ORDER_PAYER_CHOICES
    field_order = ("order_number",)

    def __init__(self, *args: Any, order: SignUpRequest, **kwargs: Any) -> None:
        self.terms = get_order_terms(order)
        kwargs["initial"] = self.terms.fee
        super().__init__(*args, price=ZERO_EUROS, is_variable=True, **kwargs)
        del self.fields["displayed_price"]
        self.fields["billing_email"].help_text = f"Laissez vide pour les envoyer à {order.email}."

    def clean(self) -> dict[str, Any]:
        self.cleaned_data["organisation"] = self.terms.organisation  # Its address may be on file.
        if self.cleaned_data.get("payer") == "":
            self.add_error("payer", "Indiquez qui paie.")
        return super().clean()


def get_line_prefix(key: str) -> str:
    return "" if key == "1" else f"p{key}-"


def add_lines(
    data: MultiValueDict, keys: list[str], people: Sequence[ListedPerson], questions: Sequence[Question]
) -> list[str]:
    """Add people to the data of an order, and return its line keys. Blank lines give way to listed people.

    Colleagues mostly make the same choices, so each starts with the profession, the ticket and the free
    options of the last line. A paid option is only ever ticked by whoever orders.
    """
    source = get_line_prefix(keys[-1])
    copied = {name: data.getlist(f"{source}{name}") for name in ("profession", "ticket_type")}
    for question in questions:
        name = f"question_{question.pk}"
        free = {str(option.pk) for option in get_offered_options(question) if not option.price}
        copied[name] = [value for value in data.getlist(f"{source}{name}") if str(value) in free]
    next_key = max(map(int, keys)) + 1
    if any(person.last_name for person in people):
        keys = [key for key in keys if _has_name(data, key)]
    for number, person in enumerate(people, next_key):
        prefix = get_line_prefix(str(number))
        for name, values in copied.items():
            if values:
                data.setlist(f"{prefix}{name}", values)
        for name, value in person._asdict().items():
            if value:
                data[f"{prefix}{name}"] = value
        keys = [*keys, str(number)]
    return keys


def _has_name(data: MultiValueDict, key: str) -> bool:
    prefix = get_line_prefix(key)
    return any(data.get(f"{prefix}{name}") for name in ListedPerson._fields)


class OrderForm(PayerFields, HoneypotForm):
    """An order. It is always bound: `add`, `paste` and `remove` submit it to change its `lines`.

    Attributes:
        lines: The form of each person. Each sees the places that the previous ones leave in the workshops.
        is_draft: The order is still being filled in, and shows no error.
        left_out: How many people of a pasted list did not fit in the order.
    """

    ordered_by = NameField(label="Vos prénom et nom", max_length=160)
    orderer_email = CanonicalEmailField(label="Votre adresse e-mail", max_length=254)
    organisation = WorkplaceField(label="Établissement")
    line_keys = forms.Field(widget=forms.MultipleHiddenInput)

    max_lines = MAX_PEOPLE_PER_ORDER
    payers = FIRST_PERSON_PAYER_CHOICES
    field_order = ("ordered_by", "orderer_email", "organisation")

    def __init__(self, data: MultiValueDict, *, session: CourseSession) -> None:
        self.course = session.course
        self.lines = []
        prefetch_related_objects([session], "course__ticket_types", "slots")
        taken = count_places_taken(session)
        is_new = "line_keys" not in data
        listed = read_people_list(data.get("people_list") or "")
        self.is_draft = is_new or bool(listed) or any(name in data for name in ("add", "paste", "remove"))
        keys = [key for key in data.getlist("line_keys") if re.fullmatch("[0-9]{1,4}", key)]
        keys = [key for key in dict.fromkeys(keys) if key != data.get("remove")] or ["1"]
        data = data.copy()
        questions = get_questions(session)
        if listed or "add" in data:
            keys = add_lines(data, keys, listed or [ListedPerson()], questions)
        self.left_out = max(len(keys) - MAX_PEOPLE_PER_ORDER, 0) if listed else 0
        data.setlist("line_keys", keys[:MAX_PEOPLE_PER_ORDER])
        shared: dict[str, Any] = {
            "session": session,
            "course": self.course,
            "questions": questions,
            "open_seats": count_open_seats(session),
            "professions": Profession.objects.filter(in_use=True).in_bulk(),
        }
        for key in data.getlist("line_keys"):
            line = OrderLineForm(data, key=key, taken=taken, **shared)
            self.lines.append(line)
            taken.update(option.pk for option in line.get_chosen_options())
        price = max((kind.price for kind in line.ticket_types), default=self.course.price)
        super().__init__(data, price=price, is_variable=bool(price or sum_prices(line.options)))
        del self.fields["displayed_price"]  # The page of the link shows the total, and checks it.
        if self.course.is_for_general_public:
            del self.fields["organisation"]
        if "payer" in self.fields:
            cast(forms.ChoiceField, self.fields["payer"]).choices = ORDER_PAYER_CHOICES
            self.fields["other_employer"].label = "Indiquer le SIRET ou l’adresse de facturation"
            self.fields["billing_email"].help_text = "Laissez vide pour les recevoir vous-même."
        if self.is_draft:
            line.fields["first_name"].widget.attrs["autofocus"] = "add" in data and not is_new
            for form in (self, *self.lines):
                form.errors.clear()

    @classmethod
    def start(cls, data: MultiValueDict, *, session: CourseSession, person: Person | None) -> Self:
        """Turn what was typed in the form for one person, possibly nothing, into the draft of an order."""
        data = MultiValueDict(dict(data.lists()))
        identity = {name: data.get(name, "") for name in ("first_name", "last_name", "email")}
        if person and (user := person.user):
            identity = {"first_name": person.first_name, "last_name": person.last_name, "email": user.email}
            represented = Organisation.objects.represented_by(user).first()
            data["organisation"] = get_employment_fields(person, represented)["organisation"]
        name = f"{identity['first_name']} {identity['last_name']}".strip()
        if "add" in data:
            data.update(identity)
        data.update(ordered_by=name, orderer_email=identity["email"])
        return cls(data, session=session)

    @property
    def employer(self) -> Organisation | None:
        """The workplace, if it is a known organisation."""
        workplace = self.cleaned_data.get("organisation")
        return workplace if isinstance(workplace, Organisation) else None

    @property
    def has_unknown_employer(self) -> bool:
        """Whether a workplace was typed that is not a known organisation."""
        return bool(self.cleaned_data.get("organisation")) and self.employer is None

    def get_total_price(self) -> Decimal:
        return sum((line.price for line in self.lines), ZERO_EUROS)

    def clean(self) -> None:
        addresses = Counter[str]()
        for rank, line in enumerate(self.lines, 1):
            line.check_ticket_access(self.employer)
            price = self.course.get_price(line.get_ticket_type(self.employer))
            line.price = price + sum_prices(line.get_chosen_options())
            address = line.cleaned_data.get("email", "")
            if address not in ("", self.cleaned_data.get("orderer_email")):
                addresses[address] += 1
            if addresses[address] > MAX_UNVERIFIED_EMAILS_PER_DAY:  # The next e-mails would not leave.
                line.add_error("email", "Trop de personnes partagent cette adresse : laissez ce champ vide.")
            if line.errors:
                self.add_error(None, f"Corrigez les réponses de la personne {rank}.")
        super().clean()

    def get_order_values(self) -> dict[str, Any]:
        """Return the cleaned answers as keyword arguments for confirm_order()."""
        return {
            "ordered_by": self.cleaned_data["ordered_by"],
            "organisation": self.employer,
            "workplace": "" if self.employer else self.cleaned_data.get("organisation", ""),
            "fee": self.fee(),
            "lines": [OrderLine(line.newcomer, line.get_choices()) for line in self.lines],
        }


class TypedAddressForm(forms.Form):
    """The correction of an address by whoever typed it in an order."""

    address = CanonicalEmailField(label="Adresse e-mail", max_length=254)
