"""The « Paramètres » section of the back-office menu, which menu_tree.py places."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.backoffice.launch_checklist import get_page_title
from cms.backoffice.screens import Screen, Section, Subject, make_settings_screen
from cms.imports.formats import get_allowed_formats
from cms.mail.openings import can_edit_openings
from cms.mail.transports import is_sending_disabled

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def is_superuser(user: User) -> bool:
    return user.is_superuser


def can_import(user: User) -> bool:
    return bool(get_allowed_formats(user))


def can_read_local_mailbox(user: User) -> bool:
    return is_sending_disabled() and user.has_perm("outbox.view_message")


SETTINGS = Section(
    "Paramètres",
    "cogs",
    make_settings_screen("Identité du réseau", "pages.networksettings", "nom adresse SIRET région"),
    Screen("Modules", "modules", "core.change_moduleswitch", "activer désactiver masquer fonctionnalités"),
    Screen("Équipe", "staff", "people.manage_roleassignment", "utilisateurs comptes rôles droits inviter"),
    Subject(
        Screen("Types d’organisation", "organisationtype:index", "organisations.view_organisationtype"),
        Screen(
            "Champs personnalisés", "customfield:index", "custom_fields.view_customfield", "étiquettes tags"
        ),
        Screen("Catégories FINESS", "finesscategory:index", "organisations.view_finesscategory"),
        Screen("Localisations", "tumoursite:index", "organisations.view_tumoursite", "organes"),
        Screen("Activités autorisées", "canceractivity:index", "organisations.view_canceractivity"),
        Screen("Soins de support", "supportivecare:index", "organisations.view_supportivecare"),
        Screen("Professions", "profession:index", "people.view_profession", "métiers"),
        Screen("Spécialités", "specialty:index", "people.view_specialty"),
        Screen("Autorités", "authority:index", "organisations.view_authority", "ARS"),
        make_settings_screen("Territoire", "organisations.territorysettings"),
        label="Listes de valeurs",
    ),
    Subject(
        Screen("Imports", "imports:index", can_import, "tableur Excel CSV FINESS"),
        Screen("Tout exporter", "full_export", "full_export.add_fullexport", "archive réversibilité"),
        label="Imports et export",
        listed_for="people.view_person",
    ),
    Subject(
        Screen("E-mails envoyés", "message:index", "outbox.view_message", "messages courriels"),
        Screen("Boîte locale", "local_mailbox", can_read_local_mailbox, "e-mails"),
        Screen("Textes des e-mails", "email_openings", can_edit_openings, "personnaliser modèles bienvenue"),
        listed_for="outbox.view_message",
    ),
    Subject(
        Screen(
            "Demandes d’effacement", "erasurerequest:index", "privacy.view_erasurerequest", "RGPD vie privée"
        ),
        Screen(
            "Retrouver une personne",
            "privacy_search",
            "privacy.disclose_erasurerequest",
            "RGPD demande droit d’accès tout ce que nous savons",
        ),
        Screen(
            "Registre des traitements", "processingactivity:index", "privacy.view_processingactivity", "RGPD"
        ),
        Screen("Durées de conservation", "retention_periods", "privacy.view_retentionperiod", "RGPD"),
        Screen("Historique des purges", "purge:index", "privacy.view_purge"),
        label="Données personnelles",
    ),
    Subject(
        Screen("Tâches de fond", "jobs_report", "jobs.view_periodicjob", "sauvegardes"),
        Screen("Journal de sécurité", "securityevent:index", "security.view_securityevent", "connexions"),
        Screen(
            get_page_title(),
            "launch_checklist",
            "jobs.view_periodicjob",
            "hébergement état sauvegardes restauration certificat",
        ),
        label="Maintenance",
    ),
    Subject(
        Screen("Utilisateurs", "wagtailusers_users:index", is_superuser),
        Screen("Groupes d’utilisateurs", "wagtailusers_groups:index", is_superuser),
        Screen("Sites", "wagtailsites:index", is_superuser),
        Screen("Collections", "wagtailadmin_collections:index", is_superuser),
        Screen("Workflows", "wagtailadmin_workflows:index", is_superuser),
        Screen("Tâches de workflow", "wagtailadmin_workflows:task_index", is_superuser),
        Screen("Suivi des workflows", "wagtailadmin_reports:workflow", is_superuser),
        Screen("Pages verrouillées", "wagtailadmin_reports:locked_pages", is_superuser),
        Screen("Pages vieillissantes", "wagtailadmin_reports:aging_pages", is_superuser),
        Screen("Types de page", "wagtailadmin_reports:page_types_usage", is_superuser),
        label="Administration technique",
    ),
    Screen("Corbeille", "trash:index", "backoffice.view_deletedrecord", "restaurer supprimé"),
)
