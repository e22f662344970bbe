"""Actions of a lead on the members: add somebody, answer a request, end a role."""

from __future__ import annotations

from typing import Any, cast

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.forms import Form
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property

from association.groups.espace import forms
from association.groups.espace.lead import LeadActionView, LeadFormView
from association.groups.join_forms import JoinDecisionForm
from association.groups.models import GroupRole, JoinRequest
from association.groups.services.colleagues import Colleague, delete_mistaken_colleague
from association.groups.services.join_requests import answer_request
from association.groups.services.roles import roles
from association.people.models import Person, User
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import format_count


class AddMemberView(LeadActionView):
    form_class = forms.AddMemberForm
    anchor = "membre"

    def form_valid(self, form: Form) -> HttpResponse:
        if "entries" not in form.cleaned_data:
            return super().form_valid(form)
        role = form.cleaned_data["role"]
        refused = self.add_entries(form.cleaned_data["entries"], role)
        if not refused:
            return redirect(self.get_success_url())
        self.error_summary = "Des personnes n’ont pas été ajoutées"
        return self.form_invalid(self.get_refused_entries_form(refused, role))

    def perform(self, data: dict[str, Any]) -> str:
        if isinstance(data["person"], Person):  # A Colleague has already been counted.
            self.count_addition()
        person = self.add_member(data["person"], data["role"])
        return f"{person.formal_name} fait partie du groupe depuis aujourd’hui."

    def add_entries(self, entries: list[str], role: str) -> list[tuple[str, str]]:
        """Add and announce the people of a pasted list, and return each refused entry with its reason."""
        members = self.group.roles.active().filter(role__in=(role, GroupRole.Role.LEAD))
        member_ids = set(members.values_list("person", flat=True))
        added = []
        already_in = []

        def add_entry(entry: str) -> None:
            self.count_addition()
            try:
                named = forms.AddMemberForm.identify(entry)
            except ValidationError as error:
                raise BusinessRuleError(error.messages[0]) from error
            with transaction.atomic():
                person = self.get_or_create_person(named)
                if person.pk in member_ids:
                    already_in.append(person.formal_name)
                else:
                    added.append(self.add_member(person, role).formal_name)

        refused = apply_to_each(entries, add_entry).refused
        if added:
            count = format_count(len(added), "personne")
            messages.success(self.request, f"Vous avez ajouté {count} au groupe : {', '.join(added)}.")
        if already_in:
            messages.info(self.request, f"Déjà dans le groupe : {', '.join(already_in)}.")
        return refused

    def get_refused_entries_form(self, refused: list[tuple[str, str]], role: str) -> Form:
        """Return the form that holds the refused entries, one on each line, ready to be corrected."""
        text = "\n".join(entry for entry, _ in refused)
        form = forms.RefusedEntriesForm({"person": text, "role": role}, auto_id=f"{self.anchor}-%s")
        form.fields["person"].widget.attrs["rows"] = len(refused) + 1
        quoted_by_reason: dict[str, list[str]] = {}
        for entry, reason in refused:
            quoted_by_reason.setdefault(reason, []).append(f"« {entry} »")
        for reason, quoted in quoted_by_reason.items():
            form.add_error("person", f"À reprendre : {', '.join(quoted)}. {reason}")
        return form

    @transaction.atomic
    def add_member(self, named: Person | Colleague, role: str) -> Person:
        """Give somebody a role from today, and return their record."""
        person = self.get_or_create_person(named)
        if person == self.person:  # The new role would outlast their role as lead.
            raise BusinessRuleError("Pour avoir vous-même un autre rôle, écrivez à la coordination.")
        roles.designate(
            group=self.group,
            person=person,
            role=role,
            start_on=today(),
            source=GroupRole.FROM_LEAD,
            user=cast(User, self.request.user),
        )
        return person


class AnswerJoinRequestView(LeadFormView):
    """The page that accepts or declines a request to join the group."""

    template_name = "association/groups/espace/join_request.html"
    form_class = JoinDecisionForm
    anchor = "membre"
    success_message = "Votre réponse est enregistrée. La personne en est informée par e-mail."

    @cached_property
    def join_request(self) -> JoinRequest:
        return get_object_or_404(self.group.join_requests.confirmed(), pk=self.kwargs["pk"])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "page_title": f"Demande pour rejoindre le groupe {self.group}",
            "join_request": self.join_request,
        }

    def perform(self, data: dict[str, Any]) -> None:
        answer_request(join_request=self.join_request, user=cast(User, self.request.user), **data)


class EndRoleView(LeadFormView):
    """The confirmation page that ends a member's role. Only the coordination team can end a lead's role."""

    anchor = "membre"

    @cached_property
    def role(self) -> GroupRole:
        endable_roles = self.group.roles.active().filter(role__in=forms.ASSIGNABLE_ROLES)
        return get_object_or_404(endable_roles.select_related("person", "group"), pk=self.kwargs["pk"])

    def get_form_class(self) -> type[Form]:
        """Ask for no date if the role started today: it was a mistake, which ends at once."""
        return Form if self.role.start_on == today() else forms.LeadEndRoleForm

    def get_context_data(self, **kwargs):
        role = self.role
        return super().get_context_data(**kwargs) | {
            "page_title": "Retirer du groupe",
            "submit_label": "Retirer du groupe",
            "lead": f"{role.person.formal_name}, {role.get_role_display().lower()}, ne recevra plus les "
            "convocations et n’aura plus accès aux documents ni aux comptes rendus. Un e-mail l’informera "
            "des convocations annulées. Ses présences passées sont conservées.",
        }

    @transaction.atomic
    def perform(self, data):
        end_on = data.get("on", today())
        role = roles.end(row=self.role, on=end_on, user=self.request.user)
        name = role.person.formal_name
        delete_mistaken_colleague(person=role.person, user=self.request.user)
        if end_on == today():
            return f"{name} ne fait plus partie du groupe."
        return f"{name} quitte le groupe le {get_last_day(end_on):%d/%m/%Y} au soir."
