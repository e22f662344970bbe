"""Services that validate, publish, revise and withdraw a guideline."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.utils import timezone
from wagtail.actions.publish_page_revision import PublishPageRevisionAction

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from knowledge.guidelines.models.versions import GuidelineStanding, GuidelineVersion
from knowledge.guidelines.rules import (
    GuidelineAction,
    State,
    get_latest_review_date,
    is_transition_allowed,
    is_valid_review_date,
)
from knowledge.guidelines.services.reviews import end_workflow
from knowledge.guidelines.services.states import (
    apply_guideline_action,
    check_unchanged_since_submission,
    lock_guideline,
    reset_validation,
)
from knowledge.guidelines.services.validation_checks import get_validation_errors
from knowledge.models import GuidelineRevision

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def validate(
    *,
    standing: GuidelineStanding,
    body: str,
    on: date | None = None,
    review_due: date | None = None,
    user: User | None = None,
) -> GuidelineStanding:
    """Record the validation of the reviewed text.

    Args:
        body: The name of the validating body.
        on: The validation date, between the closing of the reviews and today. Defaults to today.
        review_due: The next review date, at most 24 months after `on`, which is also the default.

    Raises:
        BusinessRuleError: The state does not allow it, the reviews are still open, a date is out of range,
            `body` is blank, the text changed after it was submitted, or it does not meet the requirements
            (which include a valid declaration of interests from every author).
    """
    standing, on = lock_guideline(standing), on or today()
    if not is_transition_allowed(
        State(standing.state), GuidelineAction.VALIDATE, published=standing.published
    ):
        apply_guideline_action(standing, GuidelineAction.VALIDATE)
    if not standing.reviews_closed_on:
        raise BusinessRuleError("Les relectures ne sont pas closes : clôturez-les avant de valider.")
    if on > today() or on < standing.reviews_closed_on:
        raise BusinessRuleError("La validation vient après la clôture des relectures, et pas dans le futur.")
    review_due = review_due or get_latest_review_date(on)
    if not is_valid_review_date(on, review_due):
        raise BusinessRuleError(
            f"La révision est due après la validation, le {get_latest_review_date(on):%d/%m/%Y} au plus tard."
        )
    if not body.strip():
        raise BusinessRuleError("Dites quelle instance valide ce texte.")
    check_unchanged_since_submission(standing)
    revision = standing.page.get_latest_revision()
    # Declarations are checked as of today even for a backdated validation. Otherwise one that has expired
    # since would only be noticed at publication.
    if errors := get_validation_errors(revision.content, max(on, today())):
        raise BusinessRuleError("Ce référentiel ne peut pas être validé. " + " ".join(errors))
    standing.validated_on, standing.review_due = on, review_due
    standing.validating_body, standing.validated_revision = body.strip(), revision
    changes: dict[str, list[str | date | None]] = {
        "validated_on": [None, on],
        "validating_body": ["", body],
        "review_due": [None, review_due],
    }
    return apply_guideline_action(standing, GuidelineAction.VALIDATE, user=user, changes=changes)


@transaction.atomic
def publish(*, standing: GuidelineStanding, user: User | None = None) -> GuidelineVersion:
    """Publish the validated text and store it as a new version.

    Raises:
        BusinessRuleError: The text is not validated, has changed since, or no longer meets the requirements
            (an author's declaration of interests has expired).
    """
    standing = lock_guideline(standing)
    if not is_transition_allowed(
        State(standing.state), GuidelineAction.PUBLISH, published=standing.published
    ):
        apply_guideline_action(standing, GuidelineAction.PUBLISH)
    revision = standing.validated_revision
    if revision is None or revision.pk != standing.page.latest_revision_id:
        raise BusinessRuleError(
            "Le texte a changé depuis sa validation : rendez-le aux auteurs, puis validez-le."
        )
    if errors := get_validation_errors(revision.content):
        raise BusinessRuleError("Ce référentiel ne peut pas être publié. " + " ".join(errors))
    # validate() sets both dates together with the revision.
    validated_on, review_due = cast(date, standing.validated_on), cast(date, standing.review_due)
    revision.content["review_due"] = review_due.isoformat()
    revision.save(update_fields=["content"])
    version = GuidelineVersion.objects.create(
        page=standing.page,
        number=standing.next_number,
        validated_on=validated_on,
        validating_body=standing.validating_body,
        review_due=review_due,
        published_at=timezone.now(),
        content=revision.content,
    )
    standing.current, standing.public_revision = version, revision
    standing.withdrawn_on, standing.withdrawn_because = None, ""
    reset_validation(standing)
    apply_guideline_action(standing, GuidelineAction.PUBLISH, user=user, data={"version": version.pk})
    PublishPageRevisionAction(revision, user=user).execute(skip_permission_checks=True)
    return version


@transaction.atomic
def revise(
    *,
    standing: GuidelineStanding,
    trigger: str,
    reason: str,
    transmitted_to: str = "",
    transmitted_on: date | None = None,
    on: date | None = None,
    user: User | None = None,
) -> GuidelineRevision:
    """Open a revision of a published or withdrawn guideline. The published version stays online.

    Raises:
        BusinessRuleError: The reason is blank, only one of `transmitted_to` and `transmitted_on` is given, or
            the state does not allow it.
    """
    if not reason.strip():
        raise BusinessRuleError("Dites pourquoi la révision est ouverte.")
    if bool(transmitted_to.strip()) != bool(transmitted_on):
        raise BusinessRuleError("Une transmission se note avec son destinataire et son jour.")
    standing = lock_guideline(standing)
    apply_guideline_action(
        standing, GuidelineAction.REVISE, on=on, user=user, changes={"reason": ["", reason.strip()]}
    )
    return GuidelineRevision.objects.create(
        page=standing.page,
        trigger=trigger,
        reason=reason.strip(),
        opened_on=on or today(),
        opened_by=user,
        transmitted_to=transmitted_to.strip(),
        transmitted_on=transmitted_on,
    )


@transaction.atomic
def withdraw(
    *, standing: GuidelineStanding, reason: str, on: date | None = None, user: User | None = None
) -> GuidelineStanding:
    """Withdraw a published guideline. Its page stays online and says that it must no longer be used.

    Raises:
        BusinessRuleError: The reason is blank, or the state does not allow it.
    """
    if not reason.strip():
        raise BusinessRuleError("Dites pourquoi ce référentiel est retiré : le public le lira.")
    standing = lock_guideline(standing)
    standing.withdrawn_on = standing.withdrawn_on or on or today()
    standing.withdrawn_because = reason.strip()[:300]
    reset_validation(standing)
    apply_guideline_action(
        standing, GuidelineAction.WITHDRAW, on=on, user=user, changes={"reason": ["", reason.strip()]}
    )
    end_workflow(standing, user)
    return standing
