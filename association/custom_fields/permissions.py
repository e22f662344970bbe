"""Role permissions for defining custom fields. Their values follow the permissions of each record."""

from cms.backoffice.roles import Role, grant

grant(
    Role.MEMBERSHIP_ADMINISTRATOR,
    *(f"custom_fields.{verb}_customfield" for verb in ("add", "change", "view")),
)
