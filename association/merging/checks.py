"""The system check that a merge knows every table that refers to the merged records."""

from django.core.checks import CheckMessage, Error, Tags, register

from association.merging import registry
from association.merging.services.merging import get_reverse_relations


@register(Tags.models)
def check_merge_rules(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    """Check that each foreign key to a mergeable model has a rule, and each rule a foreign key."""
    errors: list[CheckMessage] = []
    for mergeable in registry.get_mergeables():
        relations = registry.get_relations(mergeable.label)
        unmatched = {relation.code for relation in relations if not relation.content_type_field}
        for reverse_relation in get_reverse_relations(mergeable.model):
            field = reverse_relation.field
            label = field.model._meta.label
            code = f"{label.lower()}.{field.name}"
            if code in unmatched:
                unmatched.remove(code)
                continue
            rule = f'MergeRelation("{label}", "{field.name}")'
            errors.append(
                Error(
                    f"This field has no merge rule, so merging two {mergeable.label} would fail.",
                    hint=f'Add register_relations("{mergeable.label}", {rule}) to merging.py.',
                    obj=field,
                    id="merging.E001",
                )
            )
        for code in sorted(unmatched):
            message = f"This merge rule names no foreign key to {mergeable.label}."
            errors.append(Error(message, hint="Correct it in merging.py.", obj=code, id="merging.E002"))
    return errors
