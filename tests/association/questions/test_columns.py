"""The columns that involvements give to the lists."""

from datetime import timedelta
from decimal import Decimal

import pytest

from association.finance.customer_accounts import Account
from association.involvements.asking import Asking
from association.involvements.columns import Names
from association.involvements.registry import get_all_involvements
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.answers import Answerer
from association.questions.columns import Cells, iter_cells
from association.questions.lists import build_list_url
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.finance.rows import ago, create_invoice, create_payment
from tests.association.governance import row_factories as governance
from tests.association.groups import factories as groups
from tests.association.questions.helpers import open_url

pytestmark = pytest.mark.django_db


def get_cells(model, user, on=None):
    return {cells.heading: cells for cells in iter_cells(Answerer(Asking(model, user, on or today())))}


@pytest.fixture
def hospital():
    """A legal entity whose director also works at its site, where a nurse left a group ten days ago."""
    entity = factories.OrganisationFactory()
    site = factories.OrganisationFactory(kind="site", parent=entity)
    director = factories.create_person(last_name="Aubry")
    nurse = factories.create_person(last_name="Blanc")
    for person, workplace in ((director, entity), (director, site), (nurse, site)):
        factories.create_affiliation(person, workplace, start_on=ago(100), main=False)
    lungs, skin = (
        factories.create_working_group(name=name, since=ago(100)) for name in ("Poumon", "Épiderme")
    )
    factories.create_group_role(lungs, director, organisation=entity, start_on=ago(100))
    factories.create_group_role(skin, nurse, organisation=site, start_on=ago(100), end_on=ago(10))
    groups.create_invitee(groups.create_meeting(lungs, ago(50)), director, "on_site", organisation=entity)
    groups.create_invitee(groups.create_meeting(skin, ago(15)), nurse, "on_site", organisation=site)
    governance.create_mandate(director, organisation=entity)
    return entity


@pytest.mark.both_databases
def test_legal_entity_sums_up_its_rows_and_those_of_its_sites_on_the_day_asked(hospital, admin_user):
    def read(record, on=None):
        cells = get_cells(Organisation, admin_user, on)
        for column in cells.values():
            column.keys = [record.pk]
        return [
            cells[name](record) for name in ("Groupes", "Personnes en poste", "Dernière réunion de groupe")
        ]

    assert read(hospital) == ["Poumon", 2, ago(15)]
    assert read(hospital, ago(20)) == ["Épiderme, Poumon", 2, ago(50)]
    assert read(hospital.sites.get()) == ["", 2, ago(15)]


@pytest.mark.both_databases
@pytest.mark.parametrize("model", [Person, Organisation])
def test_each_column_makes_one_query(hospital, admin_user, django_assert_num_queries, model):
    records = list(model.objects.all())
    for cells in get_cells(model, admin_user).values():
        cells(records[0])  # This fills the caches of permissions and content types.

    for cells in get_cells(model, admin_user).values():
        with django_assert_num_queries(1):
            list(map(cells, records))


@pytest.mark.both_databases
def test_amount_owed_is_that_of_the_account(hospital, admin_user):
    person = Person.objects.first()
    create_payment(create_invoice(100, person=person), amount=Decimal("40.10"), person=person)
    create_invoice(100, person=person)
    create_invoice(500, person=person, organisation=hospital)
    ledger = Account.for_finance_staff(admin_user)

    assert (
        get_cells(Person, admin_user)["Reste dû"](person)
        == ledger.for_person(person).owed
        == Decimal("159.90")
    )
    assert get_cells(Person, admin_user, ago(1))["Reste dû"](person) == 200
    assert get_cells(Organisation, admin_user)["Reste dû"](hospital) == ledger.for_organisation(hospital).owed


def test_column_without_a_past_says_that_it_is_todays(admin_user):
    registrations = next(kind for kind in get_all_involvements() if kind.code == "registration")
    answerer = Answerer(Asking(Person, admin_user, today() - timedelta(days=1)))

    cells = Cells(Names("Inscriptions", "session__course__title"), registrations, answerer)

    assert (cells.name, cells.heading) == ("inscriptions", "Inscriptions (aujourd’hui)")


def test_role_has_only_the_columns_of_its_conditions(create_staff_user):
    headings = get_cells(Person, create_staff_user(Role.NEWSLETTER_MANAGER))

    assert "Sièges" in headings
    assert "Reste dû" not in headings


@pytest.mark.parametrize("parameters", [{}, {"export": "csv", "shown": 1}])
def test_hidden_columns_are_not_read(hospital, admin_user, parameters):
    view = open_url(build_list_url("person", columns="groupes", **parameters), admin_user)

    if parameters:
        text = view.as_spreadsheet(view.get_queryset(), "csv").getvalue().decode()
    else:
        text = view.get_table(view.get_queryset()).render_rows()

    assert "Poumon" in text
    assert [cells.name for cells in view.cells if "values" in vars(cells)] == ["groupes"]


def test_export_of_all_the_columns_has_them(hospital, admin_user):
    view = open_url(build_list_url("person", export="csv"), admin_user)

    headings, director, _ = view.as_spreadsheet(view.get_queryset(), "csv").getvalue().decode().splitlines()

    assert dict(zip(headings.split(";"), director.split(";"), strict=True))["Groupes"] == "Poumon"
