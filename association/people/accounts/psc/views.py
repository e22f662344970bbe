"""The login and callback views of Pro Santé Connect, which work accounts use too."""

from allauth.socialaccount.adapter import get_adapter
from allauth.socialaccount.helpers import render_authentication_error
from allauth.socialaccount.models import SocialApp
from allauth.socialaccount.providers.oauth2.client import OAuth2Error
from allauth.socialaccount.providers.oauth2.views import OAuth2CallbackView
from allauth.socialaccount.providers.openid_connect import views
from django.contrib.auth.decorators import login_not_required
from django.http import Http404, HttpRequest, HttpResponse
from requests import RequestException

login = views.login


@login_not_required
def callback(request: HttpRequest, provider_id: str) -> HttpResponse:
    """Run allauth's callback with our provider's checks, and render an error page on a network failure."""
    try:
        provider = get_adapter().get_provider(request, provider_id)
    except SocialApp.DoesNotExist:
        raise Http404 from None
    try:
        return OAuth2CallbackView.adapter_view(provider.get_oauth2_adapter(request))(request)
    except (RequestException, OAuth2Error) as error:
        return render_authentication_error(request, provider, exception=error)
