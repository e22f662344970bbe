"""The screens of life events: « Signaler un changement », and the page of an event."""
