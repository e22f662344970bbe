"""The page /vote/, where people without an account vote with a code, and the URL of the receipts page."""

from __future__ import annotations

import logging

from django.http import HttpRequest, HttpResponseRedirect
from django.middleware.csrf import get_token
from django.urls import path, reverse
from django.utils.cache import add_never_cache_headers
from django.utils.functional import cached_property

from association.governance.meetings.services.participants import get_attendee_presences
from association.governance.models import Participant
from association.governance.votes.espace import get_participants_represented_now
from association.governance.votes.receipts_page import ReceiptsPage
from association.governance.votes.services import voting_codes
from association.governance.votes.voting_pages import VotingPage
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.security.security_log import get_request_ip

logger = logging.getLogger("maillage.security")

#: The session key that holds the ID of the voting code used on this phone.
VOTING_CODE_SESSION_KEY = "governance.voting_code"


class VotingCodePage(VotingPage):
    """The voting page for a phone that has entered a member's voting code."""

    template_name = "association/governance/votes/voting.html"
    by_code = True

    def dispatch(self, request, *args, **kwargs):
        if (
            request.user.is_authenticated
            and not self.code
            and get_participants_represented_now(request.user).exists()
        ):
            return HttpResponseRedirect(reverse("espace_governance_vote"))
        response = super().dispatch(request, *args, **kwargs)
        response["X-Robots-Tag"] = "noindex"
        add_never_cache_headers(response)
        return response

    @cached_property
    def code(self):
        """Return the session's voting code, if any, unless it was replaced or the meeting is over."""
        code_id = self.request.session.get(VOTING_CODE_SESSION_KEY)
        return None if code_id is None else voting_codes.valid_codes().filter(pk=code_id).first()

    @cached_property
    def casters(self) -> list[Participant]:
        """Return the participant of the code if it is checked in, and the other members of its attendee."""
        if not self.code:
            return []
        return [presence.participant for presence in get_attendee_presences(self.code.participant_id)]

    def post(self, request, *args, **kwargs):
        if "code" not in request.POST:
            return super().post(request, *args, **kwargs)
        user = request.user if request.user.is_authenticated else None
        try:
            used = voting_codes.redeem_code(
                normalize_text(request.POST["code"]), get_device_secret(request), user
            )
        except BusinessRuleError as error:
            self.refused = str(error)
            fields = {"event": "voting_code_refused", "ip": get_request_ip(request)}
            logger.warning("voting code refused", extra={"fields": fields})
            return self.get(request, *args, **kwargs)
        request.session.cycle_key()  # A previous user of this phone may have copied its session cookie.
        request.session[VOTING_CODE_SESSION_KEY] = used.pk
        if not request.user.is_authenticated:
            request.session.set_expiry(
                24 * 3600
            )  # An anonymous session would otherwise expire before the end of a long meeting.
        return HttpResponseRedirect(request.path)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"code": self.code}


def get_device_secret(request: HttpRequest) -> str:
    """Return the CSRF secret, which serves to recognise the browser."""
    get_token(request)
    return request.META["CSRF_COOKIE"]


urlpatterns = [
    path("", VotingCodePage.as_view(), name="governance_vote"),
    path("recus/<str:token>/", ReceiptsPage.as_view(), name="governance_receipts"),
]
