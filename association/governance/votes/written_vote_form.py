"""The form for voting in writing, used by members on their convocation and by staff for a vote by post."""

from hashlib import sha256

from django import forms

from association.governance.models import Meeting, Participant, Resolution
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services.written_votes import get_texts_to_vote

ABSTENTION = "abstention"
CHOICES = [(FOR, "Pour"), (AGAINST, "Contre"), (ABSTENTION, "Abstention")]


class WrittenVoteForm(forms.Form):
    """One choice per text. A field's name depends on the wording, so a vote on a former one is not accepted.

    Args:
        voter: The participant whose current votes are preselected.
    """

    def __init__(self, *args, meeting: Meeting, voter: Participant | None = None, **kwargs):
        super().__init__(*args, **kwargs)
        self.texts = {
            f"vote_{text.pk}_{sha256(text.text.encode()).hexdigest()[:8]}": text
            for text in get_texts_to_vote(meeting)
        }
        cast = dict(voter.written_votes.valid().values_list("resolution", "choice")) if voter else {}
        self.has_voted = bool(cast) and all(text.pk in cast for text in self.texts.values())
        for number, (name, text) in enumerate(self.texts.items(), start=1):
            self.fields[name] = forms.ChoiceField(
                label=f"Résolution n° {number}" if len(self.texts) > 1 else "Résolution",
                help_text=text.text,
                choices=CHOICES,
                widget=forms.RadioSelect,
                initial=next(iter(cast[text.pk]), ABSTENTION) if text.pk in cast else None,
            )

    def get_choices(self) -> dict[Resolution, list[str]]:
        """Return the votes as `cast_written_votes()` takes them."""
        data = self.cleaned_data
        return {text: [] if data[name] == ABSTENTION else [data[name]] for name, text in self.texts.items()}
