"""The kinds of ticket in the form of a course or an event."""

from typing import Any

from django.core.exceptions import ValidationError
from modelcluster.forms import BaseChildFormSet
from wagtail.admin.panels import FieldRowPanel, InlinePanel


class TicketTypeFormSet(BaseChildFormSet):
    def clean(self) -> None:
        """Refuse to delete a ticket that a registration names, and to give two tickets one label."""
        super().clean()
        labels = set()
        for form in self.forms:
            data = getattr(form, "cleaned_data", {})
            if data.get("DELETE"):
                if form.instance.pk and form.instance.registrations.exists():
                    data["DELETE"] = False
                    raise ValidationError(
                        f"Le billet « {form.initial['label']} » a déjà été pris : il ne peut pas être "
                        "supprimé. Pour ne plus le proposer, choisissez « Sur invitation » dans « Pour qui »."
                    )
            elif label := data.get("label"):
                if label.casefold() in labels:
                    raise ValidationError(f"Deux billets s’appellent « {label} » : renommez-en un.")
                labels.add(label.casefold())


class TicketTypesPanel(InlinePanel):
    def get_form_options(self) -> dict[str, Any]:
        options = super().get_form_options()
        options["formsets"][self.relation_name]["formset"] = TicketTypeFormSet
        return options


#: A view that saves this panel then calls `apply_ticket_types()` or `update_session_dates()`.
TICKET_TYPES_PANEL = TicketTypesPanel(
    "ticket_types",
    panels=[FieldRowPanel(["label", "price", "capacity"]), FieldRowPanel(["access", "is_remote"])],
    heading="Billets",
    label="billet",
    help_text="Pour proposer plusieurs tarifs : sur place, à distance, étudiant, intervenant… Un nouveau "
    "prix ne vaut que pour les prochaines inscriptions.",
)
