"""How the tests find and start Chromium."""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, sync_playwright

#: The headless shell is the same engine without a user interface, and is about an eighth faster.
BROWSERS = ("chromium-headless-shell", "chromium", "chromium-browser")
CHROMIUM = next(filter(None, map(shutil.which, BROWSERS)), None)
#: Chromium only reads the last --disable-features flag, so Playwright's own list (chromiumSwitches.ts) is
#: repeated here.
DISABLED = (
    "AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose", "HttpsUpgrades",
    "HttpsFirstBalancedModeAutoEnable", "LensOverlay", "MediaRouter", "PaintHolding",
    "ThirdPartyStoragePartitioning", "AvoidCorsURLLoaderRestartOnRedirect", "OptimizationHints",
    "NetworkTimeServiceQuerying", "AimEnabled", "PreconnectToSearch",
    # Address bar suggestions are never shown, and loading them took two thirds of the time to open a window.
    "WebUIOmniboxPopup", "WebUIOmniboxAimPopup",
)  # fmt: skip
#: A page lives for a second or two, so script optimisation and early garbage collection cost more than they
#: save.
SHORT_LIVED = (
    "--no-turbofan", "--no-maglev", "--no-flush-bytecode", "--single-threaded-gc", "--min-semi-space-size=32",
    "--max-semi-space-size=64",
)  # fmt: skip


@contextmanager
def launch_chromium() -> Iterator[Browser]:
    # Playwright runs its own event loop, so Django would otherwise raise SynchronousOnlyOperation.
    os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "true"
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=CHROMIUM,
            args=[
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                f"--js-flags={' '.join(SHORT_LIVED)}",
                f"--disable-features={','.join(DISABLED)}",
            ],
        )
        yield browser
        browser.close()
    del os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"]
