"""The Wagtail hook that adds the screens of the WordPress import to the back office."""

from django.urls import include, path
from wagtail import hooks

from cms.site.wordpress import views


@hooks.register("register_admin_urls")
def register_admin_urls():
    urls = [
        path("", views.UploadView.as_view(), name="index"),
        path("<int:pk>/", views.DetailView.as_view(), name="detail"),
        path("<int:pk>/annuler/", views.UndoView.as_view(), name="undo"),
        path("<int:pk>/progression/", views.ProgressView.as_view(), name="progress"),
    ]
    return [path("wordpress/", include((urls, "wordpress")))]
