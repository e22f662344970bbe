"""Recovery code views that let the user generate new codes if the encryption key has been lost."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from allauth.mfa.recovery_codes import views
from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.views.generic.edit import FormView

from association.people.accounts.second_factors import SecretDecryptionError
from association.people.accounts.views import LockAccountMixin


def redirect_if_codes_unreadable(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """Wrap a view to redirect to code generation when the existing codes cannot be decrypted."""

    @wraps(view)
    def answer(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        try:
            return view(request, *args, **kwargs)
        except SecretDecryptionError:
            messages.warning(
                request, "Vos codes de secours ne sont plus utilisables : générez-en de nouveaux."
            )
            return redirect("mfa_generate_recovery_codes")

    return answer


class GenerateCodesView(LockAccountMixin, views.GenerateRecoveryCodesView):
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        try:
            return super().get_context_data(**kwargs)
        except SecretDecryptionError:
            return FormView.get_context_data(self, **kwargs) | {"unused_code_count": 0}


generate = GenerateCodesView.as_view()
index = redirect_if_codes_unreadable(views.view_recovery_codes)
download = redirect_if_codes_unreadable(views.download_recovery_codes)
