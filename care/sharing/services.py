"""Services that record leaflet print runs and compare them daily with the directories."""

from collections import Counter

from care.models import LeafletPrint
from care.sharing import leaflets
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count


def record_print(*, name: str, distribution_note: str) -> LeafletPrint:
    """Record that a leaflet was printed with its current content.

    Args:
        distribution_note: Free text that gives the number of copies and their location.

    Raises:
        BusinessRuleError: The leaflet does not exist, or the HelpPage is not public.
    """
    leaflet, title = leaflets.build_leaflet(name), leaflets.get_leaflet_titles().get(name)
    if not (leaflet and title):
        raise BusinessRuleError(
            "Ce dépliant n’existe pas, ou la page « Trouver de l’aide » n’est pas publiée."
        )
    values = {
        "title": title,
        "printed_on": today(),
        "distribution_note": distribution_note,
        "content_hashes": leaflet.content_hashes(),
        "changes": "",
    }
    return LeafletPrint.objects.update_or_create(name=name, defaults=values)[0]


def check_printed_leaflets() -> None:
    """Store on each print run a summary of the lines that have changed since it was printed."""
    for printed in LeafletPrint.objects.all():
        counts = Counter(status for _, status in changed_lines(printed))
        changes = ", ".join(format_count(count, f"ligne {status}") for status, count in counts.items())
        if changes != printed.changes:
            LeafletPrint.objects.filter(pk=printed.pk, content_hashes=printed.content_hashes).update(
                changes=changes
            )


def changed_lines(printed: LeafletPrint) -> list[tuple[str, str]]:
    """Return the lines changed since a print run, as (key in `content_hashes`, status) pairs.

    The status is « retirée », « modifiée » or « nouvelle ».
    """
    leaflet = leaflets.build_leaflet(printed.name)
    before, now = printed.content_hashes, leaflet.content_hashes() if leaflet else {}
    return [
        (key, "retirée" if key not in now else "nouvelle" if key not in before else "modifiée")
        for key in before | now
        if before.get(key) != now.get(key)
    ]
