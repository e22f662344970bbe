"""Recovery codes whose encryption key was lost: new ones may be created."""

from functools import wraps

from allauth.mfa.recovery_codes import views
from django.contrib import messages
from django.shortcuts import redirect
from django.views.generic.edit import FormView

from association.people.accounts.second_factors import Unreadable
from association.people.accounts.views import OneChangeOfFactorsAtATime


def or_new_ones(view):
    """The view, or the page that draws new codes where it cannot read those there are."""

    @wraps(view)
    def answer(request, *args, **kwargs):
        try:
            return view(request, *args, **kwargs)
        except Unreadable:
            messages.warning(
                request, "Le site ne peut plus lire vos codes de secours\u00a0: demandez-en de nouveaux."
            )
            return redirect("mfa_generate_recovery_codes")

    return answer


class GenerateView(OneChangeOfFactorsAtATime, views.GenerateRecoveryCodesView):
    def get_context_data(self, **kwargs):
        try:
            return super().get_context_data(**kwargs)
        except Unreadable:
            return FormView.get_context_data(self, **kwargs) | {"unused_code_count": 0}


generate = GenerateView.as_view()
index = or_new_ones(views.view_recovery_codes)
download = or_new_ones(views.download_recovery_codes)
