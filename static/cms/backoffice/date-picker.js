// Wagtail's date picker replaces what it cannot read, such as « 16 h 30 », with the current day or time when the
// field loses focus. The server understands or refuses that text instead.
jQuery.fn.datetimepicker.defaults.validateOnBlur = false;

// The calendar gives way to somebody who types. It would cover the button below the field, and the click meant for
// that button would replace the typed date. A click in the field brings it back.
jQuery.fn.datetimepicker.defaults.onShow = (_date, input) => !input.data("isTyping");

jQuery(document)
  .on("input", "input", ({ target }) => {
    const input = jQuery(target);
    if (input.data("xdsoft_datetimepicker")) input.data("isTyping", true).datetimepicker("hide");
  })
  .on("focusin pointerdown", "input", ({ target }) => jQuery(target).removeData("isTyping"));
