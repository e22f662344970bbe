"""Membership actions, each a confirmation page that lists the consequences and calls one service."""

from association.membership.backoffice import membership_forms as forms
from association.membership.backoffice.requirements import get_missing_requirements
from association.membership.backoffice.welcome import get_welcome_url
from association.membership.joining.services import admissions, signing
from association.membership.leaving import services
from association.membership.models import Membership, MembershipRules
from association.membership.rules import founding_texts
from association.membership.rules.lifecycle import EventKind, Status
from association.membership.services import memberships
from association.people.organisation_links import get_copy_addresses
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.errors import get_refusal
from cms.core.french import format_list

REPRESENTATION_ENDS_NOTICE = "Les mandats de ses représentants prennent fin, ainsi que les accès associés."
NOTHING_SENT_YET_NOTICE = "Rien ne lui est envoyé sans votre accord, demandé à l’écran suivant."


class AddMemberView(ActionView):
    """The form that records a member, or a candidate, with all that it needs."""

    model = Membership
    label = "Ajouter un adhérent"
    button_label = "Ajouter l’adhérent"
    icon = "plus"
    permission_required = "add"
    form_class = forms.AddMemberForm
    template_name = "association/membership/backoffice/add_member.html"

    def get_initial(self):
        chosen = self.request.GET.get("organisation", "")
        initial = super().get_initial()
        if chosen.isdecimal():
            return initial | {"organisation": chosen}
        return initial

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"can_admit": self.user_has_permission("decide")}

    def get_context_data(self, **kwargs):
        required = MembershipRules.current().required_texts
        lacking = founding_texts.get_missing_requirements(Status.ADMITTED, required)
        return super().get_context_data(**kwargs) | {"lacking": format_list(lacking) if lacking else ""}

    def perform(self, data):
        membership = self.form.save(self.request.user)
        recorded = "la candidature" if membership.status == Status.CANDIDATE else "l’admission"
        self.success_message = f"{recorded} est enregistrée."
        return membership

    def get_detail_url(self, record):
        return record.get_backoffice_url() if record.status == Status.CANDIDATE else get_welcome_url(record)


class MembershipTransition(TransitionView):
    """The base of the actions on a membership that has not ended."""

    permission_required = "decide"
    service_argument = "membership"
    guard = staticmethod(memberships.check_not_ended)


class MembershipEventView(MembershipTransition):
    """The base of the actions that record an event of the EventKind `kind`."""

    kind: EventKind

    @classmethod
    def guard(cls, membership):
        memberships.check_event_allowed(membership, cls.kind)


class RecordSignatureView(MembershipTransition):
    slug = "sign"
    label = "Enregistrer une signature"
    icon = "edit"
    permission_required = "sign"
    form_class = forms.SignatureForm
    service = staticmethod(memberships.sign_text)
    success_message = "la signature est enregistrée."

    @classmethod
    def is_possible(cls, membership):
        return super().is_possible(membership) and membership.has_texts

    @classmethod
    def is_next_step(cls, membership):
        return membership.status == Status.ADMITTED

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"membership": self.object}

    def get_initial(self):
        return super().get_initial() | {"text": self.request.GET.get("texte")}

    def get_consequences(self):
        lacking = get_missing_requirements(self.object)
        if not lacking:
            return ["La signature est ajoutée au dossier. Le statut de l’adhésion ne change pas."]
        return [
            f"Il manque aujourd’hui : {format_list(lacking)}.",
            "L’adhésion devient active automatiquement dès que le dossier est complet.",
        ]


class ArrivalView(MembershipEventView):
    """The base of the actions after which an organisation is offered its welcome and its dues."""

    is_primary = True

    def get_detail_url(self, record):
        return get_welcome_url(record)

    def get_back_url(self):
        return self.object.get_backoffice_url()


class AdmitMemberView(ArrivalView):
    slug = "admit"
    label = "Admettre"
    kind = EventKind.ADMISSION
    form_class = forms.AdmissionForm
    service = staticmethod(admissions.admit)
    success_message = "l’admission est enregistrée."

    def get_consequences(self):
        if lacking := get_missing_requirements(self.object, Status.ADMITTED):
            sentences = [
                f"L’organisation est admise. Pour être membre, il lui manquera {format_list(lacking)}."
            ]
        else:
            sentences = [
                "L’organisation est admise et devient membre immédiatement.",
                "Elle apparaît sur le site public, dans la liste et sur la carte.",
            ]
        return [*sentences, NOTHING_SENT_YET_NOTICE]


class SendLinkView(MembershipTransition):
    slug = "signing-link"
    label = "Envoyer le lien de signature"
    email_opening = "welcome_opening"
    icon = "mail"
    permission_required = "sign"
    service = staticmethod(signing.send_signing_link)
    guard = staticmethod(signing.check_awaiting_signatures)
    success_message = "un nouveau lien de signature a été créé."

    def get_consequences(self):
        if refusal := get_refusal(signing.check_can_send_link, self.object):
            return [refusal]
        recipient = signing.get_signing_recipient(self.object)
        sentences = [
            f"Le lien sera envoyé à {recipient.name}, {recipient.address}.",
            "Les liens envoyés auparavant pour cette admission ne seront plus valables.",
        ]
        if copies := get_copy_addresses(self.object.organisation, recipient.address):
            sentences.append(f"En copie, sans le lien : {', '.join(copies)}.")
        return sentences


class RefuseMembershipView(MembershipEventView):
    slug = "refuse"
    label = "Refuser la candidature"
    icon = "cross"
    kind = EventKind.REFUSAL
    is_destructive = True
    form_class = forms.RefusalForm
    service = staticmethod(admissions.refuse)
    success_message = "le refus est enregistré."

    def get_consequences(self):
        return [
            "La candidature est close ; l’organisation pourra en déposer une autre.",
            REPRESENTATION_ENDS_NOTICE,
            self.describe_email(),
        ]

    def describe_email(self) -> str:
        application = getattr(self.object, "application", None)
        if application is None or not application.has_contact:
            return "Aucun e-mail n’est envoyé : prévenez l’organisation."
        return f"Le motif sera envoyé par e-mail à {application.contact_name}, {application.contact_email}."


class SuspendMembershipView(MembershipEventView):
    slug = "suspend"
    label = "Suspendre"
    icon = "no-view"
    kind = EventKind.SUSPENSION
    form_class = forms.RefusalForm
    service = staticmethod(memberships.suspend)
    success_message = "l’adhésion est suspendue."
    consequences = [
        "L’organisation ne compte plus parmi les membres, jusqu’à la levée de la suspension.",
        "Elle est retirée de la liste et de la carte publiques. Le motif n’est pas publié.",
        "Ses RCP et ses offres de soins restent dans les annuaires. Si elle interrompt son activité, "
        "indiquez-le sur la fiche de l’organisation.",
        "Ses représentants sont prévenus par e-mail, sans le motif, si leur adresse est connue.",
    ]


class ReinstateMembershipView(ArrivalView):
    slug = "reinstate"
    label = "Lever la suspension"
    icon = "view"
    kind = EventKind.REINSTATEMENT
    form_class = forms.ReinstatementForm
    service = staticmethod(memberships.reinstate)
    success_message = "la suspension est levée."
    consequences = [
        "L’organisation redevient membre et réapparaît sur le site public.",
        NOTHING_SENT_YET_NOTICE,
    ]


class AttachLetterView(MembershipTransition):
    slug = "joindre-lettre"
    label = "Joindre la lettre de démission"
    icon = "doc-full"
    permission_required = "change"
    form_class = forms.ResignationLetterForm
    service = staticmethod(services.attach_letter)
    guard = staticmethod(services.check_takes_letter)
    success_message = "la lettre est jointe."

    def get_consequences(self) -> list[str]:
        return ["La lettre déjà jointe est supprimée."] if self.object.resignation.letter else []


class EntryNetworkView(MembershipTransition):
    """The form that records the local network through which a member joined."""

    slug = "reseau"
    label = "Indiquer le réseau territorial"
    icon = "link"
    service = staticmethod(memberships.set_territorial_network)
    form_class = forms.EntryNetworkForm

    def get_initial(self):
        return {"territorial_network": self.object.territorial_network}


MEMBERSHIP_ACTION_VIEWS = (
    AdmitMemberView,
    RecordSignatureView,
    SendLinkView,
    ReinstateMembershipView,
    EntryNetworkView,
    RefuseMembershipView,
    SuspendMembershipView,
    AttachLetterView,
)
#: The actions that keep the file of a membership. They are on its line in « En cours ».
RECORD_KEEPING_VIEWS = (RecordSignatureView, SendLinkView, EntryNetworkView)
