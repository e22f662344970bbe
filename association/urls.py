"""The association's URLs outside Wagtail pages and the back office: accounts, Mon espace, personal links."""

from django.urls import include, path
from django.views.decorators.cache import never_cache
from django.views.generic import RedirectView
from wagtail.admin.auth import require_admin_access

from association.correspondence.views import LinkedFileView
from association.governance.prefecture.details_page import OwnDetailsView
from association.meetings.date_poll_views import DatePollAnswerView
from association.membership.organisation_page.views import (
    ConfirmationView,
    OrganisationPageView,
    RequestOrganisationLinkView,
)
from association.organisations.views import town_suggestions
from association.people.accounts.backoffice.own_name import AccountView
from association.people.declaration_link_views import RequestedDeclarationView
from association.people.experts import ExpertsView
from association.people.personal_calendar.views import (
    CalendarFeedView,
    CalendarPageView,
    RequestCalendarLinkView,
)
from association.people.public_profile import PublicProfileView
from association.questionnaires.views import PassOnView, QuestionnaireView

urlpatterns = [
    # Every sign-in goes through allauth, which limits attempts. Wagtail's own forms do not.
    path("admin/login/", RedirectView.as_view(pattern_name="account_login", query_string=True)),
    path("_util/login/", RedirectView.as_view(pattern_name="account_login", query_string=True)),
    # This replaces a view of the Wagtail admin for which there is no hook.
    path("admin/account/", never_cache(require_admin_access(AccountView.as_view()))),
    path("compte/", include("association.people.accounts.urls")),
    path("compte/", include("allauth.account.urls")),
    path("compte/second-facteur/", include("allauth.mfa.urls")),
    path("compte/tiers/", include("allauth.socialaccount.urls")),
    path("personnes/", ExpertsView.as_view(), name="experts"),
    path("personnes/<slug:slug>/", PublicProfileView.as_view(), name="public_profile"),
    path("declaration/<str:token>/", RequestedDeclarationView.as_view(), name="requested_declaration"),
    path("mon-agenda/", RequestCalendarLinkView.as_view(), name="personal_calendar_request"),
    path("mon-agenda/<str:token>/", CalendarPageView.as_view(), name="personal_calendar"),
    path("mon-agenda/flux/<str:token>.ics", CalendarFeedView.as_view(), name="personal_calendar_feed"),
    path("piece-jointe/<str:token>/", LinkedFileView.as_view(), name="linked_file"),
    path("votre-reponse/<str:token>/questions/", QuestionnaireView.as_view(), name="questionnaire_answer"),
    path("votre-reponse/<str:token>/transmettre/", PassOnView.as_view(), name="questionnaire_pass_on"),
    path("recherche/communes/", town_suggestions, name="town_suggestions"),
    path("reunions/sondage/<str:token>/", DatePollAnswerView.as_view(), name="date_poll_answer"),
    path("reunions/", include("association.groups.answer_page")),
    path("rejoindre-un-groupe/", include("association.groups.join_pages")),
    path("vote/", include("association.governance.votes.voting_code_page")),
    path("seances/prefecture/<str:token>/", OwnDetailsView.as_view(), name="governance_officer_details"),
    path("seances/delegue/", include("association.governance.meetings.delegate_pages")),
    path("seances/", include("association.governance.meetings.convocation_link")),
    path("seances/", include("association.governance.meetings.approval_pages")),
    path("adherer/", include("association.membership.joining.public.urls")),
    path("espace/groupes/", include("association.groups.espace.urls")),
    path("espace/instances/", include("association.governance.espace")),
    path("mon-organisation/", RequestOrganisationLinkView.as_view(), name="organisation_page_request"),
    path("mon-organisation/<str:token>/", OrganisationPageView.as_view(), name="organisation_page"),
    path("confirmation/<str:token>/", ConfirmationView.as_view(), name="confirm_organisation"),
    path("", include("association.finance.public")),
    path("espace/factures/", include("association.finance.espace")),
    path("espace/organisation/", include("association.membership.espace.urls")),
    path("espace/", include("association.people.espace.urls")),
    path("espace/", include("association.privacy.espace")),
]
