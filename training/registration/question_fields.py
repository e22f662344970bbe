"""The fields that a course adds to its registration forms: tickets, questions and options."""

from collections import Counter
from collections.abc import Collection, Mapping
from decimal import Decimal
from typing import Any

from django import forms
from django.db.models import prefetch_related_objects
from django.utils.functional import SimpleLazyObject, lazy

from association.organisations.models import Organisation
from cms.core.cleaners import normalize_line
from cms.core.errors import get_refusal
from cms.core.french import ZERO_EUROS, euros, format_count
from training.billing.payer_fields import PayerFields
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.catalogue.models import CourseSession, TicketType
from training.catalogue.rules import places_left
from training.registration.models import Option, Question, Registration
from training.registration.rules.seats import FreeSeats
from training.registration.services import seats, tickets
from training.registration.services.options import count_places_taken, get_agreed_option_prices, sum_prices
from training.registration.services.terms import get_sign_up_terms

Kind = Question.Kind
NO_PATIENT_DATA_HELP = "N’indiquez aucune donnée concernant un patient."
#: The places left in an option are shown from this number down.
FEW_PLACES = 10


class OptionRadios(forms.RadioSelect):
    """Radio buttons that are disabled for the options whose IDs are in `full`."""

    full: Collection[int] = ()

    def create_option(self, name, value, *args, **kwargs):
        option = super().create_option(name, value, *args, **kwargs)
        if value in self.full:
            option["attrs"] |= {"disabled": True, "checked": False}
        return option


class OptionCheckboxes(OptionRadios, forms.CheckboxSelectMultiple):
    """The same, for a question with several answers."""


class TicketRadios(forms.RadioSelect):
    """Radio buttons that mark the tickets whose IDs are in `remote`, for sign-up.css to read."""

    remote: Collection[int] = ()

    def create_option(self, name, value, *args, **kwargs):
        option = super().create_option(name, value, *args, **kwargs)
        option["attrs"]["data-remote"] = value in self.remote
        return option


def get_questions(session: CourseSession) -> list[Question]:
    """Return the questions of a session's course, with their options."""
    terms = get_sign_up_terms(session.course)
    return list(terms.questions.prefetch_related("options")) if terms.pk else []


def get_offered_options(question: Question) -> list[Option]:
    """Return the options of a question that are not withdrawn."""
    return [option for option in question.options.all() if not option.is_withdrawn]


class QuestionFields(forms.Form):
    """A base form with the ticket, if there is a choice, and one field per question of a session's course.

    Args:
        registration: The registration being changed, if any.
        questions: The result of get_questions(), if several forms share it.
        taken: The number of places taken, by option ID. By default, those of the stored registrations.
        open_seats: The result of count_open_seats(), if several forms share it.
    """

    #: Whether the required questions must be answered. Staff may skip them, and may give any ticket.
    complete = True
    may_choose_full_options = False

    def __init__(
        self, *args, session, registration=None, questions=None, taken=None, open_seats=None, **kwargs
    ):
        super().__init__(*args, **kwargs)
        self.ticket_types = self.get_offered_ticket_types(session)
        if registration:
            self._add_ticket_change(session, registration, open_seats)
        elif tickets.needs_choice(self.ticket_types):
            # Seats are counted only if the form is displayed, which a valid one is not.
            self.open_seats = open_seats or SimpleLazyObject(lambda: seats.count_open_seats(session))
            self.fields["ticket_type"] = build_ticket_field(self.ticket_types, self.open_seats)
        questions = get_questions(session) if questions is None else questions
        if self.ticket_types and all(kind.is_remote for kind in self.ticket_types):
            questions = [question for question in questions if not question.has_options]
        questions = [
            question for question in questions if not question.has_options or get_offered_options(question)
        ]
        self.questions = {f"question_{question.pk}": question for question in questions}
        self.options = [option for question in questions for option in get_offered_options(question)]
        if self.options and taken is None:
            taken = count_places_taken(session)
        chosen = get_agreed_option_prices(registration) if registration and self.options else {}
        answers = dict(registration.answers) if registration else {}
        for name, question in self.questions.items():
            if question.has_options:
                field = build_options_field(question, taken, chosen, self.complete)
                if self.may_choose_full_options:
                    field.widget.full = ()
            else:
                field = build_answer_field(question, answers.get(question.label))
            if not self.complete:
                field.required = False
            self.fields[name] = field
        self._mark_on_site_fields()

    def _add_ticket_change(
        self, session: CourseSession, registration: Registration, open_seats: FreeSeats | None
    ) -> None:
        """Offer the other tickets beside the registration's own. Only staff change a plain members' price."""
        own = tickets.get_counted_ticket_type(session, registration)
        if own and own not in self.ticket_types:
            self.ticket_types.insert(0, own)
        has_choice = tickets.needs_choice(self.ticket_types) if self.complete else len(self.ticket_types) > 1
        if not has_choice:
            self.ticket_types = [registration.ticket_type] if registration.ticket_type else []
            return
        self.open_seats = open_seats or seats.count_open_seats(session)
        field = build_ticket_field(self.ticket_types, self.open_seats)
        field.initial = own.pk if own else None
        field.required = self.complete and own is not None
        field.choices = [
            (kind.pk, describe_ticket(kind, self.open_seats.count(kind.pk), sold_out="complet"))
            if kind != own
            else (kind.pk, f"{kind} (billet actuel)")
            for kind in self.ticket_types
        ]
        self.fields["ticket_type"] = field

    def get_offered_ticket_types(self, session: CourseSession) -> list[TicketType]:
        return [kind for kind in session.get_ticket_types() if kind.is_public or not self.complete]

    def _mark_on_site_fields(self) -> None:
        """Mark the options and the diet, which sign-up.css hides and nobody reads with a remote ticket."""
        remote = [str(kind.pk) for kind in self.ticket_types if kind.is_remote]
        if not remote:
            return
        if len(remote) == len(self.ticket_types):
            self.fields.pop("diet", None)
        is_remote = self.data.get(self.add_prefix("ticket_type")) in remote
        names = [name for name, question in self.questions.items() if question.has_options]
        for name in self.fields.keys() & {*names, "diet"}:
            field = self.fields[name]
            field.widget.attrs["data-on-site"] = True
            # A browser does not submit a form in which a hidden field is required.
            field.widget.use_required_attribute = lambda initial: False
            if is_remote:
                field.required = False
            if not self.complete:  # The back office does not hide them.
                field.help_text = "Sans effet avec un billet à distance."

    @property
    def chosen_ticket_type(self) -> TicketType | None:
        """The ticket that was chosen, once the form is validated."""
        return getattr(self, "cleaned_data", {}).get("ticket_type")

    @property
    def chosen_ticket_display(self) -> str:
        """The chosen ticket with its price and whether it is sold out, or ""."""
        ticket_type = self.chosen_ticket_type
        return describe_ticket(ticket_type, self.open_seats.count(ticket_type.pk)) if ticket_type else ""

    @property
    def is_chosen_ticket_full(self) -> bool:
        """Whether no seat is left for the chosen ticket, once the form is validated."""
        ticket_type = self.chosen_ticket_type
        return ticket_type is not None and not self.open_seats.has_room(ticket_type.pk)

    def get_ticket_type(self, organisation: Organisation | None = None) -> TicketType | None:
        """Return the chosen ticket or, if none was asked, that of somebody with this employer."""
        if "ticket_type" in self.fields:
            return self.chosen_ticket_type
        return tickets.get_default_ticket_type(self.ticket_types, organisation)

    def check_ticket_access(self, organisation: Organisation | None) -> None:
        """Add an error if the ticket is for members, and the employer is not one."""
        if refusal := get_refusal(tickets.check_access, self.get_ticket_type(organisation), organisation):
            self.add_error("ticket_type" if "ticket_type" in self.fields else None, refusal)

    @property
    def has_members_price(self) -> bool:
        """Whether the employer decides the price, without the ticket being asked."""
        return "ticket_type" not in self.fields and len(self.ticket_types) > 1

    @property
    def has_paid_options(self) -> bool:
        return any(option.price for option in self.options)

    def get_chosen_options(self) -> list[Option]:
        ticket_type = self.chosen_ticket_type
        if ticket_type and ticket_type.is_remote:
            return []
        chosen: set[int] = set()
        for name, question in self.questions.items():
            if question.has_options and (value := self.cleaned_data.get(name)):
                chosen.update(value if question.kind == Kind.MANY else [value])
        return sorted((option for option in self.options if option.pk in chosen), key=Option.get_sort_key)

    def get_choices(self) -> dict:
        """Return the `options` and `answers` arguments of register(), and `ticket_type` if it was asked."""
        answers = [
            [question.label, normalize_line(self.cleaned_data[name])]
            for name, question in self.questions.items()
            if not question.has_options
        ]
        choices: dict[str, Any] = {"options": self.get_chosen_options(), "answers": answers}
        if "ticket_type" in self.fields:
            choices["ticket_type"] = self.get_ticket_type()
        return choices


class QuestionAndPayerFields(QuestionFields, PayerFields):
    """A base form with the ticket and the questions, then who pays, since the price depends on them."""

    def __init__(self, *args, session, **kwargs):
        course = session.course
        self.course = course
        prefetch_related_objects([course], "ticket_types")
        self.needs_personal_address = course.is_training
        terms = get_sign_up_terms(course)
        has_paid_options = (
            bool(terms.pk)
            and terms.questions.filter(options__price__gt=0, options__is_withdrawn=False).exists()
        )
        prices = [kind.price for kind in self.get_offered_ticket_types(session)] or [course.price]
        self.is_variable = has_paid_options or len(set(prices)) > 1
        super().__init__(
            *args,
            session=session,
            price=max(prices),
            is_variable=self.is_variable,
            ticket_prices=prices,
            **kwargs,
        )
        # A subclass's `field_order` lists the fields that come before the questions.
        first = [name for name in self.field_order or () if name not in PAYER_DETAIL_FIELDS]
        self.order_fields(
            ["ticket_type", *first, *self.questions, "payer", "other_employer", *PAYER_DETAIL_FIELDS[1:]]
        )

    def get_total_price(self) -> Decimal:
        ticket_type = self.get_ticket_type(self.cleaned_data.get("organisation"))
        if ticket_type is None and "ticket_type" in self.fields:
            return ZERO_EUROS
        return self.course.get_price(ticket_type) + sum_prices(self.get_chosen_options())

    def clean(self):
        if self.complete:
            self.check_ticket_access(self.cleaned_data.get("organisation"))
        return super().clean()


def build_ticket_field(ticket_types: Collection[TicketType], open_seats: FreeSeats) -> forms.ChoiceField:
    """Return the choice of a ticket. One that is sold out can be chosen, and leads to the waiting list."""
    by_id = {kind.pk: kind for kind in ticket_types}
    describe = lazy(lambda kind: describe_ticket(kind, open_seats.count(kind.pk)), str)
    field = forms.TypedChoiceField(
        label="Billet",
        choices=[(kind.pk, describe(kind)) for kind in ticket_types],
        coerce=lambda pk: by_id[int(pk)],
        empty_value=None,
        widget=TicketRadios,
        error_messages={"required": "Choisissez un billet."},
    )
    field.widget.remote = [kind.pk for kind in ticket_types if kind.is_remote]
    return field


def describe_ticket(
    ticket_type: TicketType, left: int | None, sold_out: str = "complet, liste d’attente"
) -> str:
    """Return a label such as « Sur place : 80,00 € (encore 3 places) »."""
    details = []
    if ticket_type.is_remote and "distance" not in ticket_type.label.casefold():
        details.append("à distance")
    if ticket_type.is_for_members:
        details.append("établissements adhérents")
    if left is not None and left <= FEW_PLACES:
        details.append(f"encore {format_count(left, 'place')}" if left else sold_out)
    label = f"{ticket_type} : {euros(ticket_type.price) if ticket_type.price else 'gratuit'}"
    return f"{label} ({', '.join(details)})" if details else label


def build_answer_field(question: Question, answer: str | None) -> forms.Field:
    arguments: dict[str, Any] = {"label": question.label, "required": question.required, "initial": answer}
    if question.kind == Kind.YES_NO:
        return forms.ChoiceField(
            choices=[("Oui", "Oui"), ("Non", "Non")], widget=forms.RadioSelect, **arguments
        )
    return forms.CharField(max_length=500, help_text=NO_PATIENT_DATA_HELP, **arguments)


def build_options_field(
    question: Question, taken: Counter[int], chosen: Mapping[int, Decimal], is_complete: bool
) -> forms.Field:
    """Return the field of a question with options. It becomes optional when all of them are full.

    Args:
        taken: The number of places taken, by option ID.
        chosen: The agreed price of each option that the person already has, by option ID.
        is_complete: Whether a required question must be answered.
    """
    options = get_offered_options(question)
    left = {
        option.pk: places_left(option.capacity, taken[option.pk])
        for option in options
        if option.pk not in chosen
    }
    choices: list[tuple[int | str, str]] = [
        (option.pk, describe_option(option, left.get(option.pk), chosen.get(option.pk, option.price)))
        for option in options
    ]
    initial = [option.pk for option in options if option.pk in chosen]
    full = [pk for pk, number in left.items() if number == 0]
    required = is_complete and question.required and len(full) < len(options)
    arguments: dict[str, Any] = {"label": question.label, "required": required, "coerce": int}
    field: forms.Field
    if question.kind == Kind.MANY:
        field = forms.TypedMultipleChoiceField(
            choices=choices, initial=initial, widget=OptionCheckboxes, **arguments
        )
    else:
        if not required:
            choices.append(("", "Aucun"))
        field = forms.TypedChoiceField(
            choices=choices, initial=next(iter(initial), None), widget=OptionRadios, **arguments
        )
    field.widget.full = full
    return field


def describe_option(option: Option, left: int | None, price: Decimal) -> str:
    """Return a label such as « Déjeuner (+ 25,00 €, encore 3 places) »."""
    details = [f"+ {euros(price)}"] if price else []
    if left is not None and left <= FEW_PLACES:
        details.append(f"encore {format_count(left, 'place')}" if left else "complet")
    return f"{option.full_label} ({', '.join(details)})" if details else option.full_label
