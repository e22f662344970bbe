"""Tests that the demo's 22 working groups match the figures published by Oncomip."""

from collections import Counter
from itertools import pairwise

from association.groups.models import GroupRole, StatusPeriod, WorkingGroup
from association.people.models import Affiliation, Person, User
from demo.association.groups.working_groups import WITHOUT_LEAD
from tests.demo.base import DemoTestCase

#: The figures that Oncomip published in 2016.
FAMILIES = {
    "oncology": 48,
    "medical": 108,
    "surgical": 95,
    "imaging": 26,
    "pathology": 21,
    "palliative": 14,
    "others": 57,
}
HOSPITALS = {"chu": 32, "clinique": 41, "ch": 14, "clcc": 13}


def insiders(roles):
    people = Person.objects.filter(pk__in=roles.active().excluding_guests().values("person"))
    return people.prefetch_related("specialties", "professions")


def family(person):
    """Return a person's category: palliative care first, else their specialty's family, else "others"."""
    if person.palliative_care:
        return "palliative"
    return next(
        (specialty.family for specialty in person.specialties.all() if specialty.profession_id), "others"
    )


class TestGroups(DemoTestCase):
    def test_there_are_22_groups_one_of_them_suspended(self):
        kinds = Counter(WorkingGroup.objects.values_list("kind", flat=True))
        assert kinds == {"specialty": 11, "transversal": 11}
        statuses = Counter(WorkingGroup.objects.with_status().values_list("status", flat=True))
        assert statuses == {"active": 21, "suspended": 1}
        for group in WorkingGroup.objects.prefetch_related("periods"):
            assert all(first.end_on <= second.start_on for first, second in pairwise(group.periods.all()))
        assert not StatusPeriod.objects.filter(decision="").exists()

    def test_current_participants_match_published_figures(self):
        people = insiders(GroupRole.objects.all())
        assert Counter(map(family, people)) == FAMILIES
        assert people.count() == 369

    def test_nobody_is_in_the_suspended_group_alone(self):
        active = WorkingGroup.objects.with_status().filter(status="active")
        assert insiders(GroupRole.objects.filter(group__in=active)).count() == 369

    def test_workplaces_match_published_figures(self):
        people = insiders(GroupRole.objects.all()).values("pk")
        affiliations = Affiliation.objects.active().filter(person__in=people, main=True)
        types = Counter(affiliations.values_list("organisation__type__code", flat=True))
        hospital = sum(types[code] for code in HOSPITALS)
        assert {code: round(100 * types[code] / hospital) for code in HOSPITALS} == HOSPITALS
        assert sum(HOSPITALS.values()) == 100
        assert types.keys() - HOSPITALS.keys() == {"3c", "association-patients"}
        cancer_centres = affiliations.filter(organisation__type__code="clcc").values_list(
            "organisation__display_name"
        )
        assert {name for (name,) in cancer_centres.distinct()} == {"Institut Claudius Regaud"}

    def test_role_history_has_former_members_and_guests_over_seven_years(self):
        assert 370 <= GroupRole.objects.values("person").distinct().count() <= 500
        assert GroupRole.objects.filter(end_on__isnull=False).count() > 80
        assert GroupRole.objects.filter(role="guest").exists()
        years = {day.year for day in GroupRole.objects.values_list("start_on", flat=True)}
        assert len(years) >= 7

    def test_roles_start_after_their_group_and_affiliation(self):
        for role in GroupRole.objects.select_related("group").prefetch_related("group__periods"):
            assert role.start_on >= min(period.start_on for period in role.group.periods.all())
        affiliations = Affiliation.objects.active().filter(person__group_roles__isnull=False)
        starts = dict(affiliations.values_list("person", "start_on"))
        assert all(
            starts[person] <= start for person, start in GroupRole.objects.values_list("person", "start_on")
        )

    def test_all_groups_have_a_lead_except_two(self):
        groups = WorkingGroup.objects.with_leads()
        assert {group.code for group in groups if not group.leads} == WITHOUT_LEAD
        former_leads = GroupRole.objects.filter(group__code__in=WITHOUT_LEAD, role="lead")
        assert not former_leads.filter(end_on=None).exists() and former_leads.exists()

    def test_patients_are_represented(self):
        patients = GroupRole.objects.active().filter(role="patient")
        assert patients.values("person").distinct().count() == 8

    def test_demo_physician_leads_one_group_and_belongs_to_another(self):
        user = User.objects.get(email="medecin@demo.invalid")
        roles = dict(user.person.group_roles.active().values_list("group__code", "role"))
        assert roles == {"thorax": "lead", "recherche-clinique": "member"}
        assert [group.code for group in WorkingGroup.objects.led_by(user)] == ["thorax"]
