"""Role permissions for editing the synonyms, pinning results and reading the searches that found nothing."""

from cms.backoffice.roles import Role, grant

for role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF, Role.NETWORK_ADMINISTRATOR):
    grant(role, "search.change_searchsettings")
