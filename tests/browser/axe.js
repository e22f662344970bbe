// Evaluated once in a page, after axe: gives violations(rules, framesRead).
(() => {
  // The menu and icons of the back office, the head and foot of the site: the same on most screens.
  const FRAMES = "#wagtail-sidebar, [data-sprite], .site-header, .site-footer";
  // Texts of one colour and size on the same backgrounds have the same contrast: so many of them are measured.
  const OF_EACH_LOOK = 3;
  let measured;

  function lookOf(element) {
    const { color, fontSize, fontWeight } = getComputedStyle(element);
    const look = [color, fontSize, fontWeight];
    for (let one = element; one; one = one.parentElement) {
      const { backgroundColor, backgroundImage, opacity } = getComputedStyle(one);
      const behind = `${backgroundColor} ${backgroundImage} ${opacity}`;
      if (behind !== "rgba(0, 0, 0, 0) none 1") look.push(behind);
    }
    return look.join();
  }

  const holdsText = axe.utils.getRule("color-contrast").matches;
  function isToMeasure(element, ...more) {
    if (![...element.childNodes].some((one) => one.nodeValue?.trim()) && !("value" in element)) return false;
    const look = lookOf(element);
    const before = measured.get(look) ?? 0;
    return before < OF_EACH_LOOK && holdsText(element, ...more) && Boolean(measured.set(look, before + 1));
  }
  axe.configure({ rules: [{ id: "color-contrast", matches: isToMeasure }] });

  // A frame is read again at another width, with other words, or with something else open or current in it.
  function nameOf(frame) {
    const marked = ["[aria-current]", "[aria-expanded=true]", "[open]"].map((one) => frame.querySelectorAll(one).length);
    return [innerWidth, frame.id, frame.className, frame.textContent.length, ...marked].join();
  }

  // Which elements are shown, and what they say. Where another width changes neither, only room is to be judged.
  const OF_ROOM = ["target-size", "scrollable-region-focusable"];
  let shownBefore;
  function shown() {
    const own = [...document.body.querySelectorAll(`:not(${FRAMES}):not(:is(${FRAMES}) *)`)];
    const seen = own.filter((one) => one.checkVisibility({ visibilityProperty: true }));
    return seen.map((one) => `${one.cloneNode().outerHTML}${one.firstChild?.nodeValue}`).join();
  }

  window.violations = async (rules, framesRead) => {
    measured = new Map();
    const frames = [...document.querySelectorAll(FRAMES)];
    const exclude = frames.filter((one) => framesRead.includes(nameOf(one)));
    const now = shown();
    const same = now === shownBefore && exclude.length === frames.length;
    const found = await axe.run({ exclude }, same ? { ...rules, runOnly: OF_ROOM } : rules);
    shownBefore = found.violations.length ? undefined : now;
    return [found.violations, frames.map(nameOf)];
  };
})();
