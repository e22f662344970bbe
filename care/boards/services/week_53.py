"""The e-mail sent in a 53-week year to the secretaries of boards that meet in even or odd weeks."""

from django.db import transaction

from care.boards.rules.schedule import suggest_fortnightly_schedule
from care.entries.services.contacts import email_entry_contacts
from care.models import TumorBoard
from cms.core.dated import today


@transaction.atomic
def ask_about_week_53() -> None:
    """Ask each secretary, once, whether these boards follow week numbers or meet every 14 days."""
    day = today()
    boards = TumorBoard.objects.running().select_related("organisation")
    concerned = [board for board in boards if suggest_fortnightly_schedule(board.schedule, day)]
    if concerned:
        year = day.year if day.month == 12 else day.year - 1
        email_entry_contacts(concerned, "week_53", lambda entries: {"year": year}, key=year)
