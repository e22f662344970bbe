/* What every page asks of htmx, and that has no setting. The listeners are on the document, where htmx sends the
   events of an element that has left the page. */

// A request waits for the previous one of its element. If that one has replaced the element, it was a double click.
document.addEventListener("htmx:before:request", (event) => {
  const { sourceElement, target } = event.detail.ctx;
  if (!sourceElement.isConnected || !target?.isConnected) event.preventDefault();
});

document.addEventListener("htmx:before:swap", (event) => {
  const { ctx, tasks } = event.detail;
  // After an error or a 204, htmx would still change the address and announce a swap.
  if (ctx.swap === "none") event.preventDefault();
  // No fragment has scripts, but the sign-in page, which may come in its place, does.
  for (const { fragment } of tasks) {
    for (const script of fragment.querySelectorAll("script")) script.remove();
  }
});
