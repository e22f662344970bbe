"""A real URL for each route: every parameter names an object that exists."""

import re

from django.apps import apps
from django.contrib.auth.models import Group
from wagtail.admin.models import EditingSession
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import (
    Collection,
    CollectionViewRestriction,
    GroupApprovalTask,
    PageViewRestriction,
    TaskState,
    UploadedFile,
    Workflow,
    WorkflowState,
)

from association.governance.models import Body, GovernancePage
from association.groups.models import GroupMeeting, GroupsPage, WorkingGroup
from association.groups.services.meeting_emails import MeetingAnswerLink
from association.meetings.date_polls import DatePollLink
from association.membership.joining.services.applications import ApplicationLink
from association.membership.joining.services.signing import SignatureLink
from association.membership.models import Signature
from association.merging.models import Merge, PossibleDuplicate
from association.organisations.models import Organisation
from association.people.models import Invitation, Person, PublicProfile, RoleAssignment, User
from association.people.services.declaration_requests import DeclarationLink
from care.models import BoardsPage, FacilitiesPage, HelpPage
from cms.imports.models import ImportBatch, ImportRow
from cms.mail.models import Attachment, Message
from cms.site.editorial.models import Crisis
from cms.site.pages.models import NewsPage, StandardPage
from knowledge.guidelines.services.review_links import ReviewLink
from knowledge.models import GuidelinePage, GuidelineReview
from newsletter.issues.models import Newsletter, NewsletterIndexPage
from observatory.models import ObservatoryPage
from steering.models import ProjectsPage
from tests.association.groups.doing import make_minutes_link
from tests.project import (
    billing_world,
    care_world,
    finance_world,
    governance_world,
    newsletter_world,
    observatory_world,
    quality_world,
    registration_world,
    steering_world,
    training_world,
)
from training.catalogue.models import CataloguePage
from training.charter.models import FundingRegisterPage


def get_first_row(model):
    """Return the first row of a model, given its class or its label."""
    if isinstance(model, str):
        model = apps.get_model(model)
    return model._default_manager.order_by("pk").first()


def pk(model):
    return get_first_row(model).pk


def page():
    """Return the standard page of the test world, which has a revision."""
    return StandardPage.objects.get(slug="missions")


def submitted():
    """Return the page that awaits approval in a workflow."""
    return NewsPage.objects.get(slug="une-actualite")


def asked_review():
    """Return the review whose link is valid."""
    return GuidelineReview.objects.exclude(expires_on=None).get()


def uploaded(model):
    return UploadedFile.objects.get(for_content_type__model=model._meta.model_name).pk


#: Maps (URL prefix, parameter) to a function that returns the value. The longest prefix wins.
VALUES = (
    governance_world.URL_PARAMETERS
    | training_world.URL_PARAMETERS
    | registration_world.URL_PARAMETERS
    | billing_world.URL_PARAMETERS
    | finance_world.URL_PARAMETERS
    | quality_world.URL_PARAMETERS
    | newsletter_world.URL_PARAMETERS
    | care_world.URL_PARAMETERS
    | observatory_world.URL_PARAMETERS
    | steering_world.URL_PARAMETERS
    | {
        ("/", "page_id"): lambda: page().pk,
        ("/", "page_pk"): lambda: get_first_row("wagtailcore.WorkflowPage").page_id,
        ("/", "page_to_move_id"): lambda: page().pk,
        ("/", "parent_page_id"): lambda: page().get_parent().pk,
        ("/", "destination_id"): lambda: page().get_parent().pk,
        ("/", "revision_id"): lambda: page().latest_revision_id,
        ("/", "revision_id_a"): lambda: "earliest",
        ("/", "revision_id_b"): lambda: page().latest_revision_id,
        ("/", "image_id"): lambda: pk(Image),
        ("/", "document_id"): lambda: pk(Document),
        ("/", "doc_id"): lambda: pk(Document),
        ("/", "redirect_id"): lambda: pk("wagtailredirects.Redirect"),
        ("/", "collection_id"): lambda: Collection.objects.get(name="Réservé").pk,
        ("/", "workflow_pk"): lambda: pk(Workflow),
        ("/", "workflow_state_id"): lambda: pk(WorkflowState),
        ("/", "task_id"): lambda: pk(GroupApprovalTask),
        ("/", "task_state_id"): lambda: pk(TaskState),
        ("/", "action_name"): lambda: "approve",
        ("/", "session_id"): lambda: pk(EditingSession),
        ("/", "page_view_restriction_id"): lambda: pk(PageViewRestriction),
        ("/", "restriction_id"): lambda: pk(CollectionViewRestriction),
        ("/", "filter_spec"): lambda: "original",
        ("/", "content_type_app_name"): lambda: "pages",
        ("/", "content_type_model_name"): lambda: "standardpage",
        ("/", "uidb64"): lambda: "MQ",
        ("/", "token"): lambda: "set-password",
        ("/", "uidb36"): lambda: "1",
        ("/", "key"): lambda: "set-password",
        ("/", "a"): lambda: page().url_path.strip("/").partition("/")[2] + "/",
        ("/", "index"): lambda: get_first_row("pages.NewsIndexPage").slug,
        ("/<path:index>/agenda.ics", "index"): lambda: get_first_row("pages.EventIndexPage").slug,
        ("/couleurs/", "colour"): lambda: "1f4e9c",
        ("/", "event"): lambda: "agenda/" + get_first_row("pages.EventPage").slug,
        ("/admin/forms/submissions/", "page_id"): lambda: get_first_row("pages.FormPage").pk,
        ("/documents/", "a"): lambda: pk(Document),
        ("/documents/", "b"): lambda: get_first_row(Document).filename,
        ("/admin/pages/", "pk"): lambda: page().pk,
        ("/api/v2/pages/", "pk"): lambda: page().pk,
        ("/api/v2/documents/", "pk"): lambda: pk(Document),
        ("/api/v2/images/", "pk"): lambda: pk(Image),
        ("/admin/pages/", "app_label"): lambda: "pages",
        ("/admin/pages/", "model_name"): lambda: "standardpage",
        ("/admin/pages/workflow/", "page_id"): lambda: submitted().pk,
        ("/admin/pages/<int:page_id>/workflow_history/", "page_id"): lambda: submitted().pk,
        ("/admin/bulk/", "app_label"): lambda: "wagtailcore",
        ("/admin/bulk/", "model_name"): lambda: "page",
        ("/admin/bulk/", "action"): lambda: "publish",
        ("/admin/tag-autocomplete/", "app_name"): lambda: "taggit",
        ("/admin/tag-autocomplete/", "model_name"): lambda: "tag",
        ("/admin/collections/", "pk"): lambda: Collection.objects.get(name="Réservé").pk,
        ("/admin/workflows/", "pk"): lambda: pk(Workflow),
        ("/admin/workflows/tasks/", "pk"): lambda: pk(GroupApprovalTask),
        ("/admin/workflows/tasks/", "app_label"): lambda: "wagtailcore",
        ("/admin/workflows/tasks/", "model_name"): lambda: "groupapprovaltask",
        ("/admin/editing-sessions/", "app_label"): lambda: "pages",
        ("/admin/editing-sessions/", "model_name"): lambda: "standardpage",
        ("/admin/editing-sessions/", "object_id"): lambda: page().pk,
        ("/admin/settings/", "app_name"): lambda: "pages",
        ("/admin/settings/", "model_name"): lambda: "networksettings",
        ("/admin/settings/", "pk"): lambda: settings_pk(),
        ("/admin/documents/", "uploaded_file_id"): lambda: uploaded(Document),
        ("/admin/images/", "uploaded_file_id"): lambda: uploaded(Image),
        ("/admin/public_links/document/", "pk"): lambda: pk(Document),
        ("/admin/public_links/image/", "pk"): lambda: pk(Image),
        ("/admin/aide/", "slug"): lambda: "premiers-pas",
        ("/admin/imports/", "pk"): lambda: pk(ImportBatch),
        ("/admin/imports/", "line"): lambda: get_first_row(ImportRow).line,
        ("/admin/imports/<int:pk>/lignes/<int:line>/retenir/", "line"): lambda: 3,
        ("/admin/imports/", "format"): lambda: "organisations",
        ("/admin/imports/", "kind"): lambda: "csv",
        ("/admin/doublons/", "kind"): lambda: "personnes",
        ("/admin/doublons/", "survivor"): lambda: pk(Person),
        ("/admin/doublons/", "absorbed"): lambda: Person.objects.order_by("pk")[1].pk,
        ("/admin/doublons/<int:pk>/", "pk"): lambda: pk(PossibleDuplicate),
        ("/admin/doublons/fusions/", "pk"): lambda: pk(Merge),
        ("/admin/doublons/<slug:kind>/", "pk"): lambda: pk(Person),
        ("/admin/organisation/note/", "pk"): lambda: (
            get_first_row("organisations.OrganisationNote").organisation_id
        ),
        ("/admin/organisation/note/", "note"): lambda: pk("organisations.OrganisationNote"),
        ("/admin/membership/scan/", "pk"): lambda: Signature.objects.exclude(scan="").get().pk,
        ("/admin/membership/preuve/", "pk"): lambda: pk("membership.OnlineSignature"),
        ("/espace/organisation/signatures/", "pk"): lambda: pk("membership.OnlineSignature"),
        ("/admin/membership/lettre/", "pk"): lambda: pk("membership.Resignation"),
        ("/adherer/suivi/", "token"): lambda: ApplicationLink(get_first_row("membership.Application")).token,
        ("/avis/relecture/", "token"): lambda: ReviewLink(asked_review()).token,
        ("/adherer/signer/", "token"): lambda: SignatureLink(get_first_row("membership.SigningLink")).token,
        ("/admin/message/", "pk"): lambda: uncertain_message().pk,
        ("/boite-locale/", "uuid"): lambda: uncertain_message().uuid,
        ("/boite-locale/", "pk"): lambda: pk(Attachment),
        ("/admin/due/annee/", "year"): lambda: 2026,
        ("/confirmation/", "token"): lambda: "jeton",
        ("/espace/organisation/", "pk"): lambda: get_first_row("membership.Representative").organisation_id,
        ("/espace/groupes/", "slug"): lambda: group_at_work().slug,
        ("/espace/groupes/", "meeting"): lambda: group_at_work().meetings.get().pk,
        ("/espace/groupes/actions/", "pk"): lambda: group_at_work().actions.get().pk,
        ("/espace/groupes/documents/", "pk"): lambda: group_at_work().documents.get().pk,
        ("/espace/groupes/comptes-rendus/", "pk"): lambda: group_at_work().meetings.get().pk,
        ("/espace/groupes/<slug:slug>/reunions/", "pk"): lambda: group_at_work().meetings.get().pk,
        ("/espace/groupes/<slug:slug>/animer/actions/", "pk"): lambda: group_at_work().actions.get().pk,
        ("/espace/groupes/<slug:slug>/animer/documents/", "pk"): lambda: group_at_work().documents.get().pk,
        ("/espace/groupes/<slug:slug>/animer/livrables/", "pk"): lambda: (
            group_at_work().deliverables.get().pk
        ),
        ("/espace/groupes/<slug:slug>/animer/membres/", "pk"): lambda: group_at_work().roles.get().pk,
        ("/admin/versions-de-documents/", "pk"): lambda: pk("knowledge.DocumentVersion"),
        ("/admin/donnees/durees/", "code"): lambda: "outbox.messages",
        ("/media/images/", "path"): lambda: get_first_row(Image).get_rendition("width-100").file.name[7:],
        ("/admin/declarations/", "pk"): lambda: pk("people.InterestDeclaration"),
        ("/admin/declarations/<int:pk>/demander/", "pk"): lambda: pk(Person),
        ("/declaration/", "token"): lambda: DeclarationLink(training_world.interest().person).token,
        ("/espace/interets/", "pk"): lambda: pk("people.InterestDeclaration"),
        ("/espace/profil/adresses/", "pk"): lambda: pk("people.PersonEmail"),
        ("/espace/profil/adresses/confirmer/", "token"): lambda: "jeton",
        ("/espace/profil/exercice/", "pk"): lambda: pk("people.Affiliation"),
        ("/espace/profil/exercice/", "organisation"): lambda: pk(Organisation),
        ("/personnes/", "slug"): lambda: PublicProfile.objects.get(published=True).slug,
        ("/admin/groupmeeting/", "pk"): lambda: meeting("convened").pk,
        ("/admin/groupmeeting/convoquer/", "pk"): lambda: meeting("draft").pk,
        ("/admin/groupmeeting/emarger/", "pk"): lambda: meeting("held").pk,
        ("/admin/groupmeeting/publier/", "pk"): lambda: meeting("held").pk,
        ("/reunions/fichier/", "token"): lambda: make_minutes_link().token,
        ("/reunions/reponse/", "token"): lambda: MeetingAnswerLink(meeting("convened").invitees.get()).token,
        ("/reunions/sondage/", "token"): lambda: (
            DatePollLink(get_first_row("meetings.DatePollInvitee")).token
        ),
        ("/admin/crisis/arreter-les-emails/", "pk"): lambda: crisis_on().pk,
        ("/admin/crisis/mettre-a-jour/", "pk"): lambda: crisis_on().pk,
        ("/admin/crisis/terminer/", "pk"): lambda: crisis_on().pk,
        ("/admin/wordpress/", "pk"): lambda: get_first_row("wordpress.WordPressImport").pk,
        ("/admin/groups/", "pk"): lambda: pk(Group),
        ("/admin/users/", "pk"): lambda: pk(User),
        ("/admin/equipe/", "pk"): lambda: get_first_row(RoleAssignment).user_id,
        ("/admin/equipe/roles/", "pk"): lambda: pk(RoleAssignment),
        ("/admin/equipe/invitations/", "pk"): lambda: pk(Invitation),
        ("/avis/referentiel/", "pk"): lambda: GuidelinePage.objects.live().get().pk,
        ("/compte/invitation/", "key"): lambda: "cle-d-invitation",
        ("/compte/premier/", "key"): lambda: "cle-du-premier-compte",
        ("/compte/oidc/", "provider_id"): lambda: "psc",
        ("/compte/second-facteur/", "pk"): lambda: 1,
    }
)


def group_at_work():
    """Return the working group that has a meeting, a document, an action and a deliverable."""
    return WorkingGroup.objects.get(slug="groupe-d-essai")


def uncertain_message():
    """Return the test world's own e-mail. Wagtail queues others as pages go through its workflow."""
    return Message.objects.get(state=Message.State.UNCERTAIN)


def meeting(state):
    return GroupMeeting.objects.filter(state=state).order_by("pk").first()


def crisis_on():
    return Crisis.objects.get(state=Crisis.State.ON)


def settings_pk():
    from cms.site.pages.models import NetworkSettings

    return NetworkSettings.load().pk


def address(route):
    """Return the URL of a route, with its parameters filled from the test world."""
    return re.sub(r"<(?:\w+:)?(\w+)>", lambda match: str(value(route, match[1])), route.pattern)


def value(route, parameter):
    candidates = [
        (len(prefix), make)
        for (prefix, name), make in VALUES.items()
        if name == parameter and route.pattern.startswith(prefix)
    ]
    if candidates:
        return max(candidates, key=lambda pair: pair[0])[1]()
    if route.model is not None and parameter in ("pk", "object_id"):
        return pk(route.model)
    raise LookupError(f"No object for <{parameter}> of {route.pattern} ({route.name}): add it to VALUES.")


def fill_page_subpath(path, page):
    """Fill in the parameters of a routable page's subpath."""
    if isinstance(page, GuidelinePage):
        return path.replace("<int:number>", "1")
    if isinstance(page, GroupsPage):
        return path.replace(
            "<slug:slug>", WorkingGroup.objects.filter(is_published=True).running().first().slug
        )
    if isinstance(page, GovernancePage):
        path = path.replace("<int:pk>", str(governance_world.public_decision().pk))
        return path.replace("<slug:slug>", Body.objects.get(kind=Body.Kind.BOARD).slug)
    if isinstance(page, (CataloguePage, FundingRegisterPage)):
        return training_world.inside(path, page)
    if isinstance(page, (BoardsPage, FacilitiesPage)):
        board = care_world.board()
        return path.replace(
            "<slug:slug>", (board if isinstance(page, BoardsPage) else board.organisation).slug
        )
    if isinstance(page, ObservatoryPage):
        return observatory_world.inside(path)
    if isinstance(page, ProjectsPage):
        return steering_world.inside(path)
    if isinstance(page, HelpPage):
        return path.replace("<slug:slug>", care_world.service().slug)
    if isinstance(page, NewsletterIndexPage):
        return path.replace("<slug:slug>", Newsletter.objects.get().slug)
    organisation = Organisation.objects.members().first()
    return re.sub(r"<(?:\w+:)?slug>", organisation.slug, path)
