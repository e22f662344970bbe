// Describes what the templates of the page decide, without its data, and returns the list of those shapes.
// Two elements with the same shape have the same accessibility faults. axe.js reads `window.shapes`.
(() => {
  const KEYWORDS = /^(aria-(current|expanded|hidden|invalid)|autocomplete|lang|role|scope|tabindex|type)$/;
  const REFERENCES = /^(aria-(controls|describedby|labelledby)|for|headers)$/;
  const FIELDS = "select, textarea, input:not([type=checkbox], [type=radio], [type=color], [type=range])";
  // The effects of these are read from the computed style.
  const IGNORED = /^(class|style|data-.*)$/;
  // Two rules take two thirds of axe's time, and depend on less than the structure: they have their own shapes.
  const shapes = { structure: new Map(), "color-contrast": new Map(), "target-size": new Map() };
  const targets = [];

  // FNV-1a.
  function hash(parts, start = 2166136261) {
    const text = parts.join();
    let value = start;
    for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 16777619);
    return value;
  }

  function describeAttribute({ name, value }) {
    if (KEYWORDS.test(name)) return `${name}=${value}`;
    if (REFERENCES.test(name)) return `${name}=${value.split(" ").map((id) => document.getElementById(id)?.hasChildNodes())}`;
    return `${name}=${Boolean(value.trim())}`;
  }

  // `markup` and `background` sum up the ancestors.
  function visit(element, markup, background) {
    const attributes = [...element.attributes].filter(({ name }) => !IGNORED.test(name)).map(describeAttribute);
    const ownMarkup = hash([element.tagName, attributes], markup);
    const style = getComputedStyle(element);
    const paint = [style.backgroundColor, style.backgroundImage, style.opacity];
    const ownBackground = paint.join() === "rgba(0, 0, 0, 0),none,1" ? background : hash(paint, background);
    if (element.checkVisibility({ visibilityProperty: true })) {
      const name = [element, ...(element.labels ?? [])].map((one) => Boolean(one.textContent.trim()));
      const children = [...new Set([...element.children].map((child) => child.tagName))];
      const isFirstWithId = !element.id || document.getElementById(element.id) === element;
      const scrolls = /auto|scroll/.test(style.overflow) && [innerWidth, element.scrollWidth > element.clientWidth];
      const link = element.tagName === "A" && [style.color, style.textDecorationLine];
      shapes.structure.set(element, hash([name, children, isFirstWithId, scrolls, link], ownMarkup));
      const box = element.getBoundingClientRect();
      const hasText = element.matches(FIELDS) || [...element.childNodes].some((node) => node.data?.trim());
      if (hasText && box.width > 1 && box.right > 0 && !element.matches(":disabled")) {
        shapes["color-contrast"].set(element, hash([style.color, style.fontSize, style.fontWeight], ownBackground));
      }
      if (element.tabIndex >= 0) targets.push({ element, markup: ownMarkup, box });
    }
    if (element.tagName !== "svg") for (const child of element.children) visit(child, ownMarkup, ownBackground);
  }

  // A target can fail only if another one overlaps it or, when it is under 24 pixels, comes that close to it.
  function describeTarget({ element, markup, box }) {
    const margin = Math.min(box.width, box.height) < 24 ? 24 : -1;
    const isNear = ({ element: other, box: { left, right, top, bottom } }) =>
      other !== element &&
      Math.max(left - box.right, box.left - right, top - box.bottom, box.top - bottom) < margin;
    const neighbours = new Set(targets.filter(isNear).map((other) => other.markup));
    const size = [box.width, box.height].map((pixels) => Math.min(Math.round(pixels), 24));
    if (neighbours.size) shapes["target-size"].set(element, hash([innerWidth, size, ...neighbours], markup));
  }

  // The rules about the whole page: its title, the order of its headings, its landmarks and their names.
  function describeOutline() {
    const find = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
    const headings = find("h1, h2, h3, h4, h5, h6, [role=heading]").map((heading) => heading.tagName);
    const landmarks = find("main, nav, aside, header, footer, form, section, [role=region], [role=search]").map(
      (one) => one.tagName + (one.ariaLabel ?? one.ariaLabelledByElements?.[0]?.textContent.trim() ?? ""),
    );
    const repeated = new Set(landmarks.filter((name, index) => landmarks.indexOf(name) !== index));
    const steps = new Set(headings.map((heading, index) => `${headings[index - 1]}${heading}`));
    return hash([Boolean(document.title), landmarks.includes("MAIN"), ...[...steps].sort(), ...repeated]);
  }

  const root = document.documentElement;
  visit(root);
  targets.forEach(describeTarget);
  shapes.structure.set(root, hash([describeOutline()], shapes.structure.get(root)));
  window.shapes = shapes;
  return [...new Set(Object.values(shapes).flatMap((map) => [...map.values()]))].join();
})();
