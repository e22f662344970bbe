"""The private names of Django and django-csp that we use for lack of a public equivalent.

Nothing is replaced here. Any release may change these names, so other modules go through this one.
"""

from django import forms
from django.http import HttpResponseBase


class DetachedModelForm(forms.ModelForm):
    """A form that takes its fields from a model, but neither updates nor validates its instance.

    A service does both, from `cleaned_data`.
    """

    def _post_clean(self) -> None:
        pass


class FileErrorsMixin:
    """Mixin for a model form with a `file`. It drops the errors of model validation that would mislead."""

    def _update_errors(self, errors):
        """Ignore model errors on the file when the form has no file field.

        In a multiple upload, the file has already been validated and is stored separately while the user
        corrects its title.
        """
        if "file" not in self.fields:
            getattr(errors, "error_dict", {}).pop("file", None)
        super()._update_errors(errors)

    def _post_clean(self):
        """Keep only the first file error, because model validation adds another about the empty file name."""
        super()._post_clean()
        if "file" in self.errors:
            del self.errors["file"].data[1:]


def extend_content_security_policy(response: HttpResponseBase, sources: dict[str, list]) -> None:
    """Allow more sources, by directive, for one response. The public `csp_update` only decorates views."""
    response._csp_update = sources  # type: ignore[attr-defined]
