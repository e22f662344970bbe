"""What the site did during a request, seen from the inside: its forms, its messages, whether it wrote.

The drill posts only what the HTML offers. The probe tells it what a field expects, as a label tells a person,
and whether an action was accepted.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from django.contrib.messages.storage.base import BaseStorage
from django.db import connection
from django.forms import BaseForm
from django.utils.html import strip_tags

#: A write to any table but those that every request may touch.
BUSINESS_WRITE = re.compile(
    r'\s*(INSERT( OR IGNORE)? INTO|UPDATE|DELETE FROM) "(?!django_(session|cache)|usersessions|security_)'
)


@dataclass
class Observation:
    """The Django forms that a request built, the (level, text) messages it added, and whether it wrote."""

    forms: list[BaseForm] = field(default_factory=list)
    messages: list[tuple[int, str]] = field(default_factory=list)
    has_written: bool = False

    def get_form_errors(self) -> dict[str, str]:
        """Return the errors of the validated forms by HTML name. Those of no field are under ""."""
        errors: dict[str, str] = {}
        for form in self.forms:
            for name, texts in (form._errors or {}).items():  # type: ignore[attr-defined]
                errors[form.add_prefix(name) if name in form.fields else ""] = " ".join(texts)
        return errors


_observations: list[Observation] = []


def install_probe() -> None:
    """Make Django's forms and messages known to the current observation."""
    build_form = BaseForm.__init__
    add_message = BaseStorage.add

    def build(form: BaseForm, *args: Any, **kwargs: Any) -> None:
        build_form(form, *args, **kwargs)
        if _observations:
            _observations[-1].forms.append(form)

    def add(storage: BaseStorage, level: int, message: str, *args: Any, **kwargs: Any) -> None:
        add_message(storage, level, message, *args, **kwargs)
        if _observations:
            _observations[-1].messages.append((level, " ".join(strip_tags(str(message)).split())))

    BaseForm.__init__, BaseStorage.add = build, add  # type: ignore[method-assign,assignment]


@contextmanager
def observe() -> Iterator[Observation]:
    """Yield the observation of what the site does during the block."""
    observation = Observation()

    def watch(execute: Callable, sql: str, *args: Any) -> Any:
        if not observation.has_written and BUSINESS_WRITE.match(sql):
            observation.has_written = True
        return execute(sql, *args)

    # The page cache adds its own wrapper on connecting, which `execute_wrapper()` would remove instead.
    connection.execute_wrappers.insert(0, watch)
    _observations.append(observation)
    try:
        yield observation
    finally:
        _observations.pop()
        connection.execute_wrappers.remove(watch)
