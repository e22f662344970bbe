"""The password that opens a page or a collection to those who were told it: Wagtail lets anybody try them."""

from functools import wraps

from wagtail.documents.views import serve as documents
from wagtail.views import authenticate_with_password

from cms.keys import short_prints
from cms.pages.rate_limits import MINUTE, is_over_limit, too_many_requests

#: In ten minutes from one address, which a whole hospital may share.
TRIES = 30


def tried_a_little(view):
    @wraps(view)
    def answer(request, *args, **kwargs):
        tries = request.method == "POST"
        if tries and is_over_limit(request, "shared_password", limit=TRIES, seconds=10 * MINUTE):
            return too_many_requests(request)
        return view(request, *args, **kwargs)

    return answer


def forget_passed_when_changed(restriction):
    """Have sessions remember which password they gave: Wagtail only notes that they gave one.

    restriction: its class, for pages or for collections.
    """
    key = restriction.passed_view_restrictions_session_key
    restriction.passed_view_restrictions_session_key = property(
        lambda one: f"{key}:{short_prints('shared_password', one.password)[0]}"
    )


open_page = tried_a_little(authenticate_with_password)
open_collection = tried_a_little(documents.authenticate_with_password)
