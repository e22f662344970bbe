"""Tests of the screens of a departure and of an absorption."""

from datetime import date, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.finance.models import Invoice
from association.involvements.events import EventKind
from association.life_events.undoing import cancel_event, correct_event
from association.membership.dues.services.arrears import get_voting_right
from association.membership.leaving.models import Resignation
from cms.backoffice.roles import Role
from tests.association.finance.factories import pay
from tests.association.finance.rows import ago
from tests.association.life_events.helpers import build_event, enter_event
from tests.association.membership import dues_factories
from tests.association.membership.rows import create_membership
from tests.cms.backoffice.helpers import get_html

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def test_reason_of_an_exclusion_is_kept_from_readers(backoffice_client, staff_client):
    hospital = create_membership().organisation
    details = {"cause": "exclusion", "decision": "CA du 3 mai", "reason": "Manquement répété"}
    enter_event(EventKind.LEAVING, hospital, details=details)
    url = hospital.get_backoffice_url()
    assert "Manquement répété" in get_html(backoffice_client.get(url))
    assert "Manquement répété" not in get_html(staff_client(Role.GOVERNANCE_SECRETARY).get(url))


def test_letter_is_attached_to_a_resignation_and_outlasts_its_correction(backoffice_client):
    member = create_membership()
    details = {"cause": "resignation", "received_on": ago(0).isoformat(), "signatory": "Anne Petit"}
    event = enter_event(EventKind.LEAVING, member.organisation, on=ago(-30), details=details)
    url = reverse("membership:joindre-lettre", args=[member.pk])
    assert url in get_html(backoffice_client.get(member.get_backoffice_url()))
    letter = SimpleUploadedFile("lettre.pdf", b"%PDF-1.4 lettre")
    assert backoffice_client.post(url, {"letter": letter}).status_code == 302
    details = details | {"received_on": ago(2).isoformat()}
    corrected = build_event(EventKind.LEAVING, member.organisation, on=ago(-60), details=details)
    correct_event(event=event, corrected=lambda: corrected, user=None)
    scan = backoffice_client.get(
        reverse("membership:resignation_letter", args=[Resignation.objects.get().pk])
    )
    assert b"".join(scan.streaming_content).startswith(b"%PDF")


def test_wrong_scan_is_replaced_while_the_resignation_stands(
    backoffice_client, django_capture_on_commit_callbacks
):
    member = create_membership()
    url = reverse("membership:joindre-lettre", args=[member.pk])
    assert "n’attend pas de lettre" in backoffice_client.get(url, follow=True).text
    details = {"cause": "resignation", "received_on": ago(0).isoformat()}
    event = enter_event(EventKind.LEAVING, member.organisation, on=ago(-30), details=details)

    def attach(content):
        with django_capture_on_commit_callbacks(execute=True):
            backoffice_client.post(url, {"letter": SimpleUploadedFile("lettre.pdf", content)})
        return Resignation.objects.get().letter

    wrong = attach(b"%PDF-1.4 autre")
    assert url in get_html(backoffice_client.get(member.get_backoffice_url()))
    assert "déjà jointe est supprimée" in get_html(backoffice_client.get(url))
    right = attach(b"%PDF-1.4 lettre")
    assert (right.size, wrong.storage.exists(wrong.name)) == (15, False)
    cancel_event(event=event, user=None)
    assert attach(b"%PDF-1.4 autre") == right


def test_merger_invoices_the_balance_to_the_absorbing_organisation(backoffice_client):
    due = dues_factories.create_called_due(year=2025, on=date(2025, 1, 6))
    into = create_membership().organisation
    pay(due.invoice, amount=20)
    enter_event(EventKind.ABSORPTION, due.membership.organisation, new_organisation=into, on=date(2025, 7, 1))
    unpaid = Invoice.objects.unpaid().get()
    assert (unpaid.organisation, unpaid.outstanding) == (into, 100)
    assert str(due.membership) in unpaid.subject
    assert "Solde repris par" in get_html(
        backoffice_client.get(due.membership.organisation.get_backoffice_url())
    )
    listed = backoffice_client.get(reverse("due:index"), {"q": str(into)})
    assert "Débiteur" in listed.text and list(listed.context_data["object_list"]) == [due]
    export = backoffice_client.get(reverse("due:index"), {"export": "csv"}).getvalue().decode()
    assert f"{into};{into.reference}" in export
    assert get_voting_right(organisation=into, on=unpaid.due_on + timedelta(days=1)).overdue
    assert unpaid.number in get_html(backoffice_client.get(due.get_backoffice_url()))
