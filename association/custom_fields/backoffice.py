"""The screens that define custom fields and tags."""

from typing import cast

from django import forms
from django.http import QueryDict
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import slugify
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.custom_fields import services, uses
from association.custom_fields.criteria import TAG_CODE
from association.custom_fields.models import CustomField
from association.custom_fields.rules import update_choices
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.transitions import TransitionView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.cleaners import fold_text
from cms.core.errors import get_refusal
from cms.core.french import format_count

PRIVACY_HELP_TEXT = (
    "Une personne lit les champs et les étiquettes de sa fiche dans « Mes données ». "
    "N’y mettez aucune donnée de santé."
)


class CustomFieldForm(WagtailAdminModelForm):
    """The form of a definition. Its records and its kind cannot change, because values depend on them."""

    choices = forms.CharField(
        label="Choix",
        required=False,
        max_length=10_000,
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text="Pour une liste de choix : un par ligne. Corriger une ligne renomme ce choix partout.",
    )
    #: The warnings about removed choices that the user has already read.
    read_warnings = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.initial["choices"] = "\n".join(label for _, label in self.instance.choices)
        is_saved = bool(self.instance.pk)
        self.fields["target"].disabled = is_saved
        self.fields["kind"].disabled = is_saved

    def clean_choices(self):
        lines = (" ".join(line.split()) for line in self.cleaned_data["choices"].splitlines())
        labels = list({fold_text(line): line for line in lines if line}.values())
        is_list = self.cleaned_data.get("kind") == CustomField.Kind.CHOICE
        if is_list and not labels:
            raise forms.ValidationError("Indiquez les choix, un par ligne.")
        if labels and not is_list:
            raise forms.ValidationError("Videz ce champ, ou choisissez le type « Liste de choix ».")
        choices = update_choices(self.instance.choices, labels)
        self.check_removals(
            {code: label for code, label in self.instance.choices if code not in dict(choices)}
        )
        return choices

    def check_removals(self, removed: dict[str, str]) -> None:
        """Refuse to remove choices that are needed, and warn once about the saved views that name them."""
        warnings = []
        for code, label in removed.items():
            if code in self.instance.get_used_values():
                raise forms.ValidationError(
                    f"Des fiches utilisent le choix « {label} » : modifiez-les avant de le retirer. "
                    "Pour le renommer, corrigez sa ligne sans en ajouter ni en retirer."
                )
            choice_uses = uses.get_uses(self.instance, code)
            if refusal := get_refusal(uses.check_not_needed, label, choice_uses):
                raise forms.ValidationError(refusal)
            warnings += uses.describe_broken_lists(label, choice_uses)
        if warnings and self.data.get("read_warnings") != " ".join(warnings):
            data = cast(QueryDict, self.data).copy()
            self.data = data
            data["read_warnings"] = " ".join(warnings)
            raise forms.ValidationError([*warnings, "Enregistrez de nouveau pour confirmer."])


class ConvertFieldView(TransitionView):
    slug = "convertir"
    label = "Convertir en nombre"
    icon = "edit"
    success_message = "champ converti en nombre."
    service = staticmethod(services.convert_to_number)
    service_argument = "field"
    guard = staticmethod(services.check_is_text)

    def get_consequences(self):
        return [
            "Le champ se filtrera par un minimum et un maximum. Il ne pourra plus redevenir un texte.",
            *uses.describe_broken_lists(self.object.label, uses.get_uses(self.object)),
        ]


class DeleteFieldView(TransitionView):
    slug = "supprimer"
    label = "Supprimer"
    icon = "bin"
    is_destructive = True
    success_message = "suppression effectuée."
    service = staticmethod(services.delete_field)
    service_argument = "field"

    def get_consequences(self):
        label = self.object.label
        field_uses = uses.get_uses(self.object)
        if refusal := get_refusal(uses.check_not_needed, label, field_uses):
            return [f"La suppression est impossible. {refusal}"]
        count = self.object.get_records().count()
        erasure = f"Sa valeur est effacée définitivement sur {format_count(count, 'fiche')}."
        return [
            erasure if count else "Aucune fiche n’est concernée.",
            *uses.describe_broken_lists(label, field_uses),
        ]

    def get_detail_url(self, record):
        return super().get_detail_url(record) if record.pk else reverse(self.index_url_name)


def format_choices(field: CustomField) -> str:
    return ", ".join(label for _, label in field.choices)


def render_records_link(field: CustomField) -> str:
    """Return the number of records that have a value, with a link to their list."""
    list_name = field.target.partition(".")[2]
    if field.target == CustomField.Target.CONTACT:
        query = {"tags": field.key} if field.is_tag else {"columns": slugify(field.label)}
        url = reverse(f"{list_name}:index", query=query)
    elif field.is_tag:
        url = build_list_url(list_name, Condition(TAG_CODE, {TAG_CODE: [field.key]}))
    else:
        url = build_list_url(list_name, Condition(field.key), columns=slugify(field.label))
    return format_html('<a href="{}">{}</a>', url, format_count(field.get_records().count(), "fiche"))


class CustomFieldViewSet(RecordViewSet):
    model = CustomField
    icon = "tag"
    add_label = "Ajouter un champ ou une étiquette"
    search_fields = ("label",)
    search_order = None
    ordering = ("target", "pk")
    transitions = [ConvertFieldView, DeleteFieldView]
    edit_handler = ObjectList(
        [
            FieldPanel("label", help_text=PRIVACY_HELP_TEXT),
            FieldRowPanel([FieldPanel("target"), FieldPanel("kind")]),
            FieldPanel("choices"),
        ],
        base_form_class=CustomFieldForm,
    )
    list_display = [
        "label",
        Column("get_target_display", label="Fiches", sort_key="target"),
        Column("get_kind_display", label="Type", sort_key="kind"),
        Column("choices", label="Choix", accessor=format_choices, classname="bo-wide"),
    ]
    export = [
        ("Nom", "label"),
        ("Fiches", "get_target_display"),
        ("Type", "get_kind_display"),
        ("Choix", format_choices),
    ]
    sections = [
        ("Définition", ["target", "kind", ("Choix", format_choices), ("Utilisation", render_records_link)])
    ]
