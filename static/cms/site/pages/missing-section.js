// Posts the links that add a page to a section which does not exist yet, because following them creates that section.
// Opened in another tab, such a link shows the list of sections.

document.addEventListener("click", (event) => {
  const link = event.target.closest('a[href*="/admin/rubriques/?pour="]');
  if (link?.origin !== window.location.origin) return;
  event.preventDefault();
  const { CSRF_TOKEN } = JSON.parse(document.getElementById("wagtail-config").textContent);
  const form = Object.assign(document.createElement("form"), { method: "post", action: link.href });
  form.append(Object.assign(document.createElement("input"), { type: "hidden", name: "csrfmiddlewaretoken", value: CSRF_TOKEN }));
  document.body.append(form);
  form.submit();
});
