"""Wagtail hooks that add the « Doublons » screens to the back office."""

from django.templatetags.static import static
from django.urls import include, path
from django.utils.html import format_html
from wagtail import hooks

from association.merging import backoffice

backoffice.register_dashboard_panels()

urlpatterns = [
    path("", backoffice.QueueView.as_view(), name="merging"),
    path("fusions/", backoffice.MergesView.as_view(), name="merging_done"),
    path("fusions/<int:pk>/", backoffice.UndoView.as_view(), name="merging_undo"),
    path("<int:pk>/ecarter/", backoffice.DismissView.as_view(), name="merging_dismiss"),
    path("<int:pk>/reprendre/", backoffice.ReconsiderView.as_view(), name="merging_reconsider"),
    path("<slug:kind>/<int:pk>/avec/", backoffice.MergeWithView.as_view(), name="merging_with"),
    path(
        "<slug:kind>/<int:survivor>/<int:absorbed>/", backoffice.CompareView.as_view(), name="merging_compare"
    ),
]


@hooks.register("register_admin_urls")
def merging_urls():
    return [path("doublons/", include(urlpatterns))]


@hooks.register("insert_global_admin_css")
def merging_css():
    return format_html('<link rel="stylesheet" href="{}">', static("association/merging/merging.css"))
