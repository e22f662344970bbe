// Wagtail's date picker replaces what it cannot read, such as « 16 h 30 », with the current day or time when the
// field loses focus. The server understands or refuses that text instead.
jQuery.fn.datetimepicker.defaults.validateOnBlur = false;
