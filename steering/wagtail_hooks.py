"""Where the app joins the back office: « Pilotage », a group of the menu."""

from wagtail import hooks
from wagtail.admin.viewsets.model import ModelViewSetGroup

from steering import cards as cards
from steering.agreements.backoffice import agreements
from steering.disclosures.backoffice import disclosures
from steering.projects.backoffice import calls, projects
from steering.readings.backoffice import rounds
from steering.regularity import yearly_counts as yearly_counts
from steering.regularity.backoffice import routines, watch


class SteeringGroup(ModelViewSetGroup):
    menu_label = "Pilotage"
    menu_name = "steering"
    menu_icon = "tasks"
    menu_order = 269
    items = (agreements, projects, calls, rounds, disclosures, routines, watch)


@hooks.register("register_admin_viewset")
def register_viewsets():
    return SteeringGroup()
