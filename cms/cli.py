"""The `maillage` command of the package, which `make run`, `make dev` and `make manage` also call.

A server made by deploy/install has a command of the same name, deploy/maillage, and never installs this one.
"""

import argparse
import atexit
import gc
import os
import sys
from pathlib import Path

import environ
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management import execute_from_command_line

from cms.core.distribution import get_data_root, get_product_version
from cms.ops.installation import launcher

DEVELOPMENT_SETTINGS = "cms.settings.dev"
PRODUCTION_SETTINGS = "cms.settings.production"
#: The commands that only deploy/maillage has.
SERVER_COMMANDS = (
    "status", "logs", "restart", "backup", "verify", "verify-keys", "restore", "check-updates", "upgrade",
    "rollback", "rename", "convert-time-zone",
)  # fmt: skip
SERVER_COMMAND_MESSAGE = """\
`maillage {command}` is for a server made by deploy/install, where it is: /usr/local/sbin/maillage {command}
This is the Python package. `maillage manage help` lists its commands, such as backup, restore and health."""


def main() -> None:
    arguments = sys.argv[1:]
    if arguments and arguments[0] in SERVER_COMMANDS:
        sys.exit(SERVER_COMMAND_MESSAGE.format(command=arguments[0]))
    parser = build_parser()
    options, other_arguments = parser.parse_known_args(arguments)
    if options.command == "manage":
        manage(options, other_arguments)
    else:
        run(parser.parse_args(arguments))


def build_parser() -> argparse.ArgumentParser:
    site = argparse.ArgumentParser(add_help=False)
    site.add_argument("--no-demo", action="store_true", help="your own site, empty at first (DEMO=0)")
    site.add_argument(
        "--data-dir",
        metavar="FOLDER",
        help=f"where the data is (DATA_DIR); by default, demo, demo-full or site in {get_data_root()}",
    )

    parser = argparse.ArgumentParser(
        prog="maillage",
        description="The website and back office of a French regional cancer network.",
        epilog="Both commands work on the demonstration, unless they are given --no-demo. "
        "`maillage run --help` lists the options. Other settings are environment variables.",
        allow_abbrev=False,
    )
    parser.add_argument("--version", action="version", version=f"Maillage {get_product_version()}")
    commands = parser.add_subparsers(dest="command", required=True)
    run_parser = commands.add_parser(
        "run", parents=[site], help="create or update the site, then serve it with its worker until Ctrl-C"
    )
    run_parser.add_argument("--port", help="the port to listen on (PORT); by default, 8000")
    run_parser.add_argument("--reload", action="store_true", help="restart when a Python file changes")
    # Every other argument is Django's, --help included.
    commands.add_parser(
        "manage",
        parents=[site],
        add_help=False,
        allow_abbrev=False,
        help="run one of Django's commands on that site; `maillage manage help` lists them",
    )
    return parser


def run(options: argparse.Namespace) -> None:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", DEVELOPMENT_SETTINGS)
    choose_site(options)
    port = options.port or os.environ.get("PORT", "8000")
    if not port.isdecimal() or not 0 < int(port) < 65536:
        sys.exit(f"The port must be a number from 1 to 65535, not {port!r}.")
    os.environ["PORT"] = port
    os.environ.setdefault("SITE_URL", f"http://localhost:{port}")
    launcher.launch([*launcher.MANAGE, "prepare"], reload=options.reload)


def manage(options: argparse.Namespace, arguments: list[str]) -> None:
    module = PRODUCTION_SETTINGS if is_server_environment() else DEVELOPMENT_SETTINGS
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", module)
    names_folder = options.data_dir or os.environ.get("DATA_DIR")
    choose_site(options)
    if not names_folder:
        sys.stderr.write(f"Data folder: {os.environ['DATA_DIR']}\n")
    execute(["maillage manage", *arguments])


def is_server_environment() -> bool:
    """Return whether commands need the production settings, which cms/wsgi.py has by default."""
    return "DATA_KEY" in os.environ or os.environ.get("SITE_URL", "").startswith("https://")


def choose_site(options: argparse.Namespace) -> None:
    """Set DEMO and DATA_DIR, for the settings of this process and of those that it starts."""
    is_production = os.environ["DJANGO_SETTINGS_MODULE"] == PRODUCTION_SETTINGS
    os.environ.setdefault("DEMO", "0" if is_production else "1")
    if options.no_demo:
        os.environ["DEMO"] = "0"
    folder = options.data_dir or os.environ.get("DATA_DIR") or get_data_root() / get_folder_name()
    os.environ["DATA_DIR"] = str(Path(folder).expanduser().absolute())


def get_folder_name() -> str:
    """Return the name of the default data folder. The demonstration and a real site never share one."""
    if not environ.Env().bool("DEMO"):
        return "site"
    return "demo-full" if os.environ.get("DEMO_SIZE") == "full" else "demo"


def execute(command_line: list[str]) -> None:
    """Run Django's command line."""
    gc.set_threshold(20_000)  # As for gunicorn: with the default, collecting takes a fifth of `prepare`.
    atexit.register(gc.freeze)  # Python would spend over a second freeing the classes of a process that ends.
    try:
        execute_from_command_line(command_line)
    except (ImproperlyConfigured, OSError) as error:
        if settings.configured:
            raise
        sys.exit(str(error))  # The settings name what to correct: a traceback would bury it.


if __name__ == "__main__":
    main()
