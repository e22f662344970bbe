"""Detection of missing attributes in project templates, which {% if %} silently treats as false.

A shared template rendered with another type of object can show wrong information: a two-day session was once
shown as lasting one day.
"""

import sys
from contextlib import contextmanager
from unittest import mock

from django.forms import BaseForm
from django.http import HttpRequest
from django.template.base import Node, Variable, VariableDoesNotExist
from django.template.context import BaseContext

from tests.guards import is_our_template

#: Types that may legitimately lack a key or attribute, such as forms and requests.
TYPES_WITH_OPTIONAL_KEYS = (BaseContext, BaseForm, HttpRequest, dict, str, int, type(None))


@contextmanager
def collect_missing_attributes():
    """Yield a set that collects the failed attribute lookups of templates rendered in the block."""
    missing = set()
    resolve = Variable._resolve_lookup

    def watched(variable, context):
        try:
            return resolve(variable, context)
        except VariableDoesNotExist as error:
            target = error.params[1]
            if not isinstance(target, TYPES_WITH_OPTIONAL_KEYS) and (node := get_rendering_node()):
                name = ".".join(variable.lookups)
                missing.add(f"{name} of {type(target).__name__} in {node.origin.name}")
            raise

    with mock.patch.object(Variable, "_resolve_lookup", watched):
        yield missing


def get_rendering_node():
    """Return the template node being rendered, or None if it belongs to a third-party template."""
    frame = sys._getframe(2)
    while frame:
        node = frame.f_locals.get("self")
        if isinstance(node, Node) and getattr(node, "origin", None):
            return node if is_our_template(node) else None
        frame = frame.f_back
    return None
