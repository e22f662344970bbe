"""The « Modules » screen, where administrators choose the parts of the product that the network uses."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, Any

from django import forms
from django.db import transaction
from django.urls import reverse
from wagtail.admin import messages

from cms.backoffice.transitions import ActionView
from cms.core import audit, modules
from cms.core.modules import REGISTERS, REQUIREMENTS, Module, ModuleSwitch

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


@transaction.atomic
def set_enabled_modules(*, enabled: Collection[Module], user: AbstractUser | None = None) -> None:
    """Switch these modules on and all the others off, and add each change to the audit log.

    A module stays off if the one that it requires is off.
    """
    previously_disabled = modules.load_disabled_modules()
    disabled = modules.add_dependent_modules(set(Module) - set(enabled))
    for module in Module:
        is_enabled = module not in disabled
        switch, _ = ModuleSwitch.objects.update_or_create(module=module, defaults={"is_enabled": is_enabled})
        if module in disabled ^ previously_disabled:
            changes = {"is_enabled": [not is_enabled, is_enabled]}
            audit.record(switch, "backoffice.edit", changes=changes, user=user)
    if disabled != previously_disabled:
        transaction.on_commit(lambda: modules.modules_changed.send(ModuleSwitch))


class ModulesForm(forms.Form):
    """A form with one checkbox for each module."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for module in Module:
            requirement = f" Nécessite « {REQUIREMENTS[module].label} »." if module in REQUIREMENTS else ""
            self.fields[module.value] = forms.BooleanField(
                label=module.label,
                help_text=modules.DESCRIPTIONS[module] + requirement,
                required=False,
                initial=modules.is_enabled(module),
            )

    def get_fieldsets(self) -> list[tuple[str, list[forms.BoundField]]]:
        """Return (legend, checkboxes) for the main modules, then for the registers."""
        return [
            ("Activités du réseau", [field for field in self if field.name not in REGISTERS]),
            ("Registres complémentaires", [field for field in self if field.name in REGISTERS]),
        ]


class ModulesView(ActionView):
    model = ModuleSwitch
    permission_required = "change"
    form_class = ModulesForm
    template_name = "backoffice/modules.html"
    label = "Modules"
    button_label = "Enregistrer"
    icon = "cogs"
    success_message = "Les modules sont enregistrés."
    index_url_name = "modules"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": reverse("modules"), "label": self.label}]

    def perform(self, data: dict[str, Any]) -> None:
        set_enabled_modules(enabled=[module for module in Module if data[module]], user=self.request.user)
        for module, required in REQUIREMENTS.items():
            if data[module] and not data[required]:
                messages.warning(
                    self.request, f"Sans « {required.label} », le module « {module.label} » est désactivé."
                )
