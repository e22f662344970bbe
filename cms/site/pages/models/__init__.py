"""The Wagtail page types and settings of the public site.

Page types, including those of other apps, subclass BasePage, IntroducedPage or ThemedPage. NetworkSettings
holds the network's identity, MenuAndFooterSettings the menu and footer, and AlertBanner the site-wide banner.
"""

from cms.site.pages.models.alert import AlertBanner
from cms.site.pages.models.appearance import Appearance
from cms.site.pages.models.base import BasePage, IntroducedPage
from cms.site.pages.models.events import EventIndexPage, EventPage
from cms.site.pages.models.file_uses import FileUse, PublicLink
from cms.site.pages.models.form import FormField, FormPage
from cms.site.pages.models.form_attachments import FormAttachment
from cms.site.pages.models.generated_pages import PersonalDataPage, SiteMapPage
from cms.site.pages.models.home import HomePage, LandingPage
from cms.site.pages.models.image_credit import ImageCredit
from cms.site.pages.models.listings import FaqPage, LinksPage, PressPage, TeamPage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.pages.models.news import NewsIndexPage, NewsPage
from cms.site.pages.models.news_category import NewsCategory
from cms.site.pages.models.settings import NetworkSettings
from cms.site.pages.models.standard import StandardPage
from cms.site.pages.models.theme import Theme, ThemedPage

__all__ = [
    "AlertBanner",
    "Appearance",
    "BasePage",
    "EventIndexPage",
    "EventPage",
    "FaqPage",
    "FileUse",
    "FormAttachment",
    "FormField",
    "FormPage",
    "HomePage",
    "ImageCredit",
    "IntroducedPage",
    "LandingPage",
    "LinksPage",
    "NetworkSettings",
    "NewsCategory",
    "NewsIndexPage",
    "NewsPage",
    "PersonalDataPage",
    "PressPage",
    "PublicLink",
    "MenuAndFooterSettings",
    "SiteMapPage",
    "StandardPage",
    "TeamPage",
    "Theme",
    "ThemedPage",
]
