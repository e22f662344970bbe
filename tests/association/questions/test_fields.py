"""The fields of people and organisations as conditions. `test_random_questions.py` combines them."""

from datetime import timedelta

import pytest

from association.custom_fields.models import CustomField
from association.involvements.asking import NOW, Asking, QuestionError
from association.merging.services.merging import merge
from association.organisations.models import Organisation, OrganisationType
from association.people.models import Affiliation, Person, PersonEmail, Specialty
from association.people.services.public_profiles import set_public_profile
from association.questions.criteria import Criteria
from association.questions.question import Condition, Group
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.questions.helpers import ask
from tests.factories import OrganisationFactory, PersonFactory

pytestmark = pytest.mark.django_db


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.NEWSLETTER_MANAGER)


def where(code, *values, **options):
    return Condition(code, {code: list(values)} if values else {}, **options)


def create_field(kind, target=CustomField.Target.PERSON, **values):
    return CustomField.objects.create(label=f"Champ {kind}", kind=kind, target=target, **values)


@pytest.mark.parametrize("model", [Person, Organisation])
def test_criteria_have_distinct_codes(model, user):
    criteria = Criteria(Asking(model, user))
    declared = [*criteria.fields, *criteria.involvements]

    assert len({criterion.code for criterion in declared}) == len(declared)


def test_each_field_of_a_person_tells_a_filled_record_from_an_empty_one(user):
    specialty = Specialty.objects.first()
    workplace = OrganisationFactory(department_id="31", type=OrganisationType.objects.first())
    filled = PersonFactory(
        last_name="Lefèvre-Roux",
        first_name="Zoé",
        phone="01 99 00 12 34",
        title="dr",
        gender="f",
        rpps="10000000009",
        palliative_care=True,
        user=user,
        to_confirm="work",
        departed_on=today(),
        departure_reason="left",
        profile_confirmed_on=today(),
        source="Fichier de l’ARS",
    )
    filled.professions.add(specialty.profession)
    filled.specialties.add(specialty)
    PersonEmail.objects.create(person=filled, address="zoe@clinique.invalid")
    Affiliation.objects.create(person=filled, organisation=workplace)
    empty = Person.objects.create(last_name="Vide")
    values = {
        "profession": [str(specialty.profession_id)],
        "specialty": [str(specialty.pk)],
        "specialty_family": [specialty.family],
        "department": ["31"],
        "organisation": [str(workplace.pk)],
        "organisation_type": [str(workplace.type_id)],
        "email_address": ["@Clinique"],
        "phone": ["01.99.0012"],
        "title": ["dr"],
        "gender": ["f"],
        "rpps": ["10000000009"],
        "palliative_care": [],
        "account": [],
        "to_confirm": [],
        "departure": ["left"],
        "confirmed_on": [today().isoformat(), ""],
        "source": ["ars"],
    }

    for code, texts in values.items():
        assert ask(Person, user, where(code, *texts)) == {filled}, code
        assert ask(Person, user, where(code, is_negated=True)) == {empty}, code
    assert ask(Person, user, where("name", "zoe LEFEVRE")) == {filled}
    assert ask(Person, user, where("name", "?")) == set()
    assert ask(Person, user, where("created_on", "", today().isoformat())) == {filled, empty}
    assert ask(Person, user, where("departure"), on=today() - timedelta(days=1)) == set()


def test_merged_organisation_stands_for_the_one_that_remains(user):
    survivor, absorbed, other = OrganisationFactory.create_batch(3)
    people = [
        Affiliation.objects.create(person=PersonFactory(), organisation=organisation).person
        for organisation in (survivor, absorbed, other)
    ]
    condition = where("organisation", str(absorbed.pk))
    assert ask(Person, user, condition) == {people[1]}

    merge(model=Organisation, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)

    assert ask(Person, user, condition) == set(people[:2])


def test_profile_is_pending_only_if_it_is_asked_for_and_the_identity_is_unconfirmed(user):
    pending, unasked, confirmed = (PersonFactory(to_confirm=reason) for reason in ("work", "work", ""))
    for person in (pending, unasked, confirmed):
        set_public_profile(person=person, user=None, published=person != unasked)

    assert ask(Person, user, where("pending_profile")) == {pending}


def test_each_field_of_an_organisation_tells_a_filled_record_from_an_empty_one(user):
    empty = Organisation.objects.create(name="Vide")
    filled = Organisation.objects.create(
        name="Hôpital du Lac",
        short_name="HDL",
        kind="site",
        parent=empty,
        type=OrganisationType.objects.first(),
        department_id="34",
        sector="public",
        cancer_status="associated",
        is_regional_referral_centre=True,
        city="L’Étang de Sète",
        postcode="34200",
        email="accueil@lac.invalid",
        phone="01 99 00 12 34",
        website="https://lac.invalid",
        finess="340000009",
        siret="12345678900007",
        source="FINESS",
    )
    values = {
        "department": ["34"],
        "type": [str(filled.type_id)],
        "type_family": [filled.type.family],
        "sector": ["public"],
        "authorised": [],
        "cancer_status": ["associated"],
        "referral_centre": [],
        "town": ["sete l'etang"],
        "postcode": ["342"],
        "legal_entity": [str(empty.pk)],
        "email_address": ["accueil"],
        "phone": ["+33 1 99 00 12 34"],
        "website": ["lac"],
        "finess": ["340000009"],
        "siret": ["123456789"],
        "map_position": [],
        "source": ["finess"],
    }

    for code, texts in values.items():
        assert ask(Organisation, user, where(code, *texts)) == {filled}, code
        assert ask(Organisation, user, where(code, is_negated=True)) == {empty}, code
    assert ask(Organisation, user, where("name", "hdl hopital")) == {filled}
    assert ask(Organisation, user, where("name", "Sète")) == set()
    assert ask(Organisation, user, where("kind", "site")) == {filled}


def test_state_of_an_organisation_is_that_of_the_day_asked(user):
    eve = today() - timedelta(days=1)
    closed = OrganisationFactory(closed_on=today())
    resumed = OrganisationFactory(suspended_from=eve, suspended_until=today())

    assert ask(Organisation, user, where("state", "closed")) == {closed}
    assert ask(Organisation, user, where("state", "open")) == {resumed}
    assert ask(Organisation, user, where("state", "suspended")) == set()
    assert ask(Organisation, user, where("state", "open"), on=eve) == {closed, resumed}
    assert ask(Organisation, user, where("state", "suspended", "closed"), on=eve) == {resumed}


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("kind", "stored", "other", "asked"),
    [
        ("text", "Comité d’éthique", "12", ["ETHIQUE comite"]),
        ("number", "10.5", "9", ["9.5", "10.5"]),
        ("date", "2026-03-01", "2026-03-02", ["", "2026-03-01"]),
    ],
)
def test_free_custom_field_is_asked_by_words_bounds_or_exact_values(user, kind, stored, other, asked):
    key = create_field(kind).key
    matching = PersonFactory(custom_values={key: stored})
    different = PersonFactory(custom_values={key: other})
    empty = PersonFactory()

    assert ask(Person, user, where(key, *asked)) == {matching}
    assert ask(Person, user, Condition(key, {"equals": [other, "disparu"]})) == {different}
    assert ask(Person, user, where(key, is_negated=True)) == {empty}


def test_workplace_has_the_tags_and_custom_fields_of_its_legal_entity(user):
    tag = create_field("tag", CustomField.Target.ORGANISATION)
    choice = create_field("choice", CustomField.Target.ORGANISATION, choices=[["a", "A"], ["b", "B"]])
    entity = OrganisationFactory(custom_values={tag.key: "oui", choice.key: "a"})
    site = OrganisationFactory(kind="site", parent=entity, custom_values={choice.key: "b"})
    at_entity, at_site = PersonFactory.create_batch(2)
    Affiliation.objects.create(person=at_entity, organisation=entity)
    Affiliation.objects.create(person=at_site, organisation=site)

    def ask_workplace(condition):
        return ask(Person, user, Condition("post", period=NOW, linked=Group([condition])))

    assert ask_workplace(where("tag", tag.key)) == {at_entity, at_site}
    assert ask_workplace(where(choice.key, "a")) == {at_entity, at_site}
    assert ask_workplace(where(choice.key, "b")) == {at_site}
    assert ask(Organisation, user, where("tag")) == {entity}


def test_deleted_tag_or_choice_is_an_error(user):
    tag = create_field("tag")
    choice = create_field("choice", choices=[["a", "A"]])

    for condition in (where("tag", tag.key, "custom_0"), where(choice.key, "b"), where("custom_0")):
        with pytest.raises(QuestionError, match="supprimé"):
            ask(Person, user, condition)
