"""Test objects for every URL, because a 404 would prove nothing about a permission."""

from datetime import date, timedelta

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.core.files.base import ContentFile
from django.core.files.images import ImageFile
from wagtail.admin.models import EditingSession
from wagtail.contrib.forms.models import FormSubmission
from wagtail.contrib.redirects.models import Redirect
from wagtail.contrib.search_promotions.models import Query, SearchPromotion
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import (
    Collection,
    CollectionViewRestriction,
    GroupApprovalTask,
    Page,
    PageViewRestriction,
    Site,
    UploadedFile,
    Workflow,
    WorkflowPage,
    WorkflowTask,
)

from association.correspondence.access import get_read_permission
from association.correspondence.models import Correspondence
from association.correspondence.services import store_files
from association.custom_fields.models import CustomField
from association.governance.models import GovernancePage
from association.groups import models as groups
from association.groups.document_kinds import GROUP_MINUTES
from association.groups.services.attendance import take_attendance
from association.groups.services.decisions import save_summary
from association.groups.services.meetings import convene
from association.groups.services.minutes import publish_minutes
from association.involvements.events import EventKind
from association.meetings.date_polls import open_poll
from association.meetings.schedule import Slot
from association.membership import models as members
from association.membership.dues.services.dues import call_due
from association.membership.mail_audiences import MEMBERS
from association.merging.models import PossibleDuplicate
from association.merging.services.merging import merge
from association.organisations import models as organisations
from association.people.models import InterestDeclaration, Invitation, Person, PublicProfile, User
from association.people.services.public_profiles import set_public_profile
from association.people.services.staff import grant_role
from association.privacy.models import ErasureRequest, Purge
from cms.backoffice.roles import Role, sync_roles
from cms.backoffice.trash.services import copy_to_trash
from cms.core import audit
from cms.documents.services import add_version
from cms.imports.models import ImportBatch, ImportRow
from cms.mail.models import Message, State
from cms.mail.services import AttachmentFile, queue_raw_email
from cms.site.editorial.models import Crisis, CrisisPage, ExternalURL, PageLink
from cms.site.pages import models as pages
from cms.site.pages.models import HomePage, NewsIndexPage, NewsPage, PublicLink, StandardPage
from cms.site.search.models import SearchSettings
from cms.site.traffic.models import HistoricalFigure
from cms.site.wordpress.models import WordPressImport
from tests import factories
from tests.association.finance import factories as finance_factories
from tests.association.finance.factories import set_finance_settings
from tests.association.life_events.helpers import enter_event
from tests.images import make_png
from tests.project.sample_data import billing as billing_data
from tests.project.sample_data import care as care_data
from tests.project.sample_data import finance as finance_data
from tests.project.sample_data import governance as governance_data
from tests.project.sample_data import knowledge as knowledge_data
from tests.project.sample_data import newsletter as newsletter_data
from tests.project.sample_data import observatory as observatory_data
from tests.project.sample_data import quality as quality_data
from tests.project.sample_data import questionnaires as questionnaire_data
from tests.project.sample_data import registration as registration_data
from tests.project.sample_data import steering as steering_data
from tests.project.sample_data import training as training_data
from tests.public_site import show_on_site

#: This marker goes in all non-public data and must never appear in an unauthorised response.
CANARY = "CANARI"
SUBJECTS = (
    registration_data,
    billing_data,
    finance_data,
    quality_data,
    newsletter_data,
    care_data,
    observatory_data,
)


def populate():
    """Fill an empty database. Nothing is returned, because routes look up their object by model."""
    create_site_pages()
    create_page_of_each_type()
    create_groups_page()
    create_uploads()
    create_network()
    create_uncertain_email()
    create_correspondence()
    create_people()
    create_representatives()
    create_letters()
    create_changes()
    create_membership_procedures()
    create_working_groups()
    create_staff()
    create_privacy_records()
    create_duplicates()
    create_life_event()
    create_meetings()
    create_group_workspace()
    create_membership_year()
    knowledge_data.populate()
    for subject in (governance_data, training_data, *SUBJECTS, questionnaire_data, steering_data):
        subject.populate(CANARY)
    create_traffic()
    create_editorial_records()
    sync_roles()  # This normally runs when the newsletter page is committed.


def create_site_pages():
    home = HomePage(title="Accueil", slug="accueil-essai")
    Page.objects.get(depth=1).add_child(instance=home)
    pages.NetworkSettings.load()
    pages.MenuAndFooterSettings.load()
    pages.AlertBanner.load()
    SearchSettings.load()
    organisations.TerritorySettings.load()
    Site.objects.update(root_page=home)
    news_index = home.add_child(instance=NewsIndexPage(title="Actualités", slug="actualites"))
    news = news_index.add_child(instance=NewsPage(title="Une actualité", slug="une-actualite"))
    SearchPromotion.objects.create(query=Query.get("nouvelle"), page=news, description="nouvelle")
    home.add_child(instance=members.MembersPage(title="Adhérents", slug="adherents"))
    page = home.add_child(instance=StandardPage(title="Nos missions", slug="missions"))
    author = factories.UserFactory(is_superuser=True)
    page.save_revision(user=author)
    task = GroupApprovalTask.objects.create(name="Relecture")
    workflow = Workflow.objects.create(name="Relecture avant publication")
    WorkflowTask.objects.create(workflow=workflow, task=task, sort_order=0)
    WorkflowPage.objects.create(workflow=workflow, page=home)
    news.save_revision(user=author)
    workflow.start(news, author)
    PageViewRestriction.objects.create(
        page=home.add_child(instance=StandardPage(title="Réservé", slug="reserve")),
        restriction_type=PageViewRestriction.PASSWORD,
        password="essai",
    )
    WordPressImport.objects.create(site="exemple.invalid", counts=["1 page"])
    Redirect.objects.create(old_path="/ancien", redirect_page=home)
    EditingSession.objects.create(user=author, content_object=page, last_seen_at=factories.now())


def create_page_of_each_type():
    """Create one page of each type, and a form submission."""
    home = HomePage.objects.get()
    agenda = home.add_child(instance=pages.EventIndexPage(title="Agenda", slug="agenda"))
    agenda.add_child(
        instance=pages.EventPage(
            title="Un événement", slug="un-evenement", starts_at=factories.now(), ends_at=factories.now()
        )
    )
    for page in (
        pages.FaqPage(title="Questions", slug="questions"),
        pages.LandingPage(title="Congrès", slug="congres"),
        pages.LinksPage(title="Liens", slug="liens"),
        pages.TeamPage(title="Équipe", slug="equipe"),
        pages.PressPage(title="Presse", slug="presse"),
        pages.SiteMapPage(title="Plan du site", slug="plan-du-site"),
        pages.PersonalDataPage(title="Données personnelles", slug="donnees-personnelles"),
        GovernancePage(title="Instances", slug="instances"),
    ):
        home.add_child(instance=page)
    form = home.add_child(instance=pages.FormPage(title="Contact", slug="contact"))
    pages.FormField.objects.create(page=form, label="Message", field_type="multiline")
    answers = {"message": f"{knowledge_data.DRAFT} message", "Poster": "poster.pdf"}
    pages.FormAttachment.objects.create(
        submission=FormSubmission.objects.create(page=form, form_data=answers),
        question="Poster",
        name="poster.pdf",
        file=ContentFile(b"%PDF-1.4", "poster.pdf"),
    )


def create_groups_page():
    """Create the groups page, a group listed on it, and non-public group content."""
    Page.objects.get(slug="accueil-essai").add_child(
        instance=groups.GroupsPage(title="Groupes de travail", slug="groupes")
    )
    listed_group = groups.WorkingGroup.objects.create(
        name="Groupe montré", slug="groupe-montre", kind="specialty"
    )
    groups.StatusPeriod.objects.create(
        group=listed_group, start_on=date(2022, 1, 3), status="suspended", reason=f"{CANARY} motif"
    )
    groups.GroupRole.objects.create(
        group=listed_group,
        person=factories.create_person(last_name=f"{CANARY} membre"),
        start_on=date(2022, 1, 3),
    )
    groups.Action.objects.create(group=listed_group, text=f"{CANARY} livrable interne")


def create_uploads():
    root = Collection.get_first_root_node()
    collection = root.add_child(name="Réservé")
    CollectionViewRestriction.objects.create(
        collection=collection, restriction_type=CollectionViewRestriction.PASSWORD, password="essai"
    )
    image = Image.objects.create(
        title="Image", file=ImageFile(ContentFile(make_png()), name="essai.png"), file_size=1000
    )
    document = Document.objects.create(
        title="Document", file=ContentFile(b"%PDF-1.4", name="essai.pdf"), file_size=8
    )
    show_on_site(image, document)
    PublicLink.objects.create(document=document, source=PublicLink.Origin.UPGRADE)
    for model in (Image, Document):
        UploadedFile.objects.create(
            for_content_type=apps.get_model("contenttypes.ContentType").objects.get_for_model(model),
            file=ContentFile(make_png(), name="depot.png"),
            uploaded_by_user=User.objects.filter(is_superuser=True).first(),
        )


def create_network():
    custom_values = {CustomField.objects.create(label="GHT").key: f"{CANARY} champ personnalisé"}
    organisation = factories.OrganisationFactory(
        notes=f"{CANARY} notes internes", cancer_status="authorised", custom_values=custom_values
    )
    organisations.OrganisationContact.objects.create(
        organisation=organisation,
        label=f"{CANARY} ligne directe",
        email="canari@exemple.invalid",
        public=False,
    )
    member = factories.create_member(organisation, on=date(2024, 3, 15))
    signature = member.signatures.first()
    signature.scan.save("signature.pdf", ContentFile(b"%PDF-1.4 " + CANARY.encode()))
    factories.create_candidate(
        factories.OrganisationFactory(name=f"{CANARY} candidat", display_name=f"{CANARY} candidat")
    )
    partner = factories.OrganisationFactory()
    organisations.Partnership.objects.create(
        organisation=partner, kind=organisations.Partnership.Kind.NETWORK, start_on=date(2024, 1, 1)
    )
    batch = ImportBatch.objects.create(
        format="facilities",
        file=ContentFile(b"id;name\n", name="essai.csv"),
        file_name=f"{CANARY}.csv",
        sha256="0" * 64,
        status=ImportBatch.Status.READY,
    )
    ImportRow.objects.create(
        batch=batch, line=2, state=ImportRow.State.REFUSED, raw={"id": CANARY}, values={}
    )


def create_uncertain_email():
    """Create an e-mail in the uncertain state with an attachment, for staff actions and the local mailbox."""
    message = queue_raw_email(
        kind="outbox.other",
        to="canari@exemple.invalid",
        subject=f"{CANARY} objet",
        text=f"{CANARY} texte",
        html=f"<p>{CANARY} texte</p>",
        attachments=[AttachmentFile(f"{CANARY}.txt", "text/plain", CANARY.encode())],
    )
    Message.objects.filter(pk=message.pk).update(state=State.UNCERTAIN, settled_at=factories.now())


def create_correspondence():
    """Create a message to members, with a file that was sent as a link."""
    message = Correspondence.objects.create(
        subject=f"{CANARY} objet",
        body=f"<p>{CANARY} texte</p>",
        audience=MEMBERS.code,
        read_permission=MEMBERS.read_permission,
    )
    store_files(correspondence=message, files=[AttachmentFile("note.txt", "text/plain", b"Note")])
    message.files.update(is_linked=True)


def create_letters():
    """File a confidential e-mail and write a note on the first person and on the first organisation."""
    for model in (Person, organisations.Organisation):
        record = model.objects.earliest("pk")
        record.correspondence.create(
            kind=Correspondence.Kind.RECEIVED,
            subject=f"{CANARY} courrier",
            sender=f"{CANARY} expéditeur",
            received_text=f"{CANARY} texte reçu",
            read_permission=get_read_permission(record, is_confidential=True),
        )
        record.correspondence.create(
            kind=Correspondence.Kind.NOTE,
            note=f"{CANARY} appel",
            read_permission=get_read_permission(record, is_confidential=False),
        )


def create_changes():
    """Log a change that can be reverted, on the first person and on the first organisation."""
    for model in (Person, organisations.Organisation):
        record = model.objects.earliest("pk")
        audit.record(record, "backoffice.edit", changes={"phone": ["05 36 49 00 00", record.phone]})


def create_representatives():
    """Create a member's representative, whose identity is private, and their proposal."""
    organisation = organisations.Organisation.objects.members().first()
    person = factories.create_person(
        first_name=CANARY, last_name="Représentant", email="canari.rep@exemple.invalid"
    )
    members.Representative.objects.create(
        organisation=organisation, person=person, start_on=date(2024, 4, 1), decision=f"{CANARY} lettre"
    )
    members.ChangeProposal.objects.create(
        organisation=organisation, values={"city": ["Toulouse", f"{CANARY} ville"]}, comment=CANARY
    )


def create_membership_procedures():
    """Create an application, a campaign with a signing link, a procedure and a resignation letter."""
    college = members.College.objects.first()
    members.Application.objects.create(
        name="Candidate", street="1 rue", postcode="31000", city="Toulouse", college=college,
        contact_first_name=CANARY, contact_last_name="Contact", contact_function="Secrétaire",
        contact_email="canari.contact@exemple.invalid", holder_first_name=CANARY,
        holder_last_name="Titulaire", holder_function="Présidente", message=CANARY, state="received",
        holder_email="canari.titulaire@exemple.invalid", confirmed_at=factories.now(),
    )  # fmt: skip
    member = members.Membership.objects.active().first()
    text = factories.FoundingTextFactory(kind="network_charter", version="2", adopted_on=factories.today())
    campaign = members.SignatureCampaign.objects.create(text=text, due_on=date(2035, 1, 1))
    organisations.Organisation.objects.filter(pk=member.organisation_id).update(email="signe@exemple.invalid")
    members.OnlineSignature.objects.create(
        signature=member.signatures.first(), email="canari.signe@exemple.invalid", signed_at=factories.now()
    )
    members.SigningLink.objects.create(
        membership=member, campaign=campaign, email="signe@exemple.invalid", sent_at=factories.now(),
        expires_on=date(2035, 3, 1),
    )  # fmt: skip
    left = factories.create_member(factories.OrganisationFactory())
    left.events.create(kind="resignation", on=date(2035, 1, 1))
    resignation = members.Resignation.objects.create(
        membership=left, letter_date=date(2026, 1, 5), received_on=date(2026, 1, 6),
        effective_on=date(2035, 1, 1), signatory=f"{CANARY} signataire",
    )  # fmt: skip
    resignation.letter.save("lettre.pdf", ContentFile(b"%PDF-1.4 " + CANARY.encode()))


def create_working_groups():
    """Create a group with a lead. Its members and the reason for its suspension are not public."""
    group = factories.create_working_group(name="Thorax", slug="thorax", kind="specialty")
    group.periods.update(decision=f"{CANARY} décision", reason=f"{CANARY} motif")
    person = factories.create_person(
        first_name=CANARY, last_name="Animatrice", email="canari.lead@exemple.invalid"
    )
    factories.create_group_role(group, person, "lead", decision=f"{CANARY} élection")


def create_staff():
    """Create a staff member with a role, and a pending staff invitation."""
    administrator = User.objects.filter(is_superuser=True).first()
    colleague = factories.UserFactory(first_name="Lucie")
    grant_role(user=colleague, role=Role.TRAINING_MANAGER, by=None)
    Invitation.objects.create(
        email="invitee@exemple.invalid",
        first_name=f"{CANARY} invitée",
        last_name="Serres",
        roles=[Role.TRAINING_MANAGER.value],
        key_hash="0" * 64,
        invited_by=administrator,
        expires_at=factories.now() + timedelta(days=7),
    )


def create_people():
    """Create a person with an e-mail, a position, a declaration, a public page and a register entry."""
    person = factories.create_person(
        first_name="Alix", last_name=f"{CANARY} Personne", email="canari.personne@exemple.invalid",
        notes=f"{CANARY} notes", rpps="10001234565",
    )  # fmt: skip
    factories.create_affiliation(person, organisations.Organisation.objects.order_by("pk").first())
    declaration = InterestDeclaration.objects.create(
        person=person, declared_on=date(2026, 1, 5), valid_until=date(2027, 1, 5), source="paper"
    )
    declaration.links.create(
        company=f"{CANARY} laboratoire", nature="other", start_on=date(2026, 1, 1), amount_band="none"
    )
    PublicProfile.objects.create(person=person, slug="alix-personne")
    set_public_profile(person=factories.create_person(), published=True, user=None)


def create_duplicates():
    """Create two suspected duplicates and two merged people."""
    people = [
        factories.create_person(notes=f"{CANARY} notes"),
        factories.create_person(email="canari@exemple.invalid"),
    ]
    first, second = sorted(people, key=lambda person: person.pk)
    content_type = ContentType.objects.get_for_model(type(first))
    PossibleDuplicate.objects.create(
        content_type=content_type, first_id=first.pk, second_id=second.pk, score=85, reasons=["same_name"]
    )
    survivor = factories.create_person()
    absorbed = factories.create_person()
    merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


def create_life_event():
    """Plan the end of a post, which is applied to the post at once."""
    post = factories.create_affiliation(factories.create_person(last_name=f"{CANARY} partant"))
    enter_event(EventKind.POST_END, post.person, organisation=post.organisation, on=date(2060, 1, 1))


def create_privacy_records():
    requester = factories.create_person(last_name=f"{CANARY} demandeur", user=factories.UserFactory())
    ErasureRequest.objects.create(person=requester, user=requester.user, due_on=date(2030, 1, 1))
    Purge.objects.create(counts={"outbox.messages": 3})


def create_meetings():
    """Create a draft meeting, a convened meeting and a past meeting with published minutes."""
    group = factories.create_working_group(name="Groupe aux réunions")
    factories.create_group_role(
        group, factories.create_person(last_name="Convoquée", email="convoquee@exemple.invalid")
    )
    factories.create_group_meeting(group)
    convene(meeting=factories.create_group_meeting(group))
    starts = [factories.now() + timedelta(days=days) for days in (20, 21)]
    slots = [Slot(start, start + timedelta(hours=1)) for start in starts]
    open_poll(owner=group, title=f"{CANARY} sondage", slots=slots)
    held = factories.create_group_meeting(group, in_days=-10)
    take_attendance(meeting=held, presences={}, added=[(factories.create_person(), "on_site")])
    save_summary(meeting=held, summary=f"{CANARY} compte rendu")
    publish_minutes(meeting=held)


def create_group_workspace():
    """Create a group workspace, with content for its members and actions reserved for its lead."""
    group = factories.create_working_group(name="Groupe d’essai", slug="groupe-d-essai")
    lead = factories.create_group_role(
        group, factories.create_person(last_name=f"{CANARY} animatrice"), "lead"
    )
    group.join_requests.create(last_name="Volontaire", email="volontaire@exemple.invalid", state="pending")
    meeting = factories.create_group_meeting(group, title=f"{CANARY} réunion")
    meeting.minutes_version = 2
    meeting.save()
    for _ in range(2):
        add_version(kind=GROUP_MINUTES, record=meeting, content=b"%PDF-1.4 " + CANARY.encode())
    document = group.documents.create(title=f"{CANARY} document")
    document.file.save("document.pdf", ContentFile(b"%PDF-1.4 " + CANARY.encode()))
    group.actions.create(text=f"{CANARY} action", owner=lead.person, due_on=date(2030, 1, 1))


def create_membership_year():
    """Create partly paid dues with a receipt, and a campaign that one member answered with corrections."""
    member = members.Membership.objects.active().first()
    college = member.college_periods.get().college
    rate = members.DuesRate(college=college, year=2026, amount=120, decision=f"{CANARY} décision")
    rate.save()
    due = members.Due.objects.create(membership=member, college=college, year=2026, amount=120)
    set_finance_settings()
    due = call_due(due=due, on=date(2026, 1, 5), send=False)
    finance_factories.pay(due.invoice, amount=20, reference=f"{CANARY} virement")
    campaign = members.ConfirmationCampaign.objects.create(
        year=2026, due_on=factories.today() + timedelta(days=30)
    )
    members.Confirmation.objects.create(
        campaign=campaign, organisation=member.organisation, asked_on=date(2026, 1, 5),
        answered_at=factories.now(), remarks=f"{CANARY} remplace la directrice",
    )  # fmt: skip


def create_traffic():
    """Create an editable traffic figure for an earlier year."""
    HistoricalFigure.objects.create(measure="visitors", year=2015, value=12438, source="Rapport d’essai")


def create_editorial_records():
    """Create an inactive crisis, an active one, a broken link and a page in the trash."""
    home = Page.objects.get(slug="accueil-essai")
    page = home.add_child(instance=CrisisPage(title="Crise", slug="crise"))
    Crisis.objects.create(title="Crise à venir", page=page)
    Crisis.objects.create(title="Crise en cours", page=page, state="on", begun_at=factories.now())
    external_url = ExternalURL.objects.create(
        url="https://exemple.invalid/", digest="0" * 64, host="exemple.invalid", due_at=factories.now()
    )
    PageLink.objects.create(page=page, kind="outside", target=external_url.url, external_url=external_url)
    deleted_page = home.add_child(instance=StandardPage(title="Supprimée", slug="supprimee"))
    copy_to_trash(record=deleted_page, user=None)
    deleted_page.delete()
