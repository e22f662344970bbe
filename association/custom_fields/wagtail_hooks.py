"""The back-office viewset of custom fields."""

from wagtail import hooks

from association.custom_fields.backoffice import CustomFieldViewSet


@hooks.register("register_admin_viewset")
def register_viewset():
    return CustomFieldViewSet()
