// Draws a decision tree downwards, one row for each answer: however large, it keeps the size of its letters and
// runs over pages. A branch holds its answer, then a conclusion, or else a question and its own branches.
#import "/cms/documents/letterhead.typ": soft, teal

#let wire = 0.8pt + soft

#let question(body) = block(sticky: true, below: 0pt, inset: 6pt, radius: 3pt, stroke: 1pt + teal, strong(body))

// A box outside the branches. A line joins it to the next one, unless it ends its part of the tree.
#let step(body, is-last: false) = block(sticky: not is-last, breakable: false, below: if is-last { 10pt } else { 0pt }, {
  block(below: 0pt, inset: 6pt, radius: 3pt, stroke: wire, fill: teal.lighten(88%), text(size: 9.5pt, body))
  if not is-last { block(above: 0pt, inset: (left: 3mm), line(angle: 90deg, length: 8pt, stroke: wire)) }
})

// The rows are not nested, which Typst allows for a few levels only. `wires` says, for each level above,
// whether its line goes on to a later answer.
#let branches(part, drawn, wires: ()) = for (index, branch) in part.children.enumerate() {
  let (answer, next, ..rest) = branch.children
  let asks = rest.len() > 0
  let wires = wires + (index + 1 < part.children.len(),)
  let row = block(radius: 3pt, clip: true, stroke: if asks { 1pt + teal } else { wire }, grid(
    columns: (36mm, 1fr),
    inset: 6pt,
    grid.vline(x: 1, stroke: 0.5pt + soft),
    text(hyphenate: true, drawn(answer.children)),
    if asks { strong(drawn(next.children)) } else { grid.cell(fill: teal.lighten(88%), drawn(next.children)) },
  ))
  block(above: 0pt, below: 0pt, breakable: false, sticky: asks, text(size: 9.5pt, grid(
    columns: (3mm, 4mm) * wires.len() + (1fr,),
    ..wires.map(goes-on => ([], grid.cell(stroke: (left: if goes-on { wire }), []))).flatten(),
    grid.cell(inset: (top: 5pt), {
      place(dx: -4mm, dy: -5pt, curve(stroke: wire, curve.line((0pt, 14pt)), curve.line((4mm, 14pt))))
      row
    }),
  )))
  for below in rest { branches(below, drawn, wires: wires) }
}

// A tree that holds on a page is not cut.
#let tree(body) = context block(
  above: 14pt,
  below: 14pt,
  breakable: measure(body, width: 166mm).height > 20cm,
  body,
)
