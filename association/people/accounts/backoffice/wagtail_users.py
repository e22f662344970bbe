"""Wagtail's user and group views, extended to keep role assignments and the security log in step."""

from collections.abc import Callable
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.forms import ModelForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages
from wagtail.users.views import groups, users

from association.people.accounts.passwords import validate_staff_password_length
from association.people.services import account_names, staff
from cms.security import alerts, security_log
from cms.security.models import SecurityEvent


class AtomicUserFormMixin:
    """A mixin that saves an account, its security log entries and its notifications in one transaction.

    On its own, Wagtail commits before it runs the hooks.
    """

    request: Any
    object: Any

    def is_valid(self, form: ModelForm) -> bool:
        """Apply the staff password length, since the validators cannot know the account is becoming staff."""
        data = form.cleaned_data if form.is_valid() else {}
        if data.get("password1") and (data.get("is_superuser") or data.get("groups")):
            try:
                validate_staff_password_length(data["password1"])
            except ValidationError as error:
                form.add_error("password1", error)
        return super().is_valid(form)  # type: ignore[misc]

    @transaction.atomic
    def form_valid(self, form: Any) -> HttpResponse:
        was_administrator = alerts.get_alert_recipients().filter(pk=form.instance.pk).exists()
        was_staff = form.instance.was_staff
        response = super().form_valid(form)  # type: ignore[misc]
        promoted = "is_superuser" in form.changed_data and self.object.is_superuser
        renamed = {"first_name", "last_name"} & set(form.changed_data)
        if (promoted and not was_staff) or (renamed and was_staff):
            account_names.notify_namesakes(self.object)
        if promoted or (not was_administrator and alerts.get_alert_recipients().contains(self.object)):
            staff.notify_of_new_administrator(user=self.object, by=self.request.user)
        return response


class CreateUserView(AtomicUserFormMixin, users.CreateView):
    pass


class EditUserView(AtomicUserFormMixin, users.EditView):
    def get_form(self, form_class: type[ModelForm] | None = None) -> Any:
        form = super().get_form(form_class)
        if is_active_field := form.fields.get("is_active"):
            is_active_field.disabled = True
            is_active_field.help_text = "Pour fermer ou rouvrir un compte, allez dans « Équipe »."
        return form

    def save_instance(self) -> Any:
        """End the RoleAssignment of each unticked role, or it would restore the group within a minute."""
        previous_roles = staff.get_roles_from_groups(self.object)
        user = super().save_instance()
        unticked_roles = previous_roles - staff.get_roles_from_groups(user)
        for assignment in user.role_assignments.active().filter(role__in=unticked_roles):
            staff.end_role(assignment=assignment, by=self.request.user)
        return user


class UserViewSet(users.UserViewSet):
    add_view_class = CreateUserView
    edit_view_class = EditUserView
    copy_view_enabled = False  # Wagtail's copy view would save over the copied account and skip the hooks.


class ProtectRoleGroupMixin:
    """A mixin that refuses to edit or delete the group of a role.

    A role finds its group by name, so a renamed group would keep the users whose role has ended.
    """

    get_object: Callable

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.get_object().name not in staff.ROLE_BY_GROUP:
            return super().post(request, *args, **kwargs)  # type: ignore[misc]
        messages.error(
            request, "Ce groupe correspond à un rôle et ne peut pas être modifié. Créez un autre groupe."
        )
        return redirect("wagtailusers_groups:index")


class EditGroupView(ProtectRoleGroupMixin, groups.EditView):
    def save_instance(self) -> Any:
        """Add a security log entry for each member of the group, since their permissions may change."""
        for user in self.object.user_set.all():
            security_log.record(SecurityEvent.Kind.ACCOUNT_EDITED, user=user, role=self.object.name)
        return super().save_instance()


class DeleteGroupView(ProtectRoleGroupMixin, groups.DeleteView):
    http_method_names = ["get", "head", "post"]

    @transaction.atomic
    def delete_action(self) -> None:
        self.object.user_set.clear()  # Removing the members explicitly records each one in the security log.
        super().delete_action()


class GroupViewSet(groups.GroupViewSet):
    edit_view_class = EditGroupView
    delete_view_class = DeleteGroupView
