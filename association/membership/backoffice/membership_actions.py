"""Membership actions, each a confirmation page that lists the consequences and calls one service."""

from django.db import transaction

from association.membership.backoffice import membership_forms as forms
from association.membership.backoffice.requirements import get_missing_requirements
from association.membership.dues.services.leaving import get_unpaid_dues, settle_unpaid_dues
from association.membership.joining.services import admissions, signing
from association.membership.leaving import services
from association.membership.models import Membership, MembershipRules
from association.membership.rules import founding_texts
from association.membership.rules.lifecycle import EventKind, Status
from association.membership.services import life_events, memberships
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.dated import ends_after_q, today
from cms.core.french import format_count, format_list

REPRESENTATION_ENDS_NOTICE = "Les mandats de ses représentants prennent fin, ainsi que les accès associés."


class RecordApplicationView(ActionView):
    """The form that records an organisation's application, which creates the membership."""

    model = Membership
    label = "Enregistrer une candidature"
    icon = "plus"
    permission_required = "add"
    form_class = forms.ApplicationForm
    success_message = "la candidature est enregistrée."

    def get_initial(self):
        chosen = self.request.GET.get("organisation", "")
        initial = super().get_initial()
        if chosen.isdecimal():
            return initial | {"organisation": chosen}
        return initial

    def get_consequences(self):
        needed = founding_texts.get_missing_requirements(
            Status.CANDIDATE, MembershipRules.current().required_texts
        )
        return [
            "L’organisation devient candidate ; elle ne figure pas encore parmi les membres.",
            f"Pour devenir membre, il lui faudra, dans n’importe quel ordre : {format_list(needed)}.",
        ]

    def perform(self, data):
        return memberships.apply_for_membership(user=self.request.user, **data)


class MembershipTransition(TransitionView):
    """The base of the actions on a membership that has no end date."""

    permission_required = "decide"
    service_argument = "membership"
    guard = staticmethod(memberships.check_no_end_date)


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
    def is_next_step(cls, membership):
        return membership.status == Status.ADMITTED

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"membership": self.object}

    def get_consequences(self):
        lacking = get_missing_requirements(self.object)
        if not lacking:
            return ["La signature est ajoutée au dossier. Le statut de l’adhésion ne change pas."]
        return [
            f"Il manque aujourd’hui : {format_list(lacking)}.",
            "L’adhésion devient active automatiquement dès que le dossier est complet.",
        ]


class AdmitMemberView(MembershipEventView):
    slug = "admit"
    label = "Admettre"
    email_opening = "welcome_opening"
    kind = EventKind.ADMISSION
    is_primary = True
    form_class = forms.DecisionForm
    service = staticmethod(admissions.admit)
    allows_bulk = True
    success_message = "l’admission est enregistrée."

    def get_consequences(self):
        if lacking := get_missing_requirements(self.object, Status.ADMITTED):
            return [
                "L’organisation est admise.",
                f"Pour être membre, il lui manquera encore : {format_list(lacking)}.",
                self.describe_email(),
            ]
        return [
            "L’organisation est admise et devient membre immédiatement : aucune signature ne manque.",
            "Elle apparaît sur le site public, dans la liste et sur la carte.",
            self.describe_welcome(),
        ]

    def describe_welcome(self) -> str:
        recipient = signing.get_signing_recipient(self.object)
        if recipient is None:
            return "Aucune adresse e-mail n’est connue : l’e-mail de bienvenue ne sera pas envoyé."
        return (
            f"Un e-mail de bienvenue sera envoyé à {recipient.name}, {recipient.address}, sauf si "
            f"l’admission date de plus de {admissions.MAX_WELCOME_DELAY_DAYS} jours."
        )

    def describe_email(self) -> str:
        if not signing.get_unsigned_texts(self.object):
            return (
                "Aucun e-mail ne sera envoyé, car ces textes ne sont pas encore enregistrés. Avant "
                "d’admettre, ajoutez-les dans « Textes fondateurs », ou décochez-les dans "
                "« Règles d’adhésion »."
            )
        recipient = signing.get_signing_recipient(self.object)
        if recipient is None:
            return "Aucune adresse e-mail n’est connue : le lien de signature ne sera pas envoyé."
        return f"Le lien de signature en ligne sera envoyé à {recipient.name}, {recipient.address}."


class SendLinkView(MembershipTransition):
    slug = "signing-link"
    label = "Envoyer le lien de signature"
    email_opening = "welcome_opening"
    icon = "mail"
    permission_required = "sign"
    service = staticmethod(signing.send_signing_link)
    guard = staticmethod(signing.check_awaiting_signatures)
    allows_bulk = True
    success_message = "un nouveau lien de signature a été créé."

    def get_consequences(self):
        recipient = signing.get_signing_recipient(self.object)
        to = f"{recipient.name}, {recipient.address}" if recipient else "personne : aucune adresse connue"
        return [
            f"Le lien sera envoyé à {to}.",
            "Les liens envoyés auparavant pour cette admission ne seront plus valables.",
        ]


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
        if application is None:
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


class ReinstateMembershipView(MembershipEventView):
    slug = "reinstate"
    label = "Lever la suspension"
    icon = "view"
    kind = EventKind.REINSTATEMENT
    is_primary = True
    form_class = forms.ReinstatementForm
    service = staticmethod(memberships.reinstate)
    success_message = "la suspension est levée."
    consequences = ["L’organisation redevient membre et réapparaît sur le site public."]


class ChangeCollegeView(MembershipTransition):
    slug = "change-college"
    label = "Changer de collège"
    icon = "group"
    form_class = forms.CollegeForm
    service = staticmethod(memberships.change_college)
    success_message = "le changement de collège est enregistré."

    def get_consequences(self):
        current_college = self.object.college_name
        if current_college:
            change = (
                f"L’organisation quitte le collège « {current_college} » et rejoint le nouveau à la date "
                "choisie."
            )
        else:
            change = "L’organisation entre dans ce collège le jour choisi."
        return [
            change,
            "Les deux périodes restent dans l’historique de l’adhésion.",
        ]


class ChangeDirectorView(MembershipTransition):
    slug = "direction"
    label = "Changer de direction"
    icon = "user"
    permission_required = "change"
    form_class = forms.DirectorForm
    service = staticmethod(life_events.change_director)
    success_message = "le changement de direction est enregistré."
    consequences = [
        "La personne choisie prend son poste à la date indiquée. Si elle représente l’adhérent, elle reçoit "
        "les convocations et les appels de cotisation, et voit l’organisation dans son espace.",
        "Les postes et le mandat de représentant de son prédécesseur prennent fin la veille. S’il siège dans "
        "une instance pour cette organisation, son siège est signalé « À revoir ».",
        "Si les représentants changent, le représentant actuel est prévenu par e-mail.",
    ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"organisation": self.object.organisation}


class BaseEndMembershipView(MembershipEventView):
    """The base of the actions that end a membership permanently."""

    is_destructive = True
    success_message = "la fin de l’adhésion est enregistrée."
    consequences = [
        "L’organisation reste membre jusqu’au jour choisi inclus.",
        REPRESENTATION_ENDS_NOTICE,
        "Son historique est conservé. Pour adhérer de nouveau, elle devra déposer une candidature.",
    ]

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        if self.request.user.has_perm("membership.manage_due"):
            dues = get_unpaid_dues(self.object)
            if dues:
                form.fields["unpaid_dues"] = forms.UnpaidDuesField(dues, can_transfer="into" in form.fields)
                form.order_fields(form.field_order)
        return form

    @transaction.atomic
    def perform(self, data):
        # The dues come first, so that a credit note reaches the representative whose term is about to end.
        if outcome := data.pop("unpaid_dues", None):
            settle_unpaid_dues(
                membership=self.object,
                outcome=outcome,
                on=data["on"],
                into=data.get("into"),
                user=self.request.user,
            )
        return super().perform(data)


class RecordResignationView(BaseEndMembershipView):
    slug = "resign"
    label = "Enregistrer une démission"
    icon = "logout"
    kind = EventKind.RESIGNATION
    permission_required = "change"
    form_class = forms.ResignationForm
    service = staticmethod(services.record_resignation)


class RecordExclusionView(BaseEndMembershipView):
    slug = "exclude"
    label = "Enregistrer une radiation"
    icon = "circle-xmark"
    kind = EventKind.EXCLUSION
    form_class = forms.ExclusionForm
    service = staticmethod(memberships.exclude)

    def get_consequences(self):
        return [
            "Avant la décision, l’adhérent doit avoir connu les griefs et avoir pu s’expliquer, dans les "
            "formes prévues par vos statuts.",
            *super().get_consequences(),
            "Le motif n’est ni publié ni envoyé : notifiez la décision par courrier.",
        ]


class RecordDissolutionView(BaseEndMembershipView):
    slug = "dissolve"
    label = "Enregistrer une dissolution"
    icon = "minus"
    kind = EventKind.DISSOLUTION
    permission_required = "change"
    form_class = forms.EndMembershipForm
    service = staticmethod(memberships.dissolve)


class RecordMergerView(BaseEndMembershipView):
    slug = "merge"
    label = "Enregistrer une fusion"
    icon = "resubmit"
    kind = EventKind.MERGER
    permission_required = "change"
    form_class = forms.MergerForm
    service = staticmethod(life_events.record_merger)

    def get_initial(self):
        # The activity of a legal entity goes on in its sites. Without sites, closing it would hide its care.
        return super().get_initial() | {"close": self.object.organisation.sites.exists()}

    def get_consequences(self):
        organisation = self.object.organisation
        sentences = super().get_consequences()
        if count := organisation.affiliations.filter(ends_after_q(today())).count():
            sentences.append(
                f"{format_count(count, 'poste transféré')} à l’organisation absorbante, le lendemain."
            )
        if sites := [str(site) for site in organisation.sites.all()]:
            sentences.append(
                f"Ses sites sont rattachés immédiatement à l’organisation absorbante : {format_list(sites)}."
            )
        return [*sentences, "L’adhésion et les représentants de l’organisation absorbante ne changent pas."]


class EntryNetworkView(MembershipTransition):
    """The form that records the local network through which a member joined."""

    slug = "reseau"
    label = "Indiquer le réseau d’entrée"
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
    ChangeDirectorView,
    ChangeCollegeView,
    EntryNetworkView,
    RefuseMembershipView,
    SuspendMembershipView,
    RecordResignationView,
    RecordExclusionView,
    RecordDissolutionView,
    RecordMergerView,
)
