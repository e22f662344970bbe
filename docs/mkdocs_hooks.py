"""MkDocs hooks that give the documentation site the layout of the repository and add the user manual."""

from pathlib import Path

from mkdocs.structure.files import File, Files
from mkdocs.utils.meta import get_data

ROOT = Path(__file__).parent.parent
SOURCE_PATTERNS = (
    "*.md",
    "LICENSE",
    "demo/data/README.md",
    "docs/**/*.md",
    "docs/*.css",
    "docs/*.webp",
    "static/help/*",
)


def on_config(config):
    """Add the manual to the navigation, with the sections and the order of its front matter."""
    pages = {path: get_data(path.read_text())[1] for path in ROOT.glob("docs/manual/*.md")}
    sections = {}
    for path in sorted(pages, key=lambda path: pages[path]["order"]):
        sections.setdefault(pages[path]["section"], []).append(str(path.relative_to(ROOT)))
    config.nav.append({"Manuel d’utilisation": [{title: paths} for title, paths in sections.items()]})


def on_page_markdown(markdown, page, **kwargs):
    """Add a heading to the pages of the manual, whose title is in their front matter."""
    return f"# {page.meta['title']}\n\n{markdown}" if "title" in page.meta else markdown


def on_files(files, config):
    """Publish each source at its path in the repository, so that relative links work in both places."""
    theme_files = [file for file in files if file.src_dir != config.docs_dir]
    sources = [
        File(str(path.relative_to(ROOT)), str(ROOT), config.site_dir, config.use_directory_urls)
        for pattern in SOURCE_PATTERNS
        for path in ROOT.glob(pattern)
    ]
    return Files(theme_files + sources)
