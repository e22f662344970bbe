"""The views of the local mailbox, where e-mails are read instead of being sent, outside production."""

import re
from typing import Any, cast
from uuid import UUID

from django.conf import settings
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.utils.decorators import method_decorator
from django.utils.http import content_disposition_header
from django.views.decorators.cache import never_cache
from django.views.generic import DetailView, ListView, View

from cms.core.absolute_urls import update_local_links
from cms.core.cleaners import canonical_email
from cms.mail import preview
from cms.mail.models import Message

MAX_LISTED_MESSAGES = 100
LINK_PATTERN = re.compile(r"^https?://\S+$", re.MULTILINE)


@method_decorator(never_cache, name="dispatch")
class LocalMailboxView(View):
    """A base view that returns 404 unless OUTBOX_LOCAL_MAILBOX is set, which production forbids."""

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if not settings.OUTBOX_LOCAL_MAILBOX:
            raise Http404
        return super().dispatch(request, *args, **kwargs)


class MessageListView(LocalMailboxView, ListView):
    template_name = "cms/mail/local_mailbox.html"
    context_object_name = "emails"

    def get_queryset(self) -> QuerySet[Message]:
        messages = Message.objects.order_by("-pk").defer("text", "html")
        address = canonical_email(self.request.GET.get("a"))
        if address:
            messages = messages.filter(address__contains=address)
        return messages[:MAX_LISTED_MESSAGES]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        search_text = self.request.GET.get("a", "")
        return super().get_context_data(**kwargs) | {
            "search_text": search_text,
            "max_listed": MAX_LISTED_MESSAGES,
        }


class MailboxMessageView(LocalMailboxView, DetailView):
    template_name = "cms/mail/local_message.html"
    context_object_name = "email"
    slug_field = slug_url_kwarg = "uuid"
    model = Message

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        self.object.text = update_local_links(self.object.text)
        return super().get_context_data(**kwargs) | {
            "links": extract_links(self.object),
            "attachments": self.object.get_attachments().defer("content"),
            "sandbox": preview.SANDBOX,
        }


def extract_links(message: Message) -> list[str]:
    """Return the distinct URLs that are alone on a line of the text body, except the site's home page."""
    return [link for link in dict.fromkeys(LINK_PATTERN.findall(message.text)) if link != settings.SITE_URL]


class MessageHtmlView(LocalMailboxView):
    def get(self, request: HttpRequest, uuid: UUID) -> HttpResponse:
        return preview.make_preview_response(get_object_or_404(Message, uuid=uuid))


class MailboxAttachmentView(LocalMailboxView):
    def get(self, request: HttpRequest, uuid: UUID, pk: int) -> HttpResponse:
        message = get_object_or_404(Message, uuid=uuid)
        file = get_object_or_404(message.get_attachments(), pk=pk)
        response = HttpResponse(bytes(file.content), content_type="application/octet-stream")
        response.headers["Content-Disposition"] = cast(str, content_disposition_header(True, file.name))
        return response
