"""Role permissions and audit log actions for crises and publishing."""

from cms.backoffice.roles import Role, grant, grant_while
from cms.core import audit
from cms.site.editorial.models import PublishingRules
from cms.site.pages.permissions import PUBLISHING_PERMISSIONS

CRISIS_PERMISSIONS = (
    "editorial.view_crisis",
    "editorial.add_crisis",
    "editorial.change_crisis",
    "editorial.switch_crisis",
)

audit.register(
    {
        "editorial.switch_on": "Crise déclenchée",
        "editorial.update": "Crise : mise à jour",
        "editorial.switch_off": "Crise terminée",
        "editorial.say_who_publishes": "Droits de publication",
    }
)
grant(Role.COMMUNICATION_OFFICER, *CRISIS_PERMISSIONS)
grant(Role.EDITOR_IN_CHIEF, *CRISIS_PERMISSIONS)
grant(Role.NETWORK_ADMINISTRATOR, "editorial.change_publishingrules")
grant_while(PublishingRules.can_publish_without_review, Role.COMMUNICATION_OFFICER, *PUBLISHING_PERMISSIONS)
