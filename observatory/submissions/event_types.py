"""What the collection of figures adds to a change of address."""

from typing import Any

from association.involvements.events import EventKind
from association.involvements.resending import Resend
from association.life_events.registry import add_action
from association.people.models import Person
from cms.requests.kinds import get_kind
from cms.requests.sending import OwedAnswer, list_owed_answers
from observatory.submissions.models import Submission


def _get_owed_submissions(person: Person) -> list[OwedAnswer]:
    kind = get_kind(Submission)
    sent = kind.filter_by_reader(kind.get_awaited().exclude(sent_at=None), person)
    return [answer for answer in list_owed_answers(kind, sent) if answer.recipient.reader == person]


class ResendSubmissionLinks(Resend[Person]):
    code = "resend_submissions"
    subject = "son lien pour transmettre l’activité des RCP"

    def is_due(self, row: Person, person: Person) -> bool:
        return bool(_get_owed_submissions(person))

    def send(self, row: Person, person: Person, user: Any) -> None:
        for answer in _get_owed_submissions(person):
            answer.kind.send_email(answer.request, answer.recipient)


add_action([EventKind.EMAIL], ResendSubmissionLinks())
