"""A cache of swappable models that only the site's own registry of models can clear.

Django keeps one cache for all registries, and migrations clear it whenever they rebuild a model. Filling it
again reads every model for each foreign key, which takes a quarter of an upgrade.
"""

from functools import cache, partial
from inspect import unwrap

from django.apps import apps

# `patch` would drop the `cache_clear` method, which Django calls.
find_setting_name = partial(unwrap(apps.get_swappable_settings_name), apps)
apps.get_swappable_settings_name = cache(find_setting_name)  # type: ignore[method-assign]
