"""Requests for erasure: made or received, then withdrawn, refused or granted."""

import pytest
from dateutil.relativedelta import relativedelta

from association.people.models import Person, User
from association.privacy.backoffice.panels import remaining_mentions_panel
from association.privacy.models import ErasureRequest
from association.privacy.services import requests
from cms.core.errors import BusinessRuleError
from cms.mail import services as outbox
from cms.privacy.table_policies import Erasure
from tests.association.life_events.helpers import record_departure
from tests.association.people.services.helpers import create_staff, reload
from tests.association.privacy.services.erasure_helpers import EMAIL, MENTION, OTHER_EMAIL
from tests.association.privacy.services.factories import DAY, assert_deleted, assert_stored, create_row
from tests.effects import record_effects
from tests.factories import create_person
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("few_tables")
RECEIVED = "privacy.request_received"


@shared_fixture
def administrator():
    """The administrator, and a pending request from somebody else."""
    other = create_person(last_name="Abel", user=create_row("people.User"))
    create_row("privacy.ErasureRequest", person=other, user=other.user)
    return create_staff()


def store_request(person=None, user=None):
    return create_row("privacy.ErasureRequest", person=person, user=user)


def test_own_request_is_due_in_a_month_and_acknowledged(administrator, person, user, today):
    create_row("privacy.ErasureRequest", person=person, user=user, state="refused")

    with record_effects() as effects:
        request = requests.request_erasure(user=user)

    assert_stored(request, person=person.pk, state="waiting", due_on=today + relativedelta(months=1))
    assert requests.get_pending_erasure_request(user) == request
    assert (effects.actions, effects.emails) == (["privacy.ask_erasure"], [(RECEIVED, EMAIL)])
    assert effects.messages[0].recipient_id == person.pk


def test_account_without_a_record_asks_once_and_staff_not_at_all(administrator, user):
    with record_effects() as effects:
        assert requests.request_erasure(user=user).person is None

    assert effects.messages[0].recipient_id == user.pk
    for requester, refusal in ((user, "déjà enregistrée"), (administrator, "confiez ses tâches")):
        with pytest.raises(BusinessRuleError, match=refusal):
            requests.request_erasure(user=requester)


def test_request_by_post_is_due_a_month_after_its_receipt(administrator, person, user, today):
    create_row("people.PersonEmail", person=person, address=OTHER_EMAIL)
    create_row("privacy.ErasureRequest", person=person, state="cancelled")
    with pytest.raises(BusinessRuleError, match="dans le futur"):
        requests.receive_request(person=person, received_on=today + DAY, by=administrator)

    with record_effects() as effects:
        request = requests.receive_request(person=person, received_on=today - 3 * DAY, by=administrator)

    assert_stored(request, user=user.pk, due_on=today - 3 * DAY + relativedelta(months=1))
    assert (effects.actions, effects.emails) == (["privacy.ask_erasure"], [(RECEIVED, OTHER_EMAIL)])
    with pytest.raises(BusinessRuleError, match="déjà en attente"):
        requests.receive_request(person=person, received_on=today, by=administrator)


def test_nothing_is_acknowledged_to_a_dead_person(administrator, user, today):
    person = create_person(user=user, departed_on=today, departure_reason="died")

    with record_effects() as effects:
        requests.receive_request(person=person, received_on=today, by=administrator)

    assert effects.emails == []


def test_withdrawn_request_can_no_longer_be_decided(administrator, user):
    request = store_request(user=user)

    with record_effects() as effects:
        requests.withdraw_request(request=request, user=user)

    assert_stored(request, state="cancelled", decided_by=user.pk)
    assert (effects.actions, effects.emails) == (["privacy.withdraw_request"], [])
    with pytest.raises(BusinessRuleError, match="retirée"):
        requests.grant_request(request=request, by=administrator)


def test_refusal_needs_a_reason_which_is_sent(administrator, user):
    request = store_request(user=user)
    with pytest.raises(BusinessRuleError, match="motif"):
        requests.refuse_request(request=request, reason=" ", by=administrator)

    with record_effects() as effects:
        requests.refuse_request(request=request, reason=" Un litige. ", by=administrator)

    assert_stored(request, state="refused", answer="Un litige.", decided_by=administrator.pk)
    assert effects.actions == ["privacy.refuse_request"]
    assert effects.emails == [("privacy.request_refused", EMAIL)]
    assert "Un litige." in effects.messages[0].text


def test_granted_request_keeps_only_counts_and_where_the_name_remains(
    administrator, person, user, search_only
):
    search_only("membership.College")
    Person.objects.filter(pk=person.pk).update(phone="06 01 02 03 04")
    colleges = [create_row("membership.College", description=text) for text in (MENTION, "Au 0601020304")]
    request = store_request(person, user)

    with record_effects() as effects:
        requests.grant_request(request=request, by=administrator)

    assert_deleted(person, user)
    assert_stored(request, state="done", person=None, user=None, decided_by=administrator.pk)
    request = reload(request)
    assert request.outcome["people.User"] == ["delete", 1]
    assert request.remaining_mentions["membership.College"]["keys"] == [college.pk for college in colleges]
    assert (effects.actions, effects.emails) == (["privacy.erase"], [("privacy.erased", EMAIL)])
    assert effects.entries[0].data == {"person_ids": [person.pk], "user_id": user.pk}


def test_name_left_after_an_erasure_is_a_task_until_it_is_settled_or_dismissed(administrator):
    found = {"fields": ["description"], "number": 1, "keys": [1]}
    results = [
        {"membership.College": found},
        {"membership.College": found | {"is_still_found": False}},
        {"wagtailsearch.IndexEntry": found | {"fields": ["title", "body"]}},
        {},
        None,
    ]
    left, *_ = (
        create_row("privacy.ErasureRequest", state="done", remaining_mentions=item) for item in results
    )
    assert requests.list_requests_with_mentions() == [left]
    assert remaining_mentions_panel(administrator).count == 1

    with record_effects() as effects:
        requests.dismiss_mentions(request=left, user=administrator)

    assert requests.list_requests_with_mentions() == []
    assert (effects.actions, effects.emails) == (["privacy.dismiss_mentions"], [])
    with pytest.raises(BusinessRuleError, match="pas de mention"):
        requests.dismiss_mentions(request=left, user=administrator)


@pytest.mark.parametrize("address", [EMAIL, None])
def test_person_recorded_as_dead_is_told_at_their_last_address(administrator, today, search_only, address):
    search_only()
    person = create_person(email=address)
    record_departure(person=person, reason="died", on=today)

    with record_effects() as effects:
        requests.grant_request(request=store_request(person), by=administrator)

    assert effects.emails == ([("privacy.erased", EMAIL)] if address else [])


def test_request_does_not_erase_a_record_linked_to_the_account_since(administrator, person, user):
    with pytest.raises(BusinessRuleError, match="quelqu’un d’autre"):
        requests.grant_request(request=store_request(user=user), by=administrator)


def test_administrator_does_not_erase_a_former_superuser(administrator, person, user):
    User.objects.filter(pk=user.pk).update(is_superuser=True, is_active=False)
    without_record = create_row("people.User", is_superuser=True, is_active=False)

    for request in (store_request(person), store_request(user=without_record)):
        with pytest.raises(BusinessRuleError, match="plus élevés"):
            requests.grant_request(request=request, by=administrator)

    assert not ErasureRequest.objects.exclude(state="waiting").exists()


def test_outcome_is_grouped_by_effect_without_the_tables_removed_since():
    outcome = {"people.User": ["delete", 1], "finance.Invoice": ["keep", 2], "old.Table": ["anonymise", 3]}

    groups = requests.describe_erasure_outcome(outcome)

    assert {
        effect: [(line.policy.model, line.number) for line in lines] for effect, lines in groups.items()
    } == {
        Erasure.DELETE: [("people.User", 1)],
        Erasure.KEEP: [("finance.Invoice", 2)],
    }


def test_notice_of_an_erasure_cannot_be_cancelled(person, user, search_only):
    search_only()
    with record_effects() as effects:
        requests.grant_request(request=store_request(person, user), by=create_row("people.User"))

    with pytest.raises(BusinessRuleError, match="alerte de sécurité"):
        outbox.cancel(message=effects.messages[0], user=None)
