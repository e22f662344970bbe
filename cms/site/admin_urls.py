"""The site's replacements for views of the Wagtail admin that have no hook, mounted under /admin/."""

from django.urls import path
from django.views.decorators.cache import never_cache
from wagtail.admin.auth import require_admin_access

from cms.site.pages.backoffice import WorkflowTasksView
from cms.site.pages.editing.page_chooser import PageChooserView
from cms.site.pages.public_forms.form_list import FormListView

urlpatterns = [
    path("choose-page/", never_cache(require_admin_access(PageChooserView.as_view()))),
    path("forms/", never_cache(require_admin_access(FormListView.as_view()))),
    path("reports/workflow_tasks/", never_cache(require_admin_access(WorkflowTasksView.as_view()))),
    path(
        "reports/workflow_tasks/results/",
        never_cache(require_admin_access(WorkflowTasksView.as_view(results_only=True))),
    ),
]
