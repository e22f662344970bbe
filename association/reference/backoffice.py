"""The base viewset of reference data, whose values are retired instead of being deleted."""

from typing import Any

from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column

from cms.backoffice.fields import LastDayPanel
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import is_exclusive_end
from cms.core.slugs import make_unique_slug


class ReferenceEntryForm(WagtailAdminModelForm):
    """The form of a coded value. Without an official code, the value gets one from its label."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "code" in self.fields:
            self.fields["code"].required = False
            self.fields["code"].help_text = "Seulement si cette valeur a un code officiel."

    def clean_code(self) -> str:
        code = self.cleaned_data["code"] or self.instance.code
        return code or make_unique_slug(type(self.instance), self.cleaned_data.get("label", ""), "code")


class VocabularyViewSet(RecordViewSet):
    """The back-office views of one list of coded values.

    Attributes:
        own_fields: The fields that the model adds to those of ReferenceEntry.
    """

    icon = "list-ul"
    own_fields = ()
    search_fields = ("label", "code")
    add_label = "Ajouter une valeur"
    ordering = ("order", "label", "pk")

    @property
    def edit_handler(self) -> ObjectList:
        return ObjectList(self.panels, base_form_class=ReferenceEntryForm)

    @property
    def panels(self):
        return [
            FieldPanel("label"),
            FieldRowPanel([FieldPanel("code"), FieldPanel("order")]),
            *(
                (LastDayPanel if is_exclusive_end(self.model, name) else FieldPanel)(name)
                for name in self.own_fields
            ),
            FieldPanel("in_use"),
            FieldPanel("source"),
        ]

    @property
    def list_display(self):
        return [
            "label",
            Column("code", label="Code", sort_key="code"),
            *(self.get_own_field_column(name) for name in self.own_fields),
            BooleanColumn("in_use", label="Actif", sort_key="in_use"),
        ]

    def get_own_field_column(self, name: str) -> Column:
        return Column(self.get_display_attribute(name), label=self.get_field_heading(name), sort_key=name)

    def get_display_attribute(self, name: str) -> str:
        """Return the attribute that displays a field: `get_<name>_display` if it has choices, or its name."""
        if is_exclusive_end(self.model, name):
            return "last_day"
        return f"get_{name}_display" if hasattr(self.model, f"get_{name}_display") else name

    def get_field_heading(self, name: str) -> str:
        return str(self.model._meta.get_field(name).verbose_name).capitalize()

    @property
    def export(self):
        return [
            ("Code", "code"),
            ("Libellé", "label"),
            *((self.get_field_heading(name), self.get_display_attribute(name)) for name in self.own_fields),
            ("Ordre", "order"),
            ("Actif", "in_use"),
            ("Source", "source"),
        ]

    @property
    def sections(self):
        own_rows = [
            ("Jusqu’au", "last_day") if is_exclusive_end(self.model, name) else name
            for name in self.own_fields
        ]
        return [("Valeur", ["label", "code", "order", *own_rows, "in_use", "source"])]
