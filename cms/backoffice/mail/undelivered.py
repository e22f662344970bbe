"""Show « Non distribué » beside a record whose latest e-mail was refused or has bounced."""

from collections.abc import Callable

from django.db.models import CharField, Model, OuterRef, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Concat
from django.utils.html import format_html

from cms.backoffice.display import StatusColumn, Tone, status_tag
from cms.backoffice.views.inspection import Notice
from cms.core.french import french_date
from cms.mail.models import Message, State, get_reference


def with_email_state(records: QuerySet, relation: str = "") -> QuerySet:
    """Annotate `email_state`, the state of the latest e-mail about each record, or about a related one."""
    model = records.model._meta.get_field(relation).related_model if relation else records.model
    reference = Concat(Value(f"{model._meta.label_lower}:"), Cast(OuterRef(relation or "pk"), CharField()))
    latest = Message.objects.filter(related_record=reference).order_by("-pk").values("state")[:1]
    return records.annotate(email_state=Subquery(latest))


def add_undelivered_tag(content: object, record: Model) -> object:
    """Add a tag after the content of a cell if the e-mail of an annotated record was not delivered."""
    if record.email_state != State.REJECTED:
        return content
    return format_html("{} {}", content, status_tag(State.REJECTED.label, Tone.DANGER))


class UndeliveredStatusColumn(StatusColumn):
    """A status column for annotated records that adds « Non distribué » while `is_pending(record)` holds."""

    def __init__(self, *args, is_pending: Callable, **kwargs):
        super().__init__(*args, **kwargs)
        self.is_pending = is_pending

    def get_value(self, instance):
        status = super().get_value(instance)
        is_undelivered = instance.email_state == State.REJECTED and self.is_pending(instance)
        return f"{status} · {State.REJECTED.label}" if is_undelivered else status


def get_undelivered_notices(record: Model) -> list[Notice]:
    """Return a warning for the detail page of a record if its latest e-mail was not delivered."""
    message = (
        Message.objects.filter(related_record=get_reference(record))
        .defer("text", "html")
        .order_by("pk")
        .last()
    )
    if message is None or message.state != State.REJECTED:
        return []
    return [
        Notice(
            f"Non distribué : l’e-mail du {french_date(message.created_at)} n’est pas arrivé à "
            f"{message.address}. Vérifiez cette adresse, ou envoyez le document par courrier."
        )
    ]
