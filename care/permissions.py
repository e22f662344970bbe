"""The permissions that each role has on the directories."""

from cms.backoffice.roles import Role, grant

MANAGED_MODELS = (
    "tumorboard", "careservice", "associatedsite", "boardcode", "centreattachment", "directorycontact",
    "declaredactivity", "dccdeployment", "regionalneed", "trial",
)  # fmt: skip

grant(
    Role.DIRECTORY_MANAGER,
    *(f"care.{verb}_{model}" for model in MANAGED_MODELS for verb in ("add", "change", "view")),
    *(f"care.{verb}_validationbatch" for verb in ("add", "view", "manage")),
    "care.view_errorreport",
    "care.answer_errorreport",
    # Directory managers import licences, add the organisation that runs a service, and record closures.
    # They may not edit an organisation, which would open the notes and the letters of members. But
    # change_treatmentlicence also opens the import of the FINESS+ structures, which creates organisations and
    # rewrites their names, addresses and other details from the national register.
    *(f"organisations.{verb}_organisation" for verb in ("add", "close", "view")),
    *(f"organisations.{verb}_canceractivity" for verb in ("add", "change", "view")),
    "organisations.change_treatmentlicence",
    # They choose coordinators and secretaries, and may add a secretary who has no record yet.
    "people.view_person",
    "people.add_person",
)
grant(Role.NETWORK_ADMINISTRATOR, "care.change_directorysettings")
