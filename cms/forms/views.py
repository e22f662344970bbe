"""The mixins with which a view merges the changes of two people who edit one record."""

from collections.abc import Callable
from functools import wraps
from typing import TYPE_CHECKING, Any

from django.db import connection, transaction
from django.db.models import Model
from django.forms import BaseForm, BaseModelForm
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.views.generic.edit import BaseUpdateView

from cms.forms.concurrent_edits import merge_edits, track_edits
from cms.forms.inline_rows import align_inline_rows
from cms.forms.snapshots import load_snapshot

if TYPE_CHECKING:
    from django.views.generic import FormView as ViewBase
else:
    ViewBase = object

#: An arbitrary number that no other advisory lock of the project uses.
ADVISORY_LOCK_ID = 2_027_001
RESTORED_ROW_MESSAGE = (
    "Une ligne que vous avez modifiée a été supprimée entre-temps. Enregistrez de nouveau pour la rétablir, "
    "ou retirez-la."
)


def acquire_edit_lock() -> None:
    """Wait until other edit forms are saved, and make the next ones wait for the end of this transaction.

    It is taken before any row lock, so it leaves the order of those to the services. SQLite does not need
    it, because it allows only one writer at a time.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_xact_lock(%s)", [ADVISORY_LOCK_ID])


class EditLockMixin(ViewBase):
    """Mixin that reads, merges and saves under one lock, so that simultaneous edits are merged too."""

    #: Whether the initial values of the form are what a record holds, and saving replaces them.
    edits_record = True
    #: False for a view whose work is too slow to hold the lock. Edits saved before its request still merge.
    holds_edit_lock = True

    @classmethod
    def as_view(cls, **initkwargs: Any) -> Callable[..., HttpResponseBase]:
        view = super().as_view(**initkwargs)
        if not (cls.edits_record and cls.holds_edit_lock):
            return view

        # Wagtail's views read their record in setup(), which comes before dispatch().
        @wraps(view)
        def locked_view(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
            if load_snapshot(request.POST) is None:
                return view(request, *args, **kwargs)
            with transaction.atomic():
                acquire_edit_lock()
                return view(request, *args, **kwargs)

        return locked_view


class ConcurrentEditsMixin(EditLockMixin):
    """Mixin for a Django or Wagtail form view, so that saving never undoes what somebody else saved.

    With `edits_record`, a field that only the other person changed takes their value. Without it, the view
    asks about that field too. The template includes cms/forms/concurrent_edits.html inside its <form>.
    """

    edits_record = False

    def get_edited_record(self, form: BaseForm) -> Model | None:
        """Return the record in whose history the changes made with this form are logged."""
        return getattr(self, "object", None) or getattr(form, "instance", None)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if isinstance(self, BaseUpdateView) and not hasattr(self, "object"):
            self.object: Any = self.get_object()
        form = self.get_merged_form()
        return self.form_valid(form) if self.is_valid(form) else self.form_invalid(form)

    def get_merged_form(self) -> BaseForm:
        form = self.get_form()
        snapshot = load_snapshot(self.request.POST)
        if snapshot is None:
            return form
        aligned = align_inline_rows(form, snapshot)
        if aligned:
            self.request.POST = aligned.data  # type: ignore[assignment]
            form = self.get_form()
        is_creation = isinstance(form, BaseModelForm) and form.instance.pk is None
        merge_edits(
            form, record=self.get_edited_record(form), always_ask=is_creation or not self.edits_record
        )
        if aligned and aligned.has_restored_rows:
            form.add_error(None, RESTORED_ROW_MESSAGE)
        return form

    def is_valid(self, form: BaseForm) -> bool:
        """Validate the form, through the hook of the same name if the view is one of Wagtail's."""
        hook = getattr(super(), "is_valid", None)
        return hook(form) if hook else form.is_valid()

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        if isinstance(context.get("form"), BaseForm):
            track_edits(context["form"])
        return super().render_to_response(context, **kwargs)
