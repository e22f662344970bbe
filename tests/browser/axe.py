"""Accessibility checks with axe-core: WCAG 2.2 AA and axe's best practices.

Axe takes longer than loading the page, so it sees each template once: a process remembers the shapes of the
elements that have passed (shapes.js). A faulty page is not remembered: it fails wherever it is shown.
"""

from pathlib import Path

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

RULES = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    # Passing elements are not reported: listing them took a quarter of the time.
    "resultTypes": ["violations"],
}
OURS = Path(__file__).with_name("axe.js").read_text()
SHAPES = Path(__file__).with_name("shapes.js").read_text()
passed_shapes: set[str] = set()


def find_violations(page: Page) -> list[dict]:
    """Return the axe violations of the page at its current width."""
    new_shapes = set(page.evaluate(SHAPES).split(",")) - passed_shapes
    if not new_shapes:
        return []
    # Inject axe once per page: at the next width it is already compiled and runs a quarter faster.
    has_axe, has_helper = page.evaluate("['axe' in window, 'violations' in window]")
    if not has_helper:
        page.evaluate(OURS if has_axe else f"{AXE_SCRIPT}\n{OURS}")  # the back office has its own axe
    results, unmeasured = page.evaluate("(given) => violations(...given)", [RULES, ",".join(new_shapes)])
    if not results:
        passed_shapes.update(new_shapes - set(unmeasured))
    return results
