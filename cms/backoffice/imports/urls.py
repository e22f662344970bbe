"""The URLs of the import screens, under /admin/imports/."""

from django.urls import path, re_path

from cms.backoffice.imports.views import actions, columns, downloads, pages

app_name = "imports"

KIND = r"(?P<kind>csv|xlsx)"

urlpatterns = [
    path("", pages.HistoryView.as_view(), name="index"),
    path("<int:pk>/", pages.BatchView.as_view(), name="batch"),
    path("<int:pk>/progression/", downloads.ProgressView.as_view(), name="progress"),
    path("<int:pk>/fichier/", downloads.OriginalFileView.as_view(), name="original"),
    re_path(rf"^(?P<pk>\d+)/lignes-refusees\.{KIND}$", downloads.RejectedRowsView.as_view(), name="refused"),
    path("<int:pk>/lignes/<int:line>/", pages.CorrectRowView.as_view(), name="correct"),
    path("<int:pk>/lignes/<int:line>/retenir/", actions.IncludeRowView.as_view(), name="tick"),
    path("<int:pk>/colonnes/", columns.ColumnMappingView.as_view(), name="columns"),
    path("<int:pk>/hors-region/", actions.IncludeOutOfScopeRowsView.as_view(), name="out_of_scope"),
    path("<int:pk>/repondre/", actions.AnswerView.as_view(), name="answer"),
    path("<int:pk>/analyser/", actions.AnalyseAgainView.as_view(), name="analyse"),
    path("<int:pk>/confirmer/", actions.ConfirmView.as_view(), name="confirm"),
    path("<int:pk>/abandonner/", actions.AbandonView.as_view(), name="abandon"),
    path("<int:pk>/annuler/", pages.UndoView.as_view(), name="undo"),
    path("<slug:format>/nouveau/", pages.UploadView.as_view(), name="upload"),
    re_path(rf"^(?P<format>[a-z-]+)/modele\.{KIND}$", downloads.TemplateFileView.as_view(), name="template"),
    re_path(rf"^(?P<format>[a-z-]+)/export\.{KIND}$", downloads.ExportView.as_view(), name="export"),
]
