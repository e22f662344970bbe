// Evaluated once in a page, after axe: gives violations(rules, newShapes), which checks what has a new shape.
(() => {
  // So many elements of each shape are checked.
  const OF_EACH_SHAPE = 3;
  // These rules compare elements with one another, so they see them all.
  const OF_THE_PAGE = /^(accesskeys|bypass|document-|duplicate-id|frame-|heading-order|landmark-|page-|region)/;
  let chosen;

  for (const { ruleId: id } of axe.getRules().filter(({ ruleId }) => !OF_THE_PAGE.test(ruleId))) {
    const { matches } = axe.utils.getRule(id);
    const kind = id in window.shapes ? id : "structure";
    const hasPassed = (element) => window.shapes.structure.has(element) && !chosen[kind].has(element);
    axe.configure({ rules: [{ id, matches: (element, ...more) => !hasPassed(element) && matches(element, ...more) }] });
  }

  window.violations = async (rules, newShapes) => {
    const remaining = new Map(newShapes.split(",").map((shape) => [Number(shape), OF_EACH_SHAPE]));
    chosen = {};
    for (const [kind, shapes] of Object.entries(window.shapes)) {
      chosen[kind] = new Set();
      for (const [element, shape] of shapes) {
        if (!remaining.get(shape)) continue;
        remaining.set(shape, remaining.get(shape) - 1);
        chosen[kind].add(element);
      }
    }
    // A list, a table or a link is judged by what it contains. The loop also visits what it adds.
    for (const element of chosen.structure) chosen.structure.add(element.parentElement ?? element);
    const runOnly = chosen.structure.size ? rules.runOnly : Object.keys(chosen).filter((id) => chosen[id].size);
    const context = { exclude: [...document.querySelectorAll("[data-sprite]")] };
    return (await axe.run(context, { ...rules, runOnly })).violations;
  };
})();
