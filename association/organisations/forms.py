"""What the forms of an organisation share."""

from typing import Any

from django import forms

from cms.core.dated import today


class OrderYearMixin(forms.ModelForm):
    """Give the current year to a new order number that is typed beside the year of the former one."""

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        has_new_number = "order_number" in self.changed_data
        if has_new_number and "order_year" not in self.changed_data:
            data["order_year"] = max(data.get("order_year") or 0, today().year)
        return data
