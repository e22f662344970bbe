"""The URLs of the working groups in Mon espace, under /espace/groupes/."""

from django.urls import include, path

from association.groups.espace import (
    files,
    group_home,
    lead,
    lead_date_poll,
    lead_meetings,
    lead_members,
    lead_messages,
    lead_work,
    meetings,
    my_groups,
)

#: The lead's page and its actions, under /espace/groupes/<slug>/animer/.
lead_urls = [
    path("", lead.GroupManagementView.as_view(), name="espace_group_lead"),
    path("ecrire/", lead_messages.LeadWriteView.as_view(), name="lead_write"),
    path("documents/", lead_work.AddDocumentView.as_view(), name="lead_document"),
    path("documents/<int:pk>/retirer/", lead_work.RemoveDocumentView.as_view(), name="lead_document_remove"),
    path(
        "documents/<int:pk>/remettre/", lead_work.RestoreDocumentView.as_view(), name="lead_document_restore"
    ),
    path("actions/", lead_work.AddActionView.as_view(), name="lead_action"),
    path("actions/<int:pk>/faite/", lead_work.FinishActionView.as_view(), name="lead_action_finish"),
    path("actions/<int:pk>/abandonner/", lead_work.DropActionView.as_view(), name="lead_action_drop"),
    path("actions/<int:pk>/modifier/", lead_work.EditActionView.as_view(), name="lead_action_edit"),
    path("membres/", lead_members.AddMemberView.as_view(), name="lead_member"),
    path("membres/<int:pk>/fin/", lead_members.EndRoleView.as_view(), name="lead_member_end"),
    path("demandes/<int:pk>/", lead_members.AnswerJoinRequestView.as_view(), name="lead_join_request"),
    path("sondage/", lead_date_poll.LeadDatePollView.as_view(), name="lead_date_poll"),
    path("reunions/", lead_meetings.PlanMeetingView.as_view(), name="lead_plan"),
    path("reunions/<int:meeting>/decisions/", lead_meetings.SaveMinutesView.as_view(), name="lead_record"),
    *(
        path(f"reunions/<int:meeting>/{view.slug}/", view.as_view(), name=f"lead_{view.form_class.name}")
        for view in lead_meetings.MEETING_ACTION_VIEWS
    ),
]

urlpatterns = [
    path("", my_groups.MyGroupsView.as_view(), name="espace_groups"),
    path("documents/<int:pk>/", files.DocumentDownloadView.as_view(), name="espace_group_document"),
    path("comptes-rendus/<int:pk>/", files.MinutesDownloadView.as_view(), name="espace_minutes"),
    path("actions/<int:pk>/faite/", group_home.FinishOwnActionView.as_view(), name="espace_group_own_action"),
    path("<slug:slug>/", group_home.GroupHomeView.as_view(), name="espace_group"),
    path("<slug:slug>/reunions/<int:pk>/", meetings.MeetingView.as_view(), name="espace_meeting"),
    path(
        "<slug:slug>/reunions/<int:pk>/repondre/",
        meetings.AnswerInvitationView.as_view(),
        name="espace_meeting_answer",
    ),
    path("<slug:slug>/animer/", include(lead_urls)),
]
