"""Tests of the dues that depend on a number field of the organisation."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from association.custom_fields.models import CustomField
from association.custom_fields.services import delete_field
from association.membership.dues.backoffice.call_forms import RatesForm
from association.membership.dues.services import dues, years
from association.membership.models import Due, DuesRate
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.association.membership.dues_factories import AG, YEAR
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("100 à 400 : 5", "illisible"),
        ("1.000 : 5", "illisible"),
        ("9 : 1\n9 : 2", "différent"),
        ("9 : 1", "à la fois"),
    ],
)
def test_rate_refuses_doubtful_brackets(text, reason):
    with pytest.raises(ValidationError, match=reason):
        DuesRate(brackets=text).clean()


@shared_fixture
def rate():
    set_finance_settings()
    field = CustomField.objects.create(label="Lits", kind="number")
    return DuesRate.objects.create(
        college=factories.CollegeFactory(),
        year=YEAR,
        amount=300,
        bracket_field=field,
        brackets="400 : 900",
        decision=AG,
    )


def add_member(rate, beds, **fields):
    values = {rate.bracket_field.key: beds} if beds else {}
    return factories.create_member(
        organisation=factories.OrganisationFactory(custom_values=values, **fields), college=rate.college
    )


def test_call_states_the_number_of_the_last_preparation_and_skips_unknown_numbers(rate):
    small, growing, unknown = (add_member(rate, beds) for beds in ("0", "399", ""))
    assert list(dues.prepare_dues(year=YEAR).without_number) == [unknown]
    growing.organisation.custom_values[rate.bracket_field.key] = "400"
    growing.organisation.save()
    dues.prepare_dues(year=YEAR)
    years.call_all(year=YEAR)
    assert dict(Due.objects.values_list("membership", "amount")) == {small.pk: 300, growing.pk: 900}
    assert "Lits : 400 (tranche : 400 et plus)" in growing.dues.get().invoice.lines.get().description


def test_preview_names_the_member_whose_number_is_unknown(rate, admin_client):
    add_member(rate, "80")
    url = add_member(rate, "", display_name="Clinique muette").organisation.get_backoffice_url()
    link = f'<a href="{url}">« Clinique muette »</a>'
    dues.prepare_dues(year=YEAR)
    page = get_html(admin_client.get(reverse("due:call_all", args=[YEAR])))
    assert f"ni d’appel, faute de « Lits » : {link}" in page


def test_grid_offers_the_brackets_of_the_year_before_and_checks_them(rate):
    options = {"year": YEAR + 1, "user": factories.UserFactory()}
    data = RatesForm(**options).initial | {"decision": AG}
    form = RatesForm(data, **options)
    assert form.is_valid()
    [copy] = form.cleaned_data["rates"]
    assert (copy.year, copy.describe_amounts()) == (YEAR + 1, rate.describe_amounts())
    name = f"brackets_{rate.college_id}"
    assert "illisible" in RatesForm(data | {name: "beaucoup"}, **options).errors[name][0]


def test_field_of_a_rate_cannot_be_deleted(rate):
    with pytest.raises(BusinessRuleError, match="le tarif de cotisation"):
        delete_field(field=rate.bracket_field, user=None)
