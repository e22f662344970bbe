"""The actions on a funding charter. Each is a confirmation page that states its consequences."""

from django.forms import BaseForm
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin import messages

from cms.backoffice.transitions import TransitionView
from cms.core.errors import BusinessRuleError, get_refusal
from training.catalogue.backoffice.missing_section import MissingSectionMixin
from training.charter.backoffice import forms
from training.charter.backoffice.content_approval import ContentApprovalView
from training.charter.backoffice.missing_items import describe_missing_item
from training.charter.backoffice.points_to_check import get_points_to_check
from training.charter.backoffice.received_actions import RecordReceivedView, ReviewReceivedView
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterAction, CharterState
from training.charter.services import approval, funding, interests, versions
from training.charter.services.content import (
    build_content_to_sign,
    get_applicable_text,
    get_previous_signed_version,
    get_unmet_requirements,
)
from training.charter.services.transitions import check_action_allowed, check_unsigned
from training.charter.services.turns import get_next_approvers
from training.charter.version_changes import describe_version_changes
from training.registration.backoffice.notification_recipients import add_notify_field
from training.registration.services import changes


class CharterActionView(TransitionView):
    """The base view for an action on a course's charter, shown on the page of its versions in `states`."""

    states = ()
    service_argument = "charter"

    @classmethod
    def is_possible(cls, charter):
        return charter.state in cls.states


class CharterTransitionView(TransitionView):
    """The base view for a change of state, available when the lifecycle rules allow its transition."""

    transition = None
    service_argument = "charter"

    @classmethod
    def get_refusal(cls, charter: FundingCharter) -> str:
        return get_refusal(check_action_allowed, charter, cls.transition)


class DeclareBudgetView(TransitionView):
    slug = "budget"
    label = "Budget et engagements"
    icon = "edit"
    button_label = "Enregistrer"
    form_class = forms.BudgetForm
    service = staticmethod(funding.declare_budget)
    service_argument = "charter"
    guard = staticmethod(check_unsigned)
    success_message = "le budget et les engagements sont enregistrés."
    consequences = [
        "Votre nom et la date du jour sont enregistrés pour chaque engagement coché.",
        "Toute correction du budget est relue, signée, puis publiée avec son motif.",
    ]
    edits_record = True

    def get_form_kwargs(self):
        text = get_applicable_text(self.object)
        sentences = [commitment.sentence for commitment in text.commitments.all()] if text else []
        return super().get_form_kwargs() | {"sentences": sentences, "declared": self.object.budget}

    def get_initial(self):
        charter = self.object
        return {
            "budget": charter.budget,
            "nothing_received": charter.nothing_received,
            "commitments": list(charter.commitments),
        }


class AddLineView(CharterActionView):
    """The action that adds a funding line. On a signed charter, it opens an amendment and redirects there."""

    slug = "financement"
    label = "Ajouter un financement"
    icon = "plus"
    states = CharterState.unpublished_states() | {CharterState.PUBLISHED}
    form_class = forms.FundingLineForm
    success_message = "le financement est ajouté."

    def get_consequences(self):
        if not self.object.is_signed:
            return ["Le financement sera public une fois le dossier signé et la formation mise en ligne."]
        return [
            "Ce dossier est déjà signé : un avenant sera créé, à faire relire et signer.",
            "Jusque-là, le site affiche le programme et les financements tels qu’ils ont été signés.",
            "Les personnes inscrites sont prévenues quand l’avenant est en ligne.",
        ]

    def perform(self, data):
        return funding.add_line(course=self.object.course, user=self.request.user, **data).charter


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

    def perform(self, data):
        requests = interests.request_missing_declarations(charter=self.object, user=self.request.user)
        names = ", ".join(str(person) for person in requests.without_email)
        warning = f"Sans adresse e-mail, à prévenir autrement : {names}."
        if not requests.sent:
            if requests.without_email:
                raise BusinessRuleError(warning)
            raise BusinessRuleError("Toutes les déclarations sont à jour : aucune demande à envoyer.")
        if requests.without_email:
            messages.warning(self.request, warning)
        return self.object


def describe_obstacles(charter: FundingCharter) -> list[str]:
    """Return a French sentence for each thing that would stop the signature, as shown at every step."""
    obstacles = [
        f"À corriger avant la signature : {describe_missing_item(item)}."
        for item in get_unmet_requirements(charter)
    ]
    if not approval.get_possible_signatories(charter):
        obstacles.append(
            "Aucun signataire n’est disponible. Dans « Instances », indiquez la personne qui exerce la "
            "présidence ou une autre fonction du conseil, avec son adresse e-mail."
        )
    return obstacles


class SubmitCharterView(CharterTransitionView):
    slug = "declarer"
    label = "Envoyer en relecture"
    icon = "check"
    transition = CharterAction.SUBMIT
    is_primary = True
    service = staticmethod(approval.submit)
    success_message = "le dossier attend sa relecture."

    def get_consequences(self):
        if obstacles := describe_obstacles(self.object):
            return obstacles
        reviewers = [str(user) for user in get_next_approvers(self.object) if user != self.request.user]
        if reviewers:
            next_step = f"La relecture sera demandée par e-mail à : {', '.join(reviewers)}."
        else:
            next_step = "Aucun autre compte n’a le droit de relire ce dossier : prévenez un administrateur."
        return [
            next_step,
            "Une troisième personne signera ensuite le dossier, ce qui mettra la formation en ligne.",
            "Toute modification du dossier le ramène en préparation.",
        ]


class CharterApprovalView(ContentApprovalView, CharterTransitionView):
    """The base view that shows a charter's content, its changes and the points to check before approval."""

    template_name = "training/charter/backoffice/reading.html"

    @cached_property
    def content(self):
        return build_content_to_sign(self.object)

    def get_context_data(self, **kwargs):
        before = get_previous_signed_version(self.object)
        return super().get_context_data(**kwargs) | {
            "content": self.content,
            "before": before,
            "changes": describe_version_changes(before.content, self.content) if before else [],
            "to_check": [*describe_obstacles(self.object), *get_points_to_check(self.object)],
        }


class ReviewCharterView(CharterApprovalView):
    slug = "relire"
    label = "Relire"
    icon = "glasses"
    transition = CharterAction.REVIEW
    permission_required = "review"
    form_class = forms.ReviewCharterForm
    success_message = "la relecture est enregistrée."

    @classmethod
    def is_next_step(cls, charter: FundingCharter) -> bool:
        return charter.state == CharterState.SUBMITTED

    @classmethod
    def is_available(cls, user, charter):
        return super().is_available(user, charter) and charter.opened_by_id != user.pk

    def get_consequences(self):
        if reason := approval.get_review_objection(self.object, self.request.user):
            return [reason]
        return [
            "Le contenu affiché ici est celui qui sera signé.",
            "Le dossier sera signé par une troisième personne, qui ne l’a ni préparé ni relu.",
        ]

    def perform(self, data):
        arguments = {"charter": self.object, "note": data["note"], "user": self.request.user}
        if data["agrees"] == "no":
            return approval.send_back(**arguments)
        return approval.review(expected_checksum=data["seen"], **arguments)


class SignCharterView(MissingSectionMixin, CharterApprovalView):
    slug = "signer"
    label = "Signer"
    icon = "check"
    transition = CharterAction.SIGN
    permission_required = "sign"
    is_primary = True
    form_class = forms.SignCharterForm
    success_message = "le dossier est signé et la formation est en ligne."

    @classmethod
    def is_available(cls, user, charter):
        return super().is_available(user, charter) and user.pk not in (
            charter.opened_by_id,
            charter.reviewed_by_id,
        )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"signatories": approval.get_possible_signatories(self.object)}

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        return add_notify_field(super().get_form(form_class), self.object.course)

    def get_consequences(self):
        if reason := approval.get_signing_objection(self.object, self.request.user):
            return [reason]
        return [
            "Une fois signés, le dossier et son PDF ne pourront plus être modifiés.",
            "La personne au nom de qui vous signez recevra le dossier signé, avec votre nom.",
            "La formation sera mise en ligne, et ses financements inscrits au registre public.",
        ]

    def perform(self, data):
        arguments = {"signatory": int(data["signatory"]), "expected_checksum": data["seen"]}
        charter = approval.sign_and_publish(
            charter=self.object, notify=data.get("notify", False), user=self.request.user, **arguments
        )
        if charter.state == CharterState.SIGNED:
            self.success_message = "le dossier est signé, mais ne peut pas encore être mis en ligne."
        return charter


class PublishCharterView(MissingSectionMixin, TransitionView):
    """The action that publishes a charter which could not be published when it was signed."""

    slug = "publier"
    label = "Mettre en ligne"
    icon = "view"
    is_primary = True
    service = staticmethod(approval.publish)
    service_argument = "charter"
    guard = staticmethod(approval.check_can_publish)
    success_message = "la formation est en ligne."

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        return add_notify_field(super().get_form(form_class), self.object.course)

    def get_consequences(self):
        sentences = [
            "La formation sera publiée dans le catalogue, avec ses financements et les liens d’intérêts de "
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
    success_message = "la formation n’est plus en ligne."
    consequences = [
        "La formation sera retirée du catalogue. Ses financements resteront au registre public, avec les "
        "montants reçus.",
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
    consequences = ["Le site reste inchangé. Une nouvelle version devra être relue et signée."]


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
    SubmitCharterView,
    ReviewCharterView,
    SignCharterView,
    PublishCharterView,
    DeclareBudgetView,
    AddLineView,
    RequestInterestsView,
    AmendCharterView,
    RenewCharterView,
    ReviewReceivedView,
    RecordReceivedView,
    CloseCharterView,
    DiscardSignedVersionView,
    AbandonCharterVersionView,
)
