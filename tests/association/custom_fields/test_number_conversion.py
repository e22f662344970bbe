"""Tests of turning a text field into a number field."""

import pytest

from association.custom_fields.models import CustomField
from association.custom_fields.services import convert_to_number
from cms.core.errors import BusinessRuleError
from tests import factories


def test_text_field_becomes_a_number_once_all_its_values_are_numbers(db):
    field = CustomField.objects.create(label="Lits")
    factories.OrganisationFactory(custom_values={field.key: "1 200,50"})
    vague = factories.OrganisationFactory(custom_values={field.key: "env. 300"})
    with pytest.raises(BusinessRuleError, match=r"env\. 300"):
        convert_to_number(field=field, user=None)
    vague.custom_values[field.key] = "300"
    vague.save()
    convert_to_number(field=field, user=None)
    field.refresh_from_db()
    assert (field.kind, field.get_used_values()) == ("number", ["1200.5", "300"])
