"""The system checks that no table escapes the export and the erasure of a person's data."""

from django.apps import apps
from django.core.checks import CheckMessage, Error, Tags, register
from django.core.exceptions import FieldError
from django.db import models
from wagtail.models import Page

from association.people.models import Person, User
from cms.core.discovery import get_added_apps
from cms.privacy.table_policies import TablePolicy, get_table_policies, is_declared

PERSONAL_FIELD_NAMES = {
    "first_name", "last_name", "author_name", "signatory", "phone", "label", "object_str", "user_agent",
}  # fmt: skip
PERSONAL_FIELD_TYPES = (
    models.TextField,
    models.JSONField,
    models.EmailField,
    models.FileField,
    models.BinaryField,
    models.GenericIPAddressField,
)


@register(Tags.models)
def check_personal_data(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    """Check that each table that could hold personal data is declared, and that its rows can be found."""
    errors: list[CheckMessage] = []
    for model in apps.get_models():
        columns = _get_possible_personal_columns(model)
        if columns and not is_declared(model._meta.label):
            errors.append(
                Error(
                    f"This table may hold personal data ({', '.join(columns)}), which an erasure would miss.",
                    hint="Call declare_table() or declare_no_personal_data() in personal_data.py: see "
                    "docs/customisation.md.",
                    obj=model,
                    id="privacy.E001",
                )
            )
    shipped_labels = {app.label for app in apps.get_app_configs()} - {app.label for app in get_added_apps()}
    for policy in get_table_policies():
        if policy.model.partition(".")[0] in shipped_labels:
            continue
        if mistake := _describe_mistake(policy):
            hint = "Correct its declare_table() in personal_data.py."
            errors.append(Error(mistake, hint=hint, obj=policy.model, id="privacy.E002"))
    return errors


def _get_possible_personal_columns(model: type[models.Model]) -> list[str]:
    """Return the columns that could hold personal data. Page text is declared with wagtailcore.Page."""
    columns = []
    is_page = issubclass(model, Page) and model is not Page
    for field in [*model._meta.local_fields, *model._meta.local_many_to_many]:
        if field.name == "shipped":
            continue  # This column holds the defaults shipped with the software.
        points_at_people = field.related_model in (Person, User)
        is_text = isinstance(field, PERSONAL_FIELD_TYPES) or field.name in PERSONAL_FIELD_NAMES
        if points_at_people or (is_text and not is_page):
            columns.append(field.name)
    return columns


def _describe_mistake(policy: TablePolicy) -> str:
    """Return why a declaration would fail or miss somebody's rows, or an empty string."""
    lookups = [*policy.person, *policy.account, *policy.address, *policy.texts]
    identity_fields = [name for columns in policy.identities or () for name in columns.fields]
    try:
        policy.table.values(*lookups, *identity_fields, *policy.hidden)  # This runs no query.
    except (LookupError, FieldError) as error:
        return str(error)
    if policy.rows or policy.follows:
        return ""
    options = policy.model_class._meta
    for field in [*options.local_fields, *options.local_many_to_many]:
        if field.related_model is Person and field.name not in policy.person:
            return f"The field {field.name} refers to a person, but is not listed in `person`."
    if not lookups:
        return "Nothing says whose rows they are: give `person`, `account`, `address` or `texts`."
    return ""
