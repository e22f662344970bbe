"""Downloads of a group's documents, for its current members and for staff."""

from django.db.models import QuerySet
from django.http import FileResponse, Http404, HttpRequest
from django.shortcuts import get_object_or_404
from django.utils.text import slugify
from django.views.generic import View

from association.groups.document_kinds import GROUP_MINUTES
from association.groups.espace.pages import get_accessible_groups, get_accessible_meetings
from association.groups.models import GroupDocument, GroupMeeting
from association.groups.permissions import can_view_meeting_details
from association.people.accounts.middleware import can_use_roles
from association.people.espace.pages import PersonalAreaMixin
from cms.backoffice.uploaded_documents import document_response
from cms.documents.services import get_current_version


def get_downloadable_documents(request: HttpRequest) -> QuerySet[GroupDocument]:
    """Return the documents of the user's groups, or all of them for the coordination team."""
    if request.user.has_perm("groups.view_groupdocument") and can_use_roles(request):
        return GroupDocument.objects.all()
    return GroupDocument.objects.filter(group__in=get_accessible_groups(request.user).values("pk"))


def get_meetings_with_minutes(request: HttpRequest) -> QuerySet[GroupMeeting]:
    """Return the meetings whose minutes the user may download."""
    can_view_all = can_view_meeting_details(request.user) and can_use_roles(request)
    meetings = GroupMeeting.objects.all() if can_view_all else get_accessible_meetings(request.user)
    return meetings.exclude(minutes_version=0)


def download(record: GroupDocument | GroupMeeting) -> FileResponse:
    """Return the response that downloads a document, or the minutes of a meeting."""
    if isinstance(record, GroupDocument):
        return document_response(record.file, slugify(record.title) or "document")
    minutes = get_current_version(GROUP_MINUTES, record)
    if minutes is None:
        raise Http404
    return document_response(minutes.file, f"compte-rendu-{record.group.slug}-{record.day}")


class DocumentDownloadView(PersonalAreaMixin, View):
    def get(self, request, pk):
        return download(get_object_or_404(get_downloadable_documents(request), pk=pk))


class MinutesDownloadView(PersonalAreaMixin, View):
    """The download of a meeting's minutes, for the members of its group, its invitees and staff."""

    def get(self, request, pk):
        return download(get_object_or_404(get_meetings_with_minutes(request).select_related("group"), pk=pk))
