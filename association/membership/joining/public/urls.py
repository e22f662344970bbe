"""The URLs of « Demander l’adhésion », under /adherer/."""

from django.urls import path

from association.membership.joining.public import applying, signing

urlpatterns = [
    path("", applying.StartApplicationView.as_view(), name="apply_start"),
    path("demande/", applying.SubmitApplicationView.as_view(), name="apply"),
    path("envoyee/", applying.ApplicationSentView.as_view(), name="apply_sent"),
    path("suivi/<str:token>/", applying.TrackApplicationView.as_view(), name="follow_application"),
    path(
        "suivi/<str:token>/confirmer/", applying.ConfirmApplicationView.as_view(), name="confirm_application"
    ),
    path(
        "suivi/<str:token>/corriger/", applying.CorrectApplicationView.as_view(), name="correct_application"
    ),
    path(
        "suivi/<str:token>/retirer/", applying.WithdrawApplicationView.as_view(), name="withdraw_application"
    ),
    path("signer/<str:token>/", signing.SignFoundingDocumentView.as_view(), name="sign_texts"),
]
