"""The « Écrire » screen, as the back office and Mon espace share it, and the download of a linked file."""

from __future__ import annotations

import secrets
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, cast

from django.contrib import messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.correspondence.audiences import Audience, group_by_mailbox
from association.correspondence.forms import WriteForm, find_message
from association.correspondence.links import FileLink
from association.correspondence.models import Correspondence
from association.correspondence.services import Draft, send_message, send_test
from association.people.models import User
from cms.backoffice.private_files import generated_file_response
from cms.core.refusals import shows_refusal_on_form
from cms.links.views import PersonalLinkMixin
from cms.mail.models import Attachment
from cms.mail.transports import is_sending_disabled

if TYPE_CHECKING:
    from django.views.generic import FormView as ViewBase
else:
    ViewBase = object

MAX_REUSABLE_SHOWN = 200


class WriteMixin(ViewBase):
    """The mixin that makes a form view the « Écrire » screen. The view checks who may write.

    The pressed button sets `step`: "test", "reuse", "refresh" (the recipients), or nothing to send.
    """

    audience: Audience
    form_class: Any = WriteForm
    #: Whether the writer may see the addresses of the recipients.
    shows_addresses = True

    def get_recipient_keys(self) -> Iterable[int]:
        """Return the primary keys of the selected records. Sending calls it, so it must load no record."""
        raise NotImplementedError

    def get_warnings(self) -> list[str]:
        """Return the French sentences to read before writing to these recipients."""
        return []

    def send(self, draft: Draft, form: WriteForm) -> Correspondence:
        """Send the draft. An audience that has rules of its own calls its own service here."""
        return send_message(draft=draft, user=self.writer)

    def get_reusable_messages(self) -> QuerySet[Correspondence]:
        """Return the messages that the writer may start from: by default their own, to this audience."""
        return Correspondence.objects.sent().filter(author=self.writer, audience=self.audience.code)

    @property
    def writer(self) -> User:
        return cast(User, self.request.user)

    @property
    def step(self) -> str:
        return self.request.POST.get("step", "")

    @cached_property
    def recipient_keys(self) -> list[int]:
        return list(dict.fromkeys(self.get_recipient_keys()))

    @cached_property
    def reusable(self) -> QuerySet[Correspondence]:
        return self.get_reusable_messages()

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs = super().get_form_kwargs()
        if self.step == "reuse":
            kwargs["data"] = self.get_reused_data()
        is_partial = self.step not in ("", "test")
        return kwargs | {"audience": self.audience, "reusable": self.reusable, "is_partial": is_partial}

    def get_reused_data(self) -> QueryDict:
        """Return the submitted data with the text and the files of the chosen message."""
        data = self.request.POST.copy()
        if source := find_message(self.reusable, data.get("reuse")):
            data["source"] = str(source.pk)
            data["subject"] = source.subject
            data["body"] = source.body
            data["has_greeting"] = "on" if source.has_greeting else ""
            data.setlist("reused_files", [str(file.pk) for file in source.files])
        return data

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        form = self.get_form()
        if form.is_valid() and not form.is_partial:
            return self.form_valid(form)
        return self.form_invalid(form)

    @shows_refusal_on_form
    def form_valid(self, form: WriteForm) -> HttpResponse:
        data = form.cleaned_data
        draft = Draft(
            audience=self.audience,
            keys=self.recipient_keys,
            subject=data["subject"],
            body=data["body"],
            roles=form.get_roles(),
            copies=data["copies"],
            files=data["files"],
            has_greeting=data["has_greeting"],
            submission=self.request.POST.get("submission", ""),
        )
        if self.step == "test":
            send_test(draft=draft, user=self.writer)
            self.report(f"Un test part à {self.writer.email}. Les destinataires n’ont encore rien reçu.")
            return self.render_to_response(self.get_context_data(form=form))
        message = self.send(draft, form)
        self.report("Votre message est enregistré : son envoi commence.", message)
        return redirect(self.get_success_url())

    def report(self, text: str, message: Correspondence | None = None) -> None:
        """Show the success of a test, or of the sending of a message."""
        messages.success(self.request, text)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        addressees = self.audience.get_addressees(self.recipient_keys, context["form"].get_roles())
        warnings = self.get_warnings()
        if is_sending_disabled():
            warnings = [
                *warnings,
                "Aucun serveur d’e-mail n’est configuré : ce message ne quittera pas le site.",
            ]
        return context | {
            "mailboxes": list(group_by_mailbox(addressees).items()),
            "unreachable": [addressee for addressee in addressees if addressee.obstacle],
            "warnings": warnings,
            "reusable": self.reusable.only("subject", "dated_on", "author_name")[:MAX_REUSABLE_SHOWN],
            "submission": secrets.token_urlsafe(12),
        }


def file_response(file: Attachment) -> HttpResponse:
    """Return the response that downloads a file of a message or a letter."""
    return generated_file_response(bytes(file.content), file.name, file.content_type)


class LinkedFileView(PersonalLinkMixin, TemplateView):
    """The download of a heavy attachment, which needs no account."""

    link_class = FileLink
    target_name = "file"
    invalid_link_template = "association/correspondence/expired_file.html"
    file: Attachment

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return file_response(self.file)
