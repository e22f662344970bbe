"""After an erasure, staff correct by hand what still names the person; histories keep the former text."""

from django.db import transaction
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import ModelLogEntry, PageLogEntry, Revision

from association.privacy.models import ErasureRequest
from association.privacy.services.remaining_mentions import ways_of_writing
from cms.backoffice import audit
from cms.backoffice.errors import Refusal
from cms.backoffice.models import AuditEntry, DeletedRecord
from cms.pages.personal_data import former_revisions
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject

#: The version that changes the title of a page still holds these as they were before.
STALE = ("url_path", "draft_title")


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
    for present in mentions.rows(Revision.objects.all(), "content"):
        stale = {name: mentions.blanked(present.content[name]) for name in STALE if name in present.content}
        Revision.objects.filter(pk=present.pk).update(content=present.content | stale)
    audit.record(request, "privacy.clear_histories", user=by)
    return request
