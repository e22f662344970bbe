"""Which role may do what with the directories."""

from cms.backoffice.roles import Role, grant

KEPT = (
    "tumorboard", "careservice", "associatedsite", "boardcode", "centreattachment", "keeper",
    "declaredactivity", "dccdeployment", "regionalneed", "leafletprint",
)  # fmt: skip

grant(
    Role.DIRECTORY_MANAGER,
    *(f"care.{verb}_{model}" for model in KEPT for verb in ("add", "change", "view")),
    *(f"care.{verb}_validationbatch" for verb in ("add", "view", "manage")),
    "care.delete_leafletprint",
    "care.view_errorreport",
    "care.answer_errorreport",
    "care.add_yearlyreview",
    "care.view_yearlyreview",
    # They choose facilities, coordinators and secretaries, and record a secretary whom nobody knew.
    "organisations.view_organisation",
    "people.view_person",
    "people.add_person",
)
grant(Role.NETWORK_ADMINISTRATOR, "care.change_directorysettings")
