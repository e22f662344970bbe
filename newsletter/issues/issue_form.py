"""The form of an issue in the back office."""

from cms.site.pages.editing.forms import PageForm


class IssueForm(PageForm):
    """Page form that requires a preheader on publication, since the issue could not be sent without one."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        # The recipients of a campaign were selected for this newsletter.
        if self.instance.pk and self.instance.campaigns.exclude(state="cancelled").exists():
            self.fields["newsletter"].disabled = True

    def clean(self):
        cleaned = super().clean()
        if not self.is_deferred_validation and not cleaned.get("preheader"):
            self.add_error(
                "preheader",
                "Il manque le texte d’aperçu, affiché à côté de l’objet dans la boîte de réception.",
            )
        if "scheduled_at" in self.data:  # Only those who may send have this panel.
            self.instance.sending_choices = {
                "recipients": self.data.getlist("recipients"),
                "scheduled_at": self.data["scheduled_at"],
            }
        return cleaned
