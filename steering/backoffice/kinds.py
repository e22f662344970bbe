"""Forms and views for models with several kinds: the kind is chosen first and determines the fields."""

from django.contrib.auth import get_user_model
from django.db.models import Q
from django.template.response import TemplateResponse
from wagtail.admin.forms import WagtailAdminModelForm

from cms.backoffice.views.editing import RecordCreateView


class OwnedRecordForm(WagtailAdminModelForm):
    """A form whose `owner` choices are the users allowed to view the record. It defaults to the creator."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if "owner" in self.fields:
            view_codename = f"view_{self.instance._meta.model_name}"
            can_view = Q(groups__permissions__codename=view_codename, is_active=True) | Q(is_superuser=True)
            accounts = get_user_model().objects.filter(can_view | Q(pk=self.instance.owner_id))
            self.fields["owner"].queryset = accounts.distinct()
            if not self.instance.pk and self.for_user:
                self.initial["owner"] = self.for_user.pk


class KindDependentForm(OwnedRecordForm):
    """A form that removes, requires and relabels fields according to the kind of its instance."""

    #: Each of these is keyed by field name.
    KINDS_SHOWING_FIELD = {}
    KINDS_REQUIRING_FIELD = {}
    FIELD_LABELS_BY_KIND = {}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        kind = self.instance.kind
        for name in list(self.fields):
            field = self.fields[name]
            field.required = field.required or kind in self.KINDS_REQUIRING_FIELD.get(name, ())
            field.label = self.FIELD_LABELS_BY_KIND.get(name, {}).get(kind, field.label)
            if kind not in self.KINDS_SHOWING_FIELD.get(name, (kind,)):
                del self.fields[name]


class KindCreateView(RecordCreateView):
    """A create view that takes the kind from `?nature=`.

    Without that parameter, it lists the kinds with their descriptions from the model's KIND_DESCRIPTIONS.
    """

    @property
    def kind(self):
        requested = self.request.GET.get("nature")
        return self.model.Kind(requested) if requested in self.model.Kind.values else None

    def get(self, request, *args, **kwargs):
        if self.kind:
            return super().get(request, *args, **kwargs)
        context = {
            "kinds": self.model.KIND_DESCRIPTIONS.items(),
            "page_title": self.page_title,
            "header_title": self.page_title,
            "header_icon": self.header_icon,
            "breadcrumbs_items": self.get_breadcrumbs_items(),
        }
        return TemplateResponse(request, "steering/backoffice/kinds.html", context)

    def post(self, request, *args, **kwargs):
        return (super().post if self.kind else self.get)(request, *args, **kwargs)

    def get_page_title(self):
        return (
            f"Ajouter : {self.kind.label[0].lower()}{self.kind.label[1:]}" if self.kind else self.page_title
        )

    def get_add_url(self):
        return self.request.get_full_path()

    def get_initial_form_instance(self):
        return self.model(kind=self.kind)
