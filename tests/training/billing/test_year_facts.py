"""Whose training the yearly statement names to an employer."""

import pytest

from association.membership.organisation_page.services import Access
from association.membership.year_statement.services import get_reader_statement
from association.people.models import Person
from tests.training.billing.helpers import create_employer, register_employees
from tests.training.billing.test_payer_proof import close, issue_to_all
from training.billing.models import Fee

pytestmark = pytest.mark.django_db


def test_only_a_representative_reads_names_and_only_those_of_the_payers_proof(session):
    hospital, director = create_employer()
    invoiced, own_expense, absent = register_employees(hospital, session, 3)
    Fee.objects.filter(registration=own_expense).update(payer="person", billed_to="1 rue\nAlbi")
    Person.objects.filter(pk=absent.person_id).update(last_name="Absente")
    close(session, absent="Absente")
    issue_to_all(session, "invoice")
    Person.objects.filter(pk=invoiced.person_id).update(last_name="Nouveau-Nom")
    year = session.slots.first().day.year

    def read(reader, access):
        statement = get_reader_statement(hospital, year, reader, access)
        rows = [row[1:] for section in statement.sections for row in section.rows]
        return rows, len(statement.sections), set(statement.edition.permissions)

    whole = Access(keeps_record=True, sees_invoices=True, sees_training=True)
    training = Access(keeps_record=False, sees_invoices=False, sees_training=True)
    [[count, [name]]], _, permissions = read(director, whole)
    assert (count, permissions) == ("2", {"registration.view_registration"})
    assert invoiced.person.last_name in name
    assert read("assistante@ch.invalid", whole) == ([["2"]], 4, set())
    assert read("formation@ch.invalid", training) == ([["2"]], 1, set())
