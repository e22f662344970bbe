"""Tests of the registration import: preview, confirmation and undo."""

from datetime import timedelta
from functools import partial

import pytest
import time_machine
from django.utils import timezone

from association.privacy.services.purge import purge
from cms.core.errors import BusinessRuleError
from cms.imports.audit_entries import RESTORE, ImportAuditBuilder
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.models import ImportBatch, ImportEffect
from cms.imports.undo import ImportUndoBlockedError, undo
from tests import factories
from tests.cms.imports import helpers
from tests.cms.imports.helpers import count_states, get_row_messages
from tests.cms.mail.helpers import get_emails_to
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import CourseSession, TicketType
from training.catalogue.services import cancel_session
from training.registration.models import Registration
from training.registration.services import cancelling
from training.registration.services.registering import register
from training.registration.services.registration_import import cancel_imported_registrations

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
staged = partial(helpers.stage_rows, "registrations")
imported = partial(helpers.run_import, "registrations")


@shared_fixture
def session(site, course):
    return training_factories.create_session(course, capacity=2)


@shared_fixture
def people():
    return [
        factories.create_person(last_name=name, email=f"{name.lower()}@exemple.invalid")
        for name in ("Anne", "Bea", "Cleo")
    ]


def line(session, person, **cells):
    return {
        "Formation : référence": session.course.reference,
        "Session": f"{session.starts_at:%d/%m/%Y}",
        "Adresse e-mail": person.preferred_email,
        "Aménagement": "",
    } | cells


def signed_up():
    return [(row.person.last_name, row.state) for row in Registration.objects.order_by("pk")]


def test_ticket_column_is_read_and_a_sold_out_ticket_leads_to_the_waiting_list(session, people):
    TicketType.objects.create(course=session.course, label="Plein tarif", sort_order=0)
    student = TicketType.objects.create(course=session.course, label="Étudiant", capacity=1, sort_order=1)
    assert count_states(staged(line(session, people[0], Billet="VIP"))) != {"new": 1}
    imported(*(line(session, person, Billet="etudiant") for person in people[:2]))
    assert signed_up() == [("Anne", "confirmed"), ("Bea", "waiting")]
    assert student.registrations.count() == 2


def test_people_are_registered_in_row_order_and_notified(session, people):
    batch = staged(*(line(session, person) for person in people))
    assert count_states(batch) == {"new": 3}
    assert signed_up() == []
    confirm(batch=batch, user=None)
    assert signed_up() == [("Anne", "confirmed"), ("Bea", "confirmed"), ("Cleo", "waiting")]
    assert all(get_emails_to(person.preferred_email) for person in people)


def test_special_needs_are_also_purged_from_imported_file(session, people):
    batch = imported(line(session, people[0], Aménagement="Fauteuil roulant"))
    purge()
    assert "Fauteuil roulant" in str(batch.rows.get().raw)
    ImportBatch.objects.update(created_at=timezone.now() - timedelta(days=31))
    purge()
    assert not batch.rows.exists()
    assert not ImportBatch.objects.get().file


def test_special_needs_are_purged_after_undated_session_is_cancelled(session, people):
    register(session=session, person=people[0], needs="Fauteuil roulant")
    CourseSession.objects.update(starts_at=None, ends_at=None)
    cancel_session(session=session, reason="Pas de salle")
    purge()
    assert Registration.objects.get().needs
    CourseSession.objects.update(cancelled_on=factories.today() - timedelta(days=32))
    purge()
    assert not Registration.objects.get().needs


def test_existing_registration_is_kept(session, people):
    register(session=session, person=people[0], needs="Accès de plain-pied")
    batch = imported(*(line(session, person, Aménagement="Boucle magnétique") for person in people[:2]))
    assert count_states(batch) == {"unchanged": 1, "new": 1}
    assert [row.needs for row in Registration.objects.order_by("pk")] == [
        "Accès de plain-pied",
        "Boucle magnétique",
    ]


@pytest.mark.parametrize(
    ("cells", "message"),
    [
        ({"Formation : référence": "F99999"}, "n’a pas de session du réseau"),
        ({"Session": "01/02/2019"}, "n’a pas de session du réseau"),
        ({"Session": "demain"}, "Indiquez la date puis l’heure"),
        ({"Session": ""}, "Indiquez le premier jour"),
        ({"Adresse e-mail": "inconnue@exemple.invalid"}, "Aucune personne enregistrée"),
    ],
)
def test_row_with_unknown_reference_is_reported(session, people, cells, message):
    batch = staged(line(session, people[0], **cells), line(session, people[1]))
    assert count_states(batch) == {"refused": 1, "new": 1}
    assert message in get_row_messages(batch.rows.get(state="refused"))[0]


def test_session_cancelled_since_preview_registers_nobody(session, people):
    batch = staged(line(session, people[0]), line(session, people[1]))
    cancel_session(session=session, reason="Salle fermée")
    with pytest.raises(StaleRowsError, match="les lignes 2, 3 ont été actualisées"):
        confirm(batch=batch, user=None)
    assert signed_up() == []
    assert get_row_messages(batch.rows.first()) == ["Cette session est annulée."]


def test_undo_cancels_imported_registrations(session, people):
    waiting = factories.create_person(last_name="Dora", email="dora@exemple.invalid")
    batch = imported(*(line(session, person) for person in people))
    register(session=session, person=waiting)
    undo(batch=batch, user=None)
    assert signed_up() == [
        ("Anne", "cancelled"),
        ("Bea", "cancelled"),
        ("Cleo", "cancelled"),
        ("Dora", "offered"),
    ]
    with pytest.raises(BusinessRuleError, match="Annulé après import"):
        undo(batch=batch, user=None)


def test_only_the_given_rows_are_cancelled_and_their_people_told(session, people):
    batch = imported(*(line(session, person) for person in people[:2]))
    first_effect = ImportEffect.objects.first()
    with record_effects() as effects:
        entries = cancel_imported_registrations([first_effect], ImportAuditBuilder(batch, None))
    assert signed_up() == [("Anne", "cancelled"), ("Bea", "confirmed")]
    assert [entry.action for entry in entries] == [RESTORE]
    assert [address for _, address in effects.emails] == [people[0].preferred_email]


def test_attendees_imported_afterwards_are_counted_once(session, people):
    """The seats were recorded without names. Nobody is e-mailed months after the session."""
    CourseSession.objects.update(capacity=2, external_seats_taken=2)
    with time_machine.travel(session.ends_at + timedelta(days=60), tick=False):
        batch = imported(*(line(session, person) for person in people))
        session.refresh_from_db()
        assert (session.external_seats_taken, session.registered_seats, session.capacity) == (0, 3, 3)
        assert signed_up() == [("Anne", "confirmed"), ("Bea", "confirmed"), ("Cleo", "confirmed")]
        undo(batch=batch, user=None)
        session.refresh_from_db()
        assert (session.external_seats_taken, session.registered_seats) == (2, 0)
    assert not any(get_emails_to(person.preferred_email) for person in people)


def test_undo_is_refused_after_attendance(session, people):
    batch = imported(line(session, people[0]))
    Registration.objects.get().marks.create(slot=session.slots.first(), present=True, method="paper")
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "présence de" in blocked.value.reasons[0]


def test_undo_leaves_already_cancelled_registration_unchanged(session, people):
    batch = imported(line(session, people[0]))
    registration = Registration.objects.get()
    cancelling.cancel(registration=registration, reason="work")
    undo(batch=batch, user=None)
    registration.refresh_from_db()
    assert registration.cancellation_reason == "work"
