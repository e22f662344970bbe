"""The Wagtail hook that marks pages without a view restriction as cacheable."""

from collections.abc import Callable

from wagtail import hooks

from cms.site.pages.models import BasePage
from cms.site.pages.serving.cacheable import mark_cacheable


@hooks.register("on_serve_page", order=1000)
def mark_page_cacheable(serve: Callable) -> Callable:
    """Wrap the serving of a page to mark its response as cacheable.

    This hook is the innermost one, so Wagtail's own hook has already checked every view restriction.
    """

    def serve_and_mark(page, request, args, kwargs):
        response = serve(page, request, args, kwargs)
        if isinstance(page, BasePage) and page.cacheable_query_params is not None:
            mark_cacheable(response, page.cacheable_query_params)
        return response

    return serve_and_mark
