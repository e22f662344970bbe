"""Tests of the group lifecycle and of its back-office list and detail page."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from association.groups.models import GroupRole, StatusPeriod, WorkingGroup
from association.groups.services import groups
from association.groups.services.default_groups import create_default_groups
from association.organisations.models import TumourSite
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.groups.factories import create_meeting
from tests.cms.backoffice.helpers import get_actions, get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def detail_page(client, record):
    return get_html(client.get(record.get_backoffice_url()))


def periods(group):
    return list(group.periods.values_list("status", "start_on", "end_on"))


def test_a_group_is_created_from_the_list_with_its_first_period(backoffice_client):
    url = reverse("group:add")
    assert url in backoffice_client.get(reverse("group:index")).text
    assert "actif à partir du jour choisi" in get_html(backoffice_client.get(url))
    site = TumourSite.objects.get(code="thorax")
    data = {"name": "Thorax", "kind": "specialty", "tumour_site": site.pk, "mission": "Poumon et plèvre",
            "start_on": "01/03/2018", "decision": "CA du 1er mars 2018"}  # fmt: skip
    response = backoffice_client.post(url, data, follow=True)
    assert "le groupe est créé" in get_html(response)
    group = WorkingGroup.objects.get()
    assert (group.name, group.slug, group.tumour_site) == ("Thorax", "thorax", site)
    assert periods(group) == [("active", date(2018, 3, 1), None)]
    text = detail_page(backoffice_client, group)
    for expected in (
        "Groupe de spécialité · Actif · 0 personne",
        "CA du 1er mars 2018",
        "1er mars",
    ):
        assert expected in text, expected
    assert AuditEntry.objects.for_instance(group).filter(action="groups.create").count() == 1


def test_group_is_suspended_and_reopened_from_detail_page(backoffice_client, thorax):
    page = backoffice_client.get(thorax.get_backoffice_url())
    assert {action["label"] for action in get_actions(page)} >= {
        "Suspendre",
        "Clore",
        "Ajouter une personne",
    }
    url = reverse("group:suspendre", args=[thorax.pk])
    assert "ne se réunit plus" in get_html(backoffice_client.get(url))
    backoffice_client.post(
        url, {"on": "17/03/2024", "decision": "CA du 12 mars 2024", "reason": "Faute d’animateur"}
    )
    assert "Ce groupe est suspendu" in detail_page(backoffice_client, thorax)
    repeated = backoffice_client.post(url, {"on": "18/03/2024"}, follow=True)
    assert "n’est pas possible" in get_html(repeated)
    backoffice_client.post(reverse("group:rouvrir", args=[thorax.pk]), {"on": "01/09/2024"})
    assert periods(thorax) == [
        ("active", date(2020, 1, 1), date(2024, 3, 17)),
        ("suspended", date(2024, 3, 17), date(2024, 9, 1)),
        ("active", date(2024, 9, 1), None),
    ]
    text = detail_page(backoffice_client, thorax)
    assert "16 mars 2024" in text and "31 août 2024" in text, "periods show their last day, included"
    assert "Faute d’animateur" in text
    actions = AuditEntry.objects.for_instance(thorax).values_list("action", flat=True)
    assert set(actions) == {"groups.suspend", "groups.resume"}


def test_closing_group_ends_roles_and_keeps_history(backoffice_client, thorax):
    current_role = factories.create_group_role(thorax)
    ended_role = factories.create_group_role(thorax, end_on=date(2023, 1, 1))
    url = reverse("group:clore", args=[thorax.pk])
    assert "Les rôles en cours prennent fin en même temps" in get_html(backoffice_client.get(url))
    backoffice_client.post(url, {"on": "31/05/2025", "decision": "CA du 20 mai 2025"})
    assert list(GroupRole.objects.order_by("pk").values_list("end_on", flat=True)) == [
        date(2025, 6, 1),
        date(2023, 1, 1),
    ]
    text = detail_page(backoffice_client, thorax)
    assert "Clôture : CA du 20 mai 2025" in text
    assert "Clos" in text and "Ajouter une personne" not in text
    entry = AuditEntry.objects.for_instance(current_role).get()
    assert (entry.action, entry.values["end_on"]) == ("groups.end_role", [None, "2025-06-01"])
    assert not AuditEntry.objects.for_instance(ended_role).exists()


def test_future_role_blocks_closing(thorax):
    later = factories.today() + timedelta(days=30)
    role = factories.create_group_role(thorax, start_on=later)
    with pytest.raises(BusinessRuleError, match=str(role.person)):
        groups.close(group=thorax, on=factories.today())
    assert periods(thorax) == [("active", date(2020, 1, 1), None)]


@pytest.mark.parametrize(
    ("service", "on", "message"),
    [
        (groups.suspend, date(2020, 1, 1), "choisissez une date postérieure"),
        (groups.resume, date(2024, 1, 1), "est actif"),
        (groups.close, date(2019, 1, 1), "choisissez une date postérieure"),
    ],
)
def test_invalid_action_is_refused_with_reason(thorax, service, on, message):
    with pytest.raises(BusinessRuleError, match=message):
        service(group=thorax, on=on)
    assert StatusPeriod.objects.count() == 1


def test_closed_group_can_be_reopened_but_not_before_its_closing_date(thorax):
    groups.close(group=thorax, on=date(2024, 1, 1))
    with pytest.raises(BusinessRuleError, match="est clos depuis le 01/01/2024"):
        groups.suspend(group=thorax, on=date(2024, 2, 1))
    with pytest.raises(BusinessRuleError, match="choisissez ce jour ou plus tard"):
        groups.resume(group=thorax, on=date(2023, 12, 31))
    groups.resume(group=thorax, on=date(2025, 1, 1))
    assert WorkingGroup.objects.with_status(date(2024, 6, 1)).get().status is None
    assert WorkingGroup.objects.with_status().get().status == "active"


def test_creation_date_moves_back_but_not_past_a_role_a_meeting_or_a_change_of_status(thorax):
    groups.correct_start_date(group=thorax, start_on=date(2015, 1, 1))
    assert periods(thorax) == [("active", date(2015, 1, 1), None)]

    def assert_refused(day):
        with pytest.raises(BusinessRuleError, match="avant cette date"):
            groups.correct_start_date(group=thorax, start_on=day)

    groups.suspend(group=thorax, on=date(2024, 1, 1))
    assert_refused(date(2024, 1, 1))
    factories.create_group_role(thorax, start_on=date(2022, 1, 3))
    assert_refused(date(2022, 1, 4))
    groups.correct_start_date(group=thorax, start_on=date(2022, 1, 3))
    create_meeting(thorax, date(2018, 6, 1))
    assert_refused(date(2018, 6, 2))


@shared_fixture
def three(thorax):
    """Three groups: an active one with a lead, a suspended transversal one and a closed one."""
    factories.create_group_role(
        thorax, factories.create_person(first_name="Anne", last_name="Martin"), "lead"
    )
    factories.create_group_role(thorax)
    factories.create_group_role(thorax, role="guest")
    suspended = factories.create_working_group(name="Oncogénétique")
    groups.suspend(group=suspended, on=date(2024, 1, 1))
    closed = factories.create_working_group(name="Télésurveillance", kind="project")
    groups.close(group=closed, on=date(2024, 1, 1))


def test_list_supports_search_filters_and_past_date(backoffice_client, three):
    cases = [
        ({}, {"Thorax", "Oncogénétique", "Télésurveillance"}),
        ({"kind": "project"}, {"Télésurveillance"}),
        ({"status": "active"}, {"Thorax"}),
        ({"status": "suspended"}, {"Oncogénétique"}),
        ({"status": "closed"}, {"Télésurveillance"}),
        ({"lead": "none"}, {"Oncogénétique", "Télésurveillance"}),
        ({"q": "oncogenetique"}, {"Oncogénétique"}),
        ({"status": "active", "on": "01/06/2023"}, {"Thorax", "Oncogénétique", "Télésurveillance"}),
        ({"on": "01/06/2019"}, set()),
        ({"on": "pas un jour"}, set()),
    ]
    for query, names in cases:
        page = backoffice_client.get(reverse("group:index"), query)
        assert {group.name for group in page.context["object_list"]} == names, query


def test_the_list_and_its_export_count_people_and_name_leads(backoffice_client, three):
    page = get_html(backoffice_client.get(reverse("group:index")))
    for expected in ("Anne Martin", "Suspendu", "Clos"):
        assert expected in page, expected
    response = backoffice_client.get(reverse("group:index"), {"export": "csv", "status": "active"})
    lines = response.getvalue().decode("utf-8-sig").splitlines()
    assert len(lines) == 2
    assert "Thorax" in lines[1] and "Anne Martin" in lines[1] and ";2;" in lines[1], (
        "the guest is not counted"
    )
    past_export = backoffice_client.get(reverse("group:index"), {"export": "csv", "on": "01/06/2021"})
    assert ";0;" in past_export.getvalue().decode("utf-8-sig").splitlines()[1], "nobody was there yet"
    assert backoffice_client.get(reverse("group:index"), {"export": "xlsx"}).status_code == 200


def test_detail_page_query_count_is_bounded(backoffice_client, thorax, django_assert_max_num_queries):
    for rank in range(20):
        person = factories.PersonFactory()
        factories.create_affiliation(person, main=True)
        factories.create_group_role(thorax, person, end_on=date(2023, 1, 1) if rank % 2 else None)
    backoffice_client.get(thorax.get_backoffice_url())
    with django_assert_max_num_queries(28):
        assert backoffice_client.get(thorax.get_backoffice_url()).status_code == 200


def test_site_without_groups_offers_to_create_default_groups(backoffice_client):
    page = backoffice_client.get(reverse("group:index"))
    assert "Créer les groupes proposés" in page.text
    url = reverse("group:proposer")
    assert "Onze groupes de spécialité" in get_html(backoffice_client.get(url))
    backoffice_client.post(url, {"start_on": "01/01/2020"})
    by_kind = [WorkingGroup.objects.filter(kind=kind).count() for kind in ("specialty", "transversal")]
    assert by_kind == [11, 11]
    thorax = WorkingGroup.objects.get(code="thorax")
    assert thorax.tumour_site.code == "thorax"
    assert periods(thorax) == [("active", date(2020, 1, 1), None)]
    assert all(group.tumour_site for group in WorkingGroup.objects.filter(kind="specialty"))
    assert "Créer les groupes proposés" not in backoffice_client.get(reverse("group:index")).text
    with pytest.raises(BusinessRuleError, match="a déjà des groupes"):
        create_default_groups(on=date(2020, 1, 1))
