"""Who is written to on paper, where, and who is left out."""

from datetime import date

from association.membership.postal.recipients import find_organisation_recipients, find_people_recipients
from tests.factories import OrganisationFactory, PersonFactory, create_affiliation, create_representative

PAST = date(2025, 1, 6)


def create_clinic(**fields):
    return OrganisationFactory(**{"display_name": "Clinique des Prés", "street": "2 rue Haute"} | fields)


def test_person_is_written_to_at_their_main_workplace_of_today(db, django_assert_num_queries):
    person = PersonFactory(title="mme", first_name="Anne", last_name="Roy")
    create_affiliation(person, create_clinic(street="1 rue Ancienne"), main=True, end_on=PAST)
    create_affiliation(person, create_clinic(), main=True, service="Pharmacie")
    create_affiliation(person, create_clinic(street="3 rue Seconde"), start_on=PAST)
    with django_assert_num_queries(1):
        [recipient] = find_people_recipients([person])
    assert recipient.lines == [
        "Clinique des Prés",
        "Mme Anne Roy",
        "Pharmacie",
        "2 RUE HAUTE",
        "31000 TOULOUSE",
    ]
    assert recipient.greeting == "Madame"


def test_person_who_cannot_be_reached_is_left_out_with_the_reason(db):
    people = {
        "Aucun poste": PersonFactory(),
        "plus partie": create_affiliation(PersonFactory(departed_on=PAST), create_clinic()).person,
        "fermé": create_affiliation(organisation=create_clinic(closed_on=PAST)).person,
        "incomplète": create_affiliation(organisation=create_clinic(street="")).person,
    }
    for words, recipient in zip(people, find_people_recipients(list(people.values())), strict=True):
        assert words in recipient.obstacle


def test_organisation_is_written_to_through_its_holder_or_else_its_management(db):
    clinic = create_clinic()
    holder = create_representative(PersonFactory(title="dr", last_name="Roy"), clinic).person
    create_affiliation(holder, function="Consultant", main=True)
    create_affiliation(holder, create_clinic(kind="site", parent=clinic), function="Directeur médical")
    other = create_clinic(street="", city="Toulouse Cedex 9")
    create_representative(organisation=other, kind="deputy")
    named, unnamed, closed = find_organisation_recipients([clinic, other, create_clinic(closed_on=PAST)])
    assert (named.lines[1:3], named.greeting) == (["Dr Dominique Roy", "Directeur médical"], "Docteur")
    assert unnamed.lines[1:] == ["À l’attention de la direction", "31000 TOULOUSE CEDEX 9"]
    assert (unnamed.greeting, closed.obstacle) == ("Madame, Monsieur", "Organisation fermée.")
    [hidden] = find_organisation_recipients([clinic], names_representatives=False)
    assert (hidden.person, hidden.lines[1]) == (None, "À l’attention de la direction")
