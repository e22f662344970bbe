"""Tests that a record given to the wrong account is not fully readable and that its owner is notified."""

import pytest
from allauth.account.models import EmailAddress
from django.core.exceptions import ValidationError

from association.merging.registry import get_mergeable
from association.merging.services.lookups import order_by_completeness
from association.merging.services.merging import merge
from association.merging.services.plan import plan_merge
from association.merging.services.undoing import undo
from association.people.models import Person, PersonEmail, PublicProfile
from association.people.services import email_verification
from association.people.services.account_linking import link_by_verified_address
from association.people.services.declaration_requests import DeclarationLink
from association.people.services.declarations import declare_interests
from association.people.services.email_verification import EmailVerificationLink
from association.people.services.emails import add_email, remove_email, set_preferred_email
from association.privacy.services.erasure import erase_person
from association.privacy.services.requests import grant_request, request_erasure
from care.models import DirectoryContact
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from cms.mail.services import cancel
from observatory.models import Sentinel
from observatory.sentinels.services import appoint_sentinel
from tests import factories
from tests.association.life_events.helpers import record_departure
from tests.association.people.accounts.helpers import reauthenticate
from tests.association.people.test_declarations import LINK
from tests.association.people.test_import_people import EVA, get_error_message
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.conftest import course as course
from tests.training.registration.helpers import register_people
from training.registration.services.links import RegistrationLink

pytestmark = pytest.mark.django_db
HERS = "eva@chu.invalid"
HIS = "moi@exemple.invalid"
NEWCOMER = {"source": Person.SIGNED_UP, "to_confirm": Person.ToConfirm.IDENTITY}


@shared_fixture
def eva():
    """Return a person without an account who has declared an interest on paper."""
    person = factories.create_person(email=HERS)
    declare_interests(person=person, nothing_to_declare=False, links=[LINK], source="paper")
    return person


def with_balance(address, **fields):
    account = factories.UserFactory(email=address)
    person = Person.objects.create(last_name="Durand", user=account, **fields)
    link_by_verified_address(user=account)
    return person


def merged(survivor, absorbed):
    return merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


@pytest.mark.parametrize(("address", "reads"), [(HERS, True), (HIS, False)])
def test_declaration_is_readable_only_from_its_original_email(client, site, eva, address, reads):
    add_email(person=eva, address=HIS)
    account = factories.UserFactory(email=address)
    assert link_by_verified_address(user=account) == eva
    client.force_login(account)
    reauthenticate(client)
    for page in (f"interets/{eva.declarations.get().pk}/", "interets/declarer/", "donnees/telecharger/"):
        assert (LINK["company"] in client.get(f"/espace/{page}").text) is reads, page
    assert ("faite sous une autre adresse" in client.get("/espace/interets/").text) is not reads


def test_email_change_warning_cannot_be_cancelled(staff_client, eva):
    set_preferred_email(email=add_email(person=eva, address=HIS))
    (warning,) = get_emails_to(HERS)
    with pytest.raises(BusinessRuleError, match="alerte de sécurité"):
        cancel(message=warning, user=None)
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)
    assert "Annuler l’envoi" not in administrator.get(f"/admin/message/inspect/{warning.pk}/").text
    administrator.post(f"/admin/message/annuler/{warning.pk}/")
    assert get_emails_to(HERS)[0].state == State.QUEUED


def test_person_merged_into_empty_record_is_notified_of_undo(eva):
    undo(merge=merged(factories.create_person(), eva), user=None)
    assert "reste sur l’autre fiche" in get_emails_to(HERS)[-1].text


def test_namesake_with_closed_account_keeps_no_access(course):
    victim = with_balance(HERS)
    namesake = with_balance(HIS, **NEWCOMER)
    link = RegistrationLink(*register_people(training_factories.create_session(course), namesake)).token
    assert RegistrationLink.load(link)
    merged(victim, namesake)
    assert RegistrationLink.load(link) is None
    assert victim.emails.get(address=HIS).awaits_verification
    assert any(
        f"le compte {HIS} est fermé" in " ".join(message.text.split()) for message in get_emails_to(HERS)
    )


def test_erased_record_cannot_be_reassigned(staff_client, eva):
    erase_person(person=eva)
    administrator = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    assert administrator.get(f"/admin/person/affilier/{eva.pk}/").status_code == 302
    assert "/person/edit/" not in administrator.get(f"/admin/person/inspect/{eva.pk}/").text
    assert (
        "ne peut plus être modifiée" in administrator.post(f"/admin/person/edit/{eva.pk}/", follow=True).text
    )
    with pytest.raises(BusinessRuleError, match="effacée"):
        merged(with_balance(HIS), eva)
    assert "Cette fiche est effacée" in get_error_message(**EVA | {"Référence": eva.reference})
    assert eva.declarations.get().declarant_email_hash == ""


def test_departed_people_with_different_emails_cannot_be_merged(eva):
    both = [factories.create_person(email=HIS), eva]
    for person in both:
        record_departure(person=person, reason="left", on=factories.today())
    with pytest.raises(BusinessRuleError, match="Annulez d’abord le départ"):
        merged(*both)


def test_declaration_is_bound_to_email_its_link_was_sent_to(client, site):
    dummy = factories.create_person(email=HERS)
    link = DeclarationLink(dummy).path
    set_preferred_email(email=add_email(person=dummy, address=HIS))
    client.post(link, {"nothing": "on"})
    assert [dummy.declarations.readable_by_declarant([email]).count() for email in (HERS, HIS)] == [1, 0]


def test_erasing_fake_record_does_not_cancel_warning(eva):
    remove_email(email=eva.emails.get())
    erase_person(person=factories.create_person(email=HERS))
    (warning,) = get_emails_to(HERS)
    assert (warning.state, "adresse de contact" in warning.text) == (State.QUEUED, True)


@pytest.mark.parametrize("undone", [True, False])
def test_erasure_of_kept_record_waits_until_merge_warning_is_sent(eva, undone):
    namesake = with_balance(HIS)
    merge = merged(namesake, eva)
    if undone:
        undo(merge=merge, user=None)
    with pytest.raises(BusinessRuleError, match="est en cours d’envoi"):
        erase_person(person=namesake)
    Message.objects.update(state=State.ACCEPTED)
    erase_person(person=namesake)


@pytest.fixture
def stranger():
    """Return a function that creates an unconfirmed newcomer who signed up under Éva's name."""
    return lambda: with_balance(HIS, first_name="Éva-Marie", **NEWCOMER)


@pytest.mark.parametrize("his_first", [True, False])
def test_merge_proposes_trusted_account_and_name(stranger, his_first):
    namesake = stranger()
    victim = with_balance(HERS, first_name="Eva")
    plan = plan_merge(get_mergeable(Person), *((namesake, victim) if his_first else (victim, namesake)))
    assert (plan.values["user_id"], plan.values["first_name"]) == (victim.user_id, "Eva")


def test_merge_proposes_older_account_comparing_ids_as_numbers():
    older, newer = (
        factories.create_person(user=factories.UserFactory(pk=number)) for number in (999_999, 1_000_000)
    )
    assert plan_merge(get_mergeable(Person), older, newer).values["user_id"] == 999_999
    assert plan_merge(get_mergeable(Person), newer, older).values["user_id"] == 999_999


def test_pending_erasure_request_blocks_merge(eva, stranger):
    namesake = stranger()
    request_erasure(user=namesake.user)
    with pytest.raises(BusinessRuleError, match="Une demande d’effacement est en attente"):
        merged(eva, namesake)


def test_namesake_profile_data_is_flagged_and_not_published(stranger):
    victim = with_balance(HERS)
    namesake = stranger()
    declare_interests(person=namesake, nothing_to_declare=True, source="online")
    PublicProfile.objects.create(person=namesake, slug="eva-durand", published=True)
    assert "a fourni une déclaration d’intérêts" in str(
        plan_merge(get_mergeable(Person), victim, namesake).collisions
    )
    merged(victim, namesake)
    assert not PublicProfile.objects.get(person=victim).published


def test_merge_gives_no_record_to_unconfirmed_account(eva, stranger):
    namesake = stranger()
    assert order_by_completeness(get_mergeable(Person), namesake, eva) == (eva, namesake)
    for pair in ((eva, namesake), (namesake, eva)):
        with pytest.raises(BusinessRuleError, match="Personne n’a vérifié l’identité"):
            merged(*pair)


def test_unconfirmed_person_cannot_be_sentinel_or_directory_contact(stranger):
    namesake = stranger()
    centre = factories.OrganisationFactory()
    with pytest.raises(BusinessRuleError, match="confirmer son identité"):
        appoint_sentinel(organisation=centre, person=namesake, role=Sentinel.Role.values[0])
    with pytest.raises(ValidationError, match="confirmer son identité"):
        DirectoryContact(organisation=centre, person=namesake).clean()


def test_confirming_namesake_shows_email_and_record_and_closes_no_account(client, site, create_staff_user):
    victim = with_balance(HERS, source=PersonEmail.FROM_APPLICATION, to_confirm=Person.ToConfirm.IDENTITY)
    namesake = with_balance(HIS, **NEWCOMER)
    for person, name in ((victim, "Durand"), (namesake, "Durand-Roy")):
        person.first_name = "Éva"
        person.last_name = name
        person.save()
    client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    page = client.get(f"/admin/person/reconnaitre/{namesake.pk}/").text
    assert HIS in page and f"{victim.reference} est déjà celle d" in page
    namesake.to_confirm = ""
    obstacles = str(plan_merge(get_mergeable(Person), namesake, victim, {"user": "survivor"}).obstacles)
    assert f"Le compte {HERS} serait fermé" in obstacles and "Écrivez aux deux adresses" in obstacles


def test_undone_merge_leaves_no_namesake_access_or_request(eva):
    namesake = with_balance(HIS)
    merge = merged(eva, namesake)
    account = namesake.user
    added = add_email(person=eva, address="retour@exemple.invalid", source=PersonEmail.FROM_SPACE)
    email_verification.verify_person_email(person=eva, token=EmailVerificationLink(added).token, user=account)
    EmailAddress.objects.create(user=account, email="autre@exemple.invalid", verified=True)
    link_by_verified_address(user=account)
    request = request_erasure(user=account)
    undo(merge=merge, user=None)
    assert [email.awaits_verification for email in eva.emails.exclude(address=HERS)] == [True, True]
    with pytest.raises(BusinessRuleError, match="effacerait quelqu’un d’autre"):
        grant_request(request=request, by=None)
