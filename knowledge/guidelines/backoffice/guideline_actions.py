"""Back-office action views for guidelines: submit, review, validate, publish, revise and withdraw."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from django.contrib import messages
from django.forms import CheckboxSelectMultiple, Form, MultipleChoiceField
from django.utils.functional import cached_property

from association.people.services.declaration_requests import DECLARATION_LINK_MAX_AGE as DECLARED_WITHIN
from association.people.services.declaration_requests import request_declaration
from cms.backoffice.display import status_tag
from cms.backoffice.mail.tones import get_message_tone
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection, TableSection
from cms.core.errors import apply_to_each
from cms.core.french import format_count, format_list, french_date
from knowledge.changes.summaries import summarize
from knowledge.following.recipients import describe_mailing
from knowledge.guidelines.backoffice import guideline_forms as forms
from knowledge.guidelines.request_kinds import REVIEW_LINK_LIFETIME
from knowledge.guidelines.rules import GuidelineAction, State
from knowledge.guidelines.services import (
    corrections,
    dispatch,
    publication,
    reviews,
    states,
    validation_checks,
)
from knowledge.guidelines.services.recipients import dispatch_recipients
from knowledge.models import GuidelineDispatch

if TYPE_CHECKING:
    from association.people.models import Person
    from knowledge.guidelines.models.versions import GuidelineLifecycle


class GuidelineTransition(TransitionView):
    """Base view for an action whose availability depends on the guideline's state.

    Attributes:
        transition: The transition of the state table, for an action that has no `guard` of its own.
    """

    transition = None
    permission_required = "decide"
    service_argument = "lifecycle"

    @classmethod
    def guard(cls, lifecycle):
        states.check_action_allowed(lifecycle, cls.transition)


class PublicationTransition(GuidelineTransition):
    """Base view for a publication. After the first, it shows what changed and asks for a sentence."""

    template_name = "knowledge/guidelines/backoffice/publication.html"

    def get_form(self, form_class: type[Form] | None = None) -> Form:
        form = super().get_form(form_class)
        if self.object.is_published:
            form.fields = {"sentence": forms.make_sentence_field(), **form.fields}
            form.initial["sentence"] = self.object.change_sentence
        return form

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        draft = self.object.page.get_latest_revision_as_object()
        note = draft.build_draft_note()
        return super().get_context_data(**kwargs) | {
            "summary": summarize(note, "") if note else None,
            "leftovers": draft.get_leftovers(note),
            "is_locked": self.object.state not in State.editable_states(),
        }


def is_revised_outside(lifecycle: GuidelineLifecycle) -> bool:
    """Return whether a guideline is being revised after a version that was validated outside the site."""
    version = lifecycle.current_version
    return lifecycle.state == State.UNDER_REVISION and version is not None and version.is_validated_outside


class SubmitGuidelineView(GuidelineTransition):
    slug = "soumettre"
    label = "Soumettre à la relecture"
    icon = "comment"
    transition = GuidelineAction.SUBMIT
    permission_required = "submit"
    service = staticmethod(reviews.submit)
    success_message = "le texte est en relecture interne."
    consequences = [
        "Le dernier brouillon enregistré passe en relecture interne, puis externe.",
        "Il ne pourra plus être modifié, sauf s’il est renvoyé aux auteurs.",
    ]

    @classmethod
    def is_next_step(cls, lifecycle: GuidelineLifecycle) -> bool:
        return not is_revised_outside(lifecycle)


class RequestReviewView(GuidelineTransition):
    slug = "demander-relecture"
    label = "Demander une relecture"
    icon = "user"
    permission_required = "submit"
    form_class = forms.RequestReviewForm
    service = staticmethod(reviews.request_review)
    success_message = "la demande de relecture est enregistrée."
    guard = staticmethod(states.check_in_preparation)
    consequences = [
        "Le relecteur est enregistré pour cette version.",
        "Si vous lui envoyez un e-mail, il reçoit un lien personnel pour lire le texte et répondre "
        f"sans compte. Ce lien est valable jusqu’à la fin de la relecture, {REVIEW_LINK_LIFETIME.days} "
        "jours au plus. Un rappel part trois jours avant la date limite.",
    ]


class CloseReviewView(GuidelineTransition):
    slug = "clore-relecture"
    label = "Clore la relecture"
    icon = "check"
    is_primary = True
    service = staticmethod(reviews.close_review)
    success_message = "la relecture est close."
    guard = staticmethod(states.check_review_in_progress)

    def get_consequences(self):
        if self.object.state == State.INTERNAL_REVIEW:
            return ["La relecture interne est close, la relecture externe commence."]
        return ["Les deux relectures sont closes : le texte peut être validé."]


class SendBackView(GuidelineTransition):
    slug = "rendre"
    label = "Renvoyer aux auteurs"
    icon = "resubmit"
    transition = GuidelineAction.SEND_BACK
    form_class = forms.ReasonForm
    service = staticmethod(reviews.send_back)
    success_message = "le texte est renvoyé aux auteurs."
    consequences = ["Le texte peut de nouveau être modifié. Il devra ensuite être relu et validé à nouveau."]


class ValidateGuidelineView(GuidelineTransition):
    slug = "valider"
    label = "Valider"
    icon = "success"
    is_primary = True
    form_class = forms.ValidateGuidelineForm
    service = staticmethod(publication.validate)
    success_message = "le référentiel est validé."
    guard = staticmethod(publication.check_can_validate)
    consequences = [
        "L’instance et la date de validation seront affichées sur la page.",
        "La validation est refusée si une source, la méthode ou le texte d’un arbre manque, ou si la "
        "déclaration d’intérêts d’un auteur n’est pas à jour.",
    ]

    def get_initial(self) -> dict[str, str]:
        current = self.object.current_version
        return {"body": current.validating_body} if current else {}


class PublishGuidelineView(PublicationTransition):
    slug = "publier"
    label = "Publier"
    icon = "upload"
    transition = GuidelineAction.PUBLISH
    is_primary = True
    service = staticmethod(publication.publish)
    success_message = "le référentiel est publié."

    def get_consequences(self):
        sentences = [f"La version {self.object.next_number} est publiée telle qu’elle a été validée."]
        if self.object.is_published:
            sentences.append(
                f"La version {self.object.current_version.number} reste consultable à son adresse, avec un "
                "avertissement."
            )
        sentences += describe_mailing(self.object.page, "ce qui a changé")
        return [*sentences, "Son auteur et son groupe recevront un rappel 6, 3 et 1 mois avant sa révision."]


class CorrectGuidelineView(GuidelineTransition):
    slug = "corriger"
    label = "Corriger une coquille"
    button_label = "Publier la correction"
    icon = "edit"
    form_class = forms.CorrectionForm
    service = staticmethod(corrections.correct_typing_error)
    guard = staticmethod(corrections.check_can_correct)
    success_message = "la correction est en ligne."
    consequences = [
        "La correction est publiée tout de suite, sans nouvelle version et sans e-mail. Elle figure dans "
        "« Ce qui a changé », avec sa date.",
        "Changer un nombre, une unité, un signe, une comparaison ou une négation demande une nouvelle "
        "version.",
    ]


class ReviseGuidelineView(GuidelineTransition):
    slug = "reviser"
    label = "Ouvrir une révision"
    icon = "rotate"
    transition = GuidelineAction.REVISE
    is_primary = True
    permission_required = "submit"
    form_class = forms.ReviseGuidelineForm
    service = staticmethod(publication.revise)
    success_message = "la révision est ouverte."
    consequences = [
        "Le texte peut de nouveau être modifié. La version publiée reste en ligne pendant ce temps, "
        "avec la mention « Révision en cours ».",
    ]


class WithdrawGuidelineView(GuidelineTransition):
    slug = "retirer"
    label = "Retirer"
    icon = "no-view"
    transition = GuidelineAction.WITHDRAW
    is_destructive = True
    form_class = forms.WithdrawGuidelineForm
    service = staticmethod(publication.withdraw)
    success_message = "le référentiel est retiré."
    consequences = [
        "La page reste en ligne et indique que ce référentiel est retiré, avec le motif.",
        "Il n’apparaît plus dans la liste, sauf avec le filtre « Retiré ».",
        "Ses documents quittent la recherche et la bibliothèque, et leurs liens mènent à cette page, sauf "
        "ceux qu’un autre contenu publié utilise.",
    ]

    def get_consequences(self) -> list[str]:
        is_new = not self.object.withdrawn_on
        mailing = describe_mailing(self.object.page, "l’annonce du retrait, avec son motif") if is_new else []
        return [*self.consequences, *mailing]


class DispatchGuidelineView(GuidelineTransition):
    slug = "diffuser"
    label = "Diffuser"
    icon = "mail"
    permission_required = "dispatch"
    service = staticmethod(dispatch.dispatch)
    guard = staticmethod(dispatch.check_can_dispatch)

    def perform(self, data):
        before = dispatch.get_dispatch_messages(self.object.current_version).count()
        super().perform(data)
        added = dispatch.get_dispatch_messages(self.object.current_version).count() - before
        self.success_message = f"la diffusion est lancée ({format_count(added, 'e-mail')})."
        return self.object

    @cached_property
    def remaining_audiences(self) -> list[tuple[GuidelineDispatch.Audience, int]]:
        """Return (audience, address count) for each non-empty audience not yet sent this version."""
        counts = (
            (audience, len(dispatch_recipients(audience)))
            for audience in dispatch.get_remaining_audiences(self.object.current_version)
        )
        return [(audience, count) for audience, count in counts if count]

    def get_consequences(self):
        if not self.remaining_audiences:
            return ["Il ne reste aucun destinataire."]
        return [
            "Chaque destinataire reçoit un seul e-mail pour cette version, avec ce qui a changé. Ceux qui "
            "suivent ce référentiel l’ont déjà reçu.",
            "Les généralistes sont ceux de vos fiches de personnes, sauf ceux qui ont refusé les "
            "newsletters.",
        ]

    def get_form(self):
        form = super().get_form()
        choices = [
            (audience.value, f"{audience.label} ({format_count(count, 'adresse')})")
            for audience, count in self.remaining_audiences
        ]
        form.fields["audiences"] = MultipleChoiceField(
            label="À qui", choices=choices, widget=CheckboxSelectMultiple
        )
        return form


class DispatchRecipientsView(GuidelineTransition):
    """Read-only list of the e-mails that announced the published version, with their delivery status."""

    slug = "destinataires"
    label = "Voir les destinataires"
    icon = "group"
    permission_required = "dispatch"
    template_name = "knowledge/guidelines/backoffice/dispatch_recipients.html"
    http_method_names = ["get", "head"]
    guard = None

    @classmethod
    def is_possible(cls, lifecycle):
        return lifecycle.is_published

    def get_context_data(self, **kwargs):
        version = self.object.current_version
        sent = GuidelineDispatch.objects.filter(version=version).first()
        audiences = []
        if sent:
            audiences = [[sent.Audience(audience).label, count] for audience, count in sent.audiences.items()]

        rows = defaultdict(list)
        emails = dispatch.get_dispatch_messages(version).only("key", "address", "state", "created_at")
        for message in emails.order_by("-state", "address"):
            rows[dispatch.get_message_audience(message)].append(
                [
                    status_tag(message.get_state_display(), get_message_tone(message)),
                    message.address,
                    french_date(message.created_at),
                ]
            )
        sections = [
            TableSection(
                f"{version}, diffusée à",
                ["Destinataires", "Adresses"],
                audiences,
                "Cette version n’a pas été diffusée.",
            ),
            *(
                CollapsedTableSection(audience.label, ["Statut", "Adresse", "Date d’envoi"], recipients)
                for audience, recipients in rows.items()
            ),
        ]
        return super().get_context_data(**kwargs) | {"sections": sections}


class AskDeclarationsView(GuidelineTransition):
    """The action that asks a guideline's authors for their missing declarations of interests.

    It is not in `GUIDELINE_ACTION_VIEWS`. Only `GuidelineInspectView` offers it, because that view has
    already loaded the authors.
    """

    slug = "declarations"
    label = "Demander les déclarations d’intérêts"
    icon = "mail"
    permission_required = "submit"
    success_message = "les déclarations sont demandées."
    guard = staticmethod(states.check_in_preparation)

    @cached_property
    def people(self) -> list[Person]:
        return validation_checks.get_authors_without_declaration(self.object)

    def get_consequences(self):
        if not self.people:
            return ["Tous les auteurs ont une déclaration à jour : il n’y a rien à demander."]
        with_email = [str(person) for person in self.people if person.preferred_email]
        without_email = [str(person) for person in self.people if not person.preferred_email]
        sentences = (
            [f"Aucun envoi à {format_list(without_email)}, faute d’adresse e-mail."] if without_email else []
        )
        if with_email:
            sentences += [
                f"Un e-mail est envoyé à {format_list(with_email)} (au plus un par jour et par personne).",
                f"Chaque auteur reçoit un lien personnel, valable {DECLARED_WITHIN.days} jours, pour "
                "déclarer ses liens d’intérêts sans compte.",
            ]
        return sentences

    def perform(self, data):
        outcome = apply_to_each(
            self.people, lambda person: request_declaration(person=person, user=self.request.user)
        )
        for _, reason in outcome.refused:
            messages.warning(self.request, reason)
        return self.object


GUIDELINE_ACTION_VIEWS = (
    SubmitGuidelineView,
    CloseReviewView,
    ValidateGuidelineView,
    PublishGuidelineView,
    RequestReviewView,
    SendBackView,
    CorrectGuidelineView,
    ReviseGuidelineView,
    DispatchGuidelineView,
    DispatchRecipientsView,
    WithdrawGuidelineView,
)
