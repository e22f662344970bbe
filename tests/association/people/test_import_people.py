"""Tests of the people spreadsheet import: matching, completing records and undo."""

from datetime import date

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.people.models import Affiliation, Consent, Person, PersonEmail, Profession, User
from association.people.services import affiliations
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.undo import ImportUndoBlockedError, undo
from demo.association.people.identities import make_rpps
from tests import factories
from tests.cms.imports.helpers import count_states, get_row_messages, join_row_messages, upload
from tests.examples import few_examples
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

EVA = {
    "Civilité": "Dr",
    "Nom": "Durand",
    "Prénom": "Éva",
    "N° RPPS": make_rpps(1),
    "Professions": "Médecin ; 21",
    "Spécialités": "SM36",
    "Soins palliatifs": "oui",
    "Téléphone": "0561000000",
    "Adresses e-mail": "Eva@chu.invalid ; eva@libre.invalid",
    "Source": "Annuaire 2026",
    "Notes internes": "À rappeler",
}
POST = {
    "Organisation : FINESS": "310781406",
    "Fonction": "Praticien hospitalier",
    "Service": "Oncologie",
    "Mode d’exercice": "Salarié",
    "Depuis le": "01/09/2020",
}


@shared_fixture
def hospital():
    return OrganisationFactory(finess="310781406", display_name="CHU d’essai")


@shared_fixture
def clinic():
    return OrganisationFactory(display_name="Clinique d’essai")


def staged(*lines):
    headings = list(dict.fromkeys(["Nom", "Prénom", *(heading for row in lines for heading in row)]))
    return upload("people", [headings, *([row.get(h, "") for h in headings] for row in lines)])


def imported(*lines, user=None):
    batch = staged(*lines)
    confirm(batch=batch, user=user)
    return batch


def get_error_message(**cells):
    row = staged(cells).rows.get()
    assert row.state == "refused", row.state
    return " ".join(get_row_messages(row))


def snapshot_people():
    people = Person.objects.order_by("pk")
    tables = (people, PersonEmail.objects.order_by("pk"), Affiliation.objects.order_by("pk"))
    through = (Person.professions.through, Person.specialties.through)
    lists = [sorted(model.objects.values_list("person_id", f"{name}_id")) for model, name in
             zip(through, ("profession", "specialty"), strict=True)]  # fmt: skip
    return [list(table.values()) for table in tables] + lists


def test_row_creates_person_and_post(hospital):
    imported(EVA | POST)
    person = Person.objects.get()
    assert (str(person), person.title, person.rpps, person.phone, person.user) == (
        "Éva Durand", "dr", make_rpps(1), "05 61 00 00 00", None,
    )  # fmt: skip
    assert sorted(person.professions.values_list("code", flat=True)) == ["10", "21"]
    assert list(person.specialties.values_list("code", flat=True)) == ["SM36"]
    assert list(person.emails.values_list("address", "preferred", "verified_at")) == [
        ("eva@chu.invalid", True, None),
        ("eva@libre.invalid", False, None),
    ]
    affiliation = person.affiliations.get()
    assert (affiliation.organisation, affiliation.function, affiliation.main, affiliation.start_on) == (
        hospital, "Praticien hospitalier", True, date(2020, 9, 1),
    )  # fmt: skip
    assert AuditEntry.objects.filter(action="backoffice.import_create").exists()
    assert not User.objects.exists(), "no account is opened"


@pytest.mark.parametrize("without", [[], ["N° RPPS"], ["N° RPPS", "Adresses e-mail"]])
def test_row_without_number_matches_by_email_then_name_and_organisation(hospital, without):
    imported(EVA | POST)
    line = {heading: cell for heading, cell in (EVA | POST).items() if heading not in without}
    assert count_states(staged(line)) == {"unchanged": 1}
    assert count_states(staged(line | {"Nom": "DURAND", "Prénom": "Eva"})) == {"changed": 1}


def test_rows_for_new_person_are_combined_or_report_conflict(hospital, clinic):
    clinic_post = {"Organisation : référence": clinic.reference, "Depuis le": "02/01/2024"}
    first = {heading: cell for heading, cell in (EVA | POST).items() if heading != "Téléphone"}
    batch = staged(
        first,
        EVA | clinic_post,
        EVA | clinic_post | {"Depuis le": "02/01/2020", "Téléphone": "0562000000"},
        {name: EVA[name] for name in ("Nom", "Prénom", "Adresses e-mail")},
    )
    messages = [join_row_messages(row) for row in batch.rows.order_by("line")]
    assert messages[:2] == ["", ""]
    assert "La ligne 3 donne d’autres valeurs pour cette personne, dans « Téléphone »" in messages[2]
    assert "Sans doute la personne de la ligne 2" in messages[3]
    confirm(batch=batch, user=None)
    assert Person.objects.get().phone == "05 61 00 00 00"
    assert Affiliation.objects.count() == 2


def test_duplicate_post_row_is_refused(hospital):
    assert count_states(staged(EVA | POST, EVA | POST)) == {"new": 1, "refused": 1}


def test_import_sets_end_date_and_service_of_existing_post(hospital):
    person = factories.create_person(first_name="Éva", last_name="Durand")
    affiliation = factories.create_affiliation(person, hospital, function="Interne", main=True)
    line = {"Référence": person.reference, "Nom": "Durand", "Prénom": "Éva", "Fonction": "Interne",
            "Organisation : FINESS": "310781406", "Service": "Oncologie",
            "Jusqu’au": "01/11/2025"}  # fmt: skip
    batch = imported(line)
    affiliation.refresh_from_db()
    assert (affiliation.service, affiliation.last_day) == ("Oncologie", date(2025, 11, 1))
    assert count_states(staged(line | {"Depuis le": "03/01/2022"})) == {"unchanged": 1}
    undo(batch=batch, user=None)
    affiliation.refresh_from_db()
    assert (affiliation.service, affiliation.end_on) == ("", None)


@pytest.mark.parametrize(
    ("cells", "message"),
    [
        ({"Référence": "P99999"}, "Aucune personne ne porte cette référence"),
        ({"Référence": "douze"}, "P suivi du numéro"),
        ({"Source": "Personne effacée"}, "réservé aux fiches effacées"),
        ({"Nom": ""}, "Le nom est obligatoire"),
        ({"Organisation : FINESS": "310000484"}, "Aucune organisation enregistrée"),
        ({"Organisation : FINESS": ""}, "Indiquez l’organisation de ce poste"),
        ({"Jusqu’au": "01/01/2019"}, "doit être postérieure"),
        ({"Jusqu’au": "31/06/2024"}, "Cette date n’existe pas"),
    ],
)
def test_invalid_row_is_refused_with_reason(hospital, cells, message):
    assert message in get_error_message(**EVA | POST | cells)


@pytest.mark.parametrize("column", ["N° RPPS", "Adresses e-mail", "Genre"])
def test_unreadable_optional_cell_is_left_out_with_a_warning(hospital, column):
    row = staged(EVA | POST | {column: "à demander"}).rows.get()
    warnings = [
        (message["column"], message["value"]) for message in row.messages if message["level"] == "warning"
    ]
    assert (row.state, warnings) == ("new", [(column, "à demander")])


def test_ambiguous_row_is_refused_with_message(hospital, clinic):
    name = {"first_name": "Jean", "last_name": "Petit"}
    cells = {"Prénom": "Jean", "Nom": "Petit"}
    line = cells | {"Organisation : FINESS": "310781406", "Depuis le": "01/01/2024"}
    for _ in range(2):
        factories.create_affiliation(factories.create_person(**name), hospital)
    assert "indiquez la référence" in get_error_message(**line)
    for _ in range(2):
        factories.create_person(**name, email="secretariat@chu.invalid")
    cells["Adresses e-mail"] = "secretariat@chu.invalid"
    assert "Ce nom et cette adresse sont ceux de « Jean Petit »" in get_error_message(**cells)


def test_shared_email_is_imported_with_warning(hospital):
    factories.create_person(first_name="Jean", last_name="Petit", email="secretariat@chu.invalid")
    batch = imported({"Prénom": "Anne", "Nom": "Autre", "Adresses e-mail": "secretariat@chu.invalid"})
    assert "aussi celle de « Jean Petit »" in get_row_messages(batch.rows.get())[0]
    assert Person.objects.with_email("secretariat@chu.invalid").count() == 2


def test_person_without_first_name_is_imported_with_warning(hospital):
    batch = imported(EVA | POST | {"Nom": "Suharto", "Prénom": ""})
    assert "prénom est vide" in get_row_messages(batch.rows.get())[0]
    assert Person.objects.get().formal_name == "Dr Suharto"


def test_namesake_elsewhere_is_created_and_reported(hospital, clinic):
    factories.create_affiliation(factories.create_person(first_name="Jean", last_name="Petit"), clinic)
    batch = staged(
        {"Prénom": "Jean", "Nom": "Petit", "Organisation : FINESS": "310781406", "Depuis le": "01/01/2024"}
    )
    assert count_states(batch) == {"new": 1}
    assert "homonyme" in get_row_messages(batch.rows.get())[0]


def test_import_never_changes_rpps_number(hospital):
    person = factories.create_person(first_name="Éva", last_name="Durand", rpps=make_rpps(7))
    assert "a un autre n° RPPS" in get_error_message(**EVA | {"Référence": person.reference})
    other = factories.create_person(rpps=make_rpps(1))
    assert f"est celui de « {other} »" in get_error_message(**EVA | {"Référence": person.reference})


def test_existing_post_values_are_not_overwritten(hospital):
    imported(EVA | POST)
    assert "saisissez le changement" in get_error_message(**EVA | POST | {"Service": "Hématologie"})
    assert "déjà enregistré" in get_error_message(**EVA | POST | {"Depuis le": "01/09/2021"})


def test_field_is_cleared_only_by_vide_keyword(hospital):
    imported(EVA | POST)
    assert count_states(staged(EVA | POST | {"Téléphone": ""})) == {"unchanged": 1}
    imported(EVA | POST | {"Téléphone": "(vide)", "Spécialités": "(vide)"})
    person = Person.objects.get()
    assert (person.phone, person.specialties.count()) == ("", 0)


def test_person_created_since_preview_blocks_confirmation(hospital):
    batch = staged(EVA | POST)
    factories.create_person(first_name="Éva", last_name="Durand", rpps=make_rpps(1))
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    assert Person.objects.count() == 1
    assert not Affiliation.objects.exists()


def edited(person):
    person.save()


def moved(person):
    affiliations.end_affiliation(affiliation=person.affiliations.get(), on=date(2026, 1, 1))


def agreed(person):
    from association.people.services.consents import record_consent

    record_consent(person=person, purpose="image", given=True, source=Consent.Source.PAPER)


def signed_up(person):
    Person.objects.filter(pk=person.pk).update(user=factories.UserFactory())


@pytest.mark.parametrize("touch", [edited, moved, agreed, signed_up])
def test_undo_is_refused_after_later_activity_on_person(hospital, touch):
    batch = imported(EVA | POST)
    touch(Person.objects.get())
    before = snapshot_people()
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "Ligne 2" in blocked.value.reasons[0]
    assert snapshot_people() == before


PEOPLE = [("Éva", "Durand", 1), ("Hugo", "Petit", 2), ("Léa", "Marty", 3)]
row_strategy = st.fixed_dictionaries(
    {
        "who": st.sampled_from(PEOPLE),
        "numbered": st.booleans(),
        "Téléphone": st.sampled_from(["", "0561000000", "0562000000", "(vide)"]),
        "Professions": st.sampled_from(["", "10", "10;21", "(vide)"]),
        "Adresses e-mail": st.sampled_from(["", "a@x.invalid", "b@x.invalid"]),
        "where": st.sampled_from([None, 0, 1]),
        "Fonction": st.sampled_from(["", "Interne", "Chef"]),
        "Service": st.sampled_from(["", "Oncologie"]),
        "Depuis le": st.sampled_from(["", "01/01/2020", "01/01/2022"]),
        "Jusqu’au": st.sampled_from(["", "", "01/06/2021"]),
    }
)


def build_row_cells(values, hospitals):
    first, last, rank = values["who"]
    cells = {heading: values[heading] for heading in ("Téléphone", "Professions", "Adresses e-mail")}
    cells |= {"Prénom": first, "Nom": last, "N° RPPS": make_rpps(rank) if values["numbered"] else ""}
    if values["where"] is not None:
        cells["Organisation : référence"] = hospitals[values["where"]].reference
        cells |= {heading: values[heading] for heading in ("Fonction", "Service", "Depuis le", "Jusqu’au")}
    return cells


@few_examples
@given(st.lists(st.lists(row_strategy, min_size=1, max_size=4), min_size=1, max_size=3))
@pytest.mark.slow
def test_undo_restores_initial_state_for_any_rows(hospital, clinic, files):
    Person.objects.all().delete()
    confirmed_batches = []
    for file in files:
        before = snapshot_people()
        batch = staged(*(build_row_cells(values, [hospital, clinic]) for values in file))
        if not batch.rows.filter(state__in=["new", "changed"]).exists():
            continue
        confirm(batch=batch, user=None)
        confirmed_batches.append((batch, before))
        assert not Affiliation.objects.filter(end_on__lte=date(2020, 1, 1)).exists()
        for person in Person.objects.all():
            assert person.affiliations.filter(main=True, end_on=None).count() <= 1
            assert person.emails.filter(preferred=True).count() == (1 if person.emails.exists() else 0)
    for batch, before in reversed(confirmed_batches):
        undo(batch=batch, user=None)
        assert snapshot_people() == before


def test_import_of_several_chunks_is_fully_undone(hospital, clinic, monkeypatch):
    monkeypatch.setattr("cms.imports.confirmation.CHUNK_SIZE", 1)
    monkeypatch.setattr("cms.imports.undo.CHUNK_SIZE", 1)
    existing = factories.create_person(first_name="Hugo", last_name="Petit", rpps=make_rpps(2))
    hugo = {"Prénom": "Hugo", "Nom": "Petit", "N° RPPS": make_rpps(2)}
    clinic_post = {"Organisation : référence": clinic.reference, "Depuis le": "02/01/2024"}
    before = snapshot_people()
    batch = imported(
        EVA | POST, EVA | clinic_post, hugo | POST | {"Téléphone": "0561000000"}, hugo | clinic_post
    )
    assert Person.objects.count() == 2
    assert existing.affiliations.count() == 2
    undo(batch=batch, user=None)
    assert snapshot_people() == before


def test_reimporting_export_changes_nothing(hospital, clinic, staff_client):
    imported(EVA | POST, EVA | {"Organisation : référence": clinic.reference, "Depuis le": "02/01/2024"})
    factories.create_person(first_name="=1+1", last_name="Petit", phone="05.61.00.00.00", notes="une\nligne")
    past = factories.create_affiliation(organisation=hospital, end_on=date(2023, 1, 1), function="Interne")
    factories.create_affiliation(past.person, hospital, start_on=date(2023, 1, 1), function="Interne")
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    for kind in ("csv", "xlsx"):
        content = client.get(reverse("imports:export", args=["people", kind])).content
        batch = upload("people", content, name=f"f.{kind}")
        assert [get_row_messages(row) for row in batch.rows.all()] == [[]] * 5
        assert count_states(batch) == {"unchanged": 5}


def test_analysis_query_count_is_constant(hospital, django_assert_max_num_queries):
    from cms.imports.formats import get_format
    from cms.imports.reading import FileLine

    for number in (2, 20):
        for rank in range(number):
            factories.create_affiliation(
                factories.create_person(rpps=None, first_name="Ada", last_name=f"N {rank}"), hospital
            )
        cells = [EVA | POST | {"Nom": f"N {rank}", "Prénom": "Ada", "N° RPPS": ""} for rank in range(number)]
        reader = get_format("people").get_reader(list(cells[0]))
        with django_assert_max_num_queries(10):
            reader.read([FileLine(n, row_cells) for n, row_cells in enumerate(cells, start=2)])
        Person.objects.all().delete()


def test_preview_shows_additions(hospital, staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    batch = staged(EVA | POST)
    page = client.get(reverse("imports:batch", args=[batch.pk])).text
    for expected in ("CHU d’essai, Praticien hospitalier, Oncologie, Salarié, depuis le 1er septembre 2020",
                  "eva@libre.invalid", "Oncologie (option médicale)"):  # fmt: skip
        assert expected in page


def test_vocabulary_matches_by_label_and_code(hospital):
    label = Profession.objects.get(code="60").label
    imported(EVA | {"Professions": f"{label.upper()};10", "N° RPPS": ""})
    assert set(Person.objects.get().professions.values_list("code", flat=True)) == {"10", "60"}
