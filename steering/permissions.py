"""The permissions of each role on the steering models."""

from collections.abc import Sequence

from cms.backoffice.roles import Role, grant


def grant_model_permissions(
    role: Role, *models: str, verbs: Sequence[str] = ("add", "change", "delete", "view")
) -> None:
    grant(role, *(f"steering.{verb}_{model}" for model in models for verb in verbs))


VERBS_WITHOUT_DELETE = ("add", "change", "view")

grant_model_permissions(Role.GOVERNANCE_SECRETARY, "agreement", "project", "call")
grant_model_permissions(Role.GOVERNANCE_SECRETARY, "acknowledgementround", verbs=VERBS_WITHOUT_DELETE)
grant_model_permissions(Role.OBSERVATORY_MANAGER, "project", verbs=VERBS_WITHOUT_DELETE)
for role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF, Role.NEWSLETTER_MANAGER):
    grant_model_permissions(role, "publicationschedule", "watchitem")
grant_model_permissions(Role.OBSERVATORY_MANAGER, "publicationschedule")
