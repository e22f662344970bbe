from django.urls import path

from cms.requests.backoffice import actions, views

app_name = "requests"
urlpatterns = [
    path("", views.OpenCampaignsView.as_view(), name="index"),
    path("<slug:kind>/<int:pk>/", views.CampaignView.as_view(), name="campaign"),
    *(
        path(f"<slug:kind>/<int:pk>/{view.slug}/", view.as_view(), name=view.url_name)
        for view in actions.CAMPAIGN_ACTIONS
    ),
    *(
        path(f"<slug:kind>/destinataire/<int:pk>/{view.slug}/", view.as_view(), name=view.url_name)
        for view in actions.REQUEST_ACTIONS
    ),
]
