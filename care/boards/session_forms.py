"""What is done by hand to the sessions of a board: the same forms in Mon espace and in the back office."""

from django import forms
from django.db.models import BooleanField, ExpressionWrapper, Q
from django.utils import timezone

from care.boards.services import sessions
from care.entries.forms import day_field
from care.models import BoardSession, TumorBoard

AT_ONCE = "Le site et les agendas abonnés le montrent aussitôt. Les participants ne reçoivent pas de message."


class SessionField(forms.ModelChoiceField):
    def label_from_instance(self, session):
        return f"{session} ({session.remark.lower()})" if session.remark else str(session)


class SessionForm(forms.Form):
    """slug, label: of the act. outcome: what will happen. suits(session): whether it is offered for it.

    perform(user) calls the service, and returns what was done, in a sentence. It raises Refusal.
    """

    outcome = (AT_ONCE,)
    session = SessionField(
        BoardSession.objects.none(),
        label="Séance",
        error_messages={"invalid_choice": "Cette séance a changé depuis\u00a0: choisissez-la dans la liste."},
    )

    def __init__(self, *args, board, **kwargs):
        super().__init__(*args, **kwargs)
        self.board = board
        if "session" in self.fields:
            to_come = board.sessions.filter(starts_at__gt=timezone.now())
            self.fields["session"].queryset = to_come.filter(
                pk__in=[one.pk for one in to_come if self.suits(one)]
            )


class MoveForm(SessionForm):
    slug, label = "deplacer", "Déplacer une séance"
    day = day_field("Nouveau jour")
    hour = forms.TimeField(label="Heure", widget=forms.TimeInput({"type": "time"}, "%H:%M"))

    @staticmethod
    def suits(session):
        return session.state != BoardSession.State.CANCELLED and not session.paused

    def perform(self, user):
        sessions.move_session(user=user, **self.cleaned_data)
        return "la séance est déplacée."


class AddForm(MoveForm):
    slug, label = "ajouter", "Ajouter une séance"
    session = None
    day = day_field("Jour")
    field_order = ("day", "hour")

    def perform(self, user):
        sessions.add_session(board=self.board, user=user, **self.cleaned_data)
        return "la séance est ajoutée."


class CancelForm(SessionForm):
    slug, label = "annuler", "Annuler ou passer le relais"
    outcome = (
        AT_ONCE,
        "Le secrétariat de la RCP qui prend le relais, s’il y en a une, est prévenu par e-mail.",
    )
    until = day_field("Et les suivantes jusqu’au", required=False, help_text="Ce jour compris.")
    taken_by = forms.ModelChoiceField(
        TumorBoard.objects.none(),
        label="RCP qui prend le relais",
        to_field_name="id",
        required=False,
        empty_label="Aucune",
        help_text="Convenez-en d’abord avec elle\u00a0: le site lui enverra vos dossiers.",
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        alike = TumorBoard.objects.public().filter(sites__in=self.board.sites.all()).exclude(pk=self.board.pk)
        far = ExpressionWrapper(
            ~Q(organisation__department=self.board.organisation.department_id), BooleanField()
        )
        nearest = alike.annotate(far=far).order_by("far", "organisation__city", "organisation__search_text")
        self.fields["taken_by"].queryset = nearest.distinct().select_related("organisation")
        self.fields["taken_by"].label_from_instance = lambda other: (
            f"{other.organisation.town}\u00a0: {other}"
        )

    @staticmethod
    def suits(session):
        return session.state != BoardSession.State.HOLIDAY and session.taken_by_id is None

    def perform(self, user):
        count = sessions.cancel_sessions(user=user, **self.cleaned_data)
        return "la séance est annulée." if count == 1 else f"{count} séances sont annulées."


class RestoreForm(SessionForm):
    slug, label = "retablir", "Rétablir une séance"
    until = day_field("Et les suivantes jusqu’au", required=False, help_text="Ce jour compris.")
    outcome = ("Elle reprend le jour et l’heure du rythme\u00a0; une séance ajoutée disparaît.", AT_ONCE)

    @staticmethod
    def suits(session):
        return session.by_hand and (session.planned_on or session.day) >= timezone.localdate()

    def perform(self, user):
        count = sessions.restore_sessions(user=user, **self.cleaned_data)
        return "la séance est rétablie." if count == 1 else f"{count} séances sont rétablies."


SESSION_FORMS = {form.slug: form for form in (MoveForm, CancelForm, RestoreForm, AddForm)}
