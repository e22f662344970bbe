"""The « Droits de publication » page, where a small network lets authors publish without a review."""

from django import forms
from django.contrib.auth import get_user_model
from django.urls import reverse
from wagtail import hooks

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.roles import Role
from cms.backoffice.transitions import ActionView
from cms.core.french import format_list
from cms.site.editorial.models import PublishingRules
from cms.site.editorial.services import set_publishing_rules


class PublishingRulesForm(forms.Form):
    reviewed_by = forms.ChoiceField(
        label="Une personne peut-elle publier seule ?",
        choices=PublishingRules.Reviewer,
        widget=forms.RadioSelect,
    )


class PublishingRulesView(TopLevelPageMixin, ActionView):
    model = PublishingRules
    label = "Définir les droits de publication"
    page_title = "Droits de publication"
    header_icon = "check"
    permission_required = "change"
    form_class = PublishingRulesForm
    success_message = "le réglage est enregistré et s’applique immédiatement."

    def get_initial(self):
        return {"reviewed_by": PublishingRules.load().reviewed_by or PublishingRules.Reviewer.ANOTHER}

    def get_consequences(self):
        """Describe the setting and name the users that it affects."""
        writers = get_user_model().objects.filter(
            groups__name=Role.COMMUNICATION_OFFICER.label, is_active=True
        )
        names = [str(user) for user in writers.order_by("last_name", "pk")]
        names_sentence = f" Aujourd’hui : {format_list(names)}." if names else ""
        return [
            "Ce réglage concerne les pages rédigées par le rôle "
            f"« {Role.COMMUNICATION_OFFICER.label} ».{names_sentence}",
            f"Le rôle « {Role.EDITOR_IN_CHIEF.label} » peut toujours publier, et une relecture peut "
            "toujours lui être demandée.",
        ]

    def perform(self, data):
        return set_publishing_rules(user=self.request.user, **data)

    def get_back_url(self):
        return reverse("wagtailadmin_home")

    def get_detail_url(self, record):
        return self.get_back_url()


@hooks.register("before_edit_setting")
def edit_publishing_rules(request, instance):
    """Serve PublishingRulesView instead of Wagtail's edit view for this setting, at the same URL."""
    if isinstance(instance, PublishingRules):
        return PublishingRulesView.as_view()(request)
    return None
