"""Base classes for actions in which a user approves exactly the content that was displayed."""

from django import forms

from cms.backoffice.transitions import TransitionView
from training.charter.rules.checksum import compute_checksum


class ContentApprovalForm(forms.Form):
    """A form whose hidden `seen` field carries the checksum of the displayed content."""

    seen = forms.CharField(widget=forms.HiddenInput, max_length=64)


class ContentApprovalView(TransitionView):
    """A view that puts the checksum of its `content` attribute in its ContentApprovalForm."""

    content = None

    def get_initial(self):
        return {"seen": compute_checksum(self.content)}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        if context["form"].is_bound:
            # The form is shown again with the current content, so the checksum must be that of this content.
            context["form"].data = context["form"].data.copy()
            context["form"].data["seen"] = compute_checksum(self.content)
        return context
