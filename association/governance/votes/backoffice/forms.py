"""Forms of the actions on a decision."""

from django import forms
from django.utils.html import format_html

from association.governance.models import Candidate, ItemKind, Seat
from association.governance.votes.posts import ElectedPost, ElectorateChoice, get_posts
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.seats_to_elect import get_seats_to_elect
from association.people.backoffice.choosers import person_chooser
from association.people.backoffice.fields import OrganisationField, PersonField
from association.people.models import Person
from cms.backoffice.fields import DatePickerField


class ResolutionTextForm(forms.Form):
    text = forms.CharField(
        label="Texte mis aux voix",
        max_length=4000,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Ce texte est affiché en séance et repris dans le procès-verbal. Après la convocation, "
        "celui-ci cite aussi le texte initial.",
    )


class ElectionForm(forms.Form):
    """The form for a new election. `everything` also offers seats that the body does not usually elect."""

    item = forms.ModelChoiceField(label="Point de l’ordre du jour", queryset=None, empty_label=None)
    seats = forms.ModelMultipleChoiceField(
        label="Sièges à pourvoir", queryset=None, widget=forms.CheckboxSelectMultiple
    )
    voters = forms.ChoiceField(
        label="Qui vote ?",
        choices=ElectorateChoice,
        initial=ElectorateChoice.STATUTES,
        widget=forms.RadioSelect,
    )

    def __init__(self, *args, meeting, everything, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = meeting.items.filter(kind=ItemKind.ELECTION)
        groups = get_seats_to_elect(meeting, everything=everything)
        field = self.fields["seats"]
        field.queryset = Seat.objects.filter(
            pk__in=[status.seat.pk for _, group in groups for status in group]
        )
        field.choices = [
            (heading, [(status.seat.pk, self.get_seat_label(status)) for status in group])
            for heading, group in groups
        ]
        field.help_text = "Pour se présenter à un siège réservé à un collège, il faut en faire partie."
        if meeting.rule_set.college_elects_officers:
            self.fields[
                "voters"
            ].help_text = "Selon les statuts, chaque collège élit ses sièges, y compris ceux du bureau."
        else:
            self.fields["voters"].help_text = (
                "Selon les statuts, toute l’instance élit les membres du bureau (présidence, trésorerie…), "
                "et chaque collège élit ses autres sièges."
            )
        if not everything:
            more = "Afficher tous les sièges"
            field.help_text = format_html('{} <a href="?tous">{}</a>', field.help_text, more)

    @staticmethod
    def get_seat_label(place):
        """Return a label such as « Siège 3 (vacant, depuis le 12 mars 2026) »."""
        return f"{place.seat.label} ({place.status.label.lower()}, {place.explanation})"


class CandidateForm(forms.Form):
    person = forms.ModelChoiceField(label="Candidat", queryset=Person.objects.all())
    seat = forms.ModelChoiceField(label="Poste visé", queryset=None, widget=forms.RadioSelect)
    organisation = OrganisationField("Organisation", required=False)
    deputy = PersonField("Suppléant", required=False, help_text="Facultatif : élu avec le candidat.")
    list_name = forms.CharField(
        label="Liste", max_length=100, help_text=Candidate._meta.get_field("list_name").help_text
    )

    def __init__(self, *args, resolution, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["person"].widget = person_chooser.widget_class()
        posts = get_posts(resolution)
        if len(posts) > 1:
            self.fields["seat"].queryset = resolution.seats.all()
            self.fields["seat"].choices = [(post.seats[0].pk, self.describe(post)) for post in posts]
        else:
            del self.fields["seat"]
            if college := posts[0].seats[0].college:
                self.fields[
                    "organisation"
                ].help_text = (
                    f"Un membre du collège « {college} ». Par défaut, celui que le candidat représente."
                )
        if resolution.item.meeting.rule_set.election_method == ElectionMethod.PEOPLE:
            del self.fields["list_name"]
        elif last := resolution.candidates.last():
            self.fields["list_name"].initial = last.list_name

    @staticmethod
    def describe(post: ElectedPost) -> str:
        """Name a post, with the college that may stand for it unless the name already says it."""
        college = post.seats[0].college
        if college is None or str(college) in post.name:
            return post.name
        return f"{post.name} (collège « {college} »)"


class WithdrawCandidateForm(forms.Form):
    candidate = forms.ModelChoiceField(label="Candidature à retirer", queryset=None, empty_label=None)

    def __init__(self, *args, resolution, **kwargs):
        super().__init__(*args, **kwargs)
        rows = resolution.candidates.filter(withdrawn=False)
        self.fields["candidate"].queryset = rows.select_related("person")


class DecisionFollowUpForm(forms.Form):
    owner = PersonField("Responsable", required=False)
    due_on = DatePickerField("Échéance", required=False)
