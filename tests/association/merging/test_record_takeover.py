"""Tests that merging a record created under a colleague's name gives no access to the colleague's record."""

import pytest
from django.utils import timezone

from association.merging import registry
from association.merging.services.lookups import order_by_completeness
from association.merging.services.merging import merge
from association.merging.services.plan import plan_merge
from association.merging.services.undoing import undo
from association.people.models import Person, PersonEmail
from association.people.services.account_linking import link_by_verified_address
from association.people.services.emails import add_email
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.mail.services import queue_raw_email
from newsletter.audiences.services import links as newsletter_links
from newsletter.issues.models import Newsletter
from tests import factories
from tests.association.life_events.helpers import record_departure
from tests.newsletter.footer_tokens import make_recipient_token
from tests.training import factories as training_factories
from tests.training.conftest import site as site
from tests.training.registration.conftest import course as course
from tests.training.registration.helpers import register_people
from training.registration.services.links import RegistrationLink

pytestmark = pytest.mark.django_db


def test_account_unrelated_to_other_record_is_flagged(duplicate_people):
    """Otherwise, opening an account under a colleague's name could silently give access to their record."""
    survivor, absorbed = duplicate_people
    account = factories.UserFactory()
    Person.objects.filter(pk=absorbed.pk).update(user=account)
    absorbed.refresh_from_db()
    PersonEmail.objects.create(person=absorbed, address=account.email, verified_at=timezone.now())
    mergeable = registry.get_mergeable(Person)
    for pair in ((survivor, absorbed), (absorbed, survivor)):
        (warning,) = plan_merge(mergeable, *pair).collisions
        assert f"Le compte {account.email} aura tous les accès" in warning
    Person.objects.filter(pk=survivor.pk).update(user=factories.UserFactory())
    survivor.refresh_from_db()
    assert "serait fermé" in str(plan_merge(mergeable, survivor, absorbed).obstacles)
    PersonEmail.objects.create(person=survivor, address=account.email)
    plan = plan_merge(mergeable, absorbed, survivor)
    assert (plan.obstacles, "aura tous les accès" in str(plan.collisions)) == ([], False)


@pytest.mark.parametrize("made_up_stays", [True, False])
def test_member_supplied_email_gives_access_to_no_record(made_up_stays):
    """Someone registers « Éva Durand » for a course with their own address, then staff merge the records."""
    real = factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
    fake = factories.create_person(first_name="Éva", last_name="Durand")
    address = {"address": "moi@exemple.invalid", "source": PersonEmail.FROM_TRAINING, "preferred": True}
    PersonEmail.objects.create(person=fake, **address)
    survivor, absorbed = (fake, real) if made_up_stays else (real, fake)
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    link_by_verified_address(user=factories.UserFactory(email="moi@exemple.invalid"))
    merged_person = Person.objects.get(pk=survivor.pk)
    assert merged_person.user is None
    assert merged_person.preferred_email == "eva@chu.invalid"


def get_notified_emails():
    """Return the addresses that were sent an account notice."""
    return list(Message.objects.filter(kind="people.account_notice").values_list("address", flat=True))


def test_owner_of_account_closed_by_merge_is_notified():
    """Otherwise staff could use their own account to read a colleague's confidential declarations."""
    accounts = [factories.UserFactory(email=f"{name}@exemple.invalid") for name in ("eva", "autre")]
    survivor, absorbed = (factories.create_person(email=account.email, user=account) for account in accounts)
    for person in (survivor, absorbed):
        PersonEmail.objects.create(
            person=person, address="commune@exemple.invalid", verified_at=timezone.now()
        )
    merge(
        model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None, chosen={"user": "absorbed"}
    )
    assert Person.objects.get().user == accounts[1]
    assert sorted(get_notified_emails()) == [
        f"{name}@exemple.invalid" for name in ("autre", "commune", "eva")
    ]


def test_undoing_merge_with_fake_record_notifies_real_person():
    """After the undo, the fake record keeps whatever it was granted while merged with the real one."""
    real = factories.create_person(email="eva@chu.invalid")
    fake = factories.create_person()
    add_email(person=fake, address="moi@exemple.invalid", source=PersonEmail.FROM_TRAINING)
    merge_record = merge(model="people.Person", survivor_id=fake.pk, absorbed_id=real.pk, user=None)
    Message.objects.all().delete()
    undo(merge=merge_record, user=None)
    assert get_notified_emails() == ["eva@chu.invalid"]


@pytest.mark.parametrize("made_up_stays", [True, False])
def test_link_already_sent_to_unverified_email_gives_no_access(course, made_up_stays):
    """The link shows the attendance details and can cancel the registration."""
    real = factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
    fake = factories.create_person(first_name="Éva", last_name="Durand")
    PersonEmail.objects.create(person=fake, address="moi@exemple.invalid", source=PersonEmail.FROM_TRAINING)
    session = training_factories.create_session(course)
    register_people(session, real)
    links = [RegistrationLink(registration).token for registration in register_people(session, fake)]
    assert RegistrationLink.load(links[0]).person == fake
    survivor, absorbed = (fake, real) if made_up_stays else (real, fake)
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert RegistrationLink.load(links[0]) is None
    assert RegistrationLink.load(RegistrationLink(session.registrations.first()).token).person == survivor


def test_footer_link_sent_to_unverified_email_gives_no_access():
    """Otherwise the author of the fake record could unsubscribe the colleague from every newsletter."""
    newsletter = Newsletter.objects.create(name="La lettre", slug="la-lettre", reply_to="a@exemple.invalid")
    real = factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
    second, fake = (factories.create_person(first_name="Éva", last_name="Durand") for _ in range(2))
    add_email(person=second, address="eva@libre.invalid")
    add_email(person=fake, address="moi@exemple.invalid", source=PersonEmail.FROM_TRAINING)
    tokens = [make_recipient_token(person, newsletter) for person in (second, fake)]
    for other in (second, fake):
        merge(model="people.Person", survivor_id=real.pk, absorbed_id=other.pk, user=None)
    assert [newsletter_links.load_recipient_token(token) for token in tokens] == [
        newsletter_links.RecipientToken(real, newsletter),
        None,
    ]


def test_unverified_email_is_not_used_even_when_no_other_is_known():
    real = factories.create_person(first_name="Éva", last_name="Durand")
    fake = factories.create_person(first_name="Éva", last_name="Durand", source=PersonEmail.FROM_TRAINING)
    PersonEmail.objects.create(
        person=fake, address="moi@exemple.invalid", source=PersonEmail.FROM_TRAINING, preferred=True
    )
    with pytest.raises(BusinessRuleError, match="n’est pas vérifiée"):
        merge(model="people.Person", survivor_id=real.pk, absorbed_id=fake.pk, user=None)
    link_by_verified_address(user=factories.UserFactory(email="moi@exemple.invalid"))
    real = Person.objects.get(pk=real.pk)
    assert (real.preferred_email, real.user) == (None, None)


@pytest.mark.parametrize("made_up_stays", [True, False])
def test_unverified_records_merge_only_with_email_of_the_person(made_up_stays):
    """An attacker could otherwise give their mailbox for another member's holder and sign the texts."""
    name = {"first_name": "Éva", "last_name": "Durand"}
    holder = factories.create_person(**name, source=PersonEmail.FROM_APPLICATION)
    add_email(person=holder, address="eva@chu.invalid", source=PersonEmail.FROM_APPLICATION)
    fake = factories.create_person(
        **name, source=PersonEmail.FROM_TRAINING, to_confirm=Person.ToConfirm.IDENTITY
    )
    attacker_email = add_email(person=fake, address="moi@exemple.invalid", source=PersonEmail.FROM_TRAINING)
    assert order_by_completeness(registry.get_mergeable(Person), fake, holder) == (holder, fake)
    survivor, absorbed = (fake, holder) if made_up_stays else (holder, fake)
    merge_args = {"model": Person, "survivor_id": survivor.pk, "absorbed_id": absorbed.pk, "user": None}
    with pytest.raises(BusinessRuleError, match="Demandez-lui son adresse"):
        merge(**merge_args)
    add_email(person=fake, address="eva@chu.invalid")
    merge(**merge_args)
    merged_person = Person.objects.get(pk=survivor.pk)
    assert merged_person.preferred_email == "eva@chu.invalid"
    assert list(merged_person.emails.trusted().values_list("address", flat=True)) == ["eva@chu.invalid"]
    second_fake = factories.create_person(**name, source=PersonEmail.FROM_TRAINING)
    add_email(person=second_fake, address=attacker_email.address, source=PersonEmail.FROM_TRAINING)
    merge(model=Person, survivor_id=merged_person.pk, absorbed_id=second_fake.pk, user=None)
    assert merged_person.emails.trusted().count() == 1, "said twice, it is no truer"


def test_merge_plan_requires_trusted_email_and_warns_of_revoked_links():
    real, unverified = (factories.create_person(first_name="Éva", last_name="Durand") for _ in range(2))
    PersonEmail.objects.create(
        person=unverified, address="eva@chu.invalid", source=PersonEmail.FROM_APPLICATION
    )
    mergeable = registry.get_mergeable(Person)
    for pair in ((real, unverified), (unverified, real)):
        assert "La seule adresse connue, eva@chu.invalid" in str(plan_merge(mergeable, *pair).obstacles)
    trusted_email = PersonEmail.objects.create(person=real, address="eva@clinique.invalid")
    assert "sont à renvoyer" in str(plan_merge(mergeable, real, unverified).collisions)
    PersonEmail.objects.filter(pk=trusted_email.pk).update(address="eva@chu.invalid")
    assert not plan_merge(mergeable, real, unverified).collisions
    merge(model="people.Person", survivor_id=real.pk, absorbed_id=unverified.pk, user=None)
    assert Person.objects.get(pk=real.pk).preferred_email == "eva@chu.invalid"


def test_departed_person_is_notified_of_merge():
    real = factories.create_person(email="eva@chu.invalid")
    fake = factories.create_person()
    queue_raw_email(
        kind="outbox.other", to="moi@exemple.invalid", subject="Un lien", text="…", recipient=fake
    )
    for person in (real, fake):
        record_departure(person=person, reason=Person.DepartureReason.LEFT, on=factories.today())
    merge(model="people.Person", survivor_id=real.pk, absorbed_id=fake.pk, user=None)
    assert Message.objects.filter(address="eva@chu.invalid", kind="people.account_notice").count() == 1
