"""Two newsletters, with past issues, their delivery results and the next draft."""

from datetime import timedelta

from django.utils import timezone
from django.utils.text import slugify
from wagtail.images import get_image_model

from association.custom_fields.rules import YES
from association.involvements.asking import NOW, Period
from association.people.models import Person, Specialty
from association.questions.question import Condition, Group, dump_question
from cms.backoffice.models import SavedList
from cms.site.pages.models import EventIndexPage, HomePage, NewsPage
from cms.site.traffic.downloads import LINK_KIND_CODE
from cms.site.traffic.models import Downloads
from demo.cms.site.pages.text import apply_typography
from demo.newsletter.issue_texts import CONTACTS, NETWORK, NEXT, TRAININGS
from demo.size import by_size
from demo.utils.dates import local_datetime, without_auto_now_add
from demo.utils.randomness import seeded_random
from knowledge.models import GuidelinePage
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.recipients import get_mailing_lists, get_recipients
from newsletter.audiences.services.saved_lists import select_lists
from newsletter.audiences.tags import get_or_create_tag_keys
from newsletter.issues.email import render_issue_email
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.issues.services import save_as_template
from newsletter.sending.models import Bounce, Campaign, Delivery
from newsletter.sending.services.preparing import build_delivery
from newsletter.sending.tracked_links import store_links
from training.catalogue.models import Course

ONCOLOGY = ("SM36", "SM37", "SM45")
OPENED = "Carte remise au congrès d’exemple"


def create_newsletters(author):
    home = HomePage.objects.get()
    page = NewsletterIndexPage(title="Newsletters", slug="lettres", show_in_menus=False, owner=author)
    home.add_child(instance=page)
    network, trainings = _create_newsletter_records()
    professionals = _create_team_lists(author)
    _create_contacts()
    for newsletter, issues, aimed_at in ((network, NETWORK, [professionals]), (trainings, TRAININGS, [])):
        if not aimed_at:
            _subscribe(newsletter)
        numbered = list(enumerate(issues, start=1))
        for number, issue in by_size(small=numbered[-1:], full=numbered):
            created = _create_issue(page, newsletter, number, issue, author)
            _create_sent_campaign(created, aimed_at, author)
    _create_draft(page, network, author)


def _create_newsletter_records():
    common = {"reply_to": "lettres@demo.invalid", "sender_name": "Le réseau"}
    network = Newsletter(
        name="La lettre du réseau", slug="lettre-du-reseau", cadence="monthly", legal_basis="mission",
        description="Une page par mois : ce qui change, où le lire, à qui écrire.",
        picture=get_image_model().objects.get(title="Soignants et patients réunis"), **common,
    )  # fmt: skip
    trainings = Newsletter(
        name="Formations", slug="formations", cadence="quarterly", legal_basis="consent",
        description="Les formations qui ouvrent, avec leurs dates et qui les finance.", **common,
    )  # fmt: skip
    for newsletter in (network, trainings):
        newsletter.description = apply_typography(newsletter.description)
        newsletter.save()
    return network, trainings


def _create_team_lists(author):
    """Create the lists of the team, and return the one to which the network's newsletter goes."""

    def create(name, list_name, *parts, **parameters):
        if parts:
            parameters["question"] = [dump_question(Group(parts))]
        return SavedList.objects.create(
            name=name, list_name=list_name, parameters=parameters, changed_by=author
        )

    oncology = [str(key) for key in Specialty.objects.filter(code__in=ONCOLOGY).values_list("pk", flat=True)]
    create(
        "Oncologues et radiothérapeutes du Gard",
        "person",
        Condition("specialty", {"specialty": oncology}),
        Condition("department", {"department": ["30"]}),
    )
    create(
        "Animateurs des groupes et partenaires",
        "person",
        Condition("group", {"role": ["lead"]}, NOW),
        contacts=["partner"],
    )
    create("Personnes formées depuis un an", "person", Condition("training", period=Period(months=12)))
    create("Presse et partenaires", "contact", kind=["press", "partner"])
    create(
        "Adhérents absents de tous les groupes",
        "organisation",
        Condition("membership", {"status": ["active"]}, NOW),
        Condition("group", period=NOW, is_negated=True),
    )
    return create("Tous les professionnels du réseau", "person", Condition("department"))


def _create_contacts():
    rows = [
        Contact(kind=kind, name=name, organisation=organisation, address=address, source=OPENED)
        for kind, name, organisation, address in CONTACTS
    ]
    keys = get_or_create_tag_keys(["Presse régionale", "Journée régionale"])
    for row in rows:
        label = "Presse régionale" if row.kind == Contact.Kind.PRESS else "Journée régionale"
        row.custom_values = {keys[label]: YES}
        row.prepare_for_save()
    Contact.objects.bulk_create(rows)


def _subscribe(newsletter):
    """Subscribe one person in four, as if from Mon espace."""
    keys = Person.objects.exclude(emails=None).order_by("pk").values_list("pk", flat=True)
    asked = timezone.now() - timedelta(days=300)
    preferences = [
        SubscriptionPreference(
            newsletter=newsletter,
            person_id=key,
            is_subscribed=True,
            source=SubscriptionPreference.Source.SPACE,
            at=asked,
        )
        for key in keys[::4]
    ]
    SubscriptionPreference.objects.bulk_create(preferences)


def _create_issue(page, newsletter, number, issue, author):
    moment = local_datetime(timezone.localdate() - timedelta(days=issue.days))
    news_pages = NewsPage.objects.filter(published_on__lte=moment.date()).order_by("-published_on")[
        : issue.news
    ]
    created = IssuePage(
        title=apply_typography(issue.title),
        slug=f"{newsletter.slug}-{number}-{slugify(issue.title)}"[:80],
        newsletter=newsletter,
        number=number,
        preheader=apply_typography(issue.preheader),
        body=_build_body(issue, news_pages),
        owner=author,
        first_published_at=moment,
        last_published_at=moment,
    )
    page.add_child(instance=created)
    return created


def _build_body(issue, pages):
    picks = [{"page": page, "title": "", "summary": "", "image": None, "with_image": rank == 0}
             for rank, page in enumerate(pages)]  # fmt: skip
    text = f"<p>[[salutation]]</p><p>{apply_typography(issue.text)}</p>"
    return [
        ("editorial", {"title": "", "text": text, "signature": "L’équipe du réseau"}),
        ("picks", {"title": "À lire sur le site", "picks": picks}),
    ]


def _create_sent_campaign(issue, saved_lists, author):
    """Create the campaign of a past issue, with its deliveries, bounces and unsubscriptions."""
    moment = issue.first_published_at
    rng = seeded_random(f"lettre {issue.slug}")
    content = render_issue_email(issue)
    lists = get_mailing_lists(issue.newsletter)
    everybody = get_recipients(issue.newsletter, select_lists(saved_lists, user=author), lists=lists)
    campaign = Campaign(
        issue=issue, lists=lists, is_public=True, state=Campaign.State.SENT, subject=content.subject,
        preheader=content.preheader, html=content.html, text=content.text, candidate_count=len(everybody),
        released_at=moment, prepared_at=moment, approved_by=author,
        approved_at=moment, remaining_start_at=moment, failures_reviewed_at=moment, created_at=moment,
        ended_at=moment + timedelta(minutes=4),
    )  # fmt: skip
    with without_auto_now_add(Campaign):
        campaign.save()
    for saved_list in saved_lists:
        campaign.saved_lists.create(saved_list=saved_list, name=saved_list.name)
    rows = [build_delivery(campaign, recipient) for recipient in everybody]
    for rank, row in enumerate(row for row in rows if row.state == Delivery.State.QUEUED):
        refused = rng.random() < 0.004
        row.state = Delivery.State.REJECTED if refused else Delivery.State.ACCEPTED
        row.smtp_code = 550 if refused else 250
        row.reply = "5.1.1 Unknown user" if refused else "OK"
        row.attempts = 1
        row.settled_at = moment + timedelta(seconds=rank / 5)
    rows = Delivery.objects.bulk_create(rows)
    store_links(campaign)
    clicks_rng = seeded_random(f"clics {issue.slug}")
    Downloads.objects.bulk_create(
        Downloads(kind=LINK_KIND_CODE, object_id=link.pk, month=moment.date().replace(day=1),
                  count=round(len(rows) * clicks_rng.uniform(0.02, 0.12)))
        for link in campaign.links.all()
    )  # fmt: skip
    bounced = [row for row in rows if row.state == Delivery.State.ACCEPTED and rng.random() < 0.01]
    Bounce.objects.bulk_create(
        [Bounce(delivery=row, kind="full", status="5.2.2", at=row.settled_at) for row in bounced]
    )
    unsubscribed = [row for row in rows if row.person_id and rng.random() < 0.003]
    SubscriptionPreference.objects.bulk_create([
        SubscriptionPreference(newsletter=issue.newsletter, person_id=row.person_id, is_subscribed=False,
             source=SubscriptionPreference.Source.ONE_CLICK,
             at=moment + timedelta(hours=3)) for row in unsubscribed
    ])  # fmt: skip


def _create_draft(page, newsletter, author):
    """Create the next issue as a draft, and save it as the template for later issues."""
    issue = IssuePage(
        title=apply_typography(NEXT.title),
        slug="ce-qui-change-ce-mois-ci",
        newsletter=newsletter,
        number=len(NETWORK) + 1,
        preheader=apply_typography(NEXT.preheader),
        owner=author,
        live=False,
        has_unpublished_changes=True,
    )
    guidelines = GuidelinePage.objects.live().order_by("-first_published_at")[:2]
    courses = Course.objects.online().filter(sessions__starts_at__gt=timezone.now()).distinct()[:2]
    issue.body = [
        *_build_body(NEXT, guidelines),
        ("trainings", {"title": "Formations", "courses": [
            {"course": course, "title": "", "summary": ""} for course in courses
        ]}),
        ("agenda", {"title": "Agenda", "weeks": 6}),
        ("button", {"label": "Tout l’agenda", "page": EventIndexPage.objects.get(), "url": ""}),
    ]  # fmt: skip
    page.add_child(instance=issue)
    issue.save_revision(user=author)
    save_as_template(issue=issue, user=author)
