"""The URLs of the console, under /admin/seances/<pk>/."""

from django.urls import include, path
from wagtail import hooks

from association.governance.meetings.console import (
    actions,
    documents,
    forms,
    note_autosave,
    officers,
    pages,
    projector,
    short_meeting,
)
from association.governance.models import Meeting
from association.governance.votes.console import (
    count_forms,
    result_forms,
    roll_call_form,
    vote_actions,
    vote_forms,
)

CONSOLE_ROUTES = {
    "console": ("", pages.ConsoleView),
    "short": ("une-page/", short_meeting.ShortMeetingView),
    "live": ("direct/", pages.ConsoleRefreshView),
    "search": ("recherche/", pages.ParticipantSearchView),
    "presence": ("presences/", actions.RecordPresenceView),
    "action": ("actes/", actions.RunMeetingView),
    "delegate": ("delegue/", forms.NameDelegateView),
    "proxy": ("pouvoir/", forms.RecordProxyView),
    "officers": ("presidence/", officers.MeetingOfficersView),
    "note": ("note/", note_autosave.AutosaveNoteView),
    "close_meeting": ("fin/", forms.CloseMeetingView),
    "votes": ("votes/", vote_actions.VoteActionsView),
    "text": ("votes/texte/", vote_forms.ResolutionTextView),
    "interest": ("votes/interet/", vote_forms.ConflictOfInterestView),
    "open_vote": ("votes/ouvrir/", vote_forms.OpenBallotView),
    "count": ("votes/compte/", count_forms.EnterCountView),
    "correct": ("votes/corriger/", count_forms.CorrectCountView),
    "roll_call": ("votes/appel/", roll_call_form.RollCallView),
    "cancel_ballot": ("votes/annuler/", result_forms.CancelBallotView),
    "break_tie": ("votes/departager/", result_forms.BreakTieView),
    "proclaim": ("votes/proclamer/", result_forms.ProclaimElectionView),
    "code": ("code/", vote_forms.IssueVotingCodeView),
    "projector": ("ecran/", projector.ProjectorView),
    "projector_refresh": ("ecran/direct/", projector.ProjectorLiveView),
    "attendance_sheet": ("emargement/", documents.AttendanceSheetView),
    "badges": ("badges/", documents.BadgesPdfView),
    "ballot_papers": ("bulletins/", documents.BallotPapersView),
}


@hooks.register("register_admin_urls")
def register_console_urls():
    # The model is passed to as_view() because the permission table looks there for an object to test with.
    patterns = [
        path(f"<int:pk>/{route}", view.as_view(model=Meeting), name=name)
        for name, (route, view) in CONSOLE_ROUTES.items()
    ]
    return [path("seances/", include((patterns, "console")))]
