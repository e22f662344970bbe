"""Role permissions for reading the traffic report and entering historical figures."""

from cms.backoffice.roles import Role, grant
from cms.core import audit

REPORT_PERMISSIONS = ("traffic.view_pagevisits",)
EARLIER_FIGURE_PERMISSIONS = (
    "traffic.view_historicalfigure",
    "traffic.add_historicalfigure",
    "traffic.change_historicalfigure",
    "traffic.delete_historicalfigure",
)

audit.register_app("traffic")
for role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF, Role.NETWORK_ADMINISTRATOR):
    grant(role, *REPORT_PERMISSIONS, *EARLIER_FIGURE_PERMISSIONS)
