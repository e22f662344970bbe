"""Modules: the optional parts of the product, which a network switches on or off.

Code belongs to a module through the package that defines it (`PACKAGES`), so views, models, permissions,
page types and jobs declare nothing. The data of a module that is off is kept. Exports, erasure, purges and
merges never look at the switches.

While a module is off:

- its URLs answer 404 (`ModuleMiddleware`), except those of `ALWAYS_ON`, such as unsubscribing;
- nobody has its permissions, superusers included, so its menus, reports and imports disappear;
- its pages leave the site, the sitemap, the API, the search and the explorer (`filter_public_pages()`);
- the registries leave out its panels, sections and buttons, and `ModuleFieldsMixin` its fields;
- its jobs are skipped, its e-mails are cancelled, and its roles are not offered (`ROLE_MODULES`).

To link from one module to another, check a permission, or call `link_if_allowed()` or `is_enabled()`. To add
a module, add it to `Module`, `DESCRIPTIONS`, `PACKAGES` and `MAIL_KINDS`, then to `SAMPLES` in
`tests/project/test_modules.py`. Tests have every module on, unless they use the `disable_modules` fixture.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from typing import Any

from django.apps import apps
from django.contrib.auth import get_permission_codename
from django.db import models
from django.dispatch import Signal
from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import resolve, reverse
from wagtail.models import get_page_models
from wagtail.query import PageQuerySet

from cms.core.french import format_list
from cms.core.shared_cache import cached


class Module(models.TextChoices):
    """An optional part of the product. The website and the members are always on."""

    NEWSLETTERS = "newsletters", "Newsletters"
    GROUPS = "groups", "Groupes de travail"
    GOVERNANCE = "governance", "Instances"
    TRAINING = "training", "Formations"
    QUALIOPI = "qualiopi", "Qualiopi"
    BILLING = "billing", "Cotisations et facturation"
    GUIDELINES = "guidelines", "Référentiels"
    DIRECTORIES = "directories", "Annuaires de soins"
    OBSERVATORY = "observatory", "Observatoire"
    PROJECTS = "projects", "Projets et conventions"
    WATCH = "watch", "Veille"
    EDITORIAL_CALENDAR = "editorial_calendar", "Calendrier éditorial"
    ACKNOWLEDGEMENTS = "acknowledgements", "Prises de connaissance"


DESCRIPTIONS = {
    Module.NEWSLETTERS: "Rédiger et envoyer des newsletters, gérer les abonnés.",
    Module.GROUPS: "Membres, réunions, documents et travaux des groupes.",
    Module.GOVERNANCE: "Assemblées, conseil et bureau : mandats, convocations, votes et procès-verbaux.",
    Module.TRAINING: "Catalogue, sessions, inscriptions, présences et certificats.",
    Module.QUALIOPI: "Preuves de l’audit, réclamations, aménagements et déclarations annuelles.",
    Module.BILLING: "Appels de cotisation, paiements et reçus ; devis et factures des formations.",
    Module.GUIDELINES: "Relire et publier les référentiels et les fiches médicament.",
    Module.DIRECTORIES: "RCP, établissements autorisés et soins de support, avec leurs cartes.",
    Module.OBSERVATORY: "Activité des RCP, enquêtes, indicateurs et rapport d’activité.",
    Module.PROJECTS: "Projets, appels à projets, conventions et labels, avec leurs échéances.",
    Module.WATCH: "Noter les publications repérées, pour les citer dans une actualité.",
    Module.EDITORIAL_CALENDAR: "Planifier les publications régulières et recevoir un rappel.",
    Module.ACKNOWLEDGEMENTS: "Demander de confirmer la lecture d’un texte, et suivre les réponses.",
}

#: The rarely used registers. They are off until an administrator switches them on.
REGISTERS = frozenset({Module.WATCH, Module.EDITORIAL_CALENDAR, Module.ACKNOWLEDGEMENTS})

#: {module: the module without which it is off}.
REQUIREMENTS = {
    Module.QUALIOPI: Module.TRAINING,
    Module.OBSERVATORY: Module.DIRECTORIES,
}

#: The dotted paths of each module's packages, or of single classes and functions where a file is shared. Code
#: under several of these paths, such as `training.billing`, needs all their modules.
PACKAGES = {
    Module.NEWSLETTERS: ("newsletter",),
    Module.GROUPS: ("association.groups",),
    Module.GOVERNANCE: ("association.governance", "association.membership.dues.models.DuesSettings"),
    Module.TRAINING: ("training",),
    Module.QUALIOPI: ("training.quality",),
    Module.BILLING: (
        "association.finance",
        "association.membership.dues",
        "training.billing",
        "training.charter.backoffice.invoicing",
    ),
    Module.GUIDELINES: ("knowledge.guidelines", "knowledge.drugs", "knowledge.following", "knowledge.tasks"),
    Module.DIRECTORIES: ("care", "association.organisations.models.reference.SupportiveCare"),
    Module.OBSERVATORY: ("observatory",),
    Module.PROJECTS: ("steering.agreements", "steering.projects", "steering.public", "steering.tasks"),
    Module.WATCH: ("steering.editorial_calendar.models.WatchItem",),
    Module.EDITORIAL_CALENDAR: (
        "steering.editorial_calendar.models.PublicationSchedule",
        "steering.editorial_calendar.services.send_publication_reminders",
    ),
    Module.ACKNOWLEDGEMENTS: ("steering.acknowledgements",),
}

#: What keeps working while its module is off: opting out, links in e-mails, their bounces, the check of
#: certificates, purges, and the task that follows a restore.
ALWAYS_ON = (
    "association.finance.backoffice.after_restore",
    "newsletter.audiences.public.SubscriptionPreferencesView",
    "newsletter.audiences.public.UnsubscribeView",
    "knowledge.following.public.UnfollowView",
    "newsletter.sending.private_issues",
    "newsletter.sending.relay_webhook",
    "newsletter.sending.tracked_links",
    "training.registration.public.certificates.VerifyCertificateView",
    "training.registration.public.invitation_opt_out",
    "care.care_services.services.service_contacts.purge_old_listing_requests",
    "care.entries.services.error_reports.delete_old_error_reports",
)

#: The codes, or the prefixes of the codes, of each module's kinds of e-mail.
MAIL_KINDS = {
    Module.NEWSLETTERS: ("letters", "sending"),
    Module.GROUPS: ("groups",),
    Module.GOVERNANCE: ("governance",),
    Module.TRAINING: ("billing", "charter", "registration"),
    Module.QUALIOPI: ("quality",),
    Module.BILLING: ("billing", "finance"),
    Module.GUIDELINES: ("knowledge",),
    Module.DIRECTORIES: ("care",),
    Module.OBSERVATORY: ("observatory",),
    Module.PROJECTS: ("steering.step",),
}

#: Sent once a change of the switches is committed.
modules_changed = Signal()


class ModuleSwitch(models.Model):
    """The network's choice for one module. A module without a row is on, unless it is a register."""

    module = models.CharField("module", max_length=30, choices=Module, unique=True)
    is_enabled = models.BooleanField("activé")

    class Meta:
        verbose_name = "module"
        default_permissions = ("change",)

    def __str__(self) -> str:
        return self.get_module_display()


def add_dependent_modules(disabled: Collection[Module]) -> frozenset[Module]:
    """Return these modules and those that require one of them."""
    return frozenset(disabled) | {module for module, required in REQUIREMENTS.items() if required in disabled}


def load_disabled_modules() -> frozenset[Module]:
    """Read the modules that are off from the database, in one query."""
    choices = dict(ModuleSwitch.objects.values_list("module", "is_enabled"))
    return add_dependent_modules(
        [module for module in Module if not choices.get(module, module not in REGISTERS)]
    )


def _get_cached_disabled_modules() -> frozenset[Module]:
    return cached("modules", load_disabled_modules)


_reader: ContextVar[Callable[[], frozenset[Module]]] = ContextVar(
    "modules_reader", default=_get_cached_disabled_modules
)


def get_disabled_modules() -> frozenset[Module]:
    """Return the modules that are off.

    Each process keeps the answer until the database changes, as it keeps cached pages. A request reads it at
    most once, even without a page cache.
    """
    return _reader.get()()


@contextmanager
def ignore_switches() -> Iterator[None]:
    """Treat every module as on, to ask who may read what was stored while it was."""
    token = _reader.set(frozenset)
    try:
        yield
    finally:
        _reader.reset(token)


def is_enabled(*modules: Module) -> bool:
    """Return whether all these modules are on."""
    return not modules or get_disabled_modules().isdisjoint(modules)


def is_available(obj: object) -> bool:
    """Return whether the modules of a class, a function, a model or an instance are on."""
    return is_enabled(*get_modules(obj))


def is_permission_available(permission: str) -> bool:
    """Return whether the modules of a permission, written "app_label.codename", are on."""
    return is_enabled(*_get_modules_by_permission().get(permission, ()))


def is_url_available(url_name: str) -> bool:
    """Return whether the modules of a named URL that takes no argument are on."""
    return is_enabled(*_get_url_modules(url_name))


def is_mail_kind_available(code: str) -> bool:
    """Return whether the modules of a kind of e-mail are on."""
    return is_enabled(*get_mail_kind_modules(code))


def get_mail_kind_modules(code: str) -> list[Module]:
    return [module for module, prefixes in MAIL_KINDS.items() if _is_under(code, prefixes)]


def get_hidden_page_types() -> list[type[models.Model]]:
    """Return the page types of the modules that are off."""
    return [model for model in get_page_models() if not is_available(model)]


def filter_available_pages(pages: PageQuerySet) -> PageQuerySet:
    """Exclude from a queryset the page types of the modules that are off."""
    hidden_types = get_hidden_page_types()
    return pages.not_exact_type(*hidden_types) if hidden_types else pages


def describe_modules_to_enable(*objects: object) -> str:
    """Return a French sentence that names the modules to switch on for these objects, or "" if all are on."""
    needed = {module for obj in objects for module in get_modules(obj)}
    needed |= {REQUIREMENTS[module] for module in needed if module in REQUIREMENTS}
    names = [f"« {module.label} »" for module in Module if module in needed and not is_enabled(module)]
    if not names:
        return ""
    noun = "le module" if len(names) == 1 else "les modules"
    return f"Pour accéder à ces données, activez {noun} {format_list(names)}."


def get_modules(obj: object) -> tuple[Module, ...]:
    """Return the modules that a class, a function, a model or an instance belongs to."""
    name = getattr(obj, "__qualname__", type(obj).__qualname__)
    return _get_path_modules(f"{getattr(obj, '__module__', '')}.{name}")


def get_view_modules(view: Callable) -> tuple[Module, ...]:
    """Return the modules of a view function: those of its class, and of the model that it shows."""
    view_class = getattr(view, "view_class", view)
    model = getattr(view, "view_initkwargs", {}).get("model") or getattr(view_class, "model", None)
    return (*get_modules(view_class), *get_modules(model))


def _is_under(path: str, prefixes: Collection[str]) -> bool:
    return any(f"{path}.".startswith(f"{prefix}.") for prefix in prefixes)


@cache
def _get_path_modules(path: str) -> tuple[Module, ...]:
    if _is_under(path, ALWAYS_ON):
        return ()
    return tuple(module for module, packages in PACKAGES.items() if _is_under(path, packages))


@cache
def _get_url_modules(url_name: str) -> tuple[Module, ...]:
    return get_view_modules(resolve(reverse(url_name)).func)


@cache
def _get_modules_by_permission() -> dict[str, tuple[Module, ...]]:
    modules_by_permission = {}
    for model in apps.get_models():
        options = model._meta
        codenames = [
            get_permission_codename(action, options) for action in ("add", "change", "delete", "view")
        ]
        codenames += [codename for codename, _ in options.permissions]
        for codename in codenames:
            modules_by_permission[f"{options.app_label}.{codename}"] = get_modules(model)
    return modules_by_permission


class ModuleFieldsMixin:
    """A form mixin that leaves out the fields of the modules that are off. Their panels disappear too."""

    fields: dict[str, Any]
    fields_by_module: dict[Module, Collection[str]] = {}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for module in get_disabled_modules():
            for name in self.fields_by_module.get(module, ()):
                self.fields.pop(name, None)


class ModuleMiddleware:
    """Middleware that answers 404 to the URLs of the modules that are off, and reads the switches once."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        token = _reader.set(cache(_get_cached_disabled_modules))
        try:
            return self.get_response(request)
        finally:
            _reader.reset(token)

    def process_view(self, request: HttpRequest, view: Callable, args: tuple, kwargs: dict) -> None:
        if not is_enabled(*get_view_modules(view)):
            raise Http404
