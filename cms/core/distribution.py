"""Where this copy of Maillage is, and its version. It runs from a source tree or as an installed package.

The settings and the command line import this module, so it does not need Django.
"""

import os
import tomllib
from pathlib import Path

PACKAGES = (
    "association", "care", "cms", "demo", "knowledge", "newsletter", "observatory", "steering", "training",
)  # fmt: skip
#: The folder that holds these packages: the source tree, or site-packages.
CODE_DIR = Path(__file__).parents[2]
#: The wheel has here what a source tree has at its root: templates, static files, the manual, manage.py.
RESOURCES_DIR = CODE_DIR / "cms" / "resources"
IS_INSTALLED = RESOURCES_DIR.is_dir()
BASE_DIR = (RESOURCES_DIR if IS_INSTALLED else CODE_DIR).resolve()
#: How a message names Django's command line.
MANAGE_COMMAND = "maillage manage" if IS_INSTALLED else "manage.py"


def get_product_version() -> str:
    with (BASE_DIR / "pyproject.toml").open("rb") as file:
        return tomllib.load(file)["project"]["version"]


def get_data_root() -> Path:
    """Return the folder under which data is kept when DATA_DIR is not set."""
    if not IS_INSTALLED:
        return BASE_DIR / "var"
    user_data = os.environ.get("XDG_DATA_HOME") or "~/.local/share"
    return Path(user_data).expanduser() / "maillage"


def is_own_code(path: str) -> bool:
    """Return whether a file or a folder is part of Maillage, and not of a library."""
    location = Path(path)
    if IS_INSTALLED:
        return any(location.is_relative_to(CODE_DIR / package) for package in PACKAGES)
    return location.is_relative_to(CODE_DIR) and "site-packages" not in location.parts
