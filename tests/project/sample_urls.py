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

from association.correspondence.links import FileLink
from association.governance.models import Body, GovernancePage
from association.groups.models import GroupMeeting, GroupsPage, WorkingGroup
from association.groups.services.join_requests import ApplicantLink
from association.groups.services.meeting_emails import MeetingAnswerLink
from association.meetings.request_kinds import DatePollLink
from association.membership.joining.services.applications import ApplicationLink
from association.membership.joining.services.signing import SignatureLink
from association.membership.models import Signature
from association.merging.models import Merge, PossibleDuplicate
from association.organisations.models import Organisation
from association.people.models import Invitation, Person, PublicProfile, RoleAssignment, User
from association.people.organisation_links import OrganisationLink
from association.people.personal_calendar.services import CalendarFeedLink, CalendarPageLink
from association.people.services.declaration_requests import DeclarationLink
from care.models import BoardsPage, FacilitiesPage, HelpPage
from cms.core.models import AuditEntry
from cms.imports.models import ImportBatch, ImportRow
from cms.mail.models import Attachment, Message
from cms.site.editorial.models import Crisis
from cms.site.pages.editing.draft_links import DraftLink
from cms.site.pages.models import NewsPage, StandardPage
from knowledge.following.links import ConfirmFollowingLink, UnfollowLink
from knowledge.guidelines.request_kinds import ReviewLink
from knowledge.models import GuidelinePage, GuidelineReview
from newsletter.issues.models import Newsletter, NewsletterIndexPage
from observatory.models import ObservatoryPage
from steering.models import ProjectsPage
from tests.association.groups.helpers import make_join_decision_link, make_minutes_link
from tests.project.sample_data import billing as billing_data
from tests.project.sample_data import care as care_data
from tests.project.sample_data import finance as finance_data
from tests.project.sample_data import governance as governance_data
from tests.project.sample_data import newsletter as newsletter_data
from tests.project.sample_data import observatory as observatory_data
from tests.project.sample_data import quality as quality_data
from tests.project.sample_data import questionnaires as questionnaire_data
from tests.project.sample_data import registration as registration_data
from tests.project.sample_data import steering as steering_data
from tests.project.sample_data import training as training_data
from training.catalogue.models import CataloguePage
from training.charter.models import FundingRegisterPage


def get_first_row(model):
    """Return the first row of a model, given its class or its label."""
    if isinstance(model, str):
        model = apps.get_model(model)
    return model._default_manager.order_by("pk").first()


def get_note_pk():
    return get_first_row(Organisation).correspondence.get(kind="note").pk


def get_first_pk(model):
    return get_first_row(model).pk


def get_page():
    """Return the standard page of the sample data, which has a revision."""
    return StandardPage.objects.get(slug="missions")


def get_submitted_page():
    """Return the page that awaits approval in a workflow."""
    return NewsPage.objects.get(slug="une-actualite")


def get_requested_review():
    """Return the review whose link is valid."""
    return GuidelineReview.objects.exclude(sent_at=None).get()


def get_change_pk(model):
    return (
        AuditEntry.objects.for_instance(get_first_row(model)).filter(action="backoffice.edit").latest("pk").pk
    )


def get_upload_pk(model):
    return UploadedFile.objects.get(for_content_type__model=model._meta.model_name).pk


#: Maps (URL prefix, parameter) to a function that returns the value. The longest prefix wins.
VALUES = (
    governance_data.URL_PARAMETERS
    | training_data.URL_PARAMETERS
    | registration_data.URL_PARAMETERS
    | billing_data.URL_PARAMETERS
    | finance_data.URL_PARAMETERS
    | quality_data.URL_PARAMETERS
    | questionnaire_data.URL_PARAMETERS
    | newsletter_data.URL_PARAMETERS
    | care_data.URL_PARAMETERS
    | observatory_data.URL_PARAMETERS
    | steering_data.URL_PARAMETERS
    | {
        ("/", "page_id"): lambda: get_page().pk,
        ("/", "page_pk"): lambda: get_first_row("wagtailcore.WorkflowPage").page_id,
        ("/", "page_to_move_id"): lambda: get_page().pk,
        ("/", "parent_page_id"): lambda: get_page().get_parent().pk,
        ("/", "destination_id"): lambda: get_page().get_parent().pk,
        ("/", "revision_id"): lambda: get_page().latest_revision_id,
        ("/", "revision_id_a"): lambda: "earliest",
        ("/", "revision_id_b"): lambda: get_page().latest_revision_id,
        ("/", "image_id"): lambda: get_first_pk(Image),
        ("/", "document_id"): lambda: get_first_pk(Document),
        ("/", "doc_id"): lambda: get_first_pk(Document),
        ("/", "promotion_id"): lambda: get_first_pk("wagtailsearchpromotions.SearchPromotion"),
        ("/", "redirect_id"): lambda: get_first_pk("wagtailredirects.Redirect"),
        ("/", "collection_id"): lambda: Collection.objects.get(name="Réservé").pk,
        ("/", "workflow_pk"): lambda: get_first_pk(Workflow),
        ("/", "workflow_state_id"): lambda: get_first_pk(WorkflowState),
        ("/", "task_id"): lambda: get_first_pk(GroupApprovalTask),
        ("/", "task_state_id"): lambda: get_first_pk(TaskState),
        ("/", "action_name"): lambda: "approve",
        ("/admin/actions/", "pk"): lambda: 1,
        ("/", "session_id"): lambda: get_first_pk(EditingSession),
        ("/", "page_view_restriction_id"): lambda: get_first_pk(PageViewRestriction),
        ("/", "restriction_id"): lambda: get_first_pk(CollectionViewRestriction),
        ("/", "filter_spec"): lambda: "original",
        ("/", "content_type_app_name"): lambda: "pages",
        ("/", "content_type_model_name"): lambda: "standardpage",
        ("/", "uidb64"): lambda: "MQ",
        ("/", "token"): lambda: "set-password",
        ("/", "uidb36"): lambda: "1",
        ("/", "key"): lambda: "set-password",
        ("/", "a"): lambda: get_page().url_path.strip("/").partition("/")[2] + "/",
        ("/", "index"): lambda: get_first_row("pages.NewsIndexPage").slug,
        ("/<path:index>/agenda.ics", "index"): lambda: get_first_row("pages.EventIndexPage").slug,
        ("/couleurs/", "colour"): lambda: "1f4e9c",
        ("/", "event"): lambda: "agenda/" + get_first_row("pages.EventPage").slug,
        ("/admin/forms/submissions/", "page_id"): lambda: get_first_row("pages.FormPage").pk,
        ("/admin/forms/fichiers/", "pk"): lambda: get_first_row("pages.FormAttachment").pk,
        ("/voir-le-brouillon/", "token"): lambda: DraftLink(get_page()).token,
        ("/documents/", "a"): lambda: get_first_pk(Document),
        ("/documents/", "b"): lambda: get_first_row(Document).filename,
        ("/admin/pages/", "pk"): lambda: get_page().pk,
        ("/api/v2/pages/", "pk"): lambda: get_page().pk,
        ("/api/v2/documents/", "pk"): lambda: get_first_pk(Document),
        ("/api/v2/images/", "pk"): lambda: get_first_pk(Image),
        ("/admin/pages/", "app_label"): lambda: "pages",
        ("/admin/pages/", "model_name"): lambda: "standardpage",
        ("/admin/pages/workflow/", "page_id"): lambda: get_submitted_page().pk,
        ("/admin/pages/<int:page_id>/workflow_history/", "page_id"): lambda: get_submitted_page().pk,
        ("/admin/bulk/", "app_label"): lambda: "wagtailcore",
        ("/admin/bulk/", "model_name"): lambda: "page",
        ("/admin/bulk/", "action"): lambda: "publish",
        ("/admin/tag-autocomplete/", "app_name"): lambda: "taggit",
        ("/admin/tag-autocomplete/", "model_name"): lambda: "tag",
        ("/admin/listes/", "list_name"): lambda: "person",
        ("/admin/listes/", "pk"): lambda: get_first_pk("backoffice.SavedList"),
        ("/admin/collections/", "pk"): lambda: Collection.objects.get(name="Réservé").pk,
        ("/admin/workflows/", "pk"): lambda: get_first_pk(Workflow),
        ("/admin/workflows/tasks/", "pk"): lambda: get_first_pk(GroupApprovalTask),
        ("/admin/workflows/tasks/", "app_label"): lambda: "wagtailcore",
        ("/admin/workflows/tasks/", "model_name"): lambda: "groupapprovaltask",
        ("/admin/editing-sessions/", "app_label"): lambda: "pages",
        ("/admin/editing-sessions/", "model_name"): lambda: "standardpage",
        ("/admin/editing-sessions/", "object_id"): lambda: get_page().pk,
        ("/admin/settings/", "app_name"): lambda: "pages",
        ("/admin/settings/", "model_name"): lambda: "networksettings",
        ("/admin/settings/", "pk"): lambda: get_settings_pk(),
        ("/admin/documents/", "uploaded_file_id"): lambda: get_upload_pk(Document),
        ("/admin/images/", "uploaded_file_id"): lambda: get_upload_pk(Image),
        ("/admin/public_links/document/", "pk"): lambda: get_first_pk(Document),
        ("/admin/public_links/image/", "pk"): lambda: get_first_pk(Image),
        ("/admin/aide/", "slug"): lambda: "premiers-pas",
        ("/admin/imports/", "pk"): lambda: get_first_pk(ImportBatch),
        ("/admin/imports/", "line"): lambda: get_first_row(ImportRow).line,
        ("/admin/imports/<int:pk>/lignes/<int:line>/retenir/", "line"): lambda: 3,
        ("/admin/imports/", "format"): lambda: "organisations",
        ("/admin/imports/", "kind"): lambda: "csv",
        ("/admin/donnees/dossier/", "source"): lambda: "personne",
        ("/admin/donnees/dossier/", "pk"): lambda: get_first_pk(Person),
        ("/admin/doublons/", "kind"): lambda: "personnes",
        ("/admin/doublons/", "survivor"): lambda: get_first_pk(Person),
        ("/admin/doublons/", "absorbed"): lambda: Person.objects.order_by("pk")[1].pk,
        ("/admin/doublons/<int:pk>/", "pk"): lambda: get_first_pk(PossibleDuplicate),
        ("/admin/doublons/fusions/", "pk"): lambda: get_first_pk(Merge),
        ("/admin/doublons/<slug:kind>/", "pk"): lambda: get_first_pk(Person),
        ("/admin/changements/", "pk"): lambda: get_first_pk("life_events.LifeEvent"),
        ("/admin/changements/personne/", "pk"): lambda: get_first_pk(Person),
        ("/admin/changements/organisation/", "pk"): lambda: get_first_pk(Organisation),
        ("/admin/person/retablir/", "entry"): lambda: get_change_pk(Person),
        ("/admin/organisation/retablir/", "entry"): lambda: get_change_pk(Organisation),
        ("/admin/membership/scan/", "pk"): lambda: Signature.objects.exclude(scan="").get().pk,
        ("/admin/membership/annee/", "pk"): lambda: Organisation.objects.members().earliest("pk").pk,
        ("/admin/membership/lien/", "pk"): lambda: OrganisationLink.get_queryset().earliest("pk").pk,
        ("/admin/membership/preuve/", "pk"): lambda: get_first_pk("membership.OnlineSignature"),
        ("/espace/organisation/signatures/", "pk"): lambda: get_first_pk("membership.OnlineSignature"),
        ("/admin/membership/joindre-lettre/", "pk"): lambda: (
            get_first_row("membership.Resignation").membership_id
        ),
        ("/admin/membership/lettre/", "pk"): lambda: get_first_pk("membership.Resignation"),
        ("/adherer/suivi/", "token"): lambda: ApplicationLink(get_first_row("membership.Application")).token,
        ("/avis/relecture/", "token"): lambda: ReviewLink(get_requested_review()).token,
        ("/suivre/confirmer/", "token"): lambda: (
            ConfirmFollowingLink(get_first_row("knowledge.Follower")).token
        ),
        ("/suivre/stop/", "token"): lambda: UnfollowLink(get_first_row("knowledge.Follower")).token,
        ("/adherer/signer/", "token"): lambda: SignatureLink(get_first_row("membership.SigningLink")).token,
        ("/admin/correspondance/<int:pk>/corriger/", "pk"): get_note_pk,
        ("/admin/correspondance/<int:pk>/supprimer/", "pk"): get_note_pk,
        ("/admin/correspondance/", "pk"): lambda: get_first_pk("correspondence.Correspondence"),
        ("/admin/correspondance/", "file"): lambda: FileLink.get_queryset().get().pk,
        ("/piece-jointe/", "token"): lambda: FileLink(FileLink.get_queryset().get()).token,
        ("/admin/message/", "pk"): lambda: get_uncertain_message().pk,
        ("/boite-locale/", "uuid"): lambda: get_uncertain_message().uuid,
        ("/boite-locale/", "pk"): lambda: get_first_pk(Attachment),
        ("/admin/due/annee/", "year"): lambda: 2026,
        ("/confirmation/", "token"): lambda: "jeton",
        ("/mon-organisation/", "token"): lambda: "jeton",
        ("/espace/organisation/", "pk"): lambda: get_first_row("membership.Representative").organisation_id,
        ("/espace/groupes/", "slug"): lambda: get_active_group().slug,
        ("/espace/groupes/", "meeting"): lambda: get_active_group().meetings.get().pk,
        ("/espace/groupes/actions/", "pk"): lambda: get_active_group().actions.get().pk,
        ("/espace/groupes/documents/", "pk"): lambda: get_active_group().documents.get().pk,
        ("/espace/groupes/comptes-rendus/", "pk"): lambda: get_active_group().meetings.get().pk,
        ("/espace/groupes/<slug:slug>/reunions/", "pk"): lambda: get_active_group().meetings.get().pk,
        ("/espace/groupes/<slug:slug>/animer/actions/", "pk"): lambda: get_active_group().actions.get().pk,
        ("/espace/groupes/<slug:slug>/animer/documents/", "pk"): lambda: (
            get_active_group().documents.get().pk
        ),
        ("/espace/groupes/<slug:slug>/animer/membres/", "pk"): lambda: get_active_group().roles.get().pk,
        ("/admin/versions-de-documents/", "pk"): lambda: get_first_pk("knowledge.DocumentVersion"),
        ("/admin/donnees/durees/", "code"): lambda: "outbox.messages",
        ("/media/images/", "path"): lambda: get_first_row(Image).get_rendition("width-100").file.name[7:],
        ("/admin/declarations/", "pk"): lambda: get_first_pk("people.InterestDeclaration"),
        ("/admin/declarations/<int:pk>/demander/", "pk"): lambda: get_first_pk(Person),
        ("/declaration/", "token"): lambda: (
            DeclarationLink(training_data.get_pending_declaration().person).token
        ),
        ("/mon-agenda/", "token"): lambda: (
            CalendarPageLink(get_meeting("convened").invitees.get().person).token
        ),
        ("/mon-agenda/flux/", "token"): lambda: (
            CalendarFeedLink.get_current(get_meeting("convened").invitees.get().person).token
        ),
        ("/espace/interets/", "pk"): lambda: get_first_pk("people.InterestDeclaration"),
        ("/espace/profil/adresses/", "pk"): lambda: get_first_pk("people.PersonEmail"),
        ("/espace/profil/adresses/confirmer/", "token"): lambda: "jeton",
        ("/espace/profil/exercice/", "pk"): lambda: get_first_pk("people.Affiliation"),
        ("/espace/profil/exercice/", "organisation"): lambda: get_first_pk(Organisation),
        ("/personnes/", "slug"): lambda: PublicProfile.objects.get(published=True).slug,
        ("/admin/groupmeeting/", "pk"): lambda: get_meeting("convened").pk,
        ("/admin/groupmeeting/convoquer/", "pk"): lambda: get_meeting("draft").pk,
        ("/admin/groupmeeting/emarger/", "pk"): lambda: get_meeting("held").pk,
        ("/admin/groupmeeting/publier/", "pk"): lambda: get_meeting("held").pk,
        ("/admin/groupmeeting/anciennes-versions/", "pk"): lambda: (
            GroupMeeting.objects.get(minutes_version=2).pk
        ),
        ("/admin/group/demandes/", "pk"): lambda: get_first_pk("groups.JoinRequest"),
        ("/espace/groupes/<slug:slug>/animer/demandes/", "pk"): lambda: get_first_pk("groups.JoinRequest"),
        ("/rejoindre-un-groupe/", "slug"): lambda: get_active_group().slug,
        ("/rejoindre-un-groupe/reponse/", "token"): lambda: make_join_decision_link().token,
        ("/rejoindre-un-groupe/suivi/", "token"): lambda: (
            ApplicantLink(get_first_row("groups.JoinRequest")).token
        ),
        ("/reunions/fichier/", "token"): lambda: make_minutes_link().token,
        ("/reunions/reponse/", "token"): lambda: (
            MeetingAnswerLink(get_meeting("convened").invitees.get()).token
        ),
        ("/reunions/sondage/", "token"): lambda: (
            DatePollLink(get_first_row("meetings.DatePollInvitee")).token
        ),
        ("/admin/crisis/arreter-les-emails/", "pk"): lambda: get_active_crisis().pk,
        ("/admin/crisis/mettre-a-jour/", "pk"): lambda: get_active_crisis().pk,
        ("/admin/crisis/terminer/", "pk"): lambda: get_active_crisis().pk,
        ("/admin/wordpress/", "pk"): lambda: get_first_row("wordpress.WordPressImport").pk,
        ("/admin/groups/", "pk"): lambda: get_first_pk(Group),
        ("/admin/users/", "pk"): lambda: get_first_pk(User),
        ("/admin/equipe/", "pk"): lambda: get_first_row(RoleAssignment).user_id,
        ("/admin/equipe/roles/", "pk"): lambda: get_first_pk(RoleAssignment),
        ("/admin/equipe/invitations/", "pk"): lambda: get_first_pk(Invitation),
        ("/suivre/", "pk"): lambda: GuidelinePage.objects.live().get().pk,
        ("/avis/referentiel/", "pk"): lambda: GuidelinePage.objects.live().get().pk,
        ("/compte/invitation/", "key"): lambda: "cle-d-invitation",
        ("/compte/premier/", "key"): lambda: "cle-du-premier-compte",
        ("/compte/oidc/", "provider_id"): lambda: "psc",
        ("/compte/second-facteur/", "pk"): lambda: 1,
    }
)


def get_active_group():
    """Return the working group that has a meeting, a document and an action."""
    return WorkingGroup.objects.get(slug="groupe-d-essai")


def get_uncertain_message():
    """Return the sample data's own e-mail. Wagtail queues others as pages go through its workflow."""
    return Message.objects.get(state=Message.State.UNCERTAIN)


def get_meeting(state):
    return GroupMeeting.objects.filter(state=state).order_by("pk").first()


def get_active_crisis():
    return Crisis.objects.get(state=Crisis.State.ON)


def get_settings_pk():
    from cms.site.pages.models import NetworkSettings

    return NetworkSettings.load().pk


def build_url(route):
    """Return the URL of a route, with its parameters filled from the sample data."""
    return re.sub(r"<(?:\w+:)?(\w+)>", lambda match: str(get_parameter_value(route, match[1])), route.pattern)


def get_parameter_value(route, parameter):
    candidates = [
        (len(prefix), make)
        for (prefix, name), make in VALUES.items()
        if name == parameter and route.pattern.startswith(prefix)
    ]
    if candidates:
        return max(candidates, key=lambda pair: pair[0])[1]()
    if route.model is not None and parameter in ("pk", "object_id"):
        return get_first_pk(route.model)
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
        path = path.replace("<int:pk>", str(governance_data.get_public_decision().pk))
        return path.replace("<slug:slug>", Body.objects.get(kind=Body.Kind.BOARD).slug)
    if isinstance(page, (CataloguePage, FundingRegisterPage)):
        return training_data.fill_subpath(path, page)
    if isinstance(page, (BoardsPage, FacilitiesPage)):
        board = care_data.get_board()
        return path.replace(
            "<slug:slug>", (board if isinstance(page, BoardsPage) else board.organisation).slug
        )
    if isinstance(page, ObservatoryPage):
        return observatory_data.fill_subpath(path)
    if isinstance(page, ProjectsPage):
        return steering_data.fill_subpath(path)
    if isinstance(page, HelpPage):
        path = path.replace("<int:pk>", str(care_data.get_public_trial().pk))
        return path.replace("<slug:slug>", care_data.get_service().slug)
    if isinstance(page, NewsletterIndexPage):
        return path.replace("<slug:slug>", Newsletter.objects.get().slug)
    organisation = Organisation.objects.members().first()
    return re.sub(r"<(?:\w+:)?slug>", organisation.slug, path)
