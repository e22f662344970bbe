"""The project's top-level packages, taken from INSTALLED_APPS so that no project-wide guard misses an app."""

from cms.core.discovery import get_project_apps

PACKAGES = sorted({app.name.partition(".")[0] for app in get_project_apps()})
#: What a real site runs.
PRODUCT_PACKAGES = [package for package in PACKAGES if package != "demo"]


def is_ours(definition) -> bool:
    """Return whether a class or a function is defined by the project, and not by a library."""
    return definition.__module__.partition(".")[0] in PACKAGES
