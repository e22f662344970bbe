"""Registration of the two back-office menu groups, « Observatoire » and « Évaluation »."""

from wagtail import hooks
from wagtail.admin.viewsets.model import ModelViewSetGroup

from cms.backoffice.menu import PermissionMenuItem
from observatory import dashboard as dashboard
from observatory.activity.backoffice import ActivityDashboardView, alerts, excluded_periods
from observatory.audits.backoffice import audits
from observatory.indicators.backoffice.views import indicators
from observatory.lessons.backoffice import lessons
from observatory.reports.backoffice.editions import edition_viewset
from observatory.reports.backoffice.reports import report_viewset
from observatory.sentinels.backoffice.cycles import cycle_screens, difficulties
from observatory.sentinels.backoffice.sentinels import sentinel_viewset
from observatory.submissions.backoffice import collection_viewset
from observatory.uploads.backoffice import extracts


class ObservatoryGroup(ModelViewSetGroup):
    menu_label = "Observatoire"
    menu_name = "observatory"
    menu_icon = "crosshairs"
    menu_order = 267
    items = (extracts, alerts, cycle_screens, difficulties, sentinel_viewset, lessons, excluded_periods)

    def get_submenu_items(self):
        options = {
            "permission": "observatory.view_extract",
            "icon_name": ActivityDashboardView.header_icon,
            "order": 0,
        }
        return [
            PermissionMenuItem(
                ActivityDashboardView.page_title, ActivityDashboardView.url_name, name="activity", **options
            ),
            *super().get_submenu_items(),
        ]


class EvaluationGroup(ModelViewSetGroup):
    menu_label = "Évaluation"
    menu_name = "evaluation"
    menu_icon = "table"
    menu_order = 268
    items = (report_viewset, collection_viewset, audits, indicators, edition_viewset)

    def get_submenu_items(self):
        options = {"permission": "observatory.view_indicator", "icon_name": "table", "order": 0}
        return [
            PermissionMenuItem("Tableau de bord", "observatory_dashboard", name="figures", **options),
            *super().get_submenu_items(),
        ]


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [ObservatoryGroup(), EvaluationGroup()]
