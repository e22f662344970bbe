"""The periodic jobs for people and staff."""

from association.people.services import declarations, profile_reminders, staff
from cms.ops.jobs.registry import periodic


@periodic("staff_roles", label="Rôles de l’équipe qui commencent ou finissent", cron="* * * * *")
def staff_roles():
    staff.sync_all_groups()


@periodic("declaration_reminders", label="Rappels des déclarations d’intérêts", cron="0 8,14 * * *")
def declaration_reminders():
    declarations.send_declaration_reminders()


@periodic("profile_reminders", label="Rappels annuels des profils à confirmer", cron="0 8 * * *")
def yearly_profile_reminders():
    profile_reminders.send_profile_reminders()
