"""Wagtail's own screens of accounts: a change is saved with what its hooks write, or not at all."""

from django.db import transaction
from wagtail.users.views import users


class WithItsHooks:
    """Wagtail commits, then runs the hooks that write the journal and the warning (wagtail_hooks.py)."""

    @transaction.atomic
    def form_valid(self, form):
        return super().form_valid(form)


class CreateView(WithItsHooks, users.CreateView):
    pass


class EditView(WithItsHooks, users.EditView):
    pass


class UserViewSet(users.UserViewSet):
    add_view_class = CreateView
    edit_view_class = EditView
