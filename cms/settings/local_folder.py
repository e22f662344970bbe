"""The reading of LOCAL_DIR, the folder in which a network adapts Maillage (docs/customisation.md)."""

import runpy
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from django.core.exceptions import ImproperlyConfigured


def load_local_settings(folder: Path) -> dict[str, Any]:
    """Make the folder's apps importable, and return the settings that its settings.py defines, if any."""
    if not folder.is_dir():
        raise ImproperlyConfigured(f"LOCAL_DIR désigne {folder}, qui n’est pas un dossier.")
    # It comes last, so that a local app cannot hide one of our packages or a library.
    sys.path.append(str(folder / "apps"))
    path = folder / "settings.py"
    if not path.exists():
        return {}
    return {name: value for name, value in runpy.run_path(str(path)).items() if name.isupper()}


def find_overrides(folder: Path, name: str, installed_apps: Iterable[str]) -> list[Path]:
    """Return the folders called `name` that come before ours: that of LOCAL_DIR, then those of its apps."""
    packages = dict.fromkeys(app.partition(".")[0] for app in installed_apps)
    candidates = [folder / name, *(folder / "apps" / package / name for package in packages)]
    return [path for path in candidates if path.is_dir()]
