"""Tests of which profiles are public, and of what their page, the search and the list of experts show."""

import pytest

from association.people.experts import get_experts, get_listed_specialties
from association.people.models import Person, Profession, PublicProfile, Specialty
from association.people.public_profile import get_profile_lines
from association.people.search import get_profile_entries
from association.people.services.consents import record_consent
from association.people.services.public_profiles import (
    VISIBILITY_FIELDS,
    confirm_identity,
    get_published_profile,
    get_published_profiles,
    set_public_profile,
)
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.people.services.helpers import reload
from tests.association.row_factories import build_period, create_profile, days_from_today
from tests.effects import record_effects

PHONE = "05 61 00 00 00"


def test_profile_is_public_only_if_published_with_consent_for_a_confirmed_and_present_person():
    public, unpublished, withdrawn, unconfirmed, changed, departed = (create_profile() for _ in range(6))
    PublicProfile.objects.filter(pk=unpublished.pk).update(published=False)
    record_consent(person=withdrawn.person, purpose="public_profile", given=False, source="paper")
    PublicProfile.objects.filter(pk=withdrawn.pk).update(published=True)
    record_consent(person=withdrawn.person, purpose="newsletters", given=True, source="paper")
    Person.objects.filter(public_profile=unconfirmed).update(to_confirm="identity")
    Person.objects.filter(public_profile=changed).update(to_confirm="work")
    Person.objects.filter(public_profile=departed).update(departed_on=days_from_today(0))
    PublicProfile.objects.create(person=factories.create_person(), slug="sans-accord", published=True)
    other = create_profile()
    assert set(get_published_profiles()) == {public, other}
    assert [get_published_profile(row.slug) for row in (public, other, withdrawn)] == [public, other, None]
    ids = PublicProfile.objects.exclude(pk=other.pk).values("pk")
    assert [entry.record_id for entry in get_profile_entries(ids)] == [public.pk]


def test_profile_shows_only_the_chosen_lines_and_the_search_never_has_the_phone():
    person = factories.create_person(title="dr", phone=PHONE)
    profession = Profession.objects.get(code="10")
    specialty = Specialty.objects.get(code="SM36")
    person.professions.add(profession)
    person.specialties.add(specialty)
    hospital = factories.create_affiliation(person, **build_period(0)).organisation
    factories.create_affiliation(person, **build_period(end=0))
    group = factories.create_group_role(person=person).group
    factories.create_group_role(factories.create_working_group(is_published=False), person)
    lines = {
        "show_title": [],
        "show_professions": [("Profession", [str(profession)])],
        "show_specialties": [("Spécialités", [str(specialty)])],
        "show_affiliations": [("Exerce à", [str(hospital)])],
        "show_groups": [("Groupes de travail", [group.name])],
        "show_phone": [("Téléphone", [PHONE])],
        "show_presentation": [("Présentation", ["Bonjour"])],
    }
    for name in VISIBILITY_FIELDS:
        row = create_profile(person=person, presentation="Bonjour", **{name: True})
        assert get_profile_lines(row) == lines[name], name
        (entry,) = get_profile_entries([row.pk])
        assert entry.title.startswith("Dr") == (name == "show_title")
        assert bool(entry.text) == (name not in ("show_title", "show_phone"))


def test_profile_omits_the_groups_while_their_module_is_off(disable_modules):
    row = create_profile(person=factories.create_group_role().person, show_groups=True)
    disable_modules("groups")
    assert get_profile_lines(row) == []


def test_experts_are_those_who_publish_the_specialty_and_are_never_all_listed():
    def create_expert(specialty, published=True, shown=True):
        row = create_profile(published, show_specialties=shown)
        row.person.specialties.add(specialty)
        return row

    oncology, surgery, undisclosed = Specialty.objects.all()[:3]
    oncologist = create_expert(oncology)
    create_expert(surgery)
    for specialty in (oncology, undisclosed):
        create_expert(specialty, published=False)
        create_expert(specialty, shown=False)
    create_profile(show_specialties=True)
    assert set(get_listed_specialties()) == {oncology, surgery}
    assert list(get_experts(oncology)) == [oncologist]
    assert not get_experts(None)


def test_publishing_gives_consent_and_unpublishing_withdraws_it(anne):
    with record_effects() as effects:
        for published in (False, True, False):
            set_public_profile(person=anne, published=published, user=anne.user, show_phone=published)
            assert list(PublicProfile.objects.values_list("published", "show_phone")) == [
                (published, published)
            ]

    assert list(anne.consents.order_by("pk").values_list("given", flat=True)) == [True, False]
    assert effects.actions == ["people.publish_profile", *["people.consent", "people.publish_profile"] * 2]
    assert effects.emails == []


def test_namesakes_get_addresses_of_their_own():
    people = [factories.create_person(first_name="Éva", last_name="Roy") for _ in range(3)]

    slugs = [set_public_profile(person=person, published=False, user=None).slug for person in people]

    assert slugs == ["eva-roy", "eva-roy-2", "eva-roy-3"]


@pytest.mark.parametrize("published", [False, True])
def test_confirmed_person_names_their_account_and_is_told_if_their_profile_goes_online(anne, published):
    create_profile()
    create_profile(published, anne)
    Person.objects.filter(pk=anne.pk).update(to_confirm="identity")

    with record_effects() as effects:
        confirm_identity(person=anne, seen=reload(anne).updated_at.isoformat())

    assert (reload(anne).to_confirm, str(reload(anne.user))) == ("", "Anne Martin")
    assert effects.actions == ["people.recognise"]
    assert effects.emails == ([("people.profile_online", "anne@chu.invalid")] if published else [])


def test_person_without_address_or_account_is_confirmed_silently():
    person = create_profile(person=factories.create_person(to_confirm="work")).person

    with record_effects() as effects:
        confirm_identity(person=person)

    assert (get_published_profiles().count(), effects.emails) == (1, [])


@pytest.mark.parametrize(
    ("fields", "refusal"),
    [
        ({}, "déjà confirmée"),
        ({"to_confirm": "work"}, "vient de modifier"),
        ({"to_confirm": "work", "departed_on": days_from_today(0)}, "ne participe plus"),
    ],
)
def test_confirmation_is_refused(fields, refusal):
    with pytest.raises(BusinessRuleError, match=refusal):
        confirm_identity(person=factories.create_person(**fields), seen="2020-01-01T00:00:00+00:00")
