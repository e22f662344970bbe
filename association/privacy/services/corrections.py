"""After an erasure, staff correct by hand what still names the person; histories keep the former text."""

from django.db import transaction
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import ModelLogEntry, PageLogEntry

from association.privacy.models import ErasureRequest
from association.privacy.services.remaining_mentions import ways_of_writing
from cms.backoffice import audit
from cms.backoffice.errors import Refusal
from cms.backoffice.models import AuditEntry, DeletedRecord
from cms.pages.personal_data import former_revisions
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject


@transaction.atomic
def clear_histories(*, request, first_name, last_name, email="", phone="", by=None):
    """Take a name, an address and a telephone out of logs, former versions, the bin and redirections.

    Staff type them, since the erasure kept none. Returns the request. Raises Refusal unless it is done.
    """
    if request.state != ErasureRequest.State.DONE:
        raise Refusal("Cet effacement n’est pas fait.")
    subject = Subject(names=((first_name, last_name),), emails=(email.lower(),) if email else ())
    mentions = Mentions(subject, ways_of_writing({phone} - {""}))
    mentions.rows(AuditEntry.objects.all(), "values", "label").erase_values()
    mentions.rows(DeletedRecord.objects.all(), "title", "rows").delete()
    mentions.rows(Redirect.objects.all(), "old_path").delete()
    for rows, columns in (
        (former_revisions(), ("content", "object_str")),
        (PageLogEntry.objects.all(), ("label", "data")),
        (ModelLogEntry.objects.all(), ("label", "data")),
    ):
        mentions.blank(mentions.rows(rows, *columns), *columns)
    audit.record(request, "privacy.clear_histories", user=by)
    return request
