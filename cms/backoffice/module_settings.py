"""The « Modules » screen, where administrators choose the parts of the product that the network uses."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from django import forms
from django.db import transaction
from django.http import HttpResponse
from wagtail.admin import messages

from cms.backoffice import module_effects
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.transitions import ActionView
from cms.core import audit, modules
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.modules import REGISTERS, REQUIREMENTS, Module, ModuleSwitch
from cms.mail.services import cancel

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


@transaction.atomic
def set_enabled_modules(*, enabled: Collection[Module], user: User | None = None) -> None:
    """Switch these modules on and all the others off, and add each change to the audit log.

    A module stays off if the one that it requires is off. The queued e-mails of a module that goes off are
    cancelled.
    """
    previously_disabled = modules.load_disabled_modules()
    disabled = modules.add_dependent_modules(set(Module) - set(enabled))
    for module in Module:
        is_enabled = module not in disabled
        switch, _ = ModuleSwitch.objects.update_or_create(module=module, defaults={"is_enabled": is_enabled})
        if module in disabled ^ previously_disabled:
            changes = {"is_enabled": [not is_enabled, is_enabled]}
            audit.record(switch, "backoffice.edit", changes=changes, user=user)
    for message in module_effects.get_queued_emails(disabled - previously_disabled):
        with suppress(BusinessRuleError):  # It has been sent in the meantime.
            cancel(message=message, user=user)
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


class ModulesView(TopLevelPageMixin, ActionView):
    model = ModuleSwitch
    permission_required = "change"
    form_class = ModulesForm
    template_name = "cms/backoffice/modules.html"
    label = page_title = "Modules"
    button_label = "Enregistrer"
    icon = "cogs"
    success_message = "Les modules sont enregistrés."
    index_url_name = "modules"
    edits_record = True

    def form_valid(self, form: forms.Form) -> HttpResponse:
        """Ask for a confirmation first if something in progress would stop."""
        unticked = [module for module in Module if not form.cleaned_data[module]]
        going_off = modules.add_dependent_modules(unticked) - modules.get_disabled_modules()
        self.consequences = module_effects.describe_ongoing_work(going_off)
        if "confirmed" in self.request.POST or not self.consequences:
            return super().form_valid(form)
        names = format_list([f"« {module.label} »" for module in Module if module in going_off])
        self.label = f"Désactiver {names}"
        self.button_label = "Désactiver"
        self.is_destructive = True
        return self.render_to_response(self.get_context_data(form=form))

    def perform(self, data: dict[str, Any]) -> None:
        set_enabled_modules(enabled=[module for module in Module if data[module]], user=self.request.user)
        for module, required in REQUIREMENTS.items():
            if data[module] and not data[required]:
                messages.warning(
                    self.request, f"Sans « {required.label} », le module « {module.label} » est désactivé."
                )
