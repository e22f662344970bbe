"""Console forms that prepare a vote: its text, conflicts of interest, voting method and voting codes."""

from django import forms
from django.db import transaction
from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.bodies.rules.articles import format_article
from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.meetings.services.minutes_approval import get_proposed_text
from association.governance.meetings.services.officers import get_chair_if_candidate
from association.governance.models import AgendaItem, Ballot, ItemKind, Participant, Resolution
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.services import ballots, corrections, interests, resolutions, voting_codes
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import elide, format_count
from cms.core.primary_keys import get_submitted_record, parse_pk
from cms.forms.concurrent_edits import merge_edits, track_edits
from cms.forms.views import EditLockMixin


class CurrentItemFormView(ConsoleFormView[AgendaItem]):
    """Base class for console forms about the agenda item under discussion."""

    not_found_message = "Abordez d’abord un point de l’ordre du jour."

    def find_subject(self) -> AgendaItem | None:
        return self.meeting.current_item

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"item": self.subject}


class ResolutionTextForm(forms.Form):
    mots = forms.CharField(label="Texte mis aux voix", required=False, widget=forms.Textarea)


class ResolutionTextView(EditLockMixin, CurrentItemFormView):
    """The form that creates a resolution, or edits or withdraws the one whose ID is in `?texte=`.

    Under an item that was not announced as a decision, it also asks for a reason, for the minutes.
    """

    request: AuthenticatedRequest
    page_title = "Texte mis aux voix"
    form_template = "association/governance/votes/backoffice/console/text.html"
    shows_errors_in_form = True

    def find_subject(self) -> AgendaItem | None:
        return self.resolution.item if self.resolution else self.meeting.current_item

    @property
    def is_unannounced(self) -> bool:
        return self.subject.kind not in ItemKind.deciding()

    @cached_property
    def resolution(self) -> Resolution | None:
        texts = Resolution.objects.filter(item__meeting=self.meeting, kind=Resolution.Kind.TEXT)
        return texts.filter(pk=parse_pk(self.request.GET.get("texte"))).first()

    @cached_property
    def form(self) -> ResolutionTextForm:
        text = self.resolution.text if self.resolution else get_proposed_text(self.subject)
        form = ResolutionTextForm(self.request.POST or None, initial={"mots": text})
        if self.resolution:
            merge_edits(form, record=self.resolution)
            track_edits(form)
        return form

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "resolution": self.resolution,
            "form": self.form,
            "is_unannounced": self.is_unannounced,
            "because": self.request.POST.get("motif", ""),
        }

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        if "retirer" in data and self.resolution:
            resolutions.withdraw(resolution=self.resolution, user=user)
            return "Ce texte est retiré : il ne sera pas voté."
        if errors := self.form.non_field_errors():
            raise BusinessRuleError(errors[0])
        text = check_length(normalize_text(self.form["mots"].data or "").replace("\r\n", "\n"), 4000)
        if self.resolution:
            resolutions.reword(resolution=self.resolution, text=text, user=user)
            return "Le texte est modifié."
        with transaction.atomic():
            item = self.subject
            if self.is_unannounced:
                reason = normalize_text(data.get("motif", ""))
                item = resolutions.allow_vote(item=item, because=reason, user=user)
            resolutions.prepare_resolution(item=item, text=text, user=user)
        return "Le texte est prêt à être mis aux voix."


class ConflictOfInterestView(CurrentItemFormView):
    """The form that records a conflict of interest. The member withdraws unless the chair overrules."""

    page_title = "Lien d’intérêts"
    form_template = "association/governance/votes/backoffice/console/interest.html"

    def get_context_data(self, **kwargs):
        lines = [line for line in LiveMeeting(self.meeting).roll.lines if line.participant.has_vote]
        typed = self.request.POST
        return super().get_context_data(**kwargs) | {
            "lines": lines,
            "selected_member": typed.get("membre", ""),
            "reason": typed.get("raison", ""),
        }

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        members = self.meeting.participants.filter(is_guest=False)
        participant = get_submitted_record(members, data.get("membre"), "Choisissez le membre concerné.")
        interest = interests.declare_interest(
            item=self.subject,
            participant=participant,
            reason=normalize_text(data.get("raison", "")),
            user=user,
        )
        interests.settle_interest(interest=interest, withdraws=True, user=user)
        return f"{participant} se retire de ce point : ce membre ne vote ni en son nom ni par procuration."


class OpenBallotView(ConsoleFormView[list[Resolution]]):
    """The form that opens a vote by show of hands, by roll call, on paper or electronically.

    `?texte=` is the ID of the resolution to vote on, `?point=` that of an item whose elections are opened
    together, and `?refaire=` that of a contested ballot to repeat.
    """

    page_title = "Mettre aux voix"
    form_template = "association/governance/votes/backoffice/console/open_vote.html"
    not_found_message = "Ce vote est déjà ouvert, ou n’est pas à l’ordre du jour de cette séance."
    #: Maps each voting method to (secret, by_phone).
    WAYS = {
        "mains": (False, False),
        "nominatif": (False, True),
        "papier": (True, False),
        "secret": (True, True),
    }

    def find_subject(self) -> list[Resolution] | None:
        rows = Resolution.objects.select_related("item__meeting", "college").filter(
            item__meeting=self.meeting
        )
        if self.contested:
            return [rows.get(pk=self.contested.resolution_id)]
        if "point" in self.request.GET:
            item = self.find_item()
            elections = ItemVotes(item).elections_to_open if item else []
            return elections or None
        return list(rows.filter(pk=parse_pk(self.request.GET.get("texte")))) or None

    @cached_property
    def contested(self) -> Ballot | None:
        closed_ballots = Ballot.objects.filter(
            resolution__item__meeting=self.meeting, state=Ballot.State.CLOSED
        )
        return closed_ballots.filter(pk=parse_pk(self.request.GET.get("refaire"))).first()

    def get_context_data(self, **kwargs):
        rules = self.meeting.rule_set
        first = self.subject[0]
        must_be_secret = first.is_election and rules.has_secret_elections
        preview = ballots.preview_ballot(self.meeting, *self.subject)
        is_remote_election = preview.is_all_remote and first.is_election
        secret_way = "papier" if self.meeting.outside_convocation and not preview.is_all_remote else "secret"
        return super().get_context_data(**kwargs) | {
            "preview": preview,
            "resolution": first,
            "elections": [(row, preview.elector_counts[row.pk]) for row in self.subject if row.is_election],
            "candidate_chair": get_chair_if_candidate(*self.subject),
            "must_be_secret": must_be_secret,
            "article": format_article(rules.secret_article),
            "remote_voting": rules.remote_voting,
            "can_vote_by_name": rules.remote_voting or not is_remote_election,
            "chosen": self.request.POST.get("comment") or (secret_way if must_be_secret else "mains"),
            "former": describe_ballot_result(self.contested) if self.contested else "",
            "because": self.request.POST.get("motif", ""),
        }

    def perform(self) -> str:
        method = self.WAYS.get(self.request.POST.get("comment"))
        if method is None:
            raise BusinessRuleError("Choisissez le mode de vote.")
        secret, by_phone = method
        user = self.request.user
        if self.contested:
            reason = normalize_text(self.request.POST.get("motif", ""))
            ballot = corrections.repeat_vote(
                ballot=self.contested, because=reason, secret=secret, by_phone=by_phone, user=user
            )
            opened = [ballot]
        else:
            opened = ballots.open_ballots(
                resolutions=self.get_chosen_resolutions(), secret=secret, by_phone=by_phone, user=user
            )
        voters = Participant.objects.filter(elector_entries__ballot__in=opened).distinct().count()
        message = f"Le vote est ouvert : {format_count(voters, 'votant')}"
        if by_phone:
            return f"{message}, par vote électronique."
        self.next_form = reverse("console:count", args=[self.meeting.pk], query={"scrutin": opened[0].pk})
        return f"{message}. Comptez les voix, puis saisissez les résultats."

    def get_chosen_resolutions(self) -> list[Resolution]:
        """Return the resolution, or the elections that are ticked."""
        if "point" not in self.request.GET:
            return self.subject
        ticked = self.request.POST.getlist("election")
        chosen = [election for election in self.subject if str(election.pk) in ticked]
        if not chosen:
            raise BusinessRuleError("Cochez au moins une élection.")
        return chosen


class IssueVotingCodeView(ConsoleFormView[Participant]):
    """The form that issues a voting code to an attendee without an account. The code is shown only once."""

    page_title = "Code de vote"
    form_template = "association/governance/votes/backoffice/console/code.html"
    not_found_message = "Cherchez d’abord le membre dans la salle."

    def find_subject(self) -> Participant | None:
        participants = self.meeting.participants.with_names()
        return participants.filter(pk=parse_pk(self.request.GET.get("membre")), is_guest=False).first()

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"line": self.subject}

    def perform(self) -> str:
        code = voting_codes.issue_code(participant=self.subject, user=self.request.user)
        return (
            f"Code de vote {elide('de', self.subject)} : {format_code_in_groups(code)}. Notez-le et "
            "remettez-le en main propre : il ne sera plus affiché. Il est valable sur un seul téléphone."
        )
