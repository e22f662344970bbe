"""The personal links with which a reader starts and stops following a page."""

from datetime import timedelta

from django.db.models import QuerySet

from cms.links.tokens import PersonalLink
from knowledge.following.models import Follower

CONFIRMATION_DAYS = 7


class UnfollowLink(PersonalLink[Follower]):
    purpose = "knowledge.unfollow"
    url_name = "unfollow_page"

    @classmethod
    def get_queryset(cls) -> QuerySet[Follower]:
        return Follower.objects.select_related("page")

    def get_recipient(self) -> str:
        return self.target.email


class ConfirmFollowingLink(UnfollowLink):
    purpose = "knowledge.confirm_following"
    url_name = "follow_page_confirm"
    max_age = timedelta(days=CONFIRMATION_DAYS)
