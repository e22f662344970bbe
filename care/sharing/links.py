"""Absolute URLs of directories and entries, for content that is read outside the site."""

from datetime import date

from care.models import BoardsPage, HelpPage
from care.page_urls import get_public_page_url
from care.sharing.news import DirectoryChange, changes_since
from cms.core.absolute_urls import absolute_url


def get_directory_urls() -> dict[str, str | None]:
    """Return the absolute URL of each directory by model name, or None for one that is not public."""
    paths = {"careservice": get_public_page_url(HelpPage), "tumorboard": get_public_page_url(BoardsPage)}
    return {name: absolute_url(path) if path else path for name, path in paths.items()}


def get_news_with_urls(since: date) -> list[tuple[DirectoryChange, str]]:
    """Return the news of the public directories, each with the absolute URL of its entry."""
    urls = get_directory_urls()
    return [
        (news, f"{urls[news.entry.directory]}{news.entry.slug}/")
        for news in changes_since(since)
        if urls[news.entry.directory]
    ]
