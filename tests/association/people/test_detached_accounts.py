"""Tests of detaching a record from a namesake's account after a wrong merge."""

from datetime import timedelta
from unittest.mock import Mock

import pytest
import time_machine
from django.urls import resolve, reverse
from django.utils import timezone

from association.merging.registry import get_mergeable
from association.merging.services.lookups import order_by_completeness
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers, undo
from association.people.backoffice.dashboard import unlinked_accounts_panel
from association.people.backoffice.detaching import DetachAccountView
from association.people.merging_accounts import plan_account_and_link_steps, warn_of_revoked_links
from association.people.models import Person, PersonEmail
from association.people.services.account_detaching import detach_account, secure_reclaimed_person
from association.people.services.declaration_requests import DeclarationLink
from association.people.services.public_profiles import get_published_profiles, set_public_profile
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.mail.services import queue_raw_email
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
HERS = "eva@chu.invalid"
HIS = "moi@exemple.invalid"
HANDED_BACK = "Quelqu’un d’autre a pu agir en votre nom"


@shared_fixture
def wrong_merge():
    """Return the merge that gave a record to a namesake's account, which then published its profile."""
    victim = factories.create_person(first_name="Éva", last_name="Durand", email=HERS)
    account = factories.UserFactory(email=HIS)
    namesake = factories.create_person(first_name="Éva", last_name="Durand", user=account)
    PersonEmail.objects.create(
        person=namesake, address=HIS, source=Person.SIGNED_UP, verified_at=timezone.now()
    )
    factories.create_affiliation(namesake)
    merge_record = merge(model="people.Person", survivor_id=victim.pk, absorbed_id=namesake.pk, user=None)
    set_public_profile(person=victim, published=True, user=account)
    assert get_published_profiles().exists()
    return merge_record


def get_subjects_sent_to(address):
    return [message.subject for message in get_emails_to(address)]


def test_yearly_confirmation_does_not_block_undo(wrong_merge, site, client):
    client.force_login(Person.objects.get(pk=wrong_merge.survivor_id).user)
    client.post("/espace/profil/confirmer/")
    assert Person.objects.get(pk=wrong_merge.survivor_id).profile_confirmed_on
    assert get_undo_blockers(wrong_merge) == []


def test_undo_unpublishes_namesake_profile_and_notifies_owner(wrong_merge):
    undo(merge=wrong_merge, user=None)
    assert not get_published_profiles().exists()
    assert HANDED_BACK in get_subjects_sent_to(HERS)


def test_staff_account_cannot_be_detached(create_staff_user):
    person = factories.create_person(user=create_staff_user(Role.NETWORK_ADMINISTRATOR))
    assert not DetachAccountView.is_possible(person)
    with pytest.raises(BusinessRuleError, match="travaille dans l’équipe"):
        detach_account(person=person, user=None)


def test_staff_see_account_activity_before_detaching(wrong_merge, site, staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    reauthenticate(client)
    url = reverse("person:detacher-le-compte", args=[wrong_merge.survivor_id])
    page = client.get(url).text
    assert f"L’adresse {HIS} est retirée" in page
    assert "Fiche publique modifiée (1)" in page
    client.post(url)
    assert Person.objects.get(pk=wrong_merge.survivor_id).user is None


@pytest.mark.parametrize("undone", [True, False])
def test_link_sent_to_namesake_is_revoked_and_new_link_works(wrong_merge, site, client, undone):
    victim = Person.objects.get(pk=wrong_merge.survivor_id)
    with time_machine.travel(timezone.now() - timedelta(minutes=1)):
        old_link = DeclarationLink(victim).path
    assert client.get(old_link).status_code == 200
    undo(merge=wrong_merge, user=None) if undone else detach_account(person=victim, user=None)
    assert client.get(old_link).status_code >= 400
    assert client.get(DeclarationLink(Person.objects.get(pk=victim.pk)).path).status_code == 200


def test_confirmed_newcomer_is_not_preferred_over_original_record():
    originals = [factories.create_person(), factories.create_person(source=Person.SIGNED_UP)]
    newcomer = factories.create_person(
        source=Person.SIGNED_UP, user=factories.UserFactory(), title="dr", gender="f"
    )
    assert [
        order_by_completeness(get_mergeable(Person), newcomer, original)[0] for original in originals
    ] == originals


def test_email_added_by_namesake_is_removed_from_record(wrong_merge, site, staff_client):
    victim = Person.objects.get(pk=wrong_merge.survivor_id)
    PersonEmail.objects.create(
        person=victim, address="autre@exemple.invalid", source=Person.SIGNED_UP, verified_at=timezone.now()
    )
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    reauthenticate(client)
    url = reverse("person:detacher-le-compte", args=[victim.pk])
    client.post(url, {"keep": client.get(url).context["form"]["keep"].value()})
    assert list(victim.emails.values_list("address", flat=True)) == [HERS]


def test_undo_revokes_links_and_notifies_when_namesake_record_was_kept():
    victim = factories.create_person(email=HERS)
    namesake = factories.create_person(email=HIS, user=factories.UserFactory(email=HIS))
    undo(
        merge=merge(model="people.Person", survivor_id=namesake.pk, absorbed_id=victim.pk, user=None),
        user=None,
    )
    assert Person.objects.get(pk=victim.pk).links_revoked_at and HANDED_BACK in get_subjects_sent_to(HERS)


def test_undoing_earlier_merge_does_not_restore_revoked_links():
    victim = factories.create_person(email=HERS)
    duplicate = factories.create_person()
    namesake = factories.create_person(email=HIS, user=factories.UserFactory(email=HIS))
    first = merge(model="people.Person", survivor_id=duplicate.pk, absorbed_id=victim.pk, user=None)
    undo(
        merge=merge(model="people.Person", survivor_id=namesake.pk, absorbed_id=duplicate.pk, user=None),
        user=None,
    )
    undo(merge=first, user=None)
    assert not Person.objects.filter(pk__in=[victim.pk, duplicate.pk], links_revoked_at=None).exists()


def link_sent(person):
    link = f"http://testserver/declaration/{DeclarationLink(person).token}/"
    queue_raw_email(
        kind="outbox.other", to=person.preferred_email, subject="Lien", text=link, recipient=person
    )


@pytest.mark.parametrize("written_to", [HERS, HIS, None])
def test_merge_is_notified_unless_neither_record_was_ever_emailed(written_to):
    survivor = factories.create_person(email=HERS)
    absorbed = factories.create_person(email=HIS)
    if written_to:
        link_sent(survivor if written_to == HERS else absorbed)
    absorbed.emails.all().delete()
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert ("Deux fiches à votre nom ont été fusionnées" in get_subjects_sent_to(HERS)) is bool(written_to)


@pytest.mark.parametrize("meanwhile", [True, False])
def test_undo_without_accounts_warns_only_if_link_was_sent_while_merged(meanwhile):
    victim = factories.create_person(email=HERS)
    namesake = factories.create_person(email=HIS)
    link_sent(namesake)
    merge_record = merge(model="people.Person", survivor_id=namesake.pk, absorbed_id=victim.pk, user=None)
    if meanwhile:
        link_sent(Person.objects.get(pk=namesake.pk))
    undo(merge=merge_record, user=None)
    assert (HANDED_BACK in get_subjects_sent_to(HERS), HANDED_BACK in get_subjects_sent_to(HIS)) == (
        meanwhile,
        False,
    )


@pytest.mark.parametrize(
    ("page", "sent"),
    [
        ("espace_public_profile", {"published": "on"}),
        ("espace_consents", {"purpose": "public_profile", "given": "yes"}),
    ],
)
def test_in_flight_form_of_detached_account_saves_nothing(wrong_merge, rf, page, sent):
    victim = Person.objects.get(pk=wrong_merge.survivor_id)
    request = rf.post(reverse(page), sent)
    request.user = victim.user
    request._messages = Mock()
    assert request.user.person == victim
    detach_account(person=Person.objects.get(pk=victim.pk), user=None)
    consents = victim.consents.count()
    assert resolve(request.path).func(request).url == reverse("espace_home")
    assert (get_published_profiles().count(), victim.consents.count()) == (0, consents)


def test_merge_warns_of_link_revocation_if_other_record_was_detached():
    person = factories.create_person(email=HERS)
    duplicate = factories.create_person()
    link_sent(person)
    Message.objects.update(is_secret=True)
    assert not list(warn_of_revoked_links(person, duplicate))
    secure_reclaimed_person(duplicate)
    duplicate.refresh_from_db()
    assert "seront aussi désactivés" in plan_account_and_link_steps(person, duplicate, {})[0].message
    merge(model="people.Person", survivor_id=person.pk, absorbed_id=duplicate.pk, user=None)
    assert any("ne sont plus valables" in " ".join(message.text.split()) for message in get_emails_to(HERS))


def test_link_sent_during_second_merge_is_revoked_after_both_undos():
    victim, namesake, duplicate = (factories.create_person(email=address) for address in (HERS, HIS, HIS))
    first = merge(model="people.Person", survivor_id=victim.pk, absorbed_id=namesake.pk, user=None)
    second = merge(model="people.Person", survivor_id=duplicate.pk, absorbed_id=victim.pk, user=None)
    link_sent(Person.objects.get(pk=duplicate.pk))
    assert Message.objects.get(is_secret=True, subject="Lien").address == HIS
    undo(merge=second, user=None)
    undo(merge=first, user=None)
    assert Person.objects.get(pk=victim.pk).links_revoked_at


def test_account_without_a_record_is_a_task_only_if_a_record_has_its_address():
    account = factories.UserFactory(first_name="", last_name="")
    assert unlinked_accounts_panel(account).count == 0
    for _ in range(2):
        factories.create_person(email=account.email)
    assert unlinked_accounts_panel(account).count == 1
