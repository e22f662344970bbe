"""Back-office view where staff record a request to subscribe or unsubscribe, made by phone or by post."""

from django import forms
from django.http import Http404
from django.urls import path, reverse
from django.utils.functional import cached_property
from wagtail import hooks
from wagtail.admin.widgets.button import Button

from association.people.models import Person
from cms.backoffice import detail_buttons
from cms.backoffice.transitions import ActionView
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.issues.models import Newsletter

ALL_NEWSLETTERS = "toutes"
SUBSCRIBER_MODELS: dict[str, type[Person] | type[Contact]] = {"personne": Person, "contact": Contact}


class SubscriptionRequestForm(forms.Form):
    newsletter = forms.ChoiceField(label="Newsletter", choices=[])
    is_subscribed = forms.TypedChoiceField(
        label="Que demande-t-on ?",
        choices=[("non", "Désabonner"), ("oui", "Abonner")],
        widget=forms.RadioSelect,
        coerce=lambda value: value == "oui",
        initial="non",
    )
    evidence = forms.CharField(
        label="Justificatif", max_length=200, help_text="Par exemple « Appel du 12 mars 2027 »."
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        newsletters = [
            (str(newsletter.pk), newsletter.name) for newsletter in Newsletter.objects.filter(in_use=True)
        ]
        self.fields["newsletter"].choices = [*newsletters, (ALL_NEWSLETTERS, "Toutes les newsletters")]

    def clean(self):
        data = super().clean()
        if data.get("newsletter") == ALL_NEWSLETTERS and data.get("is_subscribed"):
            raise forms.ValidationError("Pour un abonnement, choisissez une seule newsletter.")
        return data


class SubscriptionRequestView(ActionView):
    """View that records a request, at /admin/lettres/demande/<personne or contact>/<pk>/."""

    model = SubscriptionPreference
    permission_required = "add"
    label = "Abonner ou désabonner"
    icon = "mail"
    form_class = SubscriptionRequestForm
    success_message = "la demande est enregistrée."
    consequences = ["La personne pourra ensuite modifier ce choix elle-même."]

    @cached_property
    def subscriber(self) -> Person | Contact:
        model = SUBSCRIBER_MODELS.get(self.kwargs["kind"])
        if model is None:
            raise Http404
        subscriber = model.objects.filter(pk=self.kwargs["pk"]).first()
        if subscriber is None:
            raise Http404
        return subscriber

    def get_page_subtitle(self):
        return str(self.subscriber)

    def get_back_url(self):
        return self.subscriber.get_backoffice_url()

    def get_detail_url(self, record):
        return self.get_back_url()

    def get_breadcrumbs_items(self):
        return [
            *self.breadcrumbs_items,
            {"url": self.get_back_url(), "label": str(self.subscriber)},
            *self.get_extra_breadcrumbs(),
        ]

    def perform(self, data):
        newsletter = (
            None if data["newsletter"] == ALL_NEWSLETTERS else Newsletter.objects.get(pk=data["newsletter"])
        )
        record_preference(
            subscriber=self.subscriber,
            newsletter=newsletter,
            is_subscribed=data["is_subscribed"],
            source=SubscriptionPreference.Source.STAFF,
            proof={"evidence": data["evidence"]},
            user=self.request.user,
        )
        return self.subscriber


@hooks.register("register_admin_urls")
def register_url():
    return [
        path(
            "lettres/demande/<str:kind>/<int:pk>/",
            SubscriptionRequestView.as_view(),
            name="newsletter_record_request",
        )
    ]


@detail_buttons.register
def request_button(record, user):
    """Offer the action on a contact. A person has it beside their subscriptions, in « En cours »."""
    if not (isinstance(record, Contact) and user.has_perm("audiences.add_subscriptionpreference")):
        return []
    url = reverse("newsletter_record_request", args=["contact", record.pk])
    return [
        Button(SubscriptionRequestView.label, url=url, icon_name=SubscriptionRequestView.icon, priority=40)
    ]
