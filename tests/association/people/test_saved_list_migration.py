"""The migration that turns the filters of the saved lists of people into questions."""

from datetime import date
from importlib import import_module

import pytest
from django.apps import apps

from association.custom_fields.models import CustomField
from association.people.models import Specialty
from association.people.services.public_profiles import set_public_profile
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from tests import factories

pytestmark = pytest.mark.django_db
migration = import_module("association.people.migrations.0011_saved_filters_to_questions")


@pytest.fixture
def convert(create_staff_user):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)

    def convert(parameters):
        """Return the view of a list that had these parameters."""
        SavedList.objects.all().delete()
        SavedList.objects.create(user=user, list_name="person", name="Ancienne", parameters=parameters)
        migration.convert_lists(apps, None)
        return open_list(SavedList.objects.get(), user)

    return convert


def define(kind, **values):
    return CustomField.objects.create(target="people.person", label=kind, kind=kind, **values).key


def test_standard_filters_give_the_same_rows(convert):
    entity = factories.OrganisationFactory()
    site = factories.OrganisationFactory(kind="site", parent=entity, department_id="31")
    specialty = Specialty.objects.get(code="SM36")
    eva = factories.create_person(last_name="Durand", email="e@chu.invalid", user=factories.UserFactory())
    eva.professions.add(specialty.profession)
    eva.specialties.add(specialty)
    factories.create_affiliation(eva, site)
    set_public_profile(person=eva, user=None, published=True, show_specialties=True)
    hugo = factories.create_person(to_confirm="work")
    factories.create_affiliation(hugo, site, end_on=date(2024, 1, 1))

    for parameters, expected in [
        ({"professions": [str(specialty.profession_id)]}, {eva}),
        ({"family": ["oncology"]}, {eva}),
        ({"expert": ["yes"]}, {eva}),
        ({"department": ["31", "34"]}, {eva}),
        ({"department": ["31"], "on": ["31/12/2023"]}, {eva, hugo}),
        ({"department": ["31"], "on": ["31/12/2023"], "account": ["no"]}, {hugo}),
        ({"organisation": [str(entity.pk)]}, {eva}),
        ({"account": ["yes"]}, {eva}),
        ({"account": ["no"], "q": ["durand"]}, set()),
        ({"lacking": ["email"]}, {hugo}),
        ({"lacking": ["affiliation"]}, {hugo}),
        ({"lacking": ["recognition"]}, {hugo}),
        ({"ordering": ["main_function"]}, {eva, hugo}),
    ]:
        assert set(convert(parameters).get_queryset()) == expected, parameters


@pytest.mark.both_databases
def test_custom_filters_give_the_same_rows(convert):
    tag, text, number, day = map(define, ("tag", "text", "number", "date"))
    choice = define("choice", choices=[["N", "Nord"], ["S", "Sud"]])
    first = factories.create_person(
        custom_values={tag: "oui", text: "Comité régional", number: "1200.5", day: "2025-01-31", choice: "N"}
    )
    second = factories.create_person(custom_values={text: "regional, comite", number: "9", choice: "S"})
    empty = factories.create_person()

    for parameters, expected in [
        ({"tags": [tag]}, {first}),
        ({text: ["comit"]}, {first, second}),
        ({text: ["comité"]}, {first}),
        ({text: ["comite regional"]}, set()),
        ({f"{number}_min": ["1\u202f200,5"]}, {first}),
        ({f"{number}_min": ["2"], f"{number}_max": ["10"]}, {second}),
        ({f"{day}_max": ["31/01/2025"]}, {first}),
        ({choice: ["N", "S"]}, {first, second}),
        ({choice: ["(vide)"]}, {empty}),
        ({choice: ["S", "(vide)"]}, {second, empty}),
    ]:
        assert set(convert(parameters).get_queryset()) == expected, parameters


def test_columns_stay_the_same(convert):
    view = convert({"columns": ["adresse-e-mail", "telephone", "has_account"]})

    assert [column.label for column in view.get_shown_columns()[1:]] == [
        "Adresse e-mail",
        "Téléphone",
        "Compte",
    ]


def test_list_that_cannot_be_converted_shows_nobody_and_says_why(convert):
    for parameters, reason in [
        ({"custom_999": ["oui"], "account": ["no"]}, "custom_999"),
        ({"lacking": ["autre"]}, "lacking"),
        ({"organisation": ["999999"]}, "supprimée"),
        ({"tags": ["custom_999"]}, "supprimé"),
    ]:
        with pytest.raises(BusinessRuleError, match=reason):
            convert(parameters)
