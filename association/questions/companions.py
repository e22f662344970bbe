"""The registry of the records of another app that a list shows beside its own rows."""

from __future__ import annotations

from typing import Any

from django.db.models import Model


class Companions:
    """The base class of such records. One parameter of the list's address chooses them.

    Attributes:
        view: The `QuestionIndexView` of the list.
        list_model: The model of the list.
        tool_template_name: The template that chooses them, among the tools of the list.
        template_name: The template that shows them. Both get this object as `companions`.
    """

    list_model: type[Model]
    param: str
    tool_template_name: str
    template_name: str

    def __init__(self, view: Any) -> None:
        self.view = view
        self.values = [value for value in view.request.GET.getlist(self.param) if value]

    def get_errors(self) -> list[str]:
        """Return why the parameter cannot be applied, in French. The whole list then matches nobody."""
        raise NotImplementedError


_kinds: list[type[Companions]] = []


def register[Kind: type[Companions]](kind: Kind) -> Kind:
    """Register the decorated subclass of `Companions`, whether or not its module is on."""
    _kinds.append(kind)
    return kind


def get_kinds(model: type[Model]) -> list[type[Companions]]:
    return [kind for kind in _kinds if kind.list_model is model]
