"""« Compter par ». `read_count()` checks that each figure opens as many names, and returns those names."""

from datetime import date, timedelta

import pytest
from dateutil.relativedelta import relativedelta
from django.db import connection
from django.test.utils import CaptureQueriesContext

from association.custom_fields.models import CustomField
from association.involvements.asking import NOW, Asking, Period
from association.organisations.models import Organisation, OrganisationType
from association.people.models import Person, Profession
from association.questions import counts
from association.questions.answers import Answerer
from association.questions.earlier import move_back
from association.questions.lists import build_list_url
from association.questions.question import MAX_CONDITIONS, Condition, Group
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.membership.rows import create_membership
from tests.association.questions.helpers import open_url

pytestmark = pytest.mark.django_db

IN_GROUP = Condition("group", period=NOW)


def years_ago(years):
    return today() - relativedelta(years=years)


def create_worker(name, *workplaces, since=None, **fields):
    person = factories.PersonFactory(last_name=name, **fields)
    for rank, workplace in enumerate(workplaces):
        factories.create_affiliation(person, workplace, start_on=since or years_ago(3), main=not rank)
    return person


def read_count(user, list_name, code, *parts, **parameters):
    """Return the table, and the names of each cell by row. Those of an unknown figure are None."""
    table = open_url(build_list_url(list_name, *parts, count=code, **parameters), user).count_table
    return table, {
        row.label: [read_names(cell, user) for cell in row.figures] for row in table.rows_with_total
    }


def read_names(figure, user):
    if figure.number is None:
        return None
    view = open_url(figure.url, user)
    names = sorted(getattr(record, "last_name", str(record)) for record in view.get_queryset())
    assert (len(names), view.filter_errors, view.count_code) == (figure.number, [], "")
    return " ".join(names)


@pytest.fixture
def network():
    """Four people. Aubry left the group half a year ago, and Denis is new."""
    toulouse = create_membership(since=years_ago(3), display_name="Toulouse", department_id="31").organisation
    albi = factories.OrganisationFactory(
        display_name="Albi",
        department_id="81",
        kind="site",
        parent=toulouse,
        type=OrganisationType.objects.first(),
    )
    group = factories.create_working_group(since=years_ago(3))
    half_a_year_ago = today() - timedelta(days=180)
    aubry = create_worker("Aubry", toulouse, gender="f")
    aubry.professions.set(Profession.objects.all()[:2])
    factories.create_group_role(group, aubry, start_on=years_ago(2), end_on=half_a_year_ago)
    factories.create_group_role(group, create_worker("Blanc", toulouse, albi), start_on=years_ago(2))
    factories.create_group_role(group, create_worker("Caron", factories.OrganisationFactory(department=None)))
    factories.create_group_role(group, create_worker("Denis", albi, since=today()), start_on=today())
    Person.objects.get(last_name="Caron").group_roles.update(start_on=years_ago(2))


@pytest.mark.both_databases
def test_count_gives_the_names_of_each_value_today_and_a_year_earlier(network, admin_user):
    table, names = read_count(admin_user, "person", "department", IN_GROUP)

    assert list(names.values()) == [
        ["Blanc Denis", "Blanc"],
        ["Blanc", "Aubry Blanc"],
        ["Caron", "Caron"],
        ["Blanc Caron Denis", "Aubry Blanc Caron"],
    ]
    assert list(names)[2:] == ["Non renseigné", "Total"]
    assert table.notes[0].startswith("1 personne compte dans plusieurs lignes.")


@pytest.mark.both_databases
@pytest.mark.slow
@pytest.mark.parametrize("model", [Person, Organisation])
def test_each_figure_of_each_dimension_opens_its_names(network, admin_user, model):
    name = model._meta.model_name
    tags = [
        CustomField.objects.create(label=label, kind="tag", target=model._meta.label_lower)
        for label in ("Relais", "Pilote")
    ]
    flag = CustomField.objects.create(label="Bénévole", kind="yes_no", target=model._meta.label_lower)
    first, second, *_ = model.objects.order_by("pk")
    model.objects.filter(pk=first.pk).update(custom_values={tag.key: "yes" for tag in tags})
    model.objects.filter(pk=second.pk).update(custom_values={flag.key: flag.options[0][0]})
    dimensions = counts.get_dimensions(Answerer(Asking(model, admin_user)))

    assert {"year", "department", "college", "tag", flag.key} <= dimensions.keys()
    for code in dimensions:
        table, names = read_count(admin_user, name, code)
        if table.total:
            *rows, total = (set(cells[0].split()) for cells in names.values())
            assert set().union(*rows) == total, code


def test_count_keeps_the_search_the_day_and_the_alternatives(network, admin_user):
    either = Group([IN_GROUP, Condition("gender")], is_any=True)

    _, names = read_count(admin_user, "person", "gender", either, q="aubry", on=years_ago(1))

    assert list(names.values()) == [["Aubry", "Aubry"], ["Aubry", "Aubry"]]


def test_value_without_a_label_is_not_said_to_be_missing(network, admin_user):
    Person.objects.filter(last_name="Blanc").update(gender="?")

    _, names = read_count(admin_user, "person", "gender")

    assert names["Autre ou non renseigné"] == ["Blanc Caron Denis", "Blanc Caron"]


def test_notes_name_the_fields_that_keep_todays_value(network, admin_user):
    table, _ = read_count(admin_user, "person", "profession", IN_GROUP, Condition("department"))

    assert "Profession" in table.notes[-1]
    assert "Département" not in table.notes[-1]


def test_count_by_year_reads_now_at_its_end_and_other_periods_over_the_year(admin_user):
    group = factories.create_working_group(since=date(2018, 1, 1))
    person = create_worker("Aubry", factories.OrganisationFactory(), since=date(2019, 1, 1))
    factories.create_group_role(group, person, start_on=date(2019, 6, 1), end_on=date(2020, 6, 1))

    def read(period):
        _, names = read_count(
            admin_user, "person", "year", Condition("group", period=period), on="2022-03-01"
        )
        assert list(names)[:4] == ["2018", "2019", "2020", "2021"]
        return [cells[0] for cells in names.values()]

    assert read(NOW) == [None, "Aubry", "", "", ""]  # No record is known in 2018.
    assert read(Period(months=3)) == read(Period()) == [None, "Aubry", "Aubry", "", ""]


def test_moving_back_changes_periods_bounds_and_links(admin_user):
    def build(year):
        days = Period(first_day=date(year, 1, 1), last_day=date(year, 6, 30))
        joined = Condition("membership", {"joined": [f"{year}-01-01", ""]}, NOW)
        due = Condition("due", {"year": [str(year), str(year)]})
        return Group([Condition("post", period=days, linked=Group([joined, due], is_any=True))])

    assert move_back(build(2025), Answerer(Asking(Person, admin_user)), 2) == build(2023)


@pytest.mark.parametrize(
    ("list_name", "parts", "reason"),
    [
        ("organisation", [], counts.NO_HISTORY),
        (
            "person",
            [Condition("registration", period=NOW, is_negated=True)],
            "n’est connu que pour aujourd’hui",
        ),
    ],
)
def test_past_that_is_not_known_is_not_counted(network, admin_user, list_name, parts, reason):
    by_field, names = read_count(admin_user, list_name, "department", *parts)
    by_year, years = read_count(admin_user, list_name, "year", *parts)

    assert {cells[1] for cells in names.values()} == {None}
    assert [cells[0] for cells in years.values()] == [None, None, None, None, names["Total"][0]]
    assert reason in by_field.notes[-1]
    assert reason in by_year.notes[-1]


@pytest.mark.parametrize(
    ("code", "parts", "reason"),
    [
        ("custom_999", [], "supprimé"),
        ("name", [], "pas de valeurs"),
        ("invoice", [], "Vos rôles"),
        ("gender", [Condition("account")] * MAX_CONDITIONS, "retirez-en"),
        ("gender", [Condition("invoice")], ""),
    ],
)
def test_count_is_refused(create_staff_user, code, parts, reason):
    view = open_url(build_list_url("person", *parts, count=code), create_staff_user(Role.NEWSLETTER_MANAGER))

    assert view.count_table is None
    assert reason in view.count_error


def test_queries_do_not_grow_with_the_values(network, admin_user):
    def count_queries():
        view = open_url(build_list_url("person", IN_GROUP, count="department"), admin_user)
        with CaptureQueriesContext(connection) as queries:
            assert view.count_table
        return len(queries)

    count_queries()
    few = count_queries()
    aubry = Person.objects.get(last_name="Aubry")
    for department in ("09", "11", "12"):
        workplace = factories.OrganisationFactory(department_id=department)
        factories.create_affiliation(aubry, workplace, start_on=years_ago(2), main=False)

    assert count_queries() == few


def test_screen_shows_the_count_even_if_nobody_matches_today(network, client, admin_user):
    client.force_login(admin_user)

    response = client.get(build_list_url("person", IN_GROUP, Condition("gender"), count="gender"))

    assert "Un an plus tôt" in response.text
    assert "listing bo-list" not in response.text
