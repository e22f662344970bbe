"""Tests of representative services: one holder at a time, and ended terms are kept."""

from datetime import date

import pytest
from django.db import IntegrityError, transaction
from django.test import TransactionTestCase

from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.membership.services.memberships import suspend
from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.cms.mail.helpers import get_emails_to
from tests.concurrency import run_concurrently
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

JANUARY = date(2025, 1, 1)
MAY = date(2025, 5, 1)
JULY = date(2025, 7, 1)
HOLDER = Representative.Kind.HOLDER
DEPUTY = Representative.Kind.DEPUTY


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


def test_start_before_membership_is_allowed_with_warning(hospital):
    site = factories.OrganisationFactory(kind="site", parent=hospital)
    person = factories.create_person(email="anne@clinique.invalid")
    factories.create_affiliation(person, site)
    remarks = representatives.get_warnings
    assert "pas d’adhésion en cours" in remarks(organisation=hospital, person=person, start_on=MAY)[0]
    factories.create_member(hospital, on=MAY)
    assert "membre depuis le 01/05/2025" in remarks(organisation=hospital, person=person, start_on=JANUARY)[0]
    assert remarks(organisation=hospital, person=person, start_on=MAY) == []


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


def test_holder_is_notified_of_suspension_without_reason(hospital):
    membership = factories.create_member(hospital)
    designate(hospital, factories.create_person(email="direction@essais.invalid"))
    suspend(membership=membership, on=JULY, reason="Cotisation impayée")
    mail = get_emails_to("direction@essais.invalid")[-1]
    assert "suspendue depuis le 1" in " ".join(mail.text.split())
    assert "impayée" not in mail.text
