"""An act by which somebody approves what they read, and nothing else."""

from django import forms

from cms.backoffice.transitions import TransitionView
from training.charter.rules.checksum import checksum


class ReadingForm(forms.Form):
    """seen: the checksum of the content that was shown."""

    seen = forms.CharField(widget=forms.HiddenInput, max_length=64)


class ReadingView(TransitionView):
    """Its form (a ReadingForm) carries the checksum of what was shown; content: that."""

    content = None

    def get_initial(self):
        return {"seen": checksum(self.content)}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        if context["form"].is_bound:
            # Shown again: what is read now is what counts.
            context["form"].data = context["form"].data.copy()
            context["form"].data["seen"] = checksum(self.content)
        return context
