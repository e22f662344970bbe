"""Role permissions for the trash and for the technical administration of the site."""

from cms.backoffice.roles import Role, grant

# Every role can open the trash. Its list is filtered by what the user can add or delete.
for role in Role:
    grant(role, "backoffice.view_deletedrecord")
grant(Role.EDITOR_IN_CHIEF, "backoffice.delete_deletedrecord")
grant(
    Role.NETWORK_ADMINISTRATOR,
    "core.change_moduleswitch",
    "security.view_securityevent",
    "jobs.view_periodicjob",
    "outbox.view_message",
    "outbox.resolve_message",
)
