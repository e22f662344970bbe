"""Tests of the import that reads organisations, memberships, representatives and dues from the same rows."""

from datetime import date
from importlib import import_module

import pytest
from django.apps import apps

from association.custom_fields.models import CustomField
from association.membership.dues.rules import DueState
from association.membership.dues.services.dues import plan_dues_preparation, prepare_dues
from association.membership.models import (
    College,
    CollegePeriod,
    Due,
    Membership,
    MembershipRules,
    SigningLink,
)
from association.membership.representatives.models import Representative
from association.membership.services.membership_rules import change_rules
from association.organisations.models import Organisation, OrganisationContact
from association.people.models import Affiliation, Person
from cms.core.french import euros
from cms.imports.answers import answer_row_questions
from cms.imports.cell_forms import ColumnMappingForm
from cms.imports.column_mapping import get_stored_mapping
from cms.imports.columns import NEW_COLUMN_MARKER
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.formats import get_format
from cms.imports.preview import Preview
from cms.imports.undo import ImportUndoBlockedError, undo
from cms.imports.uploads import analyse_again, save_column_mapping, set_included
from cms.mail.models import Message
from tests import factories
from tests.association.membership.dues_factories import create_rate
from tests.cms.imports.helpers import count_states, join_row_messages, run_import, stage_rows

MODELS = (Organisation, Membership, Person, Affiliation, Representative, Due)
HOSPITAL = {"Organisation": "Centre hospitalier de Dax", "Commune": "Dax"}
MEMBER = HOSPITAL | {"Collège": "Établissements", "Admission le": "15/03/2019"}
HOLDER = {"Représentant": "Mme Éva DURAND", "Fonction": "Directrice", "Mail représentant": "eva@dax.invalid"}
DUES = {"Année de cotisation": "2024", "Montant": "500", "Payé": "oui", "Payé le": "12/02/2024"}
FULL = MEMBER | HOLDER | DUES | {"Suppléant : nom": "Petit", "Suppléant : prénom": "Luc"}
CLINIC = {"Organisation": "Clinique du Lac", "Commune": "Albi"}


@pytest.fixture(autouse=True)
def network(db):
    factories.CollegeFactory(name="Établissements")
    rules = MembershipRules.load()
    rules.required_texts = []
    rules.save()


def count_records():
    return [model.objects.count() for model in MODELS]


def test_one_line_is_previewed_imported_reimported_and_undone():
    before = count_records()
    batch = stage_rows("memberships", FULL)
    assert count_states(batch) == {"new": 1}, (batch.error, join_row_messages(batch.rows.get()))
    assert count_records() == before
    confirm(batch=batch, user=None)
    assert [after - count for after, count in zip(count_records(), before, strict=True)] == [1, 1, 2, 2, 2, 1]
    holder = Representative.objects.get(kind="holder")
    assert (holder.person.last_name, holder.person.preferred_email) == ("DURAND", "eva@dax.invalid")
    assert Due.objects.get().membership.organisation == holder.organisation
    assert not Message.objects.exists()
    assert count_states(stage_rows("memberships", FULL)) == {"unchanged": 1}
    undo(batch=batch, user=None)
    assert count_records() == before


def test_repeated_member_and_shared_director_are_created_once():
    run_import("memberships", FULL, FULL | {"Année de cotisation": "2023"}, MEMBER | CLINIC | HOLDER)
    assert (Membership.objects.count(), Person.objects.count(), Due.objects.count()) == (2, 2, 2)
    assert Person.objects.get(last_name="DURAND").affiliations.count() == 2


def test_error_in_last_part_rejects_whole_line():
    batch = run_import("memberships", FULL | {"Payé": "900"}, MEMBER | CLINIC)
    assert "Le paiement dépasse" in join_row_messages(batch.rows.first())
    assert Membership.objects.get().organisation.city == "Albi"
    assert not Person.objects.exists() and not Organisation.objects.filter(city="Dax").exists()


def test_unreadable_dues_cell_imports_the_member_and_guesses_no_due():
    create_rate(College.objects.get(), year=2024)
    cells = {"Montant": "à voir", "Payé": "en cours", "Payé le": "au printemps", "À payer avant le": "vite"}
    towns = ("Dax", "Albi", "Pau", "Auch")
    lines = [
        MEMBER | DUES | {"Organisation": f"CH {town}", "Commune": town, heading: cells[heading]}
        for town, heading in zip(towns, cells, strict=True)
    ]
    for row in run_import("memberships", *lines).rows.all():
        assert row.has_warning and "Cette cotisation n’est pas importée" in join_row_messages(row)
    assert (Membership.objects.count(), Due.objects.count()) == (4, 0)


def test_imported_member_needs_no_signature_even_after_the_rules_change():
    change_rules(required_texts=["network_charter"])
    run_import("memberships", FULL)
    change_rules(required_texts=["network_charter", "statutes"])
    membership = Membership.objects.get()
    assert (membership.status, membership.active_from) == ("active", date(2019, 3, 15))
    assert Due.objects.exists()


def test_candidate_admitted_by_an_import_must_sign_until_the_rule_is_changed_and_analysed_again():
    change_rules(required_texts=["network_charter"])
    candidate = HOSPITAL | {"Collège": "Établissements", "Candidature le": "15/03/2019"}
    run_import("memberships", candidate)
    batch = stage_rows("memberships", candidate | FULL)
    assert "Règles d’adhésion" in join_row_messages(batch.rows.get())
    change_rules(required_texts=[])
    analyse_again(batch=batch)
    assert count_states(batch) == {"changed": 1}


def test_two_years_side_by_side_are_recognised_announced_and_undone():
    years = {"Cotisation 2022": "1", "Cotisation 2023": "400 €", "Payé le (2023)": "01/03/2023"}
    years |= {"Cotisation 2024": "500", "Payé le (2024)": "01/03/2024"}
    nothing = dict.fromkeys(years, "-") | {"Cotisation 2024": "Exonérée"}
    batch = stage_rows("memberships", MEMBER | years, MEMBER | CLINIC | nothing)
    form = ColumnMappingForm(get_format("memberships"), batch)
    form = ColumnMappingForm(
        get_format("memberships"), batch, {field.name: field.initial or "" for field in form}
    )
    assert form.is_valid()
    mapping = form.get_mapping()
    batch = save_column_mapping(batch=batch, columns=mapping.columns, filled=mapping.filled)
    (announcement,) = Preview(batch).warnings
    assert f"2 factures ({euros(900)}) et 2 paiements ({euros(900)})" in announcement.replace(
        "\xa0f", " f"
    ).replace("\xa0p", " p")
    confirm(batch=batch, user=None)
    dues = Due.objects.with_balance().order_by("year", "amount").values_list("year", "amount", "state")
    assert list(dues) == [(2023, 400, "paid"), (2024, 0, DueState.EXEMPT), (2024, 500, "paid")]
    # In next year's file, 2024 is the year before.
    assert not get_stored_mapping(get_format("memberships"), list(years))
    undo(batch=batch, user=None)
    assert not Due.objects.exists()


def test_imported_exemption_replaces_a_prepared_due_and_is_not_prepared_again():
    run_import("memberships", MEMBER)
    create_rate(College.objects.get(), year=2024)
    prepare_dues(year=2024)
    run_import("memberships", HOSPITAL | {"Année de cotisation": "2024", "Montant": "exonéré"})
    assert Due.objects.with_balance().get().state == DueState.EXEMPT
    assert not plan_dues_preparation(year=2024).changed


def test_each_question_is_asked_once_for_the_whole_file():
    names = ("Les Tilleuls", "Korrigan", "Ti Mor")
    batch = stage_rows("memberships", *({**MEMBER, "Organisation": name, "Collège": "Ets"} for name in names))
    questions = Preview(batch).questions
    assert [(question.message["column"], len(question.targets)) for question in questions] == [
        ("Collège", 3),
    ]


def test_billing_columns_are_recognised():
    cells = {"Public / privé": "EPS", "Code service": "FIN", "Mail compta": "compta@dax.invalid"}
    run_import("memberships", MEMBER | cells)
    saved = Membership.objects.get().organisation
    assert (saved.sector, saved.service_code, saved.billing_email) == ("public", "FIN", "compta@dax.invalid")


def test_column_of_quantities_becomes_a_number_field_and_a_column_of_codes_does_not():
    beds = {"Dax": "1 200", "Albi": "80", "Pau": "45", "Auch": "env. 300"}
    lines = [
        MEMBER | {"Organisation": f"CH {town}", "Commune": town, "Lits": cell, "UF": "0412"}
        for town, cell in beds.items()
    ]
    columns = dict.fromkeys(("Lits", "UF"), NEW_COLUMN_MARKER)
    batch = save_column_mapping(batch=stage_rows("memberships", *lines), columns=columns, filled={})
    assert dict(CustomField.objects.values_list("label", "kind")) == {"Lits": "number", "UF": "text"}
    (question,) = Preview(batch).questions
    ((row, index),) = question.targets
    answer_row_questions(batch=batch, answers={(row.line, index): question.message["choices"][0][0]})
    confirm(batch=batch, user=None)
    assert CustomField.objects.get(label="Lits").get_used_values() == ["1200", "300", "45", "80"]


def test_line_cannot_rely_on_excluded_line():
    batch = stage_rows("memberships", MEMBER, HOSPITAL | DUES)
    assert count_states(batch) == {"new": 1, "changed": 1}
    set_included(batch=batch, line=2, included=False)
    assert batch.rows.get(line=3).state == "refused"


def test_uncertain_name_can_be_answered_with_new_organisation():
    factories.OrganisationFactory(name="HOPITAL THERMAL", display_name="Hôpital thermal", city="Dax")
    batch = stage_rows("memberships", FULL | {"Organisation": "Clinique thermale"})
    assert count_states(batch) == {"asked": 1}
    answer_row_questions(batch=batch, answers={(2, 0): "nouvelle"})
    confirm(batch=batch, user=None)
    assert str(Membership.objects.get().organisation) == "Clinique thermale"


def test_names_that_differ_by_case_or_lookalike_letters_change_nothing():
    run_import("memberships", MEMBER | {"Représentant": "Martin", "Prénom": "Paul"})
    disguised = {
        "Organisation": "CENTRE H\u041eSPITALIER DE DAX",
        "Représentant": "M\u0410RTIN",
        "Prénom": "PAUL",
    }
    assert count_states(stage_rows("memberships", MEMBER | disguised)) == {"unchanged": 1}


def test_value_entered_since_preview_is_not_overwritten():
    run_import("memberships", MEMBER)
    batch = stage_rows("memberships", MEMBER | {"Sigle": "CHD"})
    Organisation.objects.filter(city="Dax").update(short_name="CH Dax")
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    confirm(batch=batch, user=None)
    assert Organisation.objects.get(city="Dax").short_name == "CHD"


def test_later_change_blocks_undo_of_every_part():
    batch = run_import("memberships", FULL)
    Organisation.objects.get(city="Dax").save()
    before = count_records()
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis"):
        undo(batch=batch, user=None)
    assert count_records() == before


def test_unknown_column_becomes_custom_field():
    batch = stage_rows("memberships", MEMBER | {"GHT": "Landes"})
    confirm(batch=save_column_mapping(batch=batch, columns={"GHT": NEW_COLUMN_MARKER}, filled={}), user=None)
    assert Membership.objects.get().organisation.custom_values == {
        CustomField.objects.get(label="GHT").key: "Landes"
    }


def read_members():
    return [
        list(model.objects.order_by("pk").values()) for model in (Organisation, Membership, CollegePeriod)
    ]


@pytest.mark.parametrize(
    ("identifier", "cells", "model"),
    [({"N° FINESS": "310781406"}, DUES, Due), ({"Organisation": "CH Dax"}, HOLDER, Representative)],
)
def test_file_of_dues_or_representatives_leaves_the_rest_of_the_member(identifier, cells, model):
    run_import("memberships", MEMBER | {"N° FINESS": "310781406"})
    before = read_members()
    batch = run_import("memberships", identifier | cells)
    assert (count_states(batch), model.objects.count()) == ({"changed": 1}, 1)
    assert read_members() == before
    undo(batch=batch, user=None)
    assert not model.objects.exists()


@pytest.mark.parametrize("cells", [DUES, HOLDER])
def test_file_of_dues_or_representatives_creates_no_member(cells):
    run_import("memberships", MEMBER)
    partner = factories.OrganisationFactory()
    before = read_members()
    strangers = [CLINIC, {"N° FINESS": "310781406"}, {"Référence": partner.reference}]
    batch = run_import("memberships", *(identifier | cells for identifier in [HOSPITAL, *strangers]))
    assert count_states(batch) == {"changed": 1, "refused": 3}
    for row in batch.rows.filter(state="refused"):
        assert "Cet adhérent n’est pas enregistré" in join_row_messages(row)
    assert read_members() == before


def test_first_file_without_college_is_asked_for_one():
    batch = stage_rows("memberships", HOSPITAL | HOLDER)
    assert batch.status == "pairing" and "Collège" in batch.error


def test_new_holder_ends_the_term_and_the_signing_link_of_the_current_one():
    run_import("memberships", MEMBER | HOLDER | {"Représentant : désigné le": "01/04/2024"})
    before = list(Representative.objects.values())
    link = SigningLink.objects.create(
        membership=Membership.objects.get(),
        person=Person.objects.get(),
        email="eva@dax.invalid",
        sent_at=factories.now(),
        expires_on=date.max,
    )
    successor = HOSPITAL | {"Représentant": "Luc PETIT"}
    backdated = stage_rows("memberships", successor | {"Représentant : désigné le": "01/01/2024"})
    assert "déjà un représentant" in join_row_messages(backdated.rows.get())
    batch = run_import("memberships", successor | {"Représentant : désigné le": "01/05/2025"})
    terms = Representative.objects.order_by("start_on").values_list("person__last_name", "end_on")
    assert list(terms) == [("DURAND", date(2025, 5, 1)), ("PETIT", None)]
    link.refresh_from_db()
    assert link.revoked_at
    undo(batch=batch, user=None)
    assert list(Representative.objects.values()) == before


@pytest.mark.parametrize("cell", [{"Fin\u00a0: nature": "parti"}, {"Fin le": "fin 2023"}])
def test_former_member_with_an_unreadable_end_is_not_imported_as_active(cell):
    run_import("memberships", FULL | cell, MEMBER | CLINIC)
    assert Membership.objects.get().organisation.city == "Albi"


@pytest.mark.parametrize("format_name", ["memberships", "organisations"])
def test_import_whose_journal_lacked_the_contacts_is_undone_after_the_upgrade(format_name):
    before = count_records()
    cells = MEMBER if format_name == "memberships" else {"Raison sociale": "CH", "Nature": "Entité juridique"}
    batch = stage_rows(format_name, cells)
    confirm(batch=batch, user=None)
    effect = batch.rows.get().effect
    journal = effect.undo_data["steps"][0]["effect"]["undo_data"] if cells is MEMBER else effect.undo_data
    del journal["contacts"]
    effect.save()
    # An earlier migration makes this contact of the billing address.
    OrganisationContact.objects.create(
        organisation=Organisation.objects.latest("pk"), role="billing", email="compta@dax.invalid"
    )
    module = import_module("association.organisations.migrations.0012_contacts_in_import_journals")
    module.note_contacts(apps, None)
    undo(batch=batch, user=None)
    assert count_records() == before
