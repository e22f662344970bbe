"""Tests of requests to join a group, and of the path from an empty site to a group with members."""

import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.groups.join_forms import NameField
from association.groups.models import GroupsPage, JoinRequest, WorkingGroup
from association.groups.services.colleagues import (
    Colleague,
    delete_mistaken_colleague,
    get_or_create_colleague,
)
from association.groups.services.join_requests import (
    JoinDecisionLink,
    answer_request,
    confirm_request,
    get_requests_for_staff,
    request_to_join,
)
from association.groups.services.new_groups import publish_groups_section, set_up_group
from association.groups.services.roles import roles
from association.membership.services.site import init_site
from association.people.models import Person
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import create_planned_meeting
from tests.clock import advance_clock
from tests.cms.mail.helpers import extract_link, get_emails_to

pytestmark = pytest.mark.django_db

ZOE = Colleague("zoe@chu.invalid", "Faure", "Zoé")


def create_pending_request(group, applicant=ZOE):
    return request_to_join(group=group, applicant=applicant, is_signed_in=True)


def get_last_link(email, path):
    return extract_link(get_emails_to(email)[-1], path)


def find_link(page, label):
    return re.search(rf'href="([^"]+)"[^>]*> ?{label}', page.text)[1]


def open_group_from_email(browser, email):
    """Follow « Ouvrir mon groupe », sign in with a code, and return the page reached."""
    login_url = browser.get(get_last_link(email, "/espace/groupes/")).url
    code_url = browser.post(login_url, {"login": email, "by_code": ""}).url
    code = re.search(r"[A-Z]{4}-[A-Z]{4}", get_emails_to(email)[-1].text)[0]
    return browser.post(code_url, {"code": code}, follow=True)


def test_group_gets_its_page_lead_and_members_from_an_empty_site(backoffice_client):
    init_site()
    lead = Client()
    visitor = Client()
    group = {
        "name": "Sein",
        "kind": "project",
        "start_on": "01/03/2018",
        "is_published": "on",
        "lead_email": "Anne@chu.invalid",
    }
    assert "Indiquez le nom de l’animateur" in backoffice_client.post(reverse("group:add"), group).text
    record = backoffice_client.post(reverse("group:add"), group | {"lead_last_name": "Martin"}, follow=True)

    form_url = find_link(visitor.get(find_link(record, "Voir sur le site")), "Demander à rejoindre")
    assert "Consultez votre messagerie" in visitor.post(form_url, vars(ZOE), follow=True).text
    assert "Prochaine réunion" in open_group_from_email(lead, "anne@chu.invalid").text
    status_url = get_last_link(ZOE.email, "/rejoindre-un-groupe/")
    assert "Confirmer ma demande" in visitor.get(status_url).text
    assert "Votre demande est transmise" in visitor.post(status_url, follow=True).text

    decision_url = get_last_link("anne@chu.invalid", "/rejoindre-un-groupe/")
    assert "Zoé Faure" in Client().get(decision_url).text
    assert (
        "La demande est acceptée" in Client().post(decision_url, {"decision": "accepted"}, follow=True).text
    )
    assert "Votre demande est acceptée" in get_emails_to(ZOE.email)[-1].text
    assert open_group_from_email(visitor, ZOE.email).context["group"].name == "Sein"

    colleague = {"person": "luc@chu.invalid", "last_name": "Morel", "role": "member"}
    lead.post(reverse("lead_member", args=["sein"]), colleague)
    assert open_group_from_email(Client(), "luc@chu.invalid").context["group"].name == "Sein"
    assert Person.objects.filter(group_roles__group__slug="sein").count() == 3


def test_staff_member_can_lead_the_new_group(create_staff_user):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR, first_name="", last_name="")
    lead = Colleague(user.email, "Martin")
    group = set_up_group(name="Sein", kind="project", start_on=today(), lead=lead, user=user)
    assert list(WorkingGroup.objects.led_by(user)) == [group]


def test_lead_of_a_group_created_with_a_past_date_starts_with_it_and_is_notified(create_staff_user):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    start_on = today().replace(year=2020, day=1)
    lead = Colleague("anne@chu.invalid", "Martin")
    group = set_up_group(name="Sein", kind="project", start_on=start_on, lead=lead, user=user)
    assert group.roles.get().start_on == start_on
    [email] = get_emails_to(lead.email)
    assert "Vous animez le groupe" in email.subject


def test_unconfirmed_request_reaches_nobody_and_cannot_be_accepted(workspace):
    for _ in range(2):
        join_request = request_to_join(group=workspace.group, applicant=ZOE)
    [email] = get_emails_to(ZOE.email)
    assert "Faure" not in email.text
    assert not get_emails_to("anne@essais.invalid")
    assert not JoinRequest.objects.pending()
    assert not JoinRequest.objects.confirmed()
    with pytest.raises(BusinessRuleError, match="n’attend pas de réponse"):
        answer_request(join_request=join_request, decision="accepted")


def test_lead_is_notified_once_and_pending_request_is_not_overwritten(workspace):
    request_to_join(group=workspace.group, applicant=ZOE, introduction="Brouillon")
    confirm_request(join_request=create_pending_request(workspace.group))
    request_to_join(group=workspace.group, applicant=Colleague(ZOE.email, "Intrus"))
    assert JoinRequest.objects.get().last_name == "Faure"
    assert len(get_emails_to("anne@essais.invalid")) == 1


@pytest.mark.parametrize(
    ("applicant", "is_paul"),
    [
        (Colleague("paul@essais.invalid", "Autre"), True),
        (Colleague("faux@chu.invalid", "Blanc", "Paul"), False),
    ],
)
def test_applicant_is_found_by_address_and_never_by_name(workspace, applicant, is_paul):
    join_request = create_pending_request(workspace.group, applicant)
    assert join_request.full_name == "Paul Blanc"
    for _ in range(2):
        answer_request(join_request=join_request, decision="accepted")
    member = workspace.group.roles.get(start_on=today()).person
    assert (member == workspace.paul) == is_paul
    assert member.may_be_impostor != is_paul
    assert workspace.paul.emails.count() == 1
    assert len(get_emails_to(applicant.email)) == 1


def test_name_chooses_among_people_who_share_a_mailbox(workspace):
    factories.create_person(last_name="Morel", email=ZOE.email)
    zoe = factories.create_person(**vars(ZOE))
    with pytest.raises(BusinessRuleError, match="sous un autre nom"):
        create_pending_request(workspace.group, Colleague(ZOE.email, "Autre"))
    answer_request(join_request=create_pending_request(workspace.group), decision="accepted")
    assert zoe.group_roles.exists()


def test_request_of_a_member_does_not_reach_the_lead(workspace):
    assert (
        create_pending_request(workspace.group, Colleague("marc@essais.invalid", "Petit")).state == "accepted"
    )
    assert not get_emails_to("anne@essais.invalid")


def test_request_passes_to_staff_when_late_or_when_the_lead_leaves(workspace):
    join_request = create_pending_request(workspace.group)
    token = JoinDecisionLink(join_request, workspace.anne).token
    assert JoinDecisionLink.load(token)
    assert not JoinDecisionLink.load(JoinDecisionLink(join_request, workspace.marc).token)
    late = create_pending_request(workspace.other)
    workspace.other.join_requests.update(created_at=timezone.now() - timedelta(days=8))
    assert list(get_requests_for_staff()) == [late]
    roles.end(row=workspace.lead, on=today())
    assert not JoinDecisionLink.load(token)
    assert list(get_requests_for_staff()) == [late, join_request]


def test_staff_decline_request_to_a_group_without_lead(client, create_staff_user, thorax):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    client.force_login(user)
    create_pending_request(thorax)
    url = get_last_link(user.email, "/admin/")
    assert url in client.get(thorax.get_backoffice_url()).text
    assert ZOE.email in client.get(url).text
    client.post(url, {"decision": "declined", "reason": "Le groupe est complet."})
    assert "Le groupe est complet." in get_emails_to(ZOE.email)[-1].text
    assert "elle est refusée" in client.post(url, {"decision": "accepted"}).text
    assert not Person.objects.with_email(ZOE.email)


def test_signed_in_applicant_skips_confirmation_and_only_their_lead_answers(client, workspace):
    publish_groups_section(user=None)
    url = reverse("group_join", args=["sein"])
    client.force_login(workspace.paul.user)
    data = client.get(url).context["form"].initial
    assert client.post(url, data | {"email": "lea@essais.invalid"}).url == f"{url}envoyee/"
    assert "Léa Roux" in Client().get(get_last_link("lea@essais.invalid", "/rejoindre-un-groupe/")).text
    assert "Votre demande est transmise" in client.post(url, data, follow=True).text

    pk = JoinRequest.objects.pending().get().pk
    client.force_login(workspace.lea.user)
    for slug in ("sein", "poumon"):
        assert (
            client.post(reverse("lead_join_request", args=[slug, pk]), {"decision": "accepted"}).status_code
            == 404
        )
    client.force_login(workspace.anne.user)
    answer_url = reverse("lead_join_request", args=["sein", pk])
    for page in ("/espace/", "/espace/groupes/sein/animer/"):
        assert answer_url in client.get(page).text
    assert "Clinique des Essais" in client.get(answer_url).text
    client.post(answer_url, {"decision": "accepted"})
    assert workspace.paul.group_roles.exists()


def test_form_is_closed_when_the_group_or_its_section_is_hidden(client, workspace):
    publish_groups_section(user=None)
    WorkingGroup.objects.filter(slug="poumon").update(is_published=False)
    assert client.get(reverse("group_join", args=["poumon"])).status_code == 404
    GroupsPage.objects.get().unpublish()
    publish_groups_section(user=None)
    assert client.get(reverse("group_join", args=["sein"])).status_code == 404


@pytest.mark.parametrize(("typed", "name"), [("Dr Martin", "Martin"), ("Drouet", "Drouet")])
def test_title_is_not_part_of_a_name(typed, name):
    assert NameField("Nom").clean(typed) == name


def test_mistaken_colleague_is_deleted_and_still_gets_the_cancellation(workspace):
    create_planned_meeting(workspace.group)
    zoe = get_or_create_colleague(group=workspace.group, colleague=ZOE, source=Person.NAMED_BY_LEAD)
    role = roles.designate(group=workspace.group, person=zoe, role="member", start_on=today())
    delete_mistaken_colleague(person=zoe)
    assert Person.objects.filter(pk=zoe.pk).exists(), "a role still refers to her"

    roles.end(row=role, on=today())
    delete_mistaken_colleague(person=zoe)
    assert not Person.objects.filter(pk=zoe.pk).exists()
    assert get_emails_to(ZOE.email)[-1].kind == "groups.invitation_withdrawn"


@pytest.mark.parametrize("case", ["confirmed", "requested", "signed in", "next day"])
def test_colleague_who_is_no_fresh_mistake_is_kept(workspace, case):
    source = "Demande" if case == "requested" else Person.NAMED_BY_LEAD
    zoe = get_or_create_colleague(
        group=workspace.group, colleague=ZOE, source=source, is_verified=case == "confirmed"
    )
    if case == "signed in":
        Person.objects.filter(pk=zoe.pk).update(user=factories.UserFactory())
    if case == "next day":
        advance_clock(timedelta(days=1))
    delete_mistaken_colleague(person=zoe)
    assert Person.objects.filter(pk=zoe.pk).exists()
