"""What keeps the work that people put into a form. A form gets all of it without asking.

- `uploads` keeps the files of a form that is shown again, and `renderer` shows them.
- `concurrent_edits` merges the changes of two people, and `views` applies it to a form view.
- `static/cms/forms/unsaved-work.js` asks before leaving, and holds a form back during Wagtail's autosave or
  while its sign-in has expired. It leaves alone a form that has a password or `data-keep-work="off"`. Put
  that attribute on every ballot, and on a form whose own script saves each tap.
- `static/cms/forms/file-size.js` refuses a file that is too large before the form is sent. Use an
  `UploadField`, which states its limit, and list the page in `tests/project/upload_pages.py`.

No text is cut in silence. A URL field has `max_length=MAX_URL_LENGTH`. A hand-written input has a `pattern`
and a `title` instead of `maxlength`, and its service calls `check_length()`.

django-file-form is not used: each form would need its mixin, field and script, and files would go through a
public endpoint and a table before any validation.
"""
