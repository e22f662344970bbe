"""The pages and the settings, as users of files."""

from django.db.models import QuerySet
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from cms.site.pages.files.uses import FileSource, register
from cms.site.pages.models import AlertBanner, MenuAndFooterSettings, NetworkSettings


def get_visible_banners() -> QuerySet[AlertBanner]:
    now = timezone.now()
    return AlertBanner.objects.filter(active=True).exclude(starts_at__gt=now).exclude(ends_at__lte=now)


# The row of a live page holds its published text. Drafts and scheduled versions are only in revisions.
register(FileSource(Page, page_field="pk"))
register(FileSource(NetworkSettings, get_public_records=NetworkSettings.objects.all))
register(FileSource(MenuAndFooterSettings, get_public_records=MenuAndFooterSettings.objects.all))
register(FileSource(AlertBanner, get_public_records=get_visible_banners, is_listed=False))
register(FileSource(Redirect, get_public_records=Redirect.objects.all, is_listed=False))
