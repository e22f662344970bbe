"""Saving a whole funding file at once."""

from decimal import Decimal
from functools import partial

from cms.core.dated import today
from tests import factories
from tests.effects import record_effects
from tests.training.charter.services.helpers import LINK
from tests.training.factories import (
    SIGNER,
    add_funding_line,
    create_funder,
)
from tests.training.rows import refused, reload
from training.charter.models import Funder
from training.charter.services import (
    interests,
    texts,
)
from training.charter.services.funding_file import Examination, FundingRow, save_funding_file


def build_row(name, reference="", amount=100, **fields):
    return FundingRow(reference, name, "industry", {"amount": Decimal(amount), "category": "stand"}, **fields)


def test_whole_file_is_saved_once_and_emails_nobody(draft, manager):
    interest = interests.answer_by_link(
        interest=draft.interests.get(), nothing_to_declare=False, links=[LINK]
    )
    acceptance = {"signed_on": today(), "signatory": "Claude Petit", "capacity": "directrice"}
    save = partial(
        save_funding_file,
        course=draft.course,
        adoption={"on": today(), "decision": "CA"},
        rows=[
            build_row("Fictiva", acceptance=acceptance),
            build_row("FICTIVA", amount=50),
            build_row("Bêta"),
        ],
        budget=Decimal(900),
        nothing_received=True,
        examinations=[Examination(0, "none"), Examination(interest.declaration_id, "related", "announced")],
        signer=SIGNER,
        user=manager,
    )
    with record_effects() as first:
        charter = save()
    with record_effects() as second:
        save()
    assert [(line.funder.name, line.funder.signatures.count()) for line in charter.lines.all()] == [
        ("Fictiva", 1),
        ("Bêta", 0),
        ("Fictiva", 1),
    ]
    assert (charter.budget, charter.nothing_received, charter.signer_email) == (900, False, SIGNER.email)
    assert (reload(interest).mitigation, first.emails, second.actions) == ("announced", [], [])


def test_known_lines_are_changed_or_removed_and_only_some_roles_create_a_funder(draft):
    changed, removed = (
        add_funding_line(draft.course, create_funder(name, "public", signed=False))
        for name in ("Agence", "Région")
    )
    save = partial(save_funding_file, course=draft.course, user=factories.UserFactory())
    rows = [
        build_row("Agence", changed.reference, 70),
        build_row("Région", removed.reference, is_removed=True),
        build_row("Vide", is_removed=True),
    ]
    assert save(rows=rows, nothing_received=True).nothing_received
    assert list(draft.lines.values_list("pk", "amount")) == [(changed.pk, 70)]
    assert not save().nothing_received
    with refused("Votre rôle"):
        save(rows=[build_row("Inconnu")])


def test_statement_is_ignored_beside_one_company_which_accepts_each_new_text(submitted, manager):
    texts.adopt(text=texts.prepare(), on=today(), decision="CA")
    add_funding_line(submitted.course, create_funder("Agence", "public", signed=False))
    acceptance = {"signed_on": today(), "signatory": "Claude Petit", "capacity": "directrice"}
    row = build_row("Laboratoire Exemple", acceptance=acceptance)
    charter = save_funding_file(
        course=submitted.course, rows=[row], budget=submitted.budget, nothing_received=True, user=manager
    )
    assert (charter.nothing_received, Funder.objects.get(name=row.name).signatures.count()) == (False, 2)
