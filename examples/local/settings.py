"""The settings of an example network, which lends equipment. See docs/customisation.md."""

from cms.settings.base import INSTALLED_APPS

INSTALLED_APPS = [*INSTALLED_APPS, "loans"]
