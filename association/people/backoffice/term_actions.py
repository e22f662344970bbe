"""Base views for the actions on a term of office: designate, replace, end and correct.

They are shared by representatives, roles in working groups and mandates on seats. A subclass describes the
consequences and sets `terms` to its TermService (association/records/term_services.py), whose methods receive
the form's fields.
"""

from collections.abc import Callable, Mapping
from typing import Any

from django import forms
from django.db.models import Model

from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.dated import has_ended


class ConfirmWarningsForm(forms.Form):
    """A form that shows warnings about a person before giving them a role, and asks for confirmation.

    A subclass declares a field named `anyway` with make_confirmation_field().

    Attributes:
        terms: The TermService whose get_warnings() returns the warnings.
        asked: The names of the arguments of get_warnings().
        known: Values for those arguments that are not fields of the form.
    """

    terms = None
    asked = ("person", "start_on")

    def __init__(self, *args, known: dict[str, Any] | None = None, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        self.known = known or {}

    def clean(self):
        data = super().clean()
        values = self.known | data | {"start_on": data.get("start_on") or data.get("on")}
        arguments = {name: values.get(name) for name in self.asked}
        remarks = self.terms.get_warnings(**arguments) if all(arguments.values()) else []
        if (person := arguments.get("person")) and person.may_be_impostor:
            remarks = [*remarks, person.unverified_identity_message]
        if remarks:
            self.fields["anyway"].widget = forms.CheckboxInput()
        if not data.pop("anyway", False) and remarks:
            self.add_error(None, [*remarks, "Pour confirmer, cochez la case et validez de nouveau."])
        return data


def make_confirmation_field(label: str) -> forms.BooleanField:
    """Return the `anyway` checkbox of a ConfirmWarningsForm, which is hidden until there is a warning."""
    return forms.BooleanField(label=label, required=False, widget=forms.HiddenInput)


class BaseStartTermView(ActionView):
    """The base view that gives somebody a role from a date.

    The query string can pre-fill the person and the organisation, group or seat.
    """

    terms = None
    permission_required = "add"

    def get_initial(self):
        chosen = {name: self.request.GET.get(name, "") for name in (self.terms.parent_field, "person")}
        return super().get_initial() | {name: key for name, key in chosen.items() if key.isdecimal()}

    def perform(self, data):
        with self.terms.notify_changes(data[self.terms.parent_field]):
            return self.terms.designate(user=self.request.user, **data)


class TermActionView(TransitionView):
    """The base view for an action on a term. The people concerned are notified."""

    terms: Any = None

    def call_service(self, service: Callable[..., Model], data: Mapping[str, Any]) -> Model:
        """Call a TermService method on this term with the form's data, and send the notifications."""
        with self.terms.notify_changes(getattr(self.object, self.terms.parent_field)):
            return service(row=self.object, user=self.request.user, **data)


class UnfinishedTermActionView(TermActionView):
    """The base view for an action on a term that has not ended."""

    @classmethod
    def is_possible(cls, row):
        return not has_ended(row)


class BaseReplaceTermView(UnfinishedTermActionView):
    slug = "remplacer"
    icon = "resubmit"
    is_primary = True

    @classmethod
    def is_possible(cls, row):
        return getattr(row, cls.terms.role_field) == cls.terms.replaceable_role and super().is_possible(row)

    def get_form_kwargs(self):
        within = self.terms.parent_field
        return super().get_form_kwargs() | {"known": {within: getattr(self.object, within)}}

    def perform(self, data):
        return self.call_service(self.terms.replace, data)


class BaseEndTermView(UnfinishedTermActionView):
    slug = "terminer"
    label = "Terminer"
    icon = "cross"
    is_destructive = True
    success_message = "la fin est enregistrée."

    def perform(self, data):
        return self.call_service(self.terms.end, data)


class BaseCorrectTermView(TermActionView):
    """The base view that corrects a data entry error in a term.

    Attributes:
        instead: The end of a French sentence that says what to do for a real change.
    """

    slug = "corriger"
    label = "Corriger"
    icon = "edit"
    success_message = "la correction est enregistrée."
    instead = ""
    edits_record = True

    def get_initial(self):
        return {name: getattr(self.object, name) for name in self.form_class.base_fields}

    def get_consequences(self):
        return [
            "À utiliser pour une erreur de saisie. L’ancienne valeur reste dans l’historique.",
            f"Pour un changement, {self.instead}",
        ]

    def perform(self, data):
        return self.call_service(self.terms.correct, data)
