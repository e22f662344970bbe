// Evaluated once in a page, after axe: gives violations(rules, newShapes), which checks what has a new shape.
// It returns the violations, and the shapes that nothing was learnt about.
(() => {
  // So many elements of each shape are checked.
  const OF_EACH_SHAPE = 3;
  // These rules compare elements with one another, so they see them all.
  const OF_THE_PAGE = /^(accesskeys|bypass|document-|duplicate-id|frame-|heading-order|landmark-|page-|region)/;
  let remaining;
  let newStructure;

  function take(shape) {
    return remaining.get(shape) > 0 && Boolean(remaining.set(shape, remaining.get(shape) - 1));
  }

  for (const { ruleId: id } of axe.getRules().filter(({ ruleId }) => !OF_THE_PAGE.test(ruleId))) {
    const { matches } = axe.utils.getRule(id);
    function isToCheck(element, ...more) {
      if (id in window.shapes) {
        const shape = window.shapes[id].get(element);
        return remaining.get(shape) > 0 && matches(element, ...more) && take(shape);
      }
      return (newStructure.has(element) || !window.shapes.structure.has(element)) && matches(element, ...more);
    }
    axe.configure({ rules: [{ id, matches: isToCheck }] });
  }

  window.violations = async (rules, newShapes) => {
    const { structure, ...ownShapes } = window.shapes;
    remaining = new Map(newShapes.split(",").map((shape) => [Number(shape), OF_EACH_SHAPE]));
    newStructure = new Set([...structure.keys()].filter((element) => take(structure.get(element))));
    // A list, a table or a link is judged by what it contains. The loop also visits what it adds.
    for (const element of newStructure) newStructure.add(element.parentElement ?? element);
    const runOnly = newStructure.size ? rules.runOnly : Object.keys(ownShapes);
    const context = { exclude: [...document.querySelectorAll("[data-sprite]")] };
    const { violations } = await axe.run(context, { ...rules, runOnly });
    // Axe does not measure a text that is off the screen, for instance. Another text may have the same colours.
    const colours = [...new Set(ownShapes["color-contrast"].values())];
    return [violations, colours.filter((shape) => remaining.get(shape) === OF_EACH_SHAPE).map(String)];
  };
})();
