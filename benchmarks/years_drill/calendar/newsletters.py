"""The news of the site, and the newsletter that readers subscribe to and leave."""

from datetime import timedelta

from wagtail.models import Page

from association.questions.lists import build_list_url
from association.questions.question import Condition
from benchmarks.years_drill.calendar.steps import choose, find_link, press, take_step
from benchmarks.years_drill.checks.mail import get_list_id
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import OptOut, get_memory
from benchmarks.years_drill.pages import url
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from newsletter.issues.models import IssuePage, Newsletter

MEMBERS_LIST_NAME = "Les adhérents"


def create_newsletter(drill: Drill) -> None:
    """Create a newsletter for the people of the members, to which anybody can also subscribe."""
    manager = drill.as_role(Role.NEWSLETTER_MANAGER)
    options = {"legal_basis": "mission", "sending_hours": "any", "has_public_form": True}
    manager.submit(url("newsletter:add"), {"name": "La lettre"} | options)
    manager.submit(
        build_list_url("person", Condition("college")),
        {"name": MEMBERS_LIST_NAME, "is_shared": True},
        button="Enregistrer la liste",
    )


def get_recipient_keys() -> list[object]:
    """Return the boxes that are ticked to send an issue."""
    return ["subscribers", SavedList.objects.get(name=MEMBERS_LIST_NAME).pk]


def subscribe(drill: Drill) -> None:
    reader = drill.visitor()
    email = drill.values.email()
    since = drill.now
    reader.submit(url("newsletter_subscribe", Newsletter.objects.earliest("pk").slug), {"email": email})
    reader.submit(find_link(drill, "/lettre/confirmer/", since=since, to=email))


def publish_news(drill: Drill) -> None:
    index = Page.objects.get(slug="actualites")
    with watching(drill, "/", "/actualites/"):
        drill.as_role(Role.EDITOR_IN_CHIEF).submit(
            url("wagtailadmin_pages:add", "pages", "newspage", index),
            {"title": drill.values.title(), "slug": drill.values.code()},
            button="Publier",
        )


def send_issue(drill: Drill) -> None:
    """Publish a piece of news, and send an issue that features what is new on the site."""
    issue = write_issue(drill)
    path = url("issue_send", issue, recipients=get_recipient_keys())
    drill.as_role(Role.NEWSLETTER_MANAGER).submit(path)
    drill.wait(timedelta(minutes=15))


def write_issue(drill: Drill) -> IssuePage:
    take_step(drill, publish_news)
    manager = drill.as_role(Role.NEWSLETTER_MANAGER)
    title = drill.values.title()
    editor = manager.submit(
        url("issue_create"), {"newsletter": Newsletter.objects.earliest("pk"), "title": title}
    )
    issue = IssuePage.objects.get(title=title)
    manager.submit(editor, {"preheader": "Ce qui change"}, button="Enregistrer le brouillon")
    manager.submit(url("issue_new_content", issue))
    return issue


def opt_out(drill: Drill) -> None:
    """Have a reader of the last days' issue leave, by the button of their mail program."""
    recent = [mail for mail in drill.mailbox if drill.now - mail.sent_at < timedelta(days=3)]
    mail = choose(drill, filter(get_list_id, recent), "recent newsletter")
    link = str(mail.message["List-Unsubscribe"]).split(",")[0].strip("<> ")
    press(drill.visitor(), link, {"List-Unsubscribe": "One-Click"})
    get_memory(drill).opt_outs.append(OptOut(mail.to, get_list_id(mail), drill.now))
