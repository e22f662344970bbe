"""What the forms of an organisation share."""

from typing import Any

from django import forms

from cms.core.dated import today


class OrderYearMixin(forms.ModelForm):
    """Give a new order number its year, when it is typed beside the year of the former one.

    Args:
        dues_year: The year of the dues that the user is about to call. It defaults to the current year.
    """

    def __init__(self, *args: Any, dues_year: int | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.dues_year = dues_year
        if dues_year and not self.instance.order_number:
            self.initial["order_year"] = dues_year

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        has_new_number = "order_number" in self.changed_data
        if has_new_number and "order_year" not in self.changed_data:
            data["order_year"] = self.dues_year or max(data.get("order_year") or 0, today().year)
        return data
