"""Convening a meeting and sending reminders: the page lists the recipients before anything is sent."""

from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.governance.meetings.backoffice import forms
from association.governance.meetings.backoffice.acts import TellsView
from association.governance.meetings.rules.meetings import Act, last_day_to_convene
from association.governance.meetings.services import convocation, rescheduling
from association.governance.meetings.services.meeting_emails import recipients
from association.governance.meetings.services.participants import day_of, draw_participants, drift
from association.governance.models import EX_OFFICIO, GUESTS
from association.membership.models import College
from association.records.meetings import day_in_words, messages_leaving, when_in_words, where_in_words
from cms.backoffice.mail.kept_here import tell_what_stayed


@dataclass(frozen=True)
class Addressee:
    """A recipient: the person, then the member they represent."""

    college: str
    member: str
    person: str
    address: str
    phone: str
    no_vote: str

    @property
    def name(self):
        return self.person or self.member

    @property
    def about(self):
        """« CHU de Toulouse », or who is missing."""
        if not self.person:
            return "personne ne représente ce membre"
        return self.member if self.member != self.person else ""


def addressees(found):
    """[Addressee] of some Recipients, in their order. One query."""
    colleges = {college.pk: college.name for college in College.objects.all()}
    return [
        Addressee(
            college=GUESTS if line.guest else colleges.get(line.college_id, EX_OFFICIO),
            member=str(line),
            person=str(one.person or ""),
            address=one.address or "",
            phone=one.person.phone if one.person else "",
            no_vote=_no_vote(line),
        )
        for one in found
        for line in [one.participant]
    ]


def _no_vote(line):
    if line.guest or line.votes:
        return ""
    return line.no_vote_because or "voix consultative"


class WritesView(TellsView):
    """A page that lists who will be e-mailed, by college, and whom to tell otherwise.

    A subclass has to(), which returns the Recipients.
    """

    template_name = "backoffice/governance/meetings/convene.html"
    #: Whether one may first have a copy sent to oneself.
    copies = False
    #: What stands in the way: Remarks, the blocking ones take the button away.
    remarks = ()

    @cached_property
    def addressees(self):
        return addressees(self.to())

    @property
    def needless(self):
        """Whether there is nobody to write to, and nothing else to do: no button then."""
        return not self.addressees

    @property
    def number(self):
        return sum(1 for one in self.addressees if one.address)

    def get_context_data(self, **kwargs):
        by_college = {}
        for one in self.addressees:
            if one.address:
                by_college.setdefault(one.college, []).append(one)
        return super().get_context_data(**kwargs) | {
            "remarks": self.remarks,
            "copies": self.copies,
            "blocked": any(remark.blocking for remark in self.remarks),
            "needless": self.needless,
            "by_college": by_college.items(),
            "without_address": [one for one in self.addressees if not one.address],
            "without_vote": [one for one in self.addressees if one.no_vote],
        }


class ConveneView(WritesView):
    slug, label, icon = "convoquer", "Convoquer", "mail"
    act = Act.CONVENE
    service = staticmethod(convocation.convene)
    main = True
    done_message = "la séance est convoquée."
    form_class = forms.ConvocationForm
    copies = True

    def form_valid(self, form):
        """« M’envoyer d’abord un exemplaire » comes back to the page, with what was typed."""
        if "copy" not in self.request.POST:
            return super().form_valid(form)
        began = timezone.now()
        address = convocation.send_copy(meeting=self.object, user=self.request.user, **form.cleaned_data)
        messages.success(self.request, f"Un exemplaire est écrit à {address}, et à personne d’autre.")
        tell_what_stayed(self.request, since=began)
        return self.render_to_response(self.get_context_data(form=form))

    @cached_property
    def roll(self):
        return draw_participants(self.object)

    @cached_property
    def remarks(self):
        return convocation.remarks(self.object, self.roll)

    def to(self):
        return convocation.to_write_to(self.object, self.roll)

    def consequences(self):
        meeting = self.object
        last = last_day_to_convene(day_of(meeting), meeting.rule_set.notice_days)
        is_or_was = "était" if last < timezone.localdate() else "est"
        return [
            f"{meeting.body}\u00a0: {when_in_words(meeting)}, {where_in_words(meeting)}.",
            f"{messages_leaving(self.number)}, chacun avec la convocation en PDF, l’ordre du jour, le "
            "rendez-vous pour l’agenda et un lien personnel pour répondre sans compte.",
            "La liste est celle du registre pour le jour de la séance. L’ordre du jour ne changera plus.",
            f"Le dernier jour pour convoquer {is_or_was} le {day_in_words(last)}.",
        ]


class NewcomersView(WritesView):
    slug, label, icon = "nouveaux", "Mettre la liste à jour", "user"
    act = Act.ANSWER
    service = staticmethod(convocation.convene_newcomers)
    done_message = "la liste des convoqués est à jour."

    @cached_property
    def drift(self):
        return drift(self.object)

    @property
    def needless(self):
        return not self.drift

    def to(self):
        return recipients(self.object, self.drift.to_convene)

    def consequences(self):
        if not self.drift:
            return ["La liste des convoqués est celle du registre\u00a0: il n’y a rien à faire."]
        said = [f"{messages_leaving(self.number)}, aux nouveaux seulement."] if self.drift.to_convene else []
        if gone := self.drift.gone:
            names = ", ".join(str(line) for line in gone)
            said.append(f"Ne siègent plus le jour de la séance, et ne voteront pas\u00a0: {names}.")
        if otherwise := self.drift.otherwise:
            names = ", ".join(str(line) for line in otherwise)
            said.append(f"Leur droit de vote devient celui du registre\u00a0: {names}.")
        return said


class RemindView(WritesView):
    slug, label, icon = "relancer", "Relancer", "mail"
    act = Act.REMIND
    service = staticmethod(convocation.remind)
    main = True
    done_message = "la relance est faite."

    def to(self):
        return recipients(self.object, convocation.silent_of(self.object))

    @property
    def done_today(self):
        return self.object.reminded_on == timezone.localdate()

    @property
    def needless(self):
        return super().needless or self.done_today

    def consequences(self):
        if not self.addressees:
            return ["Tout le monde a répondu\u00a0: il n’y a personne à relancer."]
        if self.done_today:
            return [
                "Ceux qui n’ont pas répondu ont déjà été relancés aujourd’hui. Une autre relance peut partir "
                "demain."
            ]
        return [f"{messages_leaving(self.number)}, à ceux qui n’ont pas répondu et à eux seuls."]


class MoveView(TellsView):
    slug, label, icon = "deplacer", "Changer la date ou le lieu", "date"
    act = Act.MOVE
    service = staticmethod(rescheduling.move_meeting)
    form_class = forms.WhereAndWhenForm
    done_message = "la séance est modifiée."

    def get_initial(self):
        return {name: getattr(self.object, name) for name in ("mode", "place", "link")} | forms.hours_of(
            self.object
        )

    def consequences(self):
        earliest = timezone.localdate() + timedelta(days=self.object.rule_set.notice_days)
        return [
            f"{messages_leaving(self.number_reached)} pour annoncer le changement\u00a0; le rendez-vous "
            "joint remplace le premier.",
            "Si le jour change, le délai de convocation court de nouveau (au plus tôt le "
            f"{earliest:%d/%m/%Y}), et les réponses et les pouvoirs sont redemandés. L’émargement et les "
            "codes de vote sont alors à refaire. Il en va de même si la séance passe entièrement sur place "
            "ou à distance.",
        ]

    def perform(self, data):
        return super().perform(self.form.values())
