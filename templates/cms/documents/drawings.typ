// The charts, maps and cover of a document made of blocks: cms/documents/blocks.py.
#import "/cms/documents/letterhead.typ": data, ink, line-colour, madder, mark, soft, teal

// "1 204,5 €" → 1204.5. A masked or unknown value has no bar.
#let number(cell) = float("0" + str(cell).replace(regex("[^\d,]"), "").replace(",", "."))

#let bars(rows) = {
  let longest = calc.max(1, ..rows.map(row => number(row.last())))
  set text(size: 9pt)
  grid(
    columns: (62mm, 1fr),
    column-gutter: 8pt,
    row-gutter: 5pt,
    align: (right + horizon, left + horizon),
    ..rows.map(((label, value)) => (label, stack(
      dir: ltr,
      spacing: 5pt,
      pdf.artifact(rect(width: 76mm * number(value) / longest, height: 10pt, radius: (right: 2pt), fill: teal)),
      strong(str(value)),
    ))).flatten(),
  )
}

// Draws areas within a square. `fill` and `label` take the name of an area.
#let areas(outlines, size, fill, stroke, label: name => none) = {
  let points = outlines.values().sum(default: ()).sum(default: ())
  if points.len() == 0 { return }
  let (longitudes, latitudes) = (points.map(array.first), points.map(array.last))
  let (west, east) = (calc.min(..longitudes), calc.max(..longitudes))
  let (south, north) = (calc.min(..latitudes), calc.max(..latitudes))
  let narrowing = calc.cos((north + south) / 2 * 1deg)
  let unit = size / calc.max((east - west) * narrowing, north - south)
  let project((x, y)) = ((x - west) * narrowing * unit, (north - y) * unit)
  let (width, height) = project((east, south))
  pdf.artifact(box(width: width, height: height, {
    for (name, rings) in outlines {
      for ring in rings { place(top + left, polygon(fill: fill(name), stroke: stroke, ..ring.map(project))) }
    }
    for (name, rings) in outlines.pairs().filter(pair => pair.last().len() > 0) {
      let ring = rings.sorted(key: array.len).last().map(project)
      let (x, y) = (0, 1).map(axis => ring.map(point => point.at(axis)).sum() / ring.len())
      place(top + left, dx: x - 10mm, dy: y - 4mm, box(width: 20mm, height: 8mm, align(center + horizon, label(name))))
    }
  }))
}

// The darker an area, the larger its number. The list beside the map gives the same figures.
#let map(rows, outlines) = {
  let values = rows.to-dict()
  let largest = calc.max(1, ..values.values().map(number))
  let share(name) = number(values.at(name, default: 0)) / largest
  set text(size: 9pt)
  grid(
    columns: (1fr, 52mm),
    column-gutter: 8mm,
    align: (center + horizon, left + horizon),
    areas(
      outlines, 96mm, name => teal.lighten(if share(name) > 0.6 { 40% * (1 - share(name)) } else { 94% - 75% * share(name) }), 0.9pt + white,
      label: name => text(size: 10pt, weight: "bold", fill: if share(name) > 0.6 { white } else { ink }, str(values.at(name, default: ""))),
    ),
    grid(
      columns: (1fr, auto),
      align: (left, right),
      inset: (y: 3.5pt),
      stroke: (bottom: 0.5pt + line-colour),
      ..rows.map(((label, value)) => (label, strong(str(value)))).flatten(),
    ),
  )
}

// A curve over the years, with its values, which go above and below it in turn when they would touch.
#let year-curve(curve, width) = {
  let (points, target) = (curve.points, curve.target)
  let (first, last) = (points.first().year, points.last().year)
  let (floor, highest) = curve.scale.map(float)
  let (zero, side) = (25mm, 5mm)
  let step = (width - 2 * side) / (last - first)
  let y(mark) = zero - 19mm * (float(mark.number) - floor) / (highest - floor)
  let position(point) = (side + step * (point.year - first), y(point))
  let centred(x, y, body) = place(top + left, dx: x - 12mm, dy: y, box(width: 24mm, align(center, body)))
  let every = calc.ceil((calc.max(..points.map(point => point.text.clusters().len())) * 1.4mm + 2mm) / step)
  block(below: 4pt, text(size: 9pt, {
    strong(curve.label)
    if target != none { text(fill: madder)[ #box[– cible\u{a0}: #target.text]] }
  }))
  if curve.caption != "" {
    block(above: 7pt, below: 4pt, text(size: 8pt, curve.caption))
  }
  set text(size: 7pt)
  let values = points.map(point => point.text + " en " + str(point.year)).join(", ")
  figure(alt: values, box(width: width, height: zero + 4.5mm, {
    place(top + left, line(start: (0mm, zero), end: (width, zero), stroke: 0.5pt + line-colour))
    if target != none { place(top + left, line(start: (0mm, y(target)), end: (width, y(target)), stroke: 0.8pt + madder)) }
    for (start, end) in points.windows(2) {
      let stroke = (paint: teal, thickness: 1.4pt, cap: "round", dash: if not end.is_comparable { (0.1pt, 3pt) })
      place(top + left, line(start: position(start), end: position(end), stroke: stroke))
    }
    for point in points {
      let (x, y) = position(point)
      place(top + left, dx: x - 2pt, dy: y - 2pt, circle(radius: 2pt, fill: teal))
      let is-above = calc.rem(last - point.year, every) == 0
      if is-above or (every == 2 and y < zero - 4.5mm) {
        centred(x, if is-above { y - 4mm } else { y + 2mm }, box(fill: white, outset: 1pt, text(weight: if point.year == last { "bold" } else { "regular" }, point.text)))
      }
      centred(x, zero + 1.8mm, text(fill: soft, str(point.year)))
    }
  }))
}

#let curves(pair) = grid(
  columns: (1fr,) * pair.len(),
  column-gutter: 8mm,
  align: bottom,
  ..pair.map(curve => year-curve(curve, if pair.len() == 1 { 164mm } else { 78mm })),
)

#let drawing(part) = if part.kind == "map" { map(part.rows, part.outlines) } else if part.kind == "curves" { curves(part.parts) } else { bars(part.rows) }

#let cover-page(cover) = page(margin: 0mm, header: none, footer: none, grid(
  columns: 100%,
  rows: (46mm, 1fr, 36mm),
  inset: (x: 22mm),
  fill: (_, row) => if row == 1 { teal },
  align(horizon, if cover.logo_has_name {
    image(bytes(cover.logo), height: 26mm, alt: data.network.name)
  } else {
    grid(
      columns: 2,
      column-gutter: 7mm,
      image(bytes(cover.logo), height: 20mm, alt: "Logo"),
      text(size: 17pt, weight: "bold", fill: teal, data.network.name),
    )
  }),
  {
    show heading: it => block(width: 135mm, text(size: 44pt, weight: "bold", fill: white, it.body))
    place(bottom + right, dy: -14mm, areas(cover.outlines, 145mm, name => teal.lighten(16%), 1pt + teal.lighten(65%)))
    v(22mm)
    heading(level: 1, data.title)
  },
  align(horizon, {
    mark
    text(size: 9.5pt, fill: soft, cover.note)
  }),
))
