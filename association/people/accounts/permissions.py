"""The permissions for managing staff."""

from cms.backoffice.roles import Role, grant

grant(Role.NETWORK_ADMINISTRATOR, "people.view_roleassignment", "people.manage_roleassignment")
