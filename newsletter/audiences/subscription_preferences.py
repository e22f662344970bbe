"""The subscription preferences page (« Mes newsletters »), shared by Mon espace and e-mailed links."""

from collections.abc import Iterable, Mapping

from django.contrib import messages
from django.http import HttpResponse

from cms.core.errors import BusinessRuleError
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.addresses import get_subscriber_email
from newsletter.audiences.services.preferences import get_subscriber_preferences, record_preference
from newsletter.audiences.services.subscribing import request_subscription
from newsletter.audiences.services.suppression_list import get_suppression_reason, unsuppress
from newsletter.issues.models import Newsletter


class SubscriptionPreferencesMixin:
    """A TemplateView mixin that shows and saves the newsletter preferences of a person or a contact.

    The view provides `subscriber` (the Person or Contact), `source` (a SubscriptionPreference.Source) and
    get_success_response(), which returns the response after saving.
    """

    source = SubscriptionPreference.Source.LINK

    #: The newsletter whose link led to this page, if any.
    linked_newsletter = None

    def choices(self, preferences: Mapping[int | None, bool | None]) -> list[tuple[Newsletter, bool]]:
        """Return (newsletter, is received) for the public newsletters and those sent or already answered.

        Args:
            preferences: The result of get_subscriber_preferences().
        """
        newsletters = Newsletter.objects.filter(in_use=True)
        shown = [
            newsletter
            for newsletter in newsletters
            if newsletter.has_public_form
            or newsletter.pk in preferences
            or newsletter == self.linked_newsletter
        ]
        return [(newsletter, self._receives(newsletter, preferences)) for newsletter in shown]

    def _receives(self, newsletter: Newsletter, preferences: Mapping[int | None, bool | None]) -> bool:
        """Return whether the newsletter is received when the recipient is in its audience.

        The preference for this newsletter applies first, then the one for all newsletters (except for a
        crisis newsletter). Otherwise a MISSION newsletter is received by default, except by website
        subscribers, who get what they asked for, and a crisis newsletter if they subscribe to any other.
        """
        preference = preferences.get(newsletter.pk)
        if preference is None and not newsletter.is_for_crises:
            preference = preferences.get(None)
        if preference is not None:
            return preference
        if newsletter.is_for_crises and self._is_reader():
            return True in preferences.values()
        return newsletter.legal_basis == Newsletter.LegalBasis.MISSION and not self._is_reader()

    def _is_reader(self) -> bool:
        return isinstance(self.subscriber, Contact) and self.subscriber.kind == Contact.Kind.READER

    @property
    def address(self) -> str:
        """The e-mail address that receives the newsletters, or an empty string."""
        return get_subscriber_email(self.subscriber)

    def get_context_data(self, **kwargs):
        suppression_reason = get_suppression_reason(self.address)
        choices = self.choices(get_subscriber_preferences(self.subscriber))
        # A suppressed address receives nothing. No box is ticked, so that an old choice is not resubmitted
        # as a new one.
        if suppression_reason and suppression_reason not in Suppression.UNDELIVERABLE_REASONS:
            choices = [(newsletter, False) for newsletter, _ in choices]
        return super().get_context_data(**kwargs) | {
            "choices": choices,
            "suppression_reason": suppression_reason,
        }

    def post(self, request, *args, **kwargs):
        user = request.user if request.user.is_authenticated else None
        if "none" in request.POST:
            record_preference(
                subscriber=self.subscriber,
                newsletter=None,
                is_subscribed=False,
                source=self.source,
                user=user,
            )
            messages.success(request, "Votre choix est enregistré : vous ne recevrez plus aucune newsletter.")
            return self.get_success_response()
        selected_ids = set(request.POST.getlist("newsletters"))
        preferences = get_subscriber_preferences(self.subscriber)
        suppression_reason = get_suppression_reason(self.address) if selected_ids else None
        if suppression_reason in Suppression.UNDELIVERABLE_REASONS:
            unsuppress(address=self.address)
        elif suppression_reason:
            return self._send_confirmation_requests(
                [
                    newsletter
                    for newsletter, _ in self.choices(preferences)
                    if str(newsletter.pk) in selected_ids
                ]
            )
        for newsletter, receives in self.choices(preferences):
            is_subscribed = str(newsletter.pk) in selected_ids
            # Leaving a public-interest (MISSION) newsletter ticked is not a subscription: it is still sent
            # only when the person is in its audience.
            needs_consent = newsletter.legal_basis == Newsletter.LegalBasis.CONSENT
            was_subscribed = bool(preferences.get(newsletter.pk))
            is_subscription = is_subscribed and (needs_consent or was_subscribed)
            if is_subscribed != receives or is_subscription:
                record_preference(
                    subscriber=self.subscriber,
                    newsletter=newsletter,
                    is_subscribed=is_subscribed,
                    source=self.source,
                    user=user,
                )
        messages.success(request, "Vos choix sont enregistrés.")
        return self.get_success_response()

    def _send_confirmation_requests(self, newsletters: Iterable[Newsletter]) -> HttpResponse:
        """E-mail a confirmation link for each newsletter to an address that opted out or complained.

        Only the owner of the mailbox can lift the suppression, and the visitor may be somebody else.
        """
        try:
            for newsletter in newsletters:
                request_subscription(newsletter=newsletter, address=self.address)
        except BusinessRuleError as error:
            messages.error(self.request, str(error))
            return self.get_success_response()
        messages.success(
            self.request,
            "Vous allez recevoir un e-mail pour chaque newsletter cochée : cliquez sur son lien pour "
            "confirmer.",
        )
        return self.get_success_response()
