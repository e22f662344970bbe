"""Tests of the leads and the next meeting, on which the page of a group opens."""

from datetime import timedelta

from django.urls import reverse
from django.utils.html import strip_tags

from association.groups.backoffice.group_summary import build_leads_section, build_next_meeting_section
from association.groups.models import WorkingGroup
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.groups.factories import create_group, create_invitee, create_meeting, create_role

DAY = timedelta(days=1)


def get_rows(build_section, user):
    group = WorkingGroup.objects.with_status().with_last_status().with_leads().get()
    return dict(build_section(group, user).rows)


def test_lead_can_be_called_by_those_who_read_people(create_staff_user):
    lead = factories.create_person(email="anne@chu.invalid", phone="05 61 00 00 01")
    create_role(create_group(), lead, role="lead")
    shown = get_rows(build_leads_section, create_staff_user(Role.TRAINING_MANAGER))["Animateur"]
    assert 'href="tel:' in shown
    assert 'href="mailto:anne@chu.invalid"' in shown
    hidden = get_rows(build_leads_section, factories.UserFactory())["Animateur"]
    assert strip_tags(hidden) == lead.formal_name


def test_next_meeting_gives_its_answers_and_its_link_only_to_some(create_staff_user):
    group = create_group()
    create_meeting(group, today() - DAY, "convened", title="Passée")
    create_meeting(group, today() + DAY, "cancelled", title="Annulée")
    create_meeting(group, today() + 9 * DAY, "convened", title="Suivante")
    meeting = create_meeting(group, today() + 2 * DAY, "convened", link="https://visio.invalid/a")
    for answer in ("on_site", "on_site", ""):
        create_invitee(meeting, factories.create_person(), answer=answer)

    rows = get_rows(build_next_meeting_section, create_staff_user(Role.GOVERNANCE_SECRETARY))
    assert strip_tags(rows["Objet"]) == "Réunion Convoquée"
    assert " ".join(rows["Réponses"].split()) == "Invités : 3 · Confirmés : 2 · Sans réponse : 1"
    assert meeting.link in rows["Lieu"]
    assert (
        meeting.link
        not in get_rows(build_next_meeting_section, create_staff_user(Role.TRAINING_MANAGER))["Lieu"]
    )


def test_next_step_is_offered_only_to_who_may_take_it(create_staff_user):
    administrator = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    secretary = create_staff_user(Role.GOVERNANCE_SECRETARY)
    group = create_group()
    for build_section, label in ((build_leads_section, "Animateur"), (build_next_meeting_section, "Date")):
        assert "href" in get_rows(build_section, administrator)[label]
        assert "href" not in get_rows(build_section, secretary)[label]

    draft = create_meeting(group, today() + DAY, "draft")
    assert "/convoquer/" in get_rows(build_next_meeting_section, administrator)["Réponses"]
    assert "href" not in get_rows(build_next_meeting_section, secretary)["Réponses"]

    draft.delete()
    group.periods.update(end_on=today())
    assert not get_rows(build_leads_section, administrator)
    assert not get_rows(build_next_meeting_section, administrator)


def test_group_opens_on_its_leads_and_ends_on_its_source(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    group = create_group()
    group.join_requests.create(last_name="Roux", email="roux@chu.invalid", state="pending")
    summary = client.get(group.get_backoffice_url()).context["tabs"][0]
    assert [section.heading for section in summary.sections] == [
        "Animation",
        "Prochaine réunion",
        "Demandes en attente",
        "Informations générales",
        "Suivi",
    ]
    url = reverse("grouprole:add", query={"group": group.pk, "role": "lead"})
    assert client.get(url).context["form"]["role"].value() == "lead"
