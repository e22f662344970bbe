"""What the collection of figures adds to a change of address."""

from typing import Any

from association.involvements.events import EventKind
from association.involvements.resending import Resend
from association.life_events.registry import add_action
from association.people.models import Person
from association.people.recipients import Recipient
from association.people.resending import find_live_request
from observatory.submissions.models import Submission
from observatory.submissions.services import SubmissionLink, get_submission_recipients, queue_submission_email


def _find_awaited_submissions(person: Person) -> list[Submission]:
    if not find_live_request(person, "observatory.submission", SubmissionLink):
        return []
    awaited = Submission.objects.filter(
        state__in=Submission.OPEN_STATES, address="", collection__closed_on=None
    )
    submissions = list(awaited.select_related("collection", "organisation"))
    recipients = get_submission_recipients([submission.organisation_id for submission in submissions])
    return [
        submission
        for submission in submissions
        if any(recipient.record == person for recipient in recipients.get(submission.organisation_id, ()))
    ]


class ResendSubmissionLinks(Resend[Person]):
    code = "resend_submissions"
    subject = "son lien pour transmettre l’activité des RCP"

    def is_due(self, row: Person, person: Person) -> bool:
        return bool(_find_awaited_submissions(person))

    def send(self, row: Person, person: Person, user: Any) -> None:
        recipient = Recipient(person.preferred_email or "", person.formal_name, person)
        for submission in _find_awaited_submissions(person):
            is_sent_back = submission.state == Submission.State.SENT_BACK
            queue_submission_email(submission, recipient, "sent_back" if is_sent_back else "opening")


add_action([EventKind.EMAIL], ResendSubmissionLinks())
