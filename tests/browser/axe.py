"""What axe has to say against a page: WCAG 2.2 AA, and its own best practices."""

from pathlib import Path

from axe_playwright_python.base import AXE_SCRIPT

RULES = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    # What is right need not be told element by element: a quarter of the time went there.
    "resultTypes": ["violations"],
}
OURS = Path(__file__).with_name("axe.js").read_text()
#: The menus, heads and feet of pages in which this process found no fault (see axe.js).
_frames_read = set()


def violations(page):
    """What breaks a rule, at the width the page has now."""
    # Once a page: at the next width, the browser has it compiled, and runs it a quarter faster.
    has_axe, has_ours = page.evaluate("['axe' in window, 'violations' in window]")
    if not has_ours:
        page.evaluate(OURS if has_axe else f"{AXE_SCRIPT}\n{OURS}")  # the back office has its own axe
    found, frames = page.evaluate("(given) => violations(...given)", [RULES, list(_frames_read)])
    if not found:
        _frames_read.update(frames)
    return found
