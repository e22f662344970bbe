"""The two sizes of the demonstration, which the DEMO_SIZE setting chooses between.

The small one has every role, module and scenario, and loads quickly. The full one has the records and the
history of a large regional network, for the benchmarks and the screenshots.
"""

from django.conf import settings

SIZES = ("small", "full")


def is_full_size() -> bool:
    return settings.DEMO_SIZE == "full"


def by_size[Value](*, small: Value, full: Value) -> Value:
    """Return the value for the size that is being loaded. As the bound of a slice, None keeps everything."""
    return full if is_full_size() else small
