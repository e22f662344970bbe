"""Tests of a lead adding and removing members: exact identification only, and never in the past."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.groups.espace.person_lookup import PERSON_NOT_FOUND_MESSAGE
from association.groups.models import GroupRole
from association.groups.services.roles import roles
from association.people.models import Person
from tests import factories
from tests.association.groups.helpers import create_planned_meeting, move_to_past
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import get_emails_to

pytestmark = pytest.mark.django_db

SCREEN = "/espace/groupes/sein/animer/"


def test_lookup_gives_same_error_for_ineligible_and_unknown_people(lead_client, workspace):
    factories.create_affiliation(factories.create_person(first_name="Hors", email="hors@ailleurs.invalid"))
    for query in ("hors@ailleurs.invalid", "inconnu@essais.invalid"):
        page = lead_client.post(f"{SCREEN}membres/", {"person": query, "role": "member"})
        assert page.context["forms"]["member"].errors["person"] == [PERSON_NOT_FOUND_MESSAGE]
        assert "Hors" not in page.text
    assert GroupRole.objects.count() == 3


def test_lead_cannot_add_lead_or_duplicate_member(lead_client, workspace):
    data = {"person": "paul@essais.invalid", "role": "lead"}
    assert "Le formulaire n’a pas été enregistré" in get_html(lead_client.post(f"{SCREEN}membres/", data))
    page = lead_client.post(f"{SCREEN}membres/", {"person": "marc@essais.invalid", "role": "member"})
    assert "a déjà ce rôle" in get_html(page)
    assert GroupRole.objects.count() == 3


def test_lead_cannot_end_role_in_the_past(lead_client, workspace):
    url = f"{SCREEN}membres/{workspace.member.pk}/fin/"
    page = lead_client.post(url, {"on": timezone.localdate() - timedelta(days=2)}, follow=True)
    assert "Cette date est passée" in get_html(page)
    workspace.member.refresh_from_db()
    assert workspace.member.end_on is None
    roles.end(
        row=workspace.member, on=timezone.localdate() - timedelta(days=1)
    )  # Staff can end a role in the past.


def test_lead_cannot_end_lead_role(lead_client, workspace):
    colleague = factories.create_group_role(workspace.group, workspace.paul, "lead")
    for row in (workspace.lead, colleague):
        assert (
            lead_client.post(f"{SCREEN}membres/{row.pk}/fin/", {"on": timezone.localdate()}).status_code
            == 404
        )
    assert not GroupRole.objects.exclude(end_on=None).exists()


def test_lead_cannot_give_themselves_another_role(lead_client, workspace):
    page = lead_client.post(
        f"{SCREEN}membres/", {"person": workspace.anne.preferred_email, "role": "expert"}, follow=True
    )
    assert "écrivez à la coordination" in get_html(page)
    assert not GroupRole.objects.filter(person=workspace.anne, role="expert").exists()


def test_lead_member_additions_are_limited_per_day(lead_client, workspace, set_rate_limit):
    set_rate_limit("group_add_member", "1/d/user")
    for expected in ("fait partie du groupe", "Réessayez demain"):
        page = lead_client.post(
            f"{SCREEN}membres/", {"person": "paul@essais.invalid", "role": "expert"}, follow=True
        )
        assert expected in get_html(page)


def test_attendee_named_without_an_address_shows_the_error_unfolded(lead_client, workspace):
    meeting = move_to_past(create_planned_meeting(workspace.group))
    page = lead_client.post(f"{SCREEN}reunions/{meeting.pk}/presence/", {"last_name": "Morel"})
    assert "Indiquez aussi l’adresse e-mail" in get_html(page)
    assert "<detailsopen><summary>Ajouterunparticipant" in "".join(page.text.split())


def test_lead_cannot_name_colleague_with_wrong_address_or_name(lead_client, workspace):
    for email, name, error in (
        ("paul@essais.invalid", "Faure", "demandez à la coordination"),
        ("zoe@chu", "Faure", "valide"),
        ("zoe@chu.invalid", "https://faure.invalid", "n’a pas été enregistré"),
    ):
        page = lead_client.post(f"{SCREEN}membres/", {"person": email, "last_name": name, "role": "member"})
        assert error in get_html(page)
        assert "Blanc" not in page.text
    assert (Person.objects.count(), GroupRole.objects.count()) == (4, 3)


@pytest.mark.parametrize("action", ["membres/", "reunions/{}/inviter/", "reunions/{}/presence/"])
def test_refused_lookup_counts_towards_the_limit(lead_client, workspace, set_rate_limit, action):
    set_rate_limit("group_add_member", "1/d/user")
    meeting = create_planned_meeting(workspace.group)
    if "presence" in action:
        move_to_past(meeting)
    data = {"person": "Zoé Faure <paul@essais.invalid>", "role": "member"}
    for expected in ("Cet ajout n’a pas abouti", "Réessayez demain"):
        assert expected in get_html(lead_client.post(SCREEN + action.format(meeting.pk), data))


def test_lead_pastes_colleagues_and_learns_who_was_left_out(lead_client, workspace):
    entries = [f"FAURE Zoé <zoe{rank}@chu.invalid>" for rank in range(3)]
    data = {"person": "; ".join(["Luc <luc@chu>", *entries, "paul@essais.invalid"]), "role": "expert"}
    page = lead_client.post(f"{SCREEN}membres/", data, follow=True)
    form = page.context["forms"]["member"]
    assert (form["person"].value(), form["role"].value()) == ("Luc <luc@chu>", "expert")
    assert "Luc <luc@chu>" in form.errors["person"][0]
    assert "Des personnes n’ont pas été ajoutées" in page.text
    assert "Zoé Faure, Paul Blanc." in page.text
    assert workspace.group.roles.filter(role="expert").count() == 4
    assert "Obligatoire pour une personne inconnue du réseau." in page.text


def test_lead_sees_mistyped_address_and_removes_newcomer_at_once(lead_client, workspace):
    data = {"person": "Zoé Faure <zoe@chy.invalid>; Paul Blanc <paul@essais.invalid>", "role": "member"}
    page = lead_client.post(f"{SCREEN}membres/", data, follow=True)
    assert "zoe@chy.invalid" in page.text
    assert "paul@essais.invalid" not in page.text

    role = GroupRole.objects.get(person__last_name="Faure")
    page = lead_client.post(f"{SCREEN}membres/{role.pk}/fin/", follow=True)
    assert "Zoé Faure ne fait plus partie du groupe" in page.text
    assert not Person.objects.filter(last_name="Faure").exists()


def test_list_skips_present_members_and_keeps_titles(lead_client, workspace):
    entries = 'Anne Martin <anne@essais.invalid>; marc@essais.invalid; "Dr Éric Faure" <eric@chu.invalid>'
    data = {"person": entries, "role": "member"}
    page = lead_client.post(f"{SCREEN}membres/", data | {"last_name": "Blanc"})
    assert "servent à ajouter une seule personne" in page.text

    page = lead_client.post(f"{SCREEN}membres/", data, follow=True)
    added, skipped = map(str, page.context["messages"])
    assert added.endswith("Dr Éric Faure.")
    assert skipped.endswith("Dr Anne Martin, Marc Petit.")
    assert workspace.group.roles.count() == 3


def test_welcome_tells_a_lead_that_they_lead(workspace):
    roles.designate(group=workspace.group, person=workspace.paul, role="lead", start_on=timezone.localdate())
    assert "Vous animez le groupe Sein" in get_emails_to("paul@essais.invalid")[0].subject
