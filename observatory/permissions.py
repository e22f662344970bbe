"""Role permissions for the observatory."""

from cms.backoffice.roles import Role, grant

ACTIONS_BY_MODEL = {
    "extract": "add view",
    "alert": "change view",
    "sentinel": "add change view",
    "cycle": "add change view",
    "difficulty": "change view",
    "lesson": "add change delete view",
    "indicator": "add change view",
    "collection": "add change view",
    "practiceaudit": "add change view",
    "report": "add change view",
    "edition": "add change view",
    "observatorysettings": "change",
}

grant(
    Role.OBSERVATORY_MANAGER,
    *(f"observatory.{verb}_{model}" for model, verbs in ACTIONS_BY_MODEL.items() for verb in verbs.split()),
    # The manager picks organisations and people, and may create the record of a new correspondent.
    "organisations.view_organisation",
    "people.view_person",
    "people.add_person",
    # The pictures of the report's chapters come from the library.
    *(f"wagtailimages.{verb}_image" for verb in ("add", "change", "choose")),
)
