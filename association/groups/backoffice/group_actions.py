"""Actions on a group: create, poll for a date, suspend, resume, close, correct its creation date."""

from typing import Any

from django import forms
from django.urls import reverse

from association.groups.join_forms import NameField
from association.groups.models import GroupMeeting, StatusPeriod, WorkingGroup
from association.groups.rules.address_lists import parse_entry
from association.groups.rules.periods import SOURCE_STATUSES, StatusAction
from association.groups.services import groups
from association.groups.services.colleagues import Colleague, find_email_owner
from association.groups.services.date_polls import check_can_poll, plan_polled_meeting
from association.groups.services.default_groups import create_default_groups
from association.groups.services.groups import get_meetings_convened_from
from association.groups.services.new_groups import publish_groups_section, set_up_group
from association.meetings.backoffice import EmailReportMixin
from association.meetings.date_poll_views import StaffDatePollView
from association.meetings.schedule import format_meeting_time
from association.people.rules.names import find_medical_title
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.cleaners import canonical_email
from cms.core.dated import today

DECISION_HELP = "Instance, date et numéro. Exemple : « Conseil d’administration du 12 mars 2026 »."


class CreateGroupForm(forms.ModelForm):
    lead_email = forms.CharField(
        label="Adresse e-mail de l’animateur",
        max_length=254,
        required=False,
        help_text="Si le réseau ne connaît pas encore cette personne, indiquez aussi son nom.",
    )
    lead_first_name = NameField("Prénom de l’animateur", required=False)
    lead_last_name = NameField("Nom de l’animateur", required=False)
    start_on = DatePickerField(
        "Actif à partir du",
        initial=today,
        help_text="Date de création réelle du groupe. Aucun rôle ne peut commencer avant.",
    )
    decision = forms.CharField(label="Décision", max_length=200, required=False, help_text=DECISION_HELP)

    class Meta:
        model = WorkingGroup
        fields = ["name", "kind", "tumour_site", "mission", "is_published"]
        widgets = {"mission": forms.Textarea(attrs={"rows": 3})}

    def clean_lead_email(self) -> Colleague:
        """Return the address, with the name that may have been pasted with it."""
        address, last_name, first_name = parse_entry(self.cleaned_data["lead_email"])
        email = canonical_email(forms.EmailField(required=False).clean(address))
        name_field = self.fields["lead_last_name"]
        return Colleague(email, name_field.clean(last_name), name_field.clean(first_name))

    def clean(self) -> dict[str, Any]:
        """Replace the three fields of the lead with `lead`, which is None if they are empty."""
        super().clean()
        data = self.cleaned_data
        if self.errors:
            return data
        pasted = data.pop("lead_email")
        last_name = data.pop("lead_last_name") or pasted.last_name
        first_name = data.pop("lead_first_name") or pasted.first_name
        typed_names = (self[name].data for name in ("lead_first_name", "lead_last_name", "lead_email"))
        lead = Colleague(pasted.email, last_name, first_name, find_medical_title(*typed_names))
        if not lead.email:
            if lead.last_name or lead.first_name:
                raise forms.ValidationError({"lead_email": "Indiquez l’adresse e-mail de l’animateur."})
            return data | {"lead": None}
        if not lead.last_name:
            owner = find_email_owner(lead)
            if owner is None:
                raise forms.ValidationError({"lead_last_name": "Indiquez le nom de l’animateur."})
            lead = Colleague(lead.email, owner.last_name, owner.first_name)
        return data | {"lead": lead}


class GroupTransitionForm(forms.Form):
    """The date, decision and reason of a change of a group's status."""

    on = DatePickerField("À partir du", initial=today)
    decision = forms.CharField(label="Décision", max_length=200, required=False, help_text=DECISION_HELP)
    reason = forms.CharField(label="Motif", required=False, widget=forms.Textarea(attrs={"rows": 3}))


class SuspendGroupForm(GroupTransitionForm):
    cancel_meetings = forms.BooleanField(
        label="Annuler les réunions déjà convoquées pour ce jour ou après",
        help_text="Les invités sont prévenus par e-mail.",
        required=False,
    )


class CloseGroupForm(GroupTransitionForm):
    on = LastDayField(
        "Jusqu’au",
        initial=today,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )


class StartDateForm(forms.Form):
    start_on = DatePickerField(
        "Date de création", initial=today, help_text="Aucun rôle ne peut commencer avant."
    )


class CreateGroupView(ActionView):
    """The action that creates a group."""

    model = WorkingGroup
    label = "Créer un groupe"
    permission_required = "add"
    form_class = CreateGroupForm
    success_message = "le groupe est créé."
    consequences = [
        "Le groupe est actif à partir du jour choisi.",
        "Son animateur reçoit un e-mail qui lui ouvre le groupe dans Mon espace. Vous pouvez aussi le "
        "désigner plus tard.",
        "Sa page publique permet de demander à le rejoindre. La rubrique « Groupes de travail » du site est "
        "publiée avec elle, si elle ne l’a jamais été.",
    ]

    def perform(self, data):
        return set_up_group(user=self.request.user, **data)


class CreateSuggestedGroupsView(ActionView):
    """The action that creates the groups that most networks have, on a site that has none yet."""

    model = WorkingGroup
    label = "Créer les groupes proposés"
    permission_required = "add"
    form_class = StartDateForm
    success_message = "le premier des groupes proposés est créé, avec les autres."
    consequences = [
        "Onze groupes de spécialité et onze groupes transversaux sont créés, sans membres.",
        "Chacun a sa page publique, dans la rubrique « Groupes de travail » du site.",
        "Vous pourrez renommer chacun, ou clore ceux que le réseau n’a pas.",
    ]

    def perform(self, data):
        created = create_default_groups(on=data["start_on"], user=self.request.user)
        publish_groups_section(user=self.request.user)
        return created[0]

    def get_detail_url(self, record):
        return reverse(self.index_url_name)


class GroupTransitionView(TransitionView):
    """Base view for a change of a group's status. The group's latest status decides if it is allowed."""

    transition = None
    permission_required = "decide"
    form_class = GroupTransitionForm

    @classmethod
    def is_possible(cls, group: WorkingGroup) -> bool:
        return group.last_status in SOURCE_STATUSES[cls.transition]

    def perform(self, data):
        return self.service(group=self.object, user=self.request.user, **data)


class BaseStopGroupView(GroupTransitionView, EmailReportMixin):
    """Base view for suspending or closing a group. It lists the upcoming meetings before confirmation."""

    def perform(self, data):
        stopped = super().perform(data)
        for report in stopped.cancellations:
            self.report_emails(report, f"« {report.meeting.title} », annulée : ")
        return stopped.group

    def describe_convened_meetings(self) -> list[str]:
        """Return a French sentence for each upcoming meeting that is already convened."""
        upcoming = get_meetings_convened_from(self.object, today())
        return [
            f"Déjà convoquée : « {meeting.title} », {format_meeting_time(meeting)}." for meeting in upcoming
        ]


class SuspendGroupView(BaseStopGroupView):
    slug = "suspendre"
    label = "Suspendre"
    icon = "no-view"
    transition = StatusAction.SUSPEND
    form_class = SuspendGroupForm
    service = staticmethod(groups.suspend)
    success_message = "le groupe est suspendu."

    def get_consequences(self):
        return [
            "Le groupe ne se réunit plus jusqu’à sa réouverture. Ses membres conservent leur rôle.",
            "Sa page publique indique qu’il est suspendu, sans afficher le motif.",
            *self.describe_convened_meetings(),
        ]


class ResumeGroupView(GroupTransitionView):
    slug = "rouvrir"
    label = "Rouvrir"
    icon = "view"
    transition = StatusAction.RESUME
    service = staticmethod(groups.resume)
    success_message = "le groupe est de nouveau actif."

    @classmethod
    def is_next_step(cls, group: WorkingGroup) -> bool:
        return group.last_status == StatusPeriod.Status.SUSPENDED

    def get_consequences(self):
        sentences = ["Le groupe est actif à partir du jour choisi."]
        if self.object.last_status is None:
            sentences.append(
                "Les rôles terminés lors de la clôture ne sont pas rétablis automatiquement : ajoutez-les "
                "de nouveau."
            )
        return sentences


class CloseGroupView(BaseStopGroupView):
    slug = "clore"
    label = "Clore"
    icon = "circle-xmark"
    transition = StatusAction.CLOSE
    is_destructive = True
    form_class = CloseGroupForm
    service = staticmethod(groups.close)
    success_message = "le groupe est clos."

    def get_consequences(self):
        return [
            "Le groupe existe jusqu’au jour choisi inclus. Les rôles en cours prennent fin en même temps.",
            "Son historique, ses réunions et ses documents sont conservés. Vous pourrez le rouvrir.",
            "Les réunions convoquées après ce jour sont annulées et les invités sont prévenus.",
            *self.describe_convened_meetings(),
        ]


class CorrectStartDateView(TransitionView):
    slug = "date-de-creation"
    label = "Corriger la date de création"
    icon = "edit"
    permission_required = "decide"
    form_class = StartDateForm
    service = staticmethod(groups.correct_start_date)
    service_argument = "group"
    success_message = "la date de création est corrigée."

    def get_initial(self):
        return {"start_on": self.object.periods.earliest("start_on").start_on}


class GroupDatePollView(StaffDatePollView):
    audience = "Chaque membre du groupe"
    guard = staticmethod(check_can_poll)
    plan_meeting = staticmethod(plan_polled_meeting)

    def get_meeting_url(self, meeting: GroupMeeting) -> str:
        return reverse("groupmeeting:inspect", args=[meeting.pk])


GROUP_ACTION_VIEWS = (
    GroupDatePollView,
    ResumeGroupView,
    SuspendGroupView,
    CloseGroupView,
    CorrectStartDateView,
)
