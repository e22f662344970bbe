"""The permission to import from WordPress, granted to the roles that may publish, and its audit actions."""

from cms.backoffice.roles import Role, grant, grant_while
from cms.core import audit
from cms.site.editorial.models import PublishingRules

audit.register({"wordpress.import": "Import WordPress lancé", "wordpress.undo": "Import WordPress annulé"})
grant(Role.EDITOR_IN_CHIEF, "wordpress.add_wordpressimport")
grant_while(
    PublishingRules.can_publish_without_review, Role.COMMUNICATION_OFFICER, "wordpress.add_wordpressimport"
)
