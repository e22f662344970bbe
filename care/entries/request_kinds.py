"""The request that the health authority validate a batch, and its link."""

from collections.abc import Mapping, Sequence
from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from association.people.recipients import Recipient
from care.models import ValidationBatch
from cms.core.dated import today
from cms.core.french import french_date
from cms.requests.kinds import Action, RequestKind, RequestLink, register

#: A link works until the end of its last day.
VALIDATION_LINK_MAX_AGE = timedelta(days=90)


class ValidationLink(RequestLink[ValidationBatch]):
    model = ValidationBatch
    purpose = "care.validation"
    url_name = "care_validation"

    def is_valid(self) -> bool:
        return today() <= timezone.localdate(self.issued_at) + VALIDATION_LINK_MAX_AGE


@register
class ValidationRequest(RequestKind[ValidationBatch]):
    """A batch goes only to its `address`. It has its own actions to change that, and to be withdrawn."""

    code = "validation"
    label = "Validation des annuaires"
    model = ValidationBatch
    view_permission = "care.view_validationbatch"
    change_permission = "care.manage_validationbatch"
    actions = frozenset({Action.NOTE_ANSWER, Action.MOVE_DEADLINE})
    link_class = ValidationLink
    is_signature = True
    button_label = "Lire et valider"
    mail_kind = "care.batch"
    email_template = "care/entries/emails/batch.html"

    def get_recipients(self, requests: Sequence[ValidationBatch]) -> Mapping[int, Sequence[Recipient]]:
        return {batch.pk: [Recipient(batch.address, "", None)] for batch in requests if batch.address}

    def get_title(self, request: ValidationBatch) -> str:
        return f"Offre de soins : modifications du {french_date(request.asked_on)} à valider"

    def get_note_url(self, request: ValidationBatch) -> str:
        return reverse("validationbatch:reponse", args=[request.pk])
