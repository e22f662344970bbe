"""Role permissions for editing the synonyms and reading the searches that found nothing."""

from cms.backoffice.roles import Role, grant
from cms.core import audit

audit.register_app("search")
for role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF, Role.NETWORK_ADMINISTRATOR):
    grant(role, "search.change_searchsettings")
