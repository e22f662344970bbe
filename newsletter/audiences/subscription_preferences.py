"""The subscription preferences page (« Mes lettres »), shared by Mon espace and e-mailed links."""

from collections.abc import Iterable, Mapping

from django.contrib import messages
from django.http import HttpResponse

from newsletter.audiences.models import Contact, Suppression, Wish
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.audiences.services.preferences import get_subscriber_preferences, record_preference
from newsletter.audiences.services.subscribing import request_subscription
from newsletter.audiences.services.suppression_list import get_suppression_reason, unsuppress
from newsletter.letters.models import Letter

HARD_BOUNCE = Suppression.Reason.GONE


class SubscriptionPreferencesMixin:
    """A TemplateView mixin that shows and saves the newsletter preferences of a person or a contact.

    The view provides `who` (the Person or Contact), `source` (a Wish.Source) and done(), which returns the
    response after saving.
    """

    source = Wish.Source.LINK

    #: The newsletter whose link led to this page, if any.
    sent = None

    def choices(self, preferences: Mapping[int | None, bool | None]) -> list[tuple[Letter, bool]]:
        """Return (newsletter, is received) for the public newsletters and those sent or already answered.

        Args:
            preferences: The result of get_subscriber_preferences().
        """
        letters = Letter.objects.filter(in_use=True)
        shown = [
            letter
            for letter in letters
            if letter.public_form or letter.pk in preferences or letter == self.sent
        ]
        return [(letter, self._receives(letter, preferences)) for letter in shown]

    def _receives(self, letter: Letter, preferences: Mapping[int | None, bool | None]) -> bool:
        """Return whether the newsletter is received when the recipient is in its audience.

        The preference for this newsletter applies first, then the one for all newsletters (except for a
        crisis newsletter). Otherwise a MISSION newsletter is received by default, except by website
        subscribers, who are in no segment. They receive a crisis newsletter if they subscribe to any other.
        """
        for letter_id in (letter.pk,) if letter.for_crises else (letter.pk, None):
            if preferences.get(letter_id) is not None:
                return preferences[letter_id]
        if letter.for_crises and self._is_reader():
            return True in preferences.values()
        return letter.basis == Letter.Basis.MISSION and not self._is_reader()

    def _is_reader(self) -> bool:
        return isinstance(self.who, Contact) and self.who.kind == Contact.Kind.READER

    @property
    def address(self) -> str:
        """The e-mail address that receives the newsletters, or an empty string."""
        if isinstance(self.who, Contact):
            return self.who.address
        return get_emails_by_person([self.who.pk]).get(self.who.pk, "")

    def get_context_data(self, **kwargs):
        suppression_reason, choices = (
            get_suppression_reason(self.address),
            self.choices(get_subscriber_preferences(self.who)),
        )
        # A suppressed address receives nothing. No box is ticked, so that an old choice is not resubmitted
        # as a new one.
        if suppression_reason and suppression_reason != HARD_BOUNCE:
            choices = [(letter, False) for letter, _ in choices]
        return super().get_context_data(**kwargs) | {"choices": choices, "aside": suppression_reason}

    def post(self, request, *args, **kwargs):
        user = request.user if request.user.is_authenticated else None
        if "none" in request.POST:
            record_preference(who=self.who, letter=None, wants=False, source=self.source, user=user)
            messages.success(request, "Votre choix est enregistré : vous ne recevrez plus aucune newsletter.")
            return self.done()
        selected_ids, preferences = set(request.POST.getlist("letters")), get_subscriber_preferences(self.who)
        suppression_reason = get_suppression_reason(self.address) if selected_ids else None
        if suppression_reason == HARD_BOUNCE:
            unsuppress(address=self.address)
        elif suppression_reason:
            return self._send_confirmation_requests(
                [one for one, _ in self.choices(preferences) if str(one.pk) in selected_ids]
            )
        for letter, receives in self.choices(preferences):
            wants = str(letter.pk) in selected_ids
            # Leaving a public-interest (MISSION) newsletter ticked is not a subscription: it is still sent
            # only when the person is in its audience.
            is_subscription = wants and (letter.basis == Letter.Basis.CONSENT or preferences.get(letter.pk))
            if wants != receives or is_subscription:
                record_preference(who=self.who, letter=letter, wants=wants, source=self.source, user=user)
        messages.success(request, "Vos choix sont enregistrés.")
        return self.done()

    def _send_confirmation_requests(self, letters: Iterable[Letter]) -> HttpResponse:
        """E-mail a confirmation link for each newsletter to an address that opted out or complained.

        Only the owner of the mailbox can lift the suppression, and the visitor may be somebody else.
        """
        for letter in letters:
            request_subscription(letter=letter, address=self.address)
        messages.success(
            self.request,
            "Vous allez recevoir un e-mail pour chaque newsletter cochée : cliquez sur son lien pour "
            "confirmer.",
        )
        return self.done()
