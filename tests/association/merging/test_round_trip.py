"""Property tests: undoing a merge restores both records, whatever they contained."""

from contextlib import suppress
from datetime import date, timedelta

import pytest
from django.contrib.contenttypes.models import ContentType
from django.db import IntegrityError, transaction
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from association.membership.representatives.models import Representative
from association.merging.models import PossibleDuplicate
from association.merging.rules import group_overlapping_periods
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.organisations.models import Organisation, OrganisationContact, Partnership
from association.people.models import (
    Affiliation,
    Consent,
    ConsentText,
    InterestDeclaration,
    Person,
    PersonEmail,
    Profession,
    PublicProfile,
    Specialty,
)
from cms.core.errors import BusinessRuleError
from cms.mail import kinds
from cms.mail.models import Message
from cms.mail.services import queue_raw_email
from tests import factories
from tests.association.merging.snapshots import diff_snapshots, take_snapshot
from tests.examples import few_examples

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2024, 1, 1)
# Hypothesis would take minutes to shrink a failing example here.
WITHOUT_SHRINKING = settings(few_examples, phases=(Phase.explicit, Phase.reuse, Phase.generate))

side = st.integers(0, 1)
start = st.integers(0, 20)
function = st.sampled_from(["", "Chef"])
quality = st.sampled_from(["holder", "deputy"])
length = st.none() | st.integers(1, 20)
facts = st.one_of(
    st.tuples(st.just("email"), side, st.sampled_from("abc"), st.booleans()),
    st.tuples(st.just("post"), side, st.integers(0, 1), function, start, length, st.booleans()),
    st.tuples(st.just("mandate"), side, st.integers(0, 1), quality, start, length),
    st.tuples(st.just("consent"), side, st.booleans()),
    st.tuples(st.just("declaration"), side),
    st.tuples(st.just("message"), side),
    st.tuples(st.just("profession"), side, st.integers(0, 3)),
    st.tuples(st.just("specialty"), side, st.integers(0, 3)),
    st.tuples(st.just("profile"), side),
    st.tuples(st.just("duplicate"), side, st.sampled_from(["waiting", "dismissed"])),
)  # fmt: skip
choices = st.fixed_dictionaries(
    {},
    optional={name: st.sampled_from(["survivor", "absorbed", "both"]) for name in ("name", "phone", "notes")},
)


def period(start, length):
    begun = DAY + timedelta(days=start)
    return {"start_on": begun, "end_on": begun + timedelta(days=length) if length else None}


class MergeScenario:
    """Two records of the same model and their related records."""

    def __init__(self, sides, others):
        self.sides = sides
        self.others = others

    def add(self, kind, side, *rest):
        """Create one related row, and skip it if a constraint or a business rule rejects it."""
        with suppress(IntegrityError, BusinessRuleError), transaction.atomic():
            getattr(self, kind)(self.sides[side], *rest)

    def tie(self, record, rank):
        """Return the `person` and `organisation` arguments that link a record to `self.others[rank]`."""
        kinds = {Person: "person", Organisation: "organisation"}
        return {kinds[type(instance)]: instance for instance in (record, self.others[rank])}

    def post(self, record, rank, function, start, length, main):
        post = self.tie(record, rank) | {"function": function}
        dates = period(start, length)
        existing_periods = [(row.start_on, row.end_on) for row in Affiliation.objects.filter(**post)]
        if (
            len(group_overlapping_periods([*existing_periods, (dates["start_on"], dates["end_on"])]))
            == len(existing_periods) + 1
        ):
            Affiliation.objects.create(main=main, **post, **dates)

    def mandate(self, record, rank, kind, start, length):
        Representative.objects.create(kind=kind, **self.tie(record, rank), **period(start, length))


class PeopleMergeScenario(MergeScenario):
    def __init__(self):
        people = [
            factories.create_person(
                first_name="Éva", last_name="Durand", phone="05 36 49 00 01", notes="Vue."
            ),
            factories.create_person(
                first_name="EVA", last_name="DURAND", phone="05 36 49 00 02", notes="Rappeler."
            ),
        ]
        super().__init__(people, [factories.OrganisationFactory(), factories.OrganisationFactory()])
        self.other = factories.create_person()
        self.professions = list(Profession.objects.all()[:4])
        self.specialties = list(Specialty.objects.all()[:4])
        self.text = ConsentText.objects.first()

    def email(self, person, name, preferred):
        PersonEmail.objects.create(person=person, address=f"{name}@chu.invalid", preferred=preferred)

    def consent(self, person, given):
        Consent.objects.create(
            person=person, purpose="image", text=self.text, given=given, at=factories.now(), source="paper"
        )

    def declaration(self, person):
        InterestDeclaration.objects.create(
            person=person, declared_on=DAY, valid_until=DAY + timedelta(days=365), source="space"
        )

    def message(self, person):
        queue_raw_email(
            kind="people.account_notice", to="a@chu.invalid", subject="x", text="x", recipient=person
        )

    def profession(self, person, rank):
        person.professions.add(self.professions[rank])

    def specialty(self, person, rank):
        person.specialties.add(self.specialties[rank])

    def profile(self, person):
        PublicProfile.objects.create(person=person, slug=f"fiche-{person.pk}", published=True)

    def duplicate(self, person, state):
        first, second = sorted((person.pk, self.other.pk))
        PossibleDuplicate.objects.create(
            content_type=ContentType.objects.get_for_model(Person),
            first_id=first, second_id=second, score=60, reasons=["same_name"], state=state,
        )  # fmt: skip


@WITHOUT_SHRINKING
@given(st.lists(facts, max_size=14), st.booleans(), choices)
def test_undoing_person_merge_restores_both_records(person_data, swapped, chosen):
    scenario = PeopleMergeScenario()
    for fact in person_data:
        scenario.add(*fact)
    survivor, absorbed = scenario.sides[::-1] if swapped else scenario.sides
    before = take_snapshot()
    messages = list(Message.objects.values_list("pk", flat=True))
    merge_record = merge(
        model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None, chosen=chosen
    )
    assert not Person.objects.filter(pk=absorbed.pk).exists()
    assert_posts_do_not_overlap(survivor)
    undo(merge=merge_record, user=None)
    Message.objects.exclude(pk__in=messages).filter(
        kind__in=kinds.get_warning_codes()
    ).delete()  # An undo does not retract the notifications already sent.
    assert diff_snapshots(before, take_snapshot()) == []


def assert_posts_do_not_overlap(person):
    """Check that no post is held twice on one day and that at most one is the main post."""
    rows = list(Affiliation.objects.filter(person=person))
    assert sum(row.main and row.end_on is None for row in rows) <= 1
    for day in range(45):
        held = [
            (row.organisation_id, row.function) for row in rows if row.is_active(DAY + timedelta(days=day))
        ]
        assert len(held) == len(set(held))


org_facts = st.one_of(
    st.tuples(st.just("post"), side, st.integers(0, 2), function, start, length, st.booleans()),
    st.tuples(st.just("mandate"), side, st.integers(0, 2), quality, start, length),
    st.tuples(st.just("contact"), side, st.sampled_from(["Accueil", "Secrétariat"])),
    st.tuples(st.just("partnership"), side, st.sampled_from(["network", "research"]), start, length),
    st.tuples(st.just("site"), side),
    st.tuples(st.just("membership"), side),
    st.tuples(st.just("proposal"), side, st.sampled_from(["waiting", "declined"])),
)  # fmt: skip


class OrganisationMergeScenario(MergeScenario):
    def __init__(self):
        make = factories.OrganisationFactory
        organisations = [make(phone="05 36 49 00 01"), make(phone="05 36 49 00 02", siret=None)]
        super().__init__(organisations, [factories.create_person() for _ in range(3)])

    def contact(self, organisation, label):
        OrganisationContact.objects.create(organisation=organisation, label=label, sort_order=0)

    def partnership(self, organisation, kind, start, length):
        Partnership.objects.create(organisation=organisation, kind=kind, **period(start, length))

    def site(self, organisation):
        factories.OrganisationFactory(kind="site", parent=organisation)

    def membership(self, organisation):
        factories.create_candidate(organisation)

    def proposal(self, organisation, state):
        organisation.proposals.create(state=state, values={"phone": ["", "05 36 49 00 03"]})


@WITHOUT_SHRINKING
@given(st.lists(org_facts, max_size=14), st.booleans())
def test_undoing_organisation_merge_restores_both_records(person_data, swapped):
    scenario = OrganisationMergeScenario()
    for fact in person_data:
        scenario.add(*fact)
    survivor, absorbed = scenario.sides[::-1] if swapped else scenario.sides
    before = take_snapshot()
    try:
        merge_record = merge(
            model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None
        )
    except BusinessRuleError as error:
        assert "en cours" in str(error) or "attendent" in str(error)
        assert diff_snapshots(before, take_snapshot()) == []
        return
    undo(merge=merge_record, user=None)
    assert diff_snapshots(before, take_snapshot()) == []
