"""Base viewset and form views that show only events to those who do not manage training."""

from django import forms
from django.db.models import BLANK_CHOICE_DASH, Q

from cms.backoffice.views.editing import RecordCreateView, RecordEditView
from cms.backoffice.viewsets import RecordViewSet
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course, Trainer


def use_trainer_select(formset: forms.BaseInlineFormSet) -> None:
    """Replace the trainer chooser, which shows e-mail addresses, with a list of names in every row."""
    is_offered = Q(in_use=True) | Q(pk__in=[row.trainer_id for row in formset.instance.team.all()])
    trainers = Trainer.objects.filter(is_offered).select_related("person")
    choices = [*BLANK_CHOICE_DASH, *((trainer.pk, str(trainer)) for trainer in trainers)]

    class TeamForm(formset.form):
        def __init__(self, *args, **kwargs):
            super().__init__(*args, **kwargs)
            self.fields["trainer"].queryset = trainers
            self.fields["trainer"].widget = forms.Select(choices=choices)

    formset.form = TeamForm


class EventScopeFormMixin:
    """A mixin that keeps a form from creating a training course, or from attaching a record to one."""

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        user = self.request.user
        if "course" in form.fields:
            form.fields["course"].queryset = filter_allowed(Course.objects.all(), user)
        if self.model is Course and self.permission_policy.is_limited_to_events(user, "change"):
            form.initial["kind"] = Course.Kind.EVENT
            form.fields["kind"].disabled = True
        if "team" in getattr(form, "formsets", ()) and not user.has_perm("catalogue.view_trainer"):
            use_trainer_select(form.formsets["team"])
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
