"""Tests against an impostor who signs up under the name of a person whom staff are about to appoint."""

import pytest
from django.urls import reverse

from association.governance.meetings.backoffice.forms import InviteGuestForm
from association.governance.meetings.services import agendas
from association.governance.models import Body
from association.governance.votes.services import resolutions
from association.groups.backoffice.meeting_actions import StaffInviteAction
from association.membership.models import Representative
from association.merging.services.merging import merge
from association.people.models import Person, PersonEmail
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.cms.backoffice.helpers import get_html
from training.catalogue.backoffice.trainers_and_providers import NewTrainerForm

pytestmark = pytest.mark.django_db

NAME = {"first_name": "Quentin", "last_name": "Viguier"}
DOUBT = "Personne n’a encore vérifié"


@pytest.fixture(params=[Person.SIGNED_UP, PersonEmail.FROM_TRAINING])
def impostor(site, request):
    account = factories.UserFactory() if request.param == Person.SIGNED_UP else None
    return factories.create_person(
        **NAME, source=request.param, to_confirm=Person.ToConfirm.IDENTITY, user=account
    )


@pytest.fixture
def office(client):
    client.force_login(factories.UserFactory(is_superuser=True))
    return client


def test_impostor_is_listed_last_and_flagged_in_chooser(impostor, office):
    real = factories.create_person(**NAME)
    page = office.get(reverse("person_chooser:choose_results"), {"q": "Viguier"})
    assert list(page.context["results"]) == [real, impostor]
    assert page.text.count("Identité non vérifiée") == 1
    chosen = office.get(reverse("person_chooser:chosen", args=[impostor.pk])).json()
    assert chosen["result"]["title"].startswith("Identité non vérifiée")


def test_impostor_cannot_be_trainer(impostor, office):
    assert DOUBT in get_html(
        office.post(reverse("trainer:add"), {"person": impostor.pk, "qualifications": "Dr"})
    )


def test_impostor_cannot_be_guest(impostor):
    data = {"person": impostor.pk}
    for form in (InviteGuestForm(data), StaffInviteAction(data, meeting=factories.create_group_meeting())):
        assert DOUBT in form.errors["person"][0]


def test_impostor_cannot_sit_or_be_candidate_unless_member_vouches(impostor):
    meeting = governance_factories.create_assembly(per_college=1, convened=False)
    seat = governance_factories.create_seat(Body.objects.get(kind="board"))
    item = agendas.add_item(meeting=meeting, title="Conseil", kind="election")
    election = resolutions.prepare_election(item=item, seats=[seat])
    with pytest.raises(BusinessRuleError, match=DOUBT):
        governance_factories.create_mandate(seat, impostor)
    for candidate in ({"person": impostor}, {"person": factories.create_person(), "deputy": impostor}):
        with pytest.raises(BusinessRuleError, match=DOUBT):
            resolutions.add_candidate(resolution=election, **candidate)
    Representative.objects.filter(pk=Representative.objects.first().pk).update(person=impostor)
    with pytest.raises(BusinessRuleError, match=DOUBT):
        governance_factories.create_mandate(seat, impostor)
    member = Representative.objects.get(person=impostor).organisation
    assert governance_factories.create_mandate(seat, impostor, organisation=member).person == impostor


def test_typed_trainer_name_does_not_match_impostor(impostor):
    form = NewTrainerForm(NAME | {"qualifications": "Dr", "same_person": str(impostor.pk)}, prefix="")
    assert DOUBT in form.non_field_errors()[0]
    assert form.fields["same_person"].choices[0][1].startswith("Identité non vérifiée")


def test_impostor_cannot_coordinate_tumour_board(impostor, office):
    assert DOUBT in get_html(office.post("/admin/tumorboard/new/", {"coordinator": impostor.pk}))


@pytest.mark.parametrize("victim_survives", [True, False])
def test_merge_does_not_verify_email_supplied_by_impostor(site, victim_survives):
    victim = factories.create_person(**NAME, user=factories.UserFactory(email="elle@chu.invalid"))
    attacker_email = {"address": "moi@exemple.invalid", "preferred": True}
    PersonEmail.objects.create(person=victim, source=PersonEmail.FROM_APPLICATION, **attacker_email)
    PersonEmail.objects.create(person=victim, address="elle@chu.invalid", verified_at=factories.now())
    account = factories.UserFactory(email=attacker_email["address"])
    attacker = factories.create_person(
        **NAME, source=Person.SIGNED_UP, to_confirm=Person.ToConfirm.IDENTITY, user=account
    )
    PersonEmail.objects.create(
        person=attacker, source=Person.SIGNED_UP, verified_at=factories.now(), **attacker_email
    )
    survivor, absorbed = (victim, attacker) if victim_survives else (attacker, victim)
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert [email.address for email in PersonEmail.objects.trusted().filter(person=survivor)] == [
        "elle@chu.invalid"
    ]
