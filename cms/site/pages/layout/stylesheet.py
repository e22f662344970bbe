"""The site's stylesheets: site.css, which bundles the CSS of every page, and the accent colour's.

static/cms/site/ has one file per component. A staticfiles finder concatenates them into site.css during
collectstatic or, in development, when the file is requested.
"""

import os
import re
import tempfile
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles.finders import BaseFinder, FileSystemFinder
from django.core.files.storage import FileSystemStorage
from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.cache import cache_control

from cms.site.pages.rules import get_colour_tokens

BUNDLE_PATH = "cms/site/site.css"
CSS_LAYERS = (
    "tokens", "base", "layout", "header", "menu", "suggestions", "icons", "buttons", "tags", "share", "cards",
    "alerts", "empty-state", "drawings", "tables", "navigation", "forms", "public-forms", "prose", "blocks",
    "charts", "footer", "themes", "local",
)  # fmt: skip


def build_css_bundle() -> str:
    """Return the CSS layers concatenated in cascade order, so that later ones override earlier ones."""
    finder = FileSystemFinder()  # It finds the network's own version of a layer before ours.
    paths = [Path(str(finder.find(f"cms/site/{layer}.css"))) for layer in CSS_LAYERS]
    return "\n".join(path.read_text() for path in paths)


class LayersFinder(BaseFinder):
    """The staticfiles finder that provides cms/site/site.css. It is listed in STATICFILES_FINDERS."""

    @property
    def storage(self) -> FileSystemStorage:
        """The storage for the bundle: under STATIC_ROOT if it is set, or else under DATA_DIR.

        collectstatic runs as root and must not write in DATA_DIR, where it would follow symbolic links
        created by the site's user.
        """
        return FileSystemStorage(location=Path(settings.STATIC_ROOT or settings.DATA_DIR, "stylesheet"))

    def check(self, **kwargs):
        return []

    def find(self, path, find_all=False, **kwargs):
        if path != BUNDLE_PATH:
            return []
        bundle_path = str(self._write_bundle())
        return [bundle_path] if find_all else bundle_path

    def list(self, ignore_patterns):
        self._write_bundle()
        yield BUNDLE_PATH, self.storage

    def _write_bundle(self) -> Path:
        """Write the bundle if it is missing or outdated, and return its path.

        The file is replaced atomically, because several processes may start at the same time.
        """
        path = Path(self.storage.path(BUNDLE_PATH))
        content = build_css_bundle()
        if not path.exists() or path.read_text() != content:
            path.parent.mkdir(parents=True, exist_ok=True)
            descriptor, temp_path = tempfile.mkstemp(dir=path.parent, suffix=".css")
            with os.fdopen(descriptor, "w") as file:
                file.write(content)
            Path(temp_path).chmod(0o644)
            Path(temp_path).replace(path)
        return path


# The stylesheet for the network's accent colour, which overrides the defaults in cms/site/site.css.

YEAR_SECONDS = 365 * 24 * 3600


@cache_control(public=True, max_age=YEAR_SECONDS, immutable=True)
def accent_stylesheet(request: HttpRequest, colour: str) -> HttpResponse:
    """Serve the CSS variables derived from the accent colour in the URL, such as "1f4e9c"."""
    if not re.fullmatch("[0-9a-f]{6}", colour):
        raise Http404
    tokens = "".join(f"--{name}:{value};" for name, value in get_colour_tokens(colour).items())
    return HttpResponse(f":root{{{tokens}}}", content_type="text/css")
