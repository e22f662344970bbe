"""The region and authority fields of the « Identité du réseau » settings page.

NetworkSettings is in cms.site.pages, which cannot import TerritorySettings. This module therefore sets the
edit_handler that Wagtail uses for that page.
"""

from django.forms import fields_for_model
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, MultiFieldPanel, ObjectList

from association.organisations.models import TerritorySettings
from cms.backoffice.changes import diff_values, get_editable_values, get_stored_values
from cms.core import audit
from cms.site.pages.models import NetworkSettings

TERRITORY_FIELDS = fields_for_model(TerritorySettings, ["region", "authority"])


class NetworkIdentityForm(WagtailAdminModelForm):
    region, authority = TERRITORY_FIELDS.values()

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        territory = TerritorySettings.objects.first() or TerritorySettings()
        self.initial |= {name: getattr(territory, f"{name}_id") for name in TERRITORY_FIELDS}

    def save(self, commit=True):
        territory = TerritorySettings.load()
        before = get_stored_values(TerritorySettings, territory.pk)
        for name in TERRITORY_FIELDS:
            setattr(territory, name, self.cleaned_data[name])
        if changes := diff_values(territory, before, get_editable_values(territory)):
            territory.save()
            audit.record(territory, "backoffice.edit", changes=changes, user=self.for_user)
        return super().save(commit)


IDENTITY_PANEL, *OTHER_PANELS = NetworkSettings.panels
TERRITORY_PANEL = MultiFieldPanel([FieldPanel(name) for name in TERRITORY_FIELDS], heading="Territoire")
NetworkSettings.edit_handler = ObjectList(
    [IDENTITY_PANEL, TERRITORY_PANEL, *OTHER_PANELS], base_form_class=NetworkIdentityForm
)
