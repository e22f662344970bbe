"""The fields that a course adds to its registration forms: its questions, workshops and other options."""

from collections import Counter
from collections.abc import Collection
from typing import Any

from django import forms

from cms.core.cleaners import normalize_line
from cms.core.french import euros, format_count
from training.billing.payer_fields import PayerFields
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.catalogue.models import CourseSession
from training.catalogue.rules import places_left
from training.registration.models import Option, Question
from training.registration.services.options import count_places_taken, sum_prices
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


def get_questions(session: CourseSession) -> list[Question]:
    """Return the questions of a session's course, with their options."""
    terms = get_sign_up_terms(session.course)
    return list(terms.questions.prefetch_related("options")) if terms.pk else []


class QuestionFields(forms.Form):
    """A base form with one field per question of a session's course.

    Args:
        registration: The registration being changed, if any.
        questions: The result of get_questions(), if several forms share it.
        taken: The number of places taken, by option ID. By default, those of the stored registrations.
    """

    #: Whether the required questions must be answered. Staff may not know the answers.
    complete = True

    def __init__(self, *args, session, registration=None, questions=None, taken=None, **kwargs):
        super().__init__(*args, **kwargs)
        questions = get_questions(session) if questions is None else questions
        self.questions = {f"question_{question.pk}": question for question in questions}
        self.options = [option for question in questions for option in question.options.all()]
        if self.options and taken is None:
            taken = count_places_taken(session)
        chosen = [option.pk for option in registration.options.all()] if registration and self.options else []
        answers = dict(registration.answers) if registration else {}
        for name, question in self.questions.items():
            if question.has_options:
                field = build_options_field(question, taken, chosen)
            else:
                field = build_answer_field(question, answers.get(question.label))
            if not self.complete:
                field.required = False
            self.fields[name] = field

    @property
    def has_paid_options(self) -> bool:
        return any(option.price for option in self.options)

    def get_chosen_options(self) -> list[Option]:
        chosen: set[int] = set()
        for name, question in self.questions.items():
            if question.has_options and (value := self.cleaned_data.get(name)):
                chosen.update(value if question.kind == Kind.MANY else [value])
        return [option for option in self.options if option.pk in chosen]

    def get_choices(self) -> dict:
        """Return the `options` and `answers` arguments of register() and change_choices()."""
        answers = [
            [question.label, normalize_line(self.cleaned_data[name])]
            for name, question in self.questions.items()
            if not question.has_options
        ]
        return {"options": self.get_chosen_options(), "answers": answers}


class QuestionAndPayerFields(QuestionFields, PayerFields):
    """A base form with the questions, then who pays, since the price depends on the chosen options."""

    def __init__(self, *args, session, **kwargs):
        course = session.course
        self.course = course
        self.needs_personal_address = course.is_training
        terms = get_sign_up_terms(course)
        has_paid_options = bool(terms.pk) and terms.questions.filter(options__price__gt=0).exists()
        self.is_variable = has_paid_options or course.has_member_price
        super().__init__(*args, session=session, price=course.price, is_variable=self.is_variable, **kwargs)
        # A subclass's `field_order` lists the fields that come before the questions.
        first = [name for name in self.field_order or () if name not in PAYER_DETAIL_FIELDS]
        self.order_fields([*first, *self.questions, "payer", "other_employer", *PAYER_DETAIL_FIELDS[1:]])

    def get_total_price(self):
        organisation = self.cleaned_data.get("organisation")
        return self.course.get_price(organisation) + sum_prices(self.get_chosen_options())


def build_answer_field(question: Question, answer: str | None) -> forms.Field:
    arguments: dict[str, Any] = {"label": question.label, "required": question.required, "initial": answer}
    if question.kind == Kind.YES_NO:
        return forms.ChoiceField(
            choices=[("Oui", "Oui"), ("Non", "Non")], widget=forms.RadioSelect, **arguments
        )
    return forms.CharField(max_length=500, help_text=NO_PATIENT_DATA_HELP, **arguments)


def build_options_field(question: Question, taken: Counter[int], chosen: Collection[int]) -> forms.Field:
    """Return the field of a question with options. It becomes optional when all of them are full.

    Args:
        taken: The number of places taken, by option ID.
        chosen: The IDs of the options that the person already has.
    """
    options = question.options.all()
    left = {
        option.pk: places_left(option.capacity, taken[option.pk])
        for option in options
        if option.pk not in chosen
    }
    choices: list[tuple[int | str, str]] = [
        (option.pk, describe_option(option, left.get(option.pk))) for option in options
    ]
    initial = [option.pk for option in options if option.pk in chosen]
    full = [pk for pk, number in left.items() if number == 0]
    required = question.required and len(full) < len(options)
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


def describe_option(option: Option, left: int | None) -> str:
    """Return a label such as « Déjeuner (+ 25,00 €, encore 3 places) »."""
    details = [f"+ {euros(option.price)}"] if option.price else []
    if left is not None and left <= FEW_PLACES:
        details.append(f"encore {format_count(left, 'place')}" if left else "complet")
    return f"{option.full_label} ({', '.join(details)})" if details else option.full_label
