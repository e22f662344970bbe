"""Membership actions, each a confirmation page that lists the consequences and calls one service."""

from django.db import transaction
from django.forms import BooleanField
from wagtail.admin import messages

from association.finance.models import Invoice
from association.finance.rules import Source
from association.membership.backoffice import membership_forms as forms
from association.membership.backoffice.requirements import get_missing_requirements
from association.membership.backoffice.welcome import (
    MANAGE_DUES_PERMISSION,
    describe_dues_offer,
    get_welcome_url,
)
from association.membership.dues.services import dues, leaving
from association.membership.joining.services import admissions, signing
from association.membership.joining.services.admissions import DuesCall
from association.membership.leaving import services
from association.membership.models import Due, Membership, MembershipRules
from association.membership.rules import founding_texts
from association.membership.rules.lifecycle import EventKind, Status
from association.membership.services import life_events, memberships
from association.people.models import Person
from association.people.organisation_links import get_copy_addresses
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.dated import ends_after_q, today
from cms.core.errors import get_refusal
from cms.core.french import format_count, format_list
from cms.core.modules import is_available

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
    def is_possible(cls, membership):
        return super().is_possible(membership) and membership.has_texts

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
    allows_bulk = True
    success_message = "l’admission est enregistrée."

    def get_form(self, form_class=None):
        """Ask a selection about the welcome and the dues here, since it has no next screen."""
        form = super().get_form(form_class)
        if self.is_in_bulk:
            form.fields["send_email"] = BooleanField(
                label="Envoyer l’e-mail de bienvenue",
                required=False,
                initial=True,
                help_text=f"Sauf pour une admission de plus de {admissions.MAX_WELCOME_DELAY_DAYS} jours.",
            )
            if self.request.user.has_perm(MANAGE_DUES_PERMISSION):
                form.fields["call_dues"] = BooleanField(
                    label="Appeler la cotisation de l’année", required=False
                )
        return form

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
        if not self.is_in_bulk:
            return [*sentences, NOTHING_SENT_YET_NOTICE]
        if signing.get_signing_recipient(self.object) is None:
            sentences.append("Aucune adresse e-mail n’est connue.")
        can_call = self.request.user.has_perm(MANAGE_DUES_PERMISSION)
        if can_call and (offer := admissions.get_dues_offer(self.object)):
            sentences.append(describe_dues_offer(offer))
        return sentences

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        admissions.admit(membership=self.object, on=data["on"], decision=data["decision"], user=user)
        if self.is_in_bulk:
            dues_call = DuesCall.FULL if data.get("call_dues") else DuesCall.LATER
            admissions.welcome(
                membership=self.object, send_email=data["send_email"], dues_call=dues_call, user=user
            )
        return self.object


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
    template_name = "association/membership/backoffice/change_director.html"
    success_message = "le changement de direction est enregistré."
    consequences = [
        "Les postes et le mandat du prédécesseur prennent fin la veille de la date indiquée. S’il siège dans "
        "une instance pour cette organisation, son siège est signalé « À revoir ».",
        "Si son adresse e-mail passe à son successeur, elle n’ouvre plus ni son compte ni ses liens "
        "personnels. Le successeur crée son propre compte avec cette adresse.",
        "Le représentant remplacé est prévenu par e-mail, s’il garde une adresse. Son successeur ne reçoit "
        "aucun e-mail.",
    ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"organisation": self.object.organisation}

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        names = ("function", "on", "predecessor", "becomes_holder", "replace_email", "inherited_email")
        values = {name: data[name] for name in names if name in data}
        person = self.form.save_person(user)
        life_events.change_director(membership=self.object, person=person, user=user, **values)
        if data["inherited_email"]:
            self.warn_of_other_members(data["predecessor"])
        return self.object

    def warn_of_other_members(self, predecessor: Person) -> None:
        """Name the members whose representative has just lost an address, as in a joint management."""
        others = life_events.get_other_represented(predecessor, self.object.organisation)
        if names := [f"« {organisation} »" for organisation in others]:
            messages.warning(
                self.request,
                f"{predecessor} représente encore {format_list(names)}, mais n’a plus cette adresse e-mail. "
                "Changez-y aussi la direction, ou ajoutez une adresse à sa fiche.",
            )


class EndMembershipView(MembershipTransition):
    """The end of a membership by a resignation, a merger, a dissolution or an exclusion."""

    slug = "end"
    label = "Fin d’adhésion"
    button_label = "Enregistrer la fin de l’adhésion"
    icon = "logout"
    permission_required = "change"
    is_destructive = True
    form_class = forms.EndMembershipForm
    template_name = "association/membership/backoffice/end_membership.html"
    success_message = "la fin de l’adhésion est enregistrée."
    consequences = [
        "L’organisation reste membre jusqu’au jour choisi inclus.",
        REPRESENTATION_ENDS_NOTICE,
        "Si son représentant a une adresse e-mail, il en est prévenu, avec les correspondants en copie.",
        "Son historique est conservé, et elle pourra adhérer de nouveau.",
    ]
    services_by_cause = {
        EventKind.RESIGNATION: services.record_resignation,
        EventKind.MERGER: life_events.record_merger,
        EventKind.DISSOLUTION: memberships.dissolve,
        EventKind.EXCLUSION: memberships.exclude,
    }

    def get_form_kwargs(self):
        causes = [
            cause
            for cause in self.services_by_cause
            if not get_refusal(memberships.check_event_allowed, self.object, cause)
            and (cause != EventKind.EXCLUSION or self.user_has_permission("decide"))
        ]
        return super().get_form_kwargs() | {"organisation": self.object.organisation, "causes": causes}

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        if self.request.user.has_perm(MANAGE_DUES_PERMISSION):
            unpaid = leaving.get_unpaid_dues(self.object)
            unprepared = leaving.get_unprepared_dues(self.object)
            if unpaid or unprepared:
                form.fields["unpaid_dues"] = forms.UnpaidDuesField(unpaid, unprepared)
        return form

    def get_consequences(self) -> list[str]:
        sentences = super().get_consequences()
        years = set(self.object.dues.values_list("year", flat=True))
        if not years or not is_available(Due):
            return sentences
        sentences.append(
            "La cotisation d’une année qui commence après son départ est annulée. Si elle est payée, elle "
            "devient un trop-perçu."
        )
        year = today().year
        if year not in years and (refusal := get_refusal(dues.build_member_due, self.object, year)):
            sentences.append(f"{refusal} Pour lui demander la cotisation de {year}, complétez-le d’abord.")
        return sentences

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"merger_consequences": self.describe_merger()}

    def describe_merger(self) -> list[str]:
        organisation = self.object.organisation
        sentences = []
        if count := organisation.affiliations.filter(ends_after_q(today())).count():
            sentences.append(
                f"{format_count(count, 'poste transféré')} à l’organisation absorbante, le lendemain."
            )
        if sites := [str(site) for site in organisation.sites.all()]:
            sentences.append(
                f"Ses sites sont rattachés immédiatement à l’organisation absorbante : {format_list(sites)}."
            )
        if is_available(Due):
            sentences.append("Les cotisations qui restent dues sont facturées à l’organisation absorbante.")
            others = Invoice.objects.filter(organisation=organisation).exclude(source=Source.DUES)
            if others.unpaid().exists():
                sentences.append("Ses autres factures impayées restent à son nom.")
                sentences.append("L’organisation absorbante les voit, et en reçoit les relances.")
        return [*sentences, "L’adhésion et les représentants de l’organisation absorbante ne changent pas."]

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        # The dues come first, so that a credit note reaches the representative whose term is about to end.
        if is_available(Due):
            outcome = data.get("unpaid_dues", leaving.UnpaidDuesOutcome.KEEP)
            leaving.settle_unpaid_dues(
                membership=self.object, outcome=outcome, on=data["on"], into=data.get("into"), user=user
            )
        cause = data["cause"]
        values = {name: data[name] for name in ("on", "reason", *self.form.FIELDS_BY_CAUSE[cause])}
        self.services_by_cause[cause](membership=self.object, user=user, **values)
        return self.object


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
    ChangeDirectorView,
    ChangeCollegeView,
    EntryNetworkView,
    RefuseMembershipView,
    SuspendMembershipView,
    EndMembershipView,
)
#: The actions that keep the file of a membership. They are on its line in « En cours ».
RECORD_KEEPING_VIEWS = (RecordSignatureView, SendLinkView, ChangeCollegeView, EntryNetworkView)
