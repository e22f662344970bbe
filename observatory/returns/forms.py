"""The form of a return. A draft keeps whatever can be read; sending asks for all of it."""

from django import forms

from observatory.indicators import entry
from observatory.returns.lines import REASONS
from observatory.texts import text_field, without_patient

NAMES = ("first", "second", "reason", "why")


def name_of(line, what):
    return f"{what}_{line.indicator.pk}"


class ReturnForm(forms.Form):
    revision = forms.IntegerField(widget=forms.HiddenInput)
    comment = text_field(
        "Votre année, en quelques lignes", 6000, rows=6, required=False,
        help_text="Ce que les chiffres ne disent pas\u00a0: réussites, difficultés, attentes. Rien sur un "
        "patient.",
    )  # fmt: skip

    def __init__(self, data=None, *, one, lines, sending=False):
        super().__init__(data, initial={"revision": one.revision, "comment": one.comment})
        self.lines, self.sending = lines, sending
        for line in lines:
            fields = (
                *entry.fields_of(line.indicator, line.year),
                forms.ChoiceField(
                    label="Pas de chiffre\u00a0?", choices=[("", "—"), *REASONS], required=False
                ),
                forms.CharField(
                    label="Explication", max_length=500, required=False, validators=[without_patient]
                ),
            )
            for what, field, initial in zip(NAMES, fields, (*line.typed, line.reason, line.why), strict=True):
                if field:
                    field.initial = initial
                    self.fields[name_of(line, what)] = field

    @property
    def parts(self):
        """For the template: each line, its fields of numbers, its reason and its explanation."""
        return [
            (
                line,
                [self[name] for what in NAMES[:2] if (name := name_of(line, what)) in self.fields],
                self[name_of(line, "reason")],
                self[name_of(line, "why")],
            )
            for line in self.lines
        ]

    @property
    def faults(self):
        """(the name of a line, its first field that is wrong)."""
        found = [
            (
                str(line.indicator),
                [self[name] for what in NAMES if (name := name_of(line, what)) in self.errors],
            )
            for line in self.lines
        ]
        found.append((self["comment"].label, [self["comment"]] if "comment" in self.errors else []))
        return [(name, fields[0]) for name, fields in found if fields]

    def _said(self, line):
        return [self.cleaned_data.get(name_of(line, what)) for what in NAMES]

    def clean(self):
        for line in self.lines if self.sending else ():
            if not any(name_of(line, what) in self.errors for what in NAMES):
                self._check(line)

    def _check(self, line):
        first, second, reason, why = self._said(line)
        if reason:
            if (first, second) != (None, None):
                self.add_error(name_of(line, "reason"), "Gardez le chiffre, ou ce motif\u00a0: pas les deux.")
            return
        try:
            value = entry.value_of(line.indicator, first, second)
        except forms.ValidationError as error:
            self.add_error(name_of(line, "first"), error)
            return
        if value is None:
            self.add_error(
                name_of(line, "first"), "Donnez un chiffre, même zéro, ou dites pourquoi il n’y en a pas."
            )
        elif line.moves_much(value) and not why:
            said = (
                f"De {line.before} à {line.in_words(value)}\u00a0: plus de 30\u00a0% d’écart. Dites pourquoi "
                "en une phrase."
            )
            self.add_error(name_of(line, "why"), said)

    def cells(self):
        """As the Return keeps them."""
        return {
            line.indicator.code: {
                what: "" if one is None else str(one)
                for what, one in zip(NAMES, self._said(line), strict=True)
            }
            for line in self.lines
        }


def with_last_year(data, lines):
    """What was posted, its empty lines filled with last year's values."""
    data = data.copy()
    for line in lines:
        if not any(data.get(name_of(line, what)) for what in NAMES[:3]):
            for what, number in zip(NAMES, entry.typed(line.indicator, line.earlier), strict=False):
                data[name_of(line, what)] = entry.plain(number)
    return data
