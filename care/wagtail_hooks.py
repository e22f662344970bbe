"""The « Annuaires » group of the back-office menu."""

from wagtail import hooks
from wagtail.admin.viewsets.model import ModelViewSetGroup

from care import backoffice as backoffice
from care.boards.backoffice import boards, codes, yearly_reviews
from care.care_services.backoffice import care_services
from care.coverage.backoffice import needs
from care.entries.backoffice.batches import validation_batches
from care.entries.backoffice.contacts import attachments, directory_contacts
from care.entries.backoffice.error_reports import error_reports
from care.facilities.backoffice import associated_sites, dcc_deployments, declared_activities
from care.sharing.backoffice import leaflet_prints
from cms.backoffice.menu import PermissionMenuItem


class CareGroup(ModelViewSetGroup):
    menu_label = "Annuaires"
    menu_name = "care"
    menu_icon = "site"
    menu_order = 265
    items = (
        boards,
        care_services,
        validation_batches,
        error_reports,
        needs,
        leaflet_prints,
        directory_contacts,
        attachments,
        associated_sites,
        declared_activities,
        dcc_deployments,
        yearly_reviews,
        codes,
    )

    def get_submenu_items(self):
        options = {"permission": "care.view_tumorboard", "icon_name": "warning", "order": 3}
        return [
            *super().get_submenu_items(),
            PermissionMenuItem("Ce qui manque aux annuaires", "care_gaps", name="care-lacks", **options),
            PermissionMenuItem("Ce qui manque à la région", "care_coverage", name="region-lacks", **options),
        ]


@hooks.register("register_admin_viewset")
def register_viewsets():
    return CareGroup()
