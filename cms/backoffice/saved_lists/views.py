"""The view that saves a list's search, filters, order and columns under a name, or deletes a saved view."""

from django import forms
from django.http import HttpResponseBadRequest, QueryDict
from django.shortcuts import redirect
from django.urls import NoReverseMatch, reverse
from django.views import View
from wagtail.admin import messages

from cms.backoffice.models import SavedList


class SaveListForm(forms.Form):
    list_name = forms.CharField(max_length=SavedList._meta.get_field("list_name").max_length)
    name = forms.CharField(max_length=SavedList._meta.get_field("name").max_length)
    query = forms.CharField(max_length=4000, required=False)
    delete = forms.BooleanField(required=False)

    def clean_list_name(self) -> str:
        list_name = self.cleaned_data["list_name"]
        try:
            reverse(f"{list_name}:index")
        except NoReverseMatch as error:
            raise forms.ValidationError("Cette liste n’existe pas.") from error
        return list_name

    def clean_query(self) -> QueryDict:
        query = QueryDict(self.cleaned_data["query"])
        if any("\x00" in text for name, values in query.lists() for text in (name, *values)):
            raise forms.ValidationError("Ce texte contient un caractère interdit.")  # PostgreSQL rejects NUL.
        return query


class SaveViewView(View):
    """View that writes the user's own saved views. It needs no permission: the list checks its own."""

    def post(self, request):
        form = SaveListForm(request.POST)
        if not form.is_valid():
            return HttpResponseBadRequest()
        data = form.cleaned_data
        key = {"user": request.user, "list_name": data["list_name"], "name": data["name"]}
        if data["delete"]:
            SavedList.objects.filter(**key).delete()
            messages.success(request, f"La vue « {data['name']} » est supprimée.")
        else:
            SavedList.objects.update_or_create(**key, defaults={"parameters": dict(data["query"].lists())})
            messages.success(request, f"La vue « {data['name']} » est enregistrée.")
        return redirect(reverse(f"{data['list_name']}:index", query=data["query"]))
