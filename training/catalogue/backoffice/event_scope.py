"""Base viewset and form views that show only events to those who do not manage training."""

from django.forms import BaseForm
from wagtail.permissions import policy_registry

from association.people.models import User
from cms.backoffice.views.editing import RecordCreateView, RecordEditView
from cms.backoffice.viewsets import RecordViewSet
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course


def restrict_form_to_events(form: BaseForm, user: User) -> None:
    """Keep a user who manages only events from creating a training course, or attaching a record to one."""
    if not policy_registry.get_by_type(Course).is_limited_to_events(user, "change"):
        return
    if "course" in form.fields:
        form.fields["course"].queryset = Course.objects.filter(kind=Course.Kind.EVENT)
    if "kind" in form.fields:
        form.initial["kind"], form.fields["kind"].disabled = Course.Kind.EVENT, True


class EventScopeFormMixin:
    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        restrict_form_to_events(form, self.request.user)
        return form


class EventScopeCreateView(EventScopeFormMixin, RecordCreateView):
    pass


class EventScopeEditView(EventScopeFormMixin, RecordEditView):
    def get_queryset(self):
        return filter_allowed(super().get_queryset(), self.request.user)


class EventScopeViewSet(RecordViewSet):
    add_view_class = EventScopeCreateView
    edit_view_class = EventScopeEditView

    def get_queryset(self, request):
        """A user may read every course through one role, and change only events through another."""
        action = "view" if request.method == "GET" else "change"
        return filter_allowed(super().get_queryset(request), request.user, action)
