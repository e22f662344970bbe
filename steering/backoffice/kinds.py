"""Records of several kinds: the kind is chosen first, and the form asks only what that kind has."""

from django.contrib.auth import get_user_model
from django.db.models import Q
from django.template.response import TemplateResponse
from wagtail.admin.forms import WagtailAdminModelForm

from cms.backoffice.views.editing import RecordCreateView


class OwnedForm(WagtailAdminModelForm):
    """Whoever follows a record may open it; it is whoever types it, unless they say otherwise."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if "owner" in self.fields:
            reading = f"view_{self.instance._meta.model_name}"
            readers = Q(groups__permissions__codename=reading, is_active=True) | Q(is_superuser=True)
            accounts = get_user_model().objects.filter(readers | Q(pk=self.instance.owner_id))
            self.fields["owner"].queryset = accounts.distinct()
            if not self.instance.pk and self.for_user:
                self.initial["owner"] = self.for_user.pk


class KindForm(OwnedForm):
    #: Field → the kinds that have it; the kinds that cannot do without it; its label for some kinds.
    ONLY, NEEDED, LABELS = {}, {}, {}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        kind = self.instance.kind
        for name in list(self.fields):
            field = self.fields[name]
            field.required = field.required or kind in self.NEEDED.get(name, ())
            field.label = self.LABELS.get(name, {}).get(kind, field.label)
            if kind not in self.ONLY.get(name, (kind,)):
                del self.fields[name]


class KindCreateView(RecordCreateView):
    """?nature=…; without it, the kinds to choose from, each with what the model's ABOUT says of it."""

    @property
    def kind(self):
        asked = self.request.GET.get("nature")
        return self.model.Kind(asked) if asked in self.model.Kind.values else None

    def get(self, request, *args, **kwargs):
        if self.kind:
            return super().get(request, *args, **kwargs)
        context = {
            "kinds": self.model.ABOUT.items(),
            "page_title": self.page_title,
            "header_title": self.page_title,
            "header_icon": self.header_icon,
            "breadcrumbs_items": self.get_breadcrumbs_items(),
        }
        return TemplateResponse(request, "backoffice/steering/kinds.html", context)

    def post(self, request, *args, **kwargs):
        return (super().post if self.kind else self.get)(request, *args, **kwargs)

    def get_page_title(self):
        return (
            f"Ajouter\u00a0: {self.kind.label[0].lower()}{self.kind.label[1:]}"
            if self.kind
            else self.page_title
        )

    def get_add_url(self):
        return self.request.get_full_path()

    def get_initial_form_instance(self):
        return self.model(kind=self.kind)
