"""The personal link by which a reviewer reads a draft guideline and answers.

It is theirs alone, and dies with the request, with the address it was sent to, and with the review.
"""

import secrets
from datetime import timedelta

from django.core import signing
from django.utils import timezone

from association.records.dated import today
from cms.backoffice import merged_records
from cms.backoffice.errors import Refusal
from cms.keys import carried_by
from cms.outbox.services import write
from knowledge.guidelines.models.reviews import Stage
from knowledge.guidelines.rules.lifecycle import State
from knowledge.models import GuidelineReview

SALT = "knowledge.review"
#: From the last letter.
GOOD_FOR = timedelta(days=60)
STAGE_OF = {State.INTERNAL_REVIEW: Stage.INTERNAL, State.EXTERNAL_REVIEW: Stage.EXTERNAL}


def token_of(review):
    """What the link carries, signed: the row and its key, nothing of a person."""
    return signing.dumps([review.pk, review.link_key], salt=SALT)


def review_of(token):
    """The GuidelineReview a link opens today, or None: damaged, expired, withdrawn, closed, another's.

    Once answered it opens still, to be read again, until the review is closed.
    """
    if (carried := carried_by(token, SALT)) is None:
        return None
    key, link_key = carried
    if not link_key:
        return None
    rows = GuidelineReview.objects.filter(withdrawn_on=None, expires_on__gte=today())
    standing = ("page__standing__current", "page__standing__submitted_revision")
    review = merged_records.find_by_link(rows.select_related("person", *standing), key, link_key=link_key)
    if review is None or not under_way(review.page.standing, review):
        return None
    return review if _still_theirs(review, key) else None


def _still_theirs(review, key):
    known = {address.lower() for address in review.person.emails.trusted().values_list("address", flat=True)}
    return merged_records.address_of_link(review, key, known) and not review.person.is_gone()


def under_way(standing, review):
    """Whether the review somebody was asked for is open: of this version, at this stage, not closed."""
    return (
        review.version == standing.next_number
        and STAGE_OF.get(standing.state) == review.stage
        and standing.reviews_closed_on is None
        and standing.submitted_revision_id is not None
    )


def write_to(review, standing):
    """Write the link to a reviewer; the caller holds the lock of the standing. Returns the review.

    Another address than the last one is given another link. Raises Refusal without an address.
    """
    address = review.person.preferred_email
    if not address:
        raise Refusal(f"{review.person} n’a pas d’adresse e-mail\u00a0: notez-en une sur sa fiche.")
    if not review.link_key or review.address != address.lower():
        review.link_key = secrets.token_urlsafe(16)
    review.address, review.by_mail = address.lower(), True
    review.letters, review.sent_at = review.letters + 1, timezone.now()
    review.expires_on = today() + GOOD_FOR
    review.save()
    write(
        kind="knowledge.review_request",
        to=address,
        template="knowledge/review_request",
        context={
            "person": review.person,
            "review": review,
            "page": standing.page,
            "token": token_of(review),
            "again": review.letters > 1,
        },
        recipient=review.person,
        key=f"knowledge.review_request:{review.pk}:{review.letters}",
    )
    return review


def write_to_all(standing):
    """A review begins: write to those asked by e-mail who did not answer. Who has no address any more is
    left to the coordinator, whose sheet shows it."""
    rows = standing.page.reviews.filter(by_mail=True, answered_on=None, withdrawn_on=None)
    for review in rows.select_for_update(of=("self",)).select_related("person"):
        if under_way(standing, review) and review.person.preferred_email:
            write_to(review, standing)
