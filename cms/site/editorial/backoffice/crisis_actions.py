"""Views that announce, update and end a crisis. An announcement has a form, then a preview to confirm."""

from dataclasses import replace
from typing import Any

from django import forms
from django.http import QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.html import strip_tags

from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.french import format_thousands
from cms.core.refusals import shows_refusal_on_form
from cms.site.editorial import crisis_kit, services
from cms.site.editorial.crisis_kit import Announcement
from cms.site.editorial.models import Crisis, CrisisPage

#: CPCE art. L34-5 requires prior consent only for advertising. Under GDPR art. 21, people who opted out are
#: not e-mailed.
SEND_EMAIL_HELP = (
    "L’e-mail est envoyé immédiatement, même aux personnes "
    "désinscrites de la newsletter du réseau. Celles qui ont refusé tous les envois ne le reçoivent pas."
)


class AnnouncementForm(forms.Form):
    title = forms.CharField(
        label="Titre",
        max_length=120,
        help_text="« Panne informatique : les soins continuent »",
    )
    message = forms.CharField(
        label="Message",
        max_length=300,
        widget=forms.Textarea(attrs={"rows": 2}),
        help_text="Une phrase ou deux : ce qui change, et pour qui. Affiché en haut de toutes les pages.",
    )
    text = CrisisPage._meta.get_field("text").formfield(
        label="Texte",
        help_text="Facultatif : ce qu’il faut faire, qui appeler. Affiché sur la page de crise.",
    )
    send_email = forms.BooleanField(
        label="Envoyer aussi un e-mail", required=False, help_text=SEND_EMAIL_HELP
    )
    audiences = forms.MultipleChoiceField(
        label="Destinataires de l’e-mail", required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args, user, **kwargs):
        super().__init__(*args, **kwargs)
        audiences = crisis_kit.collect_from_parts("get_audiences")
        self.fields["audiences"].choices = [
            (audience.key, f"{audience.label} ({format_thousands(audience.count)})") for audience in audiences
        ]
        self.initial["audiences"] = [audience.key for audience in audiences if audience.is_default]
        self.user = user
        self.list_fields = dict(
            crisis_kit.collect_from_parts("get_list_fields", user, self.data or QueryDict())
        )
        self.fields |= self.list_fields

    def clean(self):
        data = super().clean()
        has_recipients = data.get("audiences") or data.get("saved_lists")
        if data.get("send_email") and not (has_recipients or self.has_error("saved_lists")):
            self.add_error("audiences", "Cochez au moins un groupe de destinataires.")
        return data

    def get_announcement(self) -> Announcement:
        data = self.cleaned_data
        announcement = Announcement(data["title"], data["message"], data["text"], author=self.user)
        if not data["send_email"]:
            return announcement
        lists: dict[str, Any] = {
            name: tuple(field.get_lists(data[name])) for name, field in self.list_fields.items()
        }
        return replace(announcement, audiences=tuple(data["audiences"]), **lists)

    def clean_text(self):
        """Return an empty string for the empty paragraph that a blank rich text editor submits."""
        text = self.cleaned_data["text"]
        return text if strip_tags(text).strip() else ""


class AnnouncementMixin:
    """A mixin for action views that shows the form, then the consequences and previews to confirm."""

    form_class = AnnouncementForm
    template_name = "cms/site/editorial/backoffice/announce.html"
    #: The Announcement being previewed, or None while the form is being filled in.
    announcement = None
    #: The Crisis, or None if it does not exist yet.
    object = None

    def get_initial(self):
        return vars(services.get_current_announcement(self.object)) if self.object else {}

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"user": self.request.user}

    def post(self, request, *args, **kwargs):
        if "correct" in request.POST:
            return self.render_to_response(self.get_context_data())
        return super().post(request, *args, **kwargs)

    @shows_refusal_on_form
    def form_valid(self, form):
        self.announcement = form.get_announcement()
        if "seen" in self.request.POST:
            return super().form_valid(form)
        return self.render_to_response(self.get_context_data(form=form))

    def form_invalid(self, form):
        self.announcement = None
        return super().form_invalid(form)

    def get_crisis(self) -> Crisis:
        return self.object or Crisis(title=self.announcement.title, message=self.announcement.message)

    def get_consequences(self):
        if not self.announcement:
            return []
        return crisis_kit.collect_from_parts("describe_announcement", self.get_crisis(), self.announcement)

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs) | {"announcement": self.announcement}
        if self.announcement:
            context["seen"] = self.get_crisis().version
            context["previews"] = crisis_kit.collect_from_parts(
                "get_previews", self.get_crisis(), self.announcement
            )
            # The raw POST values are sent again, because the rich text widget does not submit the format that
            # it is given.
            names = context["form"].fields
            context["sent"] = [(name, value) for name in names for value in self.request.POST.getlist(name)]
        return context


class AnnounceCrisisView(AnnouncementMixin, ActionView):
    """The view that announces an unprepared crisis.

    While a crisis is on, it redirects to that crisis's update view, because there is only one banner.
    """

    label = "Annoncer une crise"
    icon = "warning"
    permission_required = "switch"
    is_destructive = True
    success_message = "l’annonce est en ligne."

    def get(self, request, *args, **kwargs):
        if ongoing := Crisis.objects.filter(state=Crisis.State.ON).first():
            return redirect(reverse("crisis:mettre-a-jour", args=[ongoing.pk]))
        return super().get(request, *args, **kwargs)

    def perform(self, data):
        return services.create_and_start_crisis(announcement=self.announcement, user=self.request.user)


class CrisisTransitionView(TransitionView):
    permission_required = "switch"
    guard = staticmethod(services.check_in_progress)


class StartCrisisView(AnnouncementMixin, CrisisTransitionView):
    slug = "declencher"
    label = "Annoncer la crise"
    icon = "warning"
    guard = staticmethod(services.check_prepared)
    is_primary = True
    success_message = "l’annonce est en ligne."
    is_destructive = True

    def perform(self, data):
        return services.start_crisis(
            crisis=self.object, announcement=self.announcement, user=self.request.user
        )


class UpdateCrisisView(AnnouncementMixin, CrisisTransitionView):
    slug = "mettre-a-jour"
    label = "Mettre à jour"
    icon = "edit"
    is_primary = True
    success_message = "la mise à jour est en ligne."

    def perform(self, data):
        seen = self.request.POST["seen"]
        return services.update_crisis(
            crisis=self.object, announcement=self.announcement, seen_version=seen, user=self.request.user
        )


class EndCrisisView(CrisisTransitionView):
    slug = "terminer"
    label = "Terminer la crise"
    icon = "check"
    success_message = "le bandeau est retiré, la page reste consultable."

    def get_consequences(self):
        return [
            *crisis_kit.collect_from_parts("describe_end", self.object),
            "Pour annoncer la fin de la crise, publiez d’abord une mise à jour.",
        ]

    def perform(self, data):
        return services.end_crisis(crisis=self.object, user=self.request.user)
