"""The actions on a funding charter. Each is a confirmation page that states its consequences."""

from django.forms import BaseForm
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages

from cms.backoffice.transitions import TransitionView
from cms.core.errors import BusinessRuleError
from training.catalogue.backoffice.missing_section import MissingSectionMixin
from training.charter.backoffice import forms
from training.charter.backoffice.funding_form import FundingFileView
from training.charter.backoffice.received_actions import RecordReceivedView, ReviewReceivedView
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState
from training.charter.services import approval, interests, versions
from training.registration.backoffice.notification_recipients import add_notify_field
from training.registration.services import changes


class CharterActionView(TransitionView):
    """The base view for an action on a course's charter, shown on the page of its versions in `states`."""

    states = ()
    service_argument = "charter"

    @classmethod
    def is_possible(cls, charter):
        return charter.state in cls.states


class RequestInterestsView(TransitionView):
    slug = "demander"
    label = "Demander les liens d’intérêts"
    icon = "mail"
    guard = staticmethod(interests.check_accepts_declarations)
    success_message = "les déclarations sont demandées."
    consequences = [
        "Chaque personne dont la déclaration manque ou date de plus d’un an reçoit un lien personnel par "
        "e-mail.",
        "Ce lien lui permet de déclarer ses liens avec des entreprises de santé, ou leur absence, sans "
        "créer de compte.",
    ]

    def get_detail_url(self, charter: FundingCharter) -> str:
        return reverse("course:inspect", args=[charter.course_id])

    def perform(self, data):
        requests = interests.request_missing_declarations(charter=self.object, user=self.request.user)
        names = ", ".join(str(person) for person in requests.without_email)
        warning = f"Sans adresse e-mail, à prévenir autrement : {names}."
        if not requests.sent:
            if requests.without_email:
                raise BusinessRuleError(warning)
            raise BusinessRuleError("Chacun a une déclaration à jour, ou a déjà reçu un e-mail aujourd’hui.")
        if requests.without_email:
            messages.warning(self.request, warning)
        return self.object


class PublishCharterView(MissingSectionMixin, TransitionView):
    """The action that publishes a charter which could not be published when it was signed."""

    slug = "publier"
    label = "Mettre en ligne"
    icon = "view"
    is_primary = True
    service = staticmethod(approval.publish)
    service_argument = "charter"
    guard = staticmethod(approval.check_can_publish)
    success_message = "la page est en ligne."

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        return add_notify_field(super().get_form(form_class), self.object.course)

    def get_consequences(self):
        sentences = [
            "La page sera publiée dans le catalogue, avec ses financements et les liens d’intérêts de "
            "ses intervenants.",
            "Ses financements seront inscrits au registre public, avec un lien permanent.",
        ]
        if self.object.version > 1:
            sentences.append("Cette version remplace celle en ligne.")
        return sentences


class AmendCharterView(CharterActionView):
    """The action that opens the next version, which also lets a closed charter's course go back online."""

    slug = "avenant"
    label = "Créer une nouvelle version"
    icon = "copy"
    states = (CharterState.PUBLISHED, CharterState.CLOSED)
    success_message = "la nouvelle version est créée."
    consequences = [
        "La nouvelle version reprend le contenu signé : modifiez uniquement ce qui a changé.",
        "Le site reste inchangé tant qu’elle n’est pas signée et mise en ligne.",
    ]

    def perform(self, data):
        return versions.open_version(course=self.object.course, user=self.request.user)


class RenewCharterView(CharterActionView):
    slug = "renouveler"
    label = "Préparer une autre année"
    icon = "date"
    states = (CharterState.PUBLISHED, CharterState.CLOSED)
    form_class = forms.RenewCharterForm
    success_message = "le dossier de l’année est créé."
    consequences = ["Le budget, les engagements et les financements sont à déclarer de nouveau."]

    def get_initial(self):
        return {"year": self.object.year + 1}

    def perform(self, data):
        return versions.open_version(
            course=self.object.course,
            year=data["year"],
            reason=f"Année {data['year']}.",
            user=self.request.user,
        )


class CloseCharterView(CharterActionView):
    slug = "clore"
    label = "Retirer du site"
    icon = "cross"
    states = (CharterState.PUBLISHED,)
    is_destructive = True
    form_class = forms.CloseCharterForm
    success_message = "la page est retirée du catalogue."
    consequences = [
        "La page sera retirée du catalogue. Ses financements resteront au registre public, avec les "
        "montants reçus.",
        "Si une date a déjà eu lieu, la page reste parmi les événements passés, sans inscription. Pour la "
        "retirer aussi, ouvrez « Supports et replay ».",
        "Pour la remettre en ligne, il faudra une nouvelle version de son dossier de financement.",
    ]

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        form: BaseForm = super().get_form(form_class)
        if self.object.state == CharterState.PUBLISHED:
            add_notify_field(form, self.object.course, "Les inscriptions sont maintenues.")
        return form

    def perform(self, data: dict) -> FundingCharter:
        charter = approval.close(charter=self.object, note=data.get("note", ""), user=self.request.user)
        if data.get("notify"):
            for session in charter.course.sessions.not_cancelled().filter(starts_at__gt=timezone.now()):
                changes.notify_session_changes_later.enqueue(session.pk)
        return charter


class DiscardSignedVersionView(CloseCharterView):
    slug = "renoncer"
    label = "Renoncer à cette version"
    states = (CharterState.SIGNED,)
    success_message = "cette version ne sera pas mise en ligne."
    consequences = ["Le site reste inchangé. Une nouvelle version devra être signée."]


class AbandonCharterVersionView(TransitionView):
    slug = "abandonner"
    label = "Abandonner cette version"
    icon = "bin"
    is_destructive = True
    guard = staticmethod(versions.check_can_abandon)
    success_message = "la version en préparation est abandonnée."
    consequences = ["Les versions signées sont conservées. Les modifications en cours seront perdues."]

    def perform(self, data):
        return versions.abandon(charter=self.object, user=self.request.user)


CHARTER_ACTION_VIEWS = (
    FundingFileView,
    PublishCharterView,
    RequestInterestsView,
    AmendCharterView,
    RenewCharterView,
    ReviewReceivedView,
    RecordReceivedView,
    CloseCharterView,
    DiscardSignedVersionView,
    AbandonCharterVersionView,
)
