"""The form of an issue in the back office."""

from cms.site.pages.editing.forms import PageForm


class IssueForm(PageForm):
    """Page form that also keeps the choices of the « Test et envoi » panel."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        # The audience of a campaign was chosen for this newsletter, and a live page is in its archive.
        issue = self.instance
        if issue.pk and (issue.live or issue.campaigns.exclude(state="cancelled").exists()):
            self.fields["newsletter"].disabled = True

    def clean(self):
        cleaned = super().clean()
        if "scheduled_at" in self.data:  # Only those who may send have this panel.
            self.instance.sending_choices = {
                "recipients": self.data.getlist("recipients"),
                "excluded": self.data.getlist("excluded"),
                "scheduled_at": self.data["scheduled_at"],
            }
        return cleaned
