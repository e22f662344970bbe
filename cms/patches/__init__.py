"""Every change made to Django, Wagtail, allauth or Willow at start-up, and every use of their private names.

A patch is the last resort, for what no setting, hook, signal or subclass can do. Its docstring says why it is
needed, so that it can be deleted when that reason goes. tests/project/test_patches.py refuses a patch outside
this package, and more than 15 of them.

Any release of a framework may change its private names, so they are wrapped in the `*_internals` modules and
in `allauth_overrides`. `make check` refuses a private attribute elsewhere, except those that Django documents
and a few of smaller libraries, which the same test lists.
"""

from collections.abc import Callable
from functools import wraps

from django.core.exceptions import ImproperlyConfigured


def patch(owner: object, name: str) -> Callable:
    """Return a decorator that replaces a function of a class or module.

    The decorated function receives the original function, followed by the arguments of the call.

    Raises:
        ImproperlyConfigured: The class or module does not define that function, as after an upgrade that
            renamed it. A plain assignment would do nothing, silently.
    """
    original = vars(owner).get(name)
    if not callable(original):
        raise ImproperlyConfigured(f"Cannot patch {name}: {owner!r} does not define it.")

    def apply(replacement: Callable) -> Callable:
        @wraps(original)
        def patched(*args, **kwargs):
            return replacement(original, *args, **kwargs)

        setattr(owner, name, patched)
        return replacement

    return apply
