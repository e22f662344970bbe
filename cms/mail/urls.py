"""The URLs of the local mailbox."""

from django.urls import path

from cms.mail.mailbox import MailboxAttachmentView, MailboxMessageView, MessageHtmlView, MessageListView

urlpatterns = [
    path("", MessageListView.as_view(), name="local_mailbox"),
    path("<uuid:uuid>/", MailboxMessageView.as_view(), name="local_message"),
    path("<uuid:uuid>/mise-en-forme/", MessageHtmlView.as_view(), name="local_message_html"),
    path("<uuid:uuid>/pieces/<int:pk>/", MailboxAttachmentView.as_view(), name="local_attachment"),
]
