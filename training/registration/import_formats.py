"""Import of registrations from the site's own spreadsheet, under the same rules as the back office.

The import only adds registrations. Existing ones are left unchanged, and are managed in the back office.
"""

from collections import defaultdict
from datetime import datetime, time

from django.db.models import Q
from django.utils import timezone
from django.utils.timezone import localtime

from association.organisations.imports.organisation_matching import IDENTIFIER_FIELDS
from association.people.imports.record_lookup import RecordLookup
from association.records.names import normalize_for_search
from cms.imports.formats import INFO, LineReader, register
from cms.imports.models import ImportRow
from cms.imports.records import RecordFormat
from training.catalogue.models import CourseSession
from training.catalogue.rules import SessionStatus
from training.registration.models import Registration
from training.registration.registration_columns import RegistrationResource
from training.registration.services import registration_import
from training.registration.services.registering import CLOSED_SESSION_MESSAGES, OPEN_TO_STAFF_ONLY
from training.registration.services.seats import count_open_seats

State = ImportRow.State
SESSION_COLUMN_LABEL = "Session"


class RegistrationsFormat(RecordFormat):
    name = "registrations"
    label = "Inscriptions aux formations (notre tableur)"
    description = (
        "Une inscription par ligne. Les sessions et les personnes doivent déjà être enregistrées. À la "
        "confirmation de l’import, chaque personne reçoit un e-mail (place réservée ou liste d’attente). "
        "Pour une session passée, aucun e-mail n’est envoyé : saisissez ensuite les présences."
    )
    model = Registration
    resource_class = RegistrationResource
    singular_noun = "inscription"
    plural_noun = "inscriptions"
    is_noun_feminine = True
    icon = "tick-inverse"

    locked_relations = ("session",)

    def get_reader(self, headings):
        return RegistrationReader(RegistrationResource(), headings)

    def describe_rows(self, rows):
        return [[(label, "", value) for label, value in row.values.get("shown", ())] for row in rows]

    def write(self, rows, audit_builder):
        return registration_import.register_rows(rows, audit_builder)

    def get_undo_blockers(self, effects):
        return registration_import.get_undo_blockers(effects)

    def restore(self, effects, audit_builder):
        return registration_import.cancel_imported_registrations(effects, audit_builder)


class RegistrationReader(LineReader):
    def compare(self, line_results, cells_list):
        known = RecordLookup(cells_list, self.columns)
        sessions = SessionLookup(cells_list)
        for line_result, cells in zip(line_results, cells_list, strict=True):
            self._read(line_result, cells, known, sessions)

    def _read(self, line_result, cells, known, sessions):
        person = known.person(cells, line_result)
        has_organisation = any(cells.get(key) for key in IDENTIFIER_FIELDS)
        organisation = known.organisation(cells, line_result) if has_organisation else None
        session = sessions.find(cells, line_result)
        line_result.title = ", ".join(str(record) for record in (person, session) if record)[:250]
        if line_result.is_rejected:
            return
        line_result.keys = [f"registration:{session.pk}/{person.pk}"]
        existing_id = sessions.people[session.pk].get(person.pk)
        if existing_id:
            line_result.object_id = existing_id
            line_result.state = State.UNCHANGED
            return
        status = session.status()
        past = status == SessionStatus.PAST
        if not (status.accepts_registrations or past or status in OPEN_TO_STAFF_ONLY):
            line_result.add_error(CLOSED_SESSION_MESSAGES[status], SESSION_COLUMN_LABEL)
            return
        ticket_type = self._find_ticket_type(session, cells.get("ticket_type"), line_result)
        if line_result.is_rejected:
            return
        needs = cells.get("needs") or ""
        diet = cells.get("diet") or ""
        line_result.values = {
            "session": session.pk,
            "person": person.pk,
            "organisation": organisation.pk if organisation else None,
            "ticket_type": ticket_type.pk if ticket_type else None,
            "needs": needs,
            "diet": diet,
            "shown": [
                [label, value]
                for label, value in (
                    ("Établissement", str(organisation or "")),
                    ("Billet", str(ticket_type or "")),
                    ("Aménagement", needs),
                    ("Régime alimentaire", diet),
                )
                if value
            ],
        }
        line_result.state = State.NEW
        if status == SessionStatus.FULL:
            line_result.add_warning(
                "La session est complète : la personne sera placée en liste d’attente. Ignorez la ligne si "
                "elle "
                "préfère une autre date.",
                SESSION_COLUMN_LABEL,
            )
        elif not past and not sessions.take_ticket(session, ticket_type):
            line_result.add_warning("Ce billet est complet : la personne sera placée en liste d’attente.")
        if past:
            line_result.add_message(
                INFO, "La session a eu lieu : saisissez ensuite les présences.", SESSION_COLUMN_LABEL
            )
        elif person.pk not in known.reachable:
            line_result.add_warning(f"{person} n’a pas d’adresse e-mail : prévenez-la autrement.")

    @staticmethod
    def _find_ticket_type(session, label, line_result):
        """Return the ticket that a row names, if any. A label that the session does not have rejects it."""
        by_label = {normalize_for_search(kind.label): kind for kind in session.get_ticket_types()}
        if not (label and by_label):
            return None
        ticket_type = by_label.get(normalize_for_search(label))
        if ticket_type is None:
            labels = ", ".join(kind.label for kind in by_label.values())
            line_result.add_error(f"Indiquez l’un des billets de cette session : {labels}.", "Billet")
        return ticket_type


class SessionLookup:
    """An index of the sessions named in the rows, by course and first day, and of their registrations."""

    def __init__(self, cells_list):
        courses = {cells["course"] for cells in cells_list if cells.get("course")}
        published_or_past = Q(pk__in=CourseSession.objects.online().values("pk")) | Q(
            ends_at__lte=timezone.now()
        )
        rows = CourseSession.objects.dated().filter(published_or_past, course__in=courses)
        self.by_day = defaultdict(list)
        self.people = defaultdict(dict)
        self.open_seats = {}
        rows = rows.filter(course__provider__is_network=True).select_related("course")
        for session in rows.prefetch_related("course__ticket_types", "slots"):
            self.by_day[session.course_id, localtime(session.starts_at).date()].append(session)
        session_ids = [candidate.pk for sessions in self.by_day.values() for candidate in sessions]
        rows = Registration.objects.not_withdrawn().filter(session__in=session_ids, person__isnull=False)
        for registration_id, session, person in rows.values_list("pk", "session", "person"):
            self.people[session][person] = registration_id

    def take_ticket(self, session, ticket_type):
        """Count one more row for a kind of ticket, and return whether the previous rows left one."""
        if all(kind.capacity is None for kind in session.get_ticket_types()):
            return True
        if session.pk not in self.open_seats:
            self.open_seats[session.pk] = count_open_seats(session)
        return self.open_seats[session.pk].take_if_free(ticket_type.pk if ticket_type else None)

    def find(self, cells, line_result):
        """Return the session of a row, or reject the row and return None if it matches none or several."""
        for name, label, message in (
            ("course", "Formation : référence", "Indiquez la formation."),
            ("session", SESSION_COLUMN_LABEL, "Indiquez le premier jour de la session."),
        ):
            if not cells.get(name):
                line_result.add_error(message, label)
        if not (cells.get("course") and cells.get("session")):
            return None
        moment = datetime.fromisoformat(cells["session"])
        matches = self.by_day[cells["course"], moment.date()]
        if len(matches) > 1 and moment.time() != time(0, 0):
            matches = [
                session for session in matches if localtime(session.starts_at).replace(tzinfo=None) == moment
            ]
        if len(matches) == 1:
            return matches[0]
        if matches:
            message = "Deux sessions commencent ce jour-là : indiquez aussi l’heure."
        else:
            message = "Cette formation n’a pas de session du réseau ce jour-là, ou n’est pas en ligne."
        line_result.add_error(message, SESSION_COLUMN_LABEL)
        return None


register(RegistrationsFormat())
