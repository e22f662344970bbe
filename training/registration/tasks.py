"""The periodic jobs of the registration app."""

from cms.ops.jobs.registry import periodic
from training.registration.services import cancelling, certificates, changes, feedback, guests, notifications


@periodic("registration.places", label="Places de formation à proposer", cron="*/5 * * * *")
def expire_seat_offers() -> None:
    cancelling.expire_overdue_offers()
    guests.release_expired_holds()


@periodic("registration.untold", label="Inscrits à prévenir", cron="*/5 * * * *")
def retry_notifications() -> None:
    notifications.send_missed_notifications()


@periodic("registration.changes", label="Changements des formations à annoncer", cron="*/5 * * * *")
def announce_session_changes() -> None:
    changes.notify_all_session_changes()


@periodic("registration.reminders", label="Rappels avant les formations", cron="0 * * * *")
def remind_participants() -> None:
    notifications.send_session_reminders()


@periodic("registration.before", label="Questionnaires avant une formation", cron="0 8,14 * * *")
def request_self_assessments() -> None:
    feedback.send_pre_session_questionnaires()


@periodic("registration.opinions", label="Questionnaires trois mois après une formation", cron="0 8 * * *")
def request_follow_up_feedback() -> None:
    feedback.send_follow_up_questionnaires()


@periodic("registration.requests", label="Inscriptions non confirmées à supprimer", cron="0 4 * * *")
def delete_expired_requests() -> None:
    guests.delete_expired_requests()


@periodic("registration.verified_names", label="Certificats dont le nom a été vérifié", cron="*/5 * * * *")
def update_certificates() -> None:
    certificates.record_verified_names()
