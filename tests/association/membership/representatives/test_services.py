"""Tests of representative services: one holder at a time, and ended terms are kept."""

from datetime import date, timedelta

import pytest
from django.db import IntegrityError, transaction
from django.test import TransactionTestCase
from django.utils import timezone

from association.membership.representatives import services
from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import (
    create_contact,
    create_link,
    create_membership,
    create_term,
    reload,
)
from tests.clock import advance_clock
from tests.concurrency import run_concurrently
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

JANUARY = date(2025, 1, 1)
MAY = date(2025, 5, 1)
JULY = date(2025, 7, 1)
HOLDER = Representative.Kind.HOLDER
DEPUTY = Representative.Kind.DEPUTY
ANNE = "anne@ch.invalid"
PAUL = "paul@ch.invalid"
DESK = "accueil@ch.invalid"
CHANGED = "membership.representatives_changed"


@shared_fixture
def hospital():
    return factories.OrganisationFactory(display_name="Clinique des Essais")


def designate(organisation, person=None, kind=HOLDER, start_on=JANUARY, **fields):
    return factories.create_representative(person, organisation, kind, start_on, **fields)


def terms_on(organisation, on):
    """Return the sorted (kind, person) pairs of the organisation's representatives on a date."""
    rows = Representative.objects.of(organisation).active(on)
    return sorted((row.kind, row.person) for row in rows)


def test_holder_and_deputies_are_designated_and_logged(hospital):
    holder = designate(hospital, decision="Lettre du 12 décembre 2024")
    designate(hospital, kind=DEPUTY)
    designate(hospital, kind=DEPUTY)
    assert [row.kind for row in hospital.representatives.all()] == ["deputy", "deputy", "holder"]
    assert str(holder).endswith("titulaire pour Clinique des Essais")
    entry = AuditEntry.objects.for_instance(holder).get()
    assert entry.action == "membership.designate"
    assert set(entry.data) == {"organisation", "person", "fields"}, "ids only"


def test_a_second_holder_is_refused_naming_the_first(hospital):
    person = factories.PersonFactory(first_name="Anne", last_name="Martin")
    designate(hospital, person)
    with pytest.raises(BusinessRuleError, match="déjà un représentant.*Anne Martin, depuis le 01/01/2025"):
        designate(hospital, start_on=MAY)


def test_holder_term_cannot_overlap_ended_term(hospital):
    designate(hospital, end_on=JULY)
    with pytest.raises(BusinessRuleError, match="jusqu’au 30/06/2025"):
        designate(hospital, start_on=MAY)
    designate(hospital, start_on=JULY)


def test_nobody_represents_an_organisation_twice_on_one_day(hospital):
    person = factories.PersonFactory()
    designate(hospital, person, DEPUTY)
    for kind in (HOLDER, DEPUTY):
        with pytest.raises(BusinessRuleError, match="représente déjà cette organisation comme suppléant"):
            designate(hospital, person, kind, MAY)
    designate(factories.OrganisationFactory(), person)


def test_holder_replacement_leaves_no_gap_or_overlap(hospital):
    old_holder = factories.PersonFactory()
    new_holder = factories.PersonFactory()
    current_term = designate(hospital, old_holder)
    new_term = representatives.replace(row=current_term, person=new_holder, on=MAY, decision="CA n° 4")
    assert (new_term.start_on, new_term.decision) == (MAY, "CA n° 4")
    assert terms_on(hospital, date(2025, 4, 30)) == [("holder", old_holder)]
    assert terms_on(hospital, MAY) == [("holder", new_holder)]


def test_promoting_deputy_to_holder_ends_deputy_term(hospital):
    holder = designate(hospital)
    deputy = designate(hospital, kind=DEPUTY)
    representatives.replace(row=holder, person=deputy.person, on=MAY)
    assert terms_on(hospital, MAY) == [("holder", deputy.person)]


@pytest.mark.parametrize(
    ("on", "error"), [(JANUARY, "choisissez une date ultérieure"), (JULY, "se termine déjà le 30/06/2025")]
)
def test_a_holder_is_replaced_during_the_term_only(hospital, on, error):
    holder = designate(hospital, end_on=JULY)
    with pytest.raises(BusinessRuleError, match=error):
        representatives.replace(row=holder, person=factories.PersonFactory(), on=on)


def test_replace_rejects_same_person_and_deputy_term(hospital):
    holder = designate(hospital)
    deputy = designate(hospital, kind=DEPUTY)
    with pytest.raises(BusinessRuleError, match="est déjà représentant"):
        representatives.replace(row=holder, person=holder.person, on=MAY)
    with pytest.raises(BusinessRuleError, match="Seul le représentant"):
        representatives.replace(row=deputy, person=factories.PersonFactory(), on=MAY)


def test_later_holder_term_is_never_silently_shortened(hospital):
    holder = designate(hospital, end_on=JULY)
    designate(hospital, start_on=JULY)
    with pytest.raises(BusinessRuleError, match="déjà un représentant"):
        representatives.replace(row=holder, person=factories.PersonFactory(), on=MAY)
    holder.refresh_from_db()
    assert holder.end_on == JULY


def test_representation_ends_once_and_only_after_its_start(hospital):
    row = designate(hospital)
    representatives.end(row=row, on=MAY)
    assert terms_on(hospital, date(2025, 4, 30)) and not terms_on(hospital, MAY)
    with pytest.raises(BusinessRuleError, match="se termine déjà"):
        representatives.end(row=row, on=MAY)
    other = designate(hospital, start_on=JULY)
    with pytest.raises(BusinessRuleError, match="doit être postérieure"):
        representatives.end(row=other, on=JULY)


def test_representation_is_corrected_under_same_rules(hospital):
    row = designate(hospital)
    deputy = designate(hospital, kind=DEPUTY)
    values = {"kind": HOLDER, "start_on": MAY, "end_on": None, "decision": "Lettre"}
    representatives.correct(row=row, **values)
    row.refresh_from_db()
    assert (row.start_on, row.decision) == (MAY, "Lettre")
    with pytest.raises(BusinessRuleError, match="Rien ne change"):
        representatives.correct(row=row, **values)
    with pytest.raises(BusinessRuleError, match="déjà un représentant"):
        representatives.correct(row=deputy, **values)
    with pytest.raises(BusinessRuleError, match="doit être postérieure"):
        representatives.correct(row=row, **values | {"end_on": JANUARY})


@pytest.mark.postgresql
def test_the_database_itself_refuses_an_overlap(hospital):
    row = designate(hospital, end_on=JULY)
    overlap = {"organisation": hospital, "start_on": MAY, "end_on": JULY}
    for conflict in (
        {"person": factories.PersonFactory(), "kind": HOLDER},
        {"person": row.person, "kind": DEPUTY},
    ):
        with pytest.raises(IntegrityError), transaction.atomic():
            Representative.objects.create(**overlap, **conflict)
    Representative.objects.create(**overlap, person=factories.PersonFactory(), kind=DEPUTY)


class TestConcurrentDesignations(TransactionTestCase):
    def setUp(self):
        self.hospital = factories.OrganisationFactory()
        self.people = [factories.PersonFactory() for _ in range(3)]

    def test_only_one_concurrent_designation_succeeds(self):
        calls = [lambda p=person: designate(self.hospital, p, end_on=MAY) for person in self.people]
        assert run_concurrently(*calls) == ["done", "refused", "refused"]

    def test_only_one_concurrent_replacement_succeeds(self):
        holder = designate(self.hospital, self.people[0])
        calls = [
            lambda p=person: representatives.replace(row=holder, person=p, on=MAY)
            for person in self.people[1:]
        ]
        assert run_concurrently(*calls) == ["done", "refused"]
        organisation = Organisation.objects.get(pk=self.hospital.pk)
        assert len(terms_on(organisation, MAY)) == 1


def test_staff_are_warned_of_a_person_without_a_post_or_an_address_and_of_a_term_outside_the_membership(
    hospital,
):
    def warn(person, start_on):
        return " ".join(representatives.get_warnings(organisation=hospital, person=person, start_on=start_on))

    person = factories.create_person(email=ANNE)
    factories.create_affiliation(person, hospital)
    create_membership()
    assert "pas d’adhésion en cours" in warn(person, MAY)
    membership = create_membership("candidate", organisation=hospital)
    assert warn(person, MAY).endswith("pas encore membre.")
    membership.active_from = MAY
    membership.save()
    assert ("depuis le 01/05/2025" in warn(person, JANUARY), warn(person, MAY)) == (True, "")
    stranger = warn(factories.create_person(), MAY)
    assert ("pas de poste" in stranger, "pas d’adresse" in stranger) == (True, True)


@pytest.mark.parametrize(
    ("status", "holder", "told"),
    [
        ("active", {"email": ANNE}, [ANNE]),
        ("active", {}, [PAUL]),
        ("active", {"email": ANNE, "start_on": ago(-5)}, [ANNE, PAUL]),
        ("active", {"email": ANNE, "end_on": ago(0)}, [PAUL]),
        ("candidate", {"email": ANNE}, []),
        (None, {"email": ANNE}, [ANNE]),
    ],
)
def test_change_is_told_to_the_holder_or_else_to_every_representative_but_not_for_a_candidate(
    hospital, status, holder, told
):
    create_term(create_membership().organisation, "autre@ch.invalid")
    if status:
        create_membership(status, organisation=hospital)
    create_contact(hospital, role="correspondent", email=DESK)
    create_term(hospital, **holder)
    create_term(hospital, PAUL, DEPUTY)
    with record_effects() as effects, services.notify_holders_of_changes([hospital.pk]):
        create_term(hospital, "nouveau@ch.invalid", DEPUTY)
    assert effects.emails == [(CHANGED, address) for address in told]


def test_correspondent_is_in_copy_of_the_end_of_the_membership_once_and_without_a_link(hospital):
    create_contact(hospital, role="correspondent", email=DESK)
    create_membership(organisation=hospital)
    for address in (ANNE, PAUL):
        create_term(hospital, address, DEPUTY)
    with record_effects() as effects:
        representatives.end_with_membership(organisation=hospital, on=date(2100, 1, 1))
    assert effects.emails == [("membership.copy", DESK), (CHANGED, ANNE), (CHANGED, PAUL)]
    assert all("31 décembre 2099" in " ".join(message.text.split()) for message in effects.messages)
    assert not any("/mon-organisation/" in message.text for message in effects.messages)


@pytest.mark.parametrize(
    ("is_member", "is_merged", "told"), [(True, True, [ANNE]), (False, True, []), (True, False, [])]
)
def test_holder_whose_terms_are_unchanged_is_told_only_of_the_merge_of_a_member(
    hospital, is_member, is_merged, told
):
    if is_member:
        create_membership(organisation=hospital)
    create_term(hospital, ANNE)
    before = services.get_unexpired_terms([hospital.pk])
    with record_effects() as effects:
        services.notify_previous_holders(before, merged_into=hospital.pk if is_merged else None)
    assert effects.emails == [(CHANGED, address) for address in told]


def test_representatives_without_an_account_are_invited_once_a_week_at_an_address_of_their_own(hospital):
    def add(email=None, **fields):
        return create_term(hospital, kind=DEPUTY, person=factories.create_person(email=email, **fields))

    add(ANNE)
    add()
    add(DESK)
    factories.create_person(email=DESK)
    assert not services.has_onboarding_started()
    with record_effects() as effects:
        assert services.invite_all(user=None) == 1
    assert (effects.actions, effects.emails) == (
        ["membership.invite_representative"],
        [(services.INVITATION_EMAIL_KIND, ANNE)],
    )
    assert services.has_onboarding_started()
    add(PAUL, user=factories.UserFactory())
    with pytest.raises(BusinessRuleError, match="Aucun représentant"):
        services.invite_all(user=None)
    advance_clock(timedelta(days=7))
    assert services.invite_all(user=None) == 1


def test_address_that_a_third_party_gave_for_two_people_is_shared(hospital):
    for person in (create_term(hospital).person, factories.create_person()):
        PersonEmail.objects.create(
            person=person, address=ANNE, source=PersonEmail.FROM_TRAINING, preferred=True
        )
    assert "partagée" in services.get_invitations()[0].obstacle


def test_terms_are_those_of_the_asked_organisations_with_their_own_standing(hospital):
    create_term(create_membership().organisation)
    create_membership("candidate", organisation=hospital)
    create_term(hospital)
    [[term]] = services.get_unexpired_terms([hospital.pk]).values()
    assert (term.is_authorised, term.was_member) == (False, False)


def test_other_emails_are_no_invitation_but_an_account_starts_the_onboarding(hospital):
    person = create_term(hospital, ANNE).person
    services.notify_of_suspension(hospital, JULY)
    assert ([row.obstacle for row in services.get_invitations()], services.has_onboarding_started()) == (
        [""],
        False,
    )
    person.user = factories.UserFactory()
    person.save()
    assert services.has_onboarding_started()


def test_organisation_is_written_to_at_its_holder_else_a_correspondent_else_a_desk_else_its_own_address():
    held, followed, with_desk, bare, unreachable, other = (
        factories.OrganisationFactory(email=address) for address in [DESK] * 4 + ["", DESK]
    )
    for organisation, kind in ((held, HOLDER), (followed, DEPUTY), (other, HOLDER)):
        create_term(organisation, ANNE, kind)
    for organisation, role, address in (
        (followed, "", "standard@ch.invalid"),
        (followed, "correspondent", PAUL),
        (with_desk, "", "standard@ch.invalid"),
        (bare, "", ""),
        (bare, "billing", "compta@ch.invalid"),
        (other, "", PAUL),
        (other, "billing", PAUL),
    ):
        create_contact(organisation, role=role, email=address)
    asked = [held, followed, with_desk, bare, unreachable]
    expected = {held.pk: ANNE, followed.pk: PAUL, with_desk.pk: "standard@ch.invalid", bare.pk: DESK}
    recipients = services.get_organisation_recipients(row.pk for row in asked)
    assert {pk: recipient.address for pk, recipient in recipients.items()} == expected
    assert services.get_billing_addresses(asked) == expected | {bare.pk: "compta@ch.invalid"}


def test_links_go_to_the_representatives_and_to_the_mailbox_that_stands_in_for_the_holder():
    clinic = factories.OrganisationFactory(email=DESK)
    deputy = create_term(clinic, kind=DEPUTY).person
    create_term(clinic, kind=DEPUTY, person=factories.PersonFactory(source=Person.ERASED))
    other = create_term(factories.OrganisationFactory(email=DESK), ANNE)
    assert list(services.get_link_recipients(clinic)) == [deputy, DESK]
    assert list(services.get_link_recipients(other.organisation)) == [other.person]
    assert list(services.get_link_recipients(factories.OrganisationFactory())) == []


def test_only_the_unused_links_of_those_who_no_longer_represent_the_member_are_revoked():
    current, stale, signed, impersonal, elsewhere = members = [create_membership() for _ in range(5)]
    anne = create_term(current.organisation).person
    create_term(stale.organisation)
    links = {member: create_link(member, person=None if member == impersonal else anne) for member in members}
    revoked = create_link(stale, person=anne, revoked_at=timezone.now())
    signature = signed.signatures.create(text=factories.FoundingTextFactory(), signed_on=JULY)
    links[signed].signatures.create(signature=signature, signed_at=timezone.now())
    services.revoke_stale_signing_links([member.organisation_id for member in members if member != elsewhere])
    assert [member for member in members if reload(links[member]).revoked_at] == [stale]
    assert reload(revoked).revoked_at == revoked.revoked_at


def test_revoked_signing_link_works_again_unless_a_newer_one_replaced_it():
    alone, replaced = (
        create_link(create_membership("admitted"), revoked_at=timezone.now()) for _ in range(2)
    )
    create_link(replaced.membership)
    with record_effects() as effects:
        services.reopen_signing_links([alone.pk, replaced.pk])
    assert (reload(alone).revoked_at, reload(replaced).revoked_at) == (None, replaced.revoked_at)
    assert (effects.actions, effects.emails) == ([], [])
