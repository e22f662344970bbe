"""What axe has to say against a page: WCAG 2.2 AA, and its own best practices."""

from weakref import WeakKeyDictionary

from axe_playwright_python.base import AXE_SCRIPT

RULES = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    # What is right need not be told element by element: a quarter of the time went there.
    "resultTypes": ["violations"],
}
RUN = "([exclude, rules]) => axe.run({ exclude }, rules).then((found) => found.violations)"
#: Wagtail's menu and its stock of icons are half of what axe would read, the same on every screen.
MENU = ["#wagtail-sidebar", "[data-sprite]"]
#: For each window of the browser, the widths at which its menu was read.
_menu_read = WeakKeyDictionary()


def violations(page):
    """What breaks a rule, at the width the page has now."""
    # Once a page: at the next width, the browser has it compiled, and runs it a quarter faster.
    if page.evaluate("typeof axe === 'undefined'"):
        page.evaluate(AXE_SCRIPT)
    if "/admin/" not in page.url:
        return page.evaluate(RUN, [[], RULES])
    widths, width = _menu_read.setdefault(page, set()), page.viewport_size["width"]
    left_out = MENU if width in widths else []
    widths.add(width)
    return page.evaluate(RUN, [left_out, RULES])
