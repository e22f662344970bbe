"""Temporarily renaming people cannot redirect votes or proxies."""

import pytest
from django.urls import reverse

from association.governance.bodies.services.mandates import validate_seat_holder
from association.governance.models import ItemKind
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.services.resolutions import withdraw_candidate
from association.merging.services.merging import merge
from association.organisations.models import Organisation
from association.people.models import Person
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.governance.test_elections import add_candidate, create_election, hold_round
from tests.association.governance.vote_helpers import create_open_assembly
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def held():
    return create_election(create_open_assembly(colleges=["Hôpitaux"], per_college=5, kind=ItemKind.DECISION))


def test_ballots_and_results_keep_the_names_of_the_candidacy(held, staff_client):
    candidate = add_candidate(held, "Hôpitaux 1")
    Person.objects.filter(pk=candidate.person_id).update(last_name="Rivale")
    Organisation.objects.filter(pk=candidate.organisation_id).update(display_name="Clinique rivale")
    assert [str(choice) for choice in get_remaining_options(held)] == ["Alix de Hôpitaux 1 (Hôpitaux 1)"]
    assert "ivale" not in describe_ballot_result(
        hold_round(held, Hôpitaux_3=[candidate], Hôpitaux_2=[candidate])
    )
    detail_page = staff_client(Role.NETWORK_ADMINISTRATOR).get(reverse("resolution:inspect", args=[held.pk]))
    assert "Alix Rivale, Clinique rivale" in detail_page.text


def test_candidate_cannot_be_merged_before_election(held):
    with pytest.raises(BusinessRuleError, match="après l’élection"):
        merge(
            model=Person,
            survivor_id=factories.create_person().pk,
            absorbed_id=add_candidate(held, "Hôpitaux 1").person_id,
            user=None,
        )


def test_candidate_keeps_entered_name_when_deputy_is_erased(held):
    candidate = add_candidate(held, "Hôpitaux 1")
    deputy = factories.create_person()
    held.candidates.update(deputy=deputy)
    erase_person(person=deputy)
    assert held.candidates.get().entered_name == candidate.entered_name != ""


def test_erased_candidate_without_a_first_name_leaves_the_audit_log(held):
    Person.objects.filter(last_name="de Hôpitaux 1").update(first_name="")
    candidate = add_candidate(held, "Hôpitaux 1")
    add_candidate(held, "Hôpitaux 2")
    withdraw_candidate(candidate=candidate)
    erase_person(person=candidate.person)
    entries = AuditEntry.objects.filter(action__startswith="governance.stand", values__isnull=False)
    assert [entry.values for entry in entries] == [{"candidate": [None, "Alix de Hôpitaux 2"]}]


def test_erased_candidate_is_withdrawn_or_else_blocks_ballot_and_cannot_get_a_seat(held):
    candidate = add_candidate(held, "Hôpitaux 1")
    erased = candidate.person
    erase_person(person=erased)
    assert get_remaining_options(held) == []
    candidate.save()  # An erasure during a ballot, or in version 1.2, leaves the candidacy.
    with pytest.raises(BusinessRuleError, match="retirez d’abord cette candidature"):
        hold_round(held)
    with pytest.raises(BusinessRuleError, match=", aucun siège ne peut lui être attribué"):
        validate_seat_holder(held.seats.first(), Person.objects.get(pk=erased.pk), None)
