"""Staff actions on a registration."""

from functools import partial

from django import forms

from cms.backoffice.transitions import TransitionView
from training.registration.backoffice.correction import CorrectRegistrationView
from training.registration.backoffice.seat_assignment import ReplaceParticipantView
from training.registration.models import Registration
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import (
    cancelling,
    certificates,
    changes,
    registering,
    seats,
    waiting_list,
)
from training.registration.services.transitions import check_transition_allowed
from training.registration.services.waiting_list import OfferMode

NOTIFIED_MESSAGE = "La personne est prévenue par e-mail."
NO_EMAIL_MESSAGE = "La personne n’a pas d’adresse e-mail : prévenez-la autrement."
IN_TIME_MESSAGE = "L’annulation est sans frais. Une place facturée fait l’objet d’un avoir."
LATE_MESSAGE = (
    "Le délai d’annulation est passé : le prix reste dû. Si vous y renoncez, une place facturée fait l’objet "
    "d’un avoir."
)
#: What happens to a freed seat, for each offer mode.
FREED_SEAT_MESSAGES = {
    OfferMode.NOBODY: "La liste d’attente est vide : la place sera libérée.",
    OfferMode.FIRST: "Sa place est proposée aussitôt à la première personne de la liste d’attente.",
    OfferMode.ALL: (
        "La session étant proche, sa place est proposée aussitôt à toute la liste d’attente. Elle sera "
        "attribuée à la première personne qui l’accepte."
    ),
}


class RegistrationTransitionView(TransitionView):
    """The base view for a state transition, which also shows how the person will be notified."""

    service_argument = "registration"
    allows_bulk = True

    def get_consequences(self):
        person = self.object.person
        return [
            *self.consequences,
            NOTIFIED_MESSAGE if person is not None and person.preferred_email else NO_EMAIL_MESSAGE,
        ]


class ApproveRegistrationView(RegistrationTransitionView):
    slug = "valider"
    label = "Valider"
    email_opening = "registration_opening"
    icon = "check"
    guard = staticmethod(registering.check_can_approve)
    is_primary = True

    def get_consequences(self):
        is_full = not seats.count_open_seats(self.object.session).has_room(self.object.ticket_type_id)
        waiting_list_message = "C’est complet : la personne passe en liste d’attente."
        # In a bulk action, the previous requests may take the last seats.
        seat_message = "L’inscription sera confirmée s’il reste une place, sinon mise en liste d’attente."
        return [waiting_list_message if is_full else seat_message, *super().get_consequences()]

    def perform(self, data):
        registration = registering.approve(registration=self.object, user=self.request.user)
        is_confirmed = registration.state == State.CONFIRMED
        self.success_message = (
            "l’inscription est confirmée." if is_confirmed else "la personne est en liste d’attente."
        )
        return registration


class MarkNotifiedView(TransitionView):
    slug = "prevenue"
    label = "Marquer la personne comme prévenue"
    icon = "check"
    service = staticmethod(changes.mark_as_notified)
    service_argument = "registration"
    allows_bulk = True
    guard = staticmethod(changes.check_needs_notification)
    success_message = "la personne est prévenue."

    def get_consequences(self):
        state_message = f"Statut de l’inscription : {self.object.get_state_display().lower()}."
        return [
            state_message,
            *self.object.session.timetable.lines,
            "La personne sera retirée de la liste des personnes à prévenir.",
        ]


class GiveSeatForm(forms.Form):
    one_more = forms.BooleanField(label="Ajouter une place si c’est complet", required=False, initial=True)


class GiveSeatView(RegistrationTransitionView):
    slug = "placer"
    label = "Attribuer une place"
    email_opening = "registration_opening"
    icon = "plus"
    form_class = GiveSeatForm
    guard = staticmethod(registering.check_can_place)
    service = staticmethod(registering.place)
    success_message = "la place est attribuée."
    consequences = ["La personne passe avant les autres de la liste d’attente."]


class RefuseRegistrationView(RegistrationTransitionView):
    slug = "refuser"
    label = "Refuser"
    icon = "cross"
    guard = staticmethod(partial(check_transition_allowed, transition=RegistrationTransition.REFUSE))
    service = staticmethod(registering.refuse)
    is_destructive = True
    success_message = "la demande est refusée."
    consequences = ["La demande ne sera pas retenue. La personne pourra écrire au contact de la formation."]


class LateCancellationForm(forms.Form):
    keeps_fee = forms.BooleanField(
        label="Le prix reste dû",
        required=False,
        initial=True,
        help_text="Cette case ne concerne que les annulations hors délai. Décochez pour annuler sans frais.",
    )


class CancelRegistrationView(RegistrationTransitionView):
    slug = "annuler"
    label = "Annuler l’inscription"
    icon = "bin"
    guard = staticmethod(partial(check_transition_allowed, transition=RegistrationTransition.CANCEL))
    is_destructive = True
    success_message = "l’inscription est annulée."

    def get_form_class(self):
        return LateCancellationForm if cancelling.is_late_for_refund(self.object) else forms.Form

    def get_consequences(self):
        consequences = []
        if self.object.holds_seat:
            offer_mode = waiting_list.get_offer_mode(self.object.session)
            consequences.append(FREED_SEAT_MESSAGES[offer_mode])
        if self.object.has_flat_price:
            is_late = cancelling.is_late_for_refund(self.object)
            consequences.append(LATE_MESSAGE if is_late else IN_TIME_MESSAGE)
        return consequences + super().get_consequences()

    def perform(self, data):
        return cancelling.cancel(
            registration=self.object,
            reason=Registration.CancellationReason.STAFF,
            by_staff=True,
            keeps_fee=data.get("keeps_fee", False),
            user=self.request.user,
        )


class ReissueCertificateView(TransitionView):
    """The action that reissues a certificate after a name on it was corrected."""

    slug = "refaire-le-certificat"
    label = "Délivrer de nouveau le certificat"
    service = staticmethod(certificates.reissue_certificate)
    service_argument = "registration"
    guard = staticmethod(certificates.get_certificate_to_reissue)
    success_message = "le certificat est délivré de nouveau."
    consequences = [
        "Le nouveau certificat portera le nom, le titre et l’établissement actuellement enregistrés.",
        "L’ancien certificat sera signalé comme non valable lors de la vérification de son code.",
        NOTIFIED_MESSAGE,
    ]


REGISTRATION_ACTION_VIEWS = (
    ApproveRegistrationView,
    CorrectRegistrationView,
    GiveSeatView,
    MarkNotifiedView,
    RefuseRegistrationView,
    ReplaceParticipantView,
    CancelRegistrationView,
)
