// Paper ballots to cut along the lines, then a tally sheet for each vote.
// See association/governance/votes/ballot_papers.py.
#import "/cms/documents/letterhead.typ": data, ink, letter, lines, soft

#show: letter.with(title: "Bulletins de vote", reference: data.title)

#let small(body) = text(size: 8pt, fill: soft, body)
#let tick-box = box(width: 3.6mm, height: 3.6mm, stroke: 0.7pt + ink)
#let write-in-line = box(width: 100%, height: 5mm, stroke: (bottom: (thickness: 0.5pt, dash: "dotted")))

#let scope(vote) = {
  let parts = ()
  if vote.college not in vote.text { parts.push([Collège «~#vote.college~»]) }
  if vote.round > 1 { parts.push([Tour #vote.round]) }
  parts
}

// Names are written by hand for a post that has no candidate yet.
#let question(asked) = block(above: 8pt, {
  if asked.post != "" [*#asked.post* #h(4pt)]
  if asked.options.len() == 0 {
    small(if asked.most == 1 [Écrivez un nom.] else [Écrivez #asked.most noms au plus.])
    for _ in range(asked.most) { block(above: 3pt, below: 0pt, write-in-line) }
  } else {
    let most = calc.min(asked.most, asked.options.len())
    small(if most == 1 [Cochez une seule case.] else [Cochez #most cases au plus.])
    block(above: 5pt, grid(
      columns: (auto, 1fr),
      gutter: 5pt,
      align: horizon,
      ..asked.options.map(option => (tick-box, [#option.name #small(option.about)])).flatten(),
    ))
  }
})

#let ballot(vote, urn) = grid.cell(breakable: false, {
  set text(size: 9.5pt)
  set par(leading: 0.45em, spacing: 0.6em)
  par(small(data.heading))
  par(strong(vote.text))
  if vote.short_terms != "" { par(text(size: 8pt, vote.short_terms)) }
  let marks = scope(vote)
  if urn.college != "" { marks.push(urn.college) }
  if urn.weight > 1 or vote.boxes.len() > 1 { marks.push([Ce bulletin vaut *#urn.weight~voix*]) }
  if marks.len() > 0 { par(marks.join[ · ]) }
  for asked in vote.questions { question(asked) }
  block(above: 7pt, small[Sans choix, le bulletin est blanc. Ne le signez pas.])
})

#if data.votes.len() == 0 [Aucun texte ni aucune élection n’est à voter.] else {
  small[Remettez un bulletin à chaque membre, et un de plus par pouvoir, avec les voix du membre représenté. Les feuilles de dépouillement sont à la fin.]
}

#for vote in data.votes {
  let ballots = vote.boxes.map(urn => (ballot(vote, urn),) * urn.electors).flatten()
  if ballots.len() > 0 {
    grid(columns: (1fr, 1fr), inset: 4.5mm, stroke: (thickness: 0.5pt, paint: soft, dash: "dashed"), ..ballots)
  }
}

#for vote in data.votes {
  pagebreak(weak: true)
  heading(level: 2)[Feuille de dépouillement]
  par(text(fill: soft, data.heading))
  strong(lines(vote.text))
  if scope(vote).len() > 0 { par(scope(vote).join[ · ]) }
  par(small[Inscrivez des nombres de bulletins papier, et non de voix. Un bulletin signé, ou qui porte trop de choix, est nul.])
  // Candidates who are declared on the day are added by hand.
  let unnamed = vote.questions.filter(asked => asked.options.len() == 0).map(asked => (asked.post,) * (asked.most + 1))
  table(
    columns: (2fr,) + (1fr,) * vote.boxes.len(),
    stroke: 0.5pt + soft,
    inset: (x: 5pt, y: 8pt),
    align: horizon,
    table.header([*Urne*], ..vote.boxes.map(urn => [*#urn.name* \ #small[Bulletins~: #urn.electors au plus]])),
    ..(vote.figures + unnamed.flatten()).map(label => ([#label#hide[0]],) + ([],) * vote.boxes.len()).flatten(),
  )
  block(breakable: false, above: 14pt, {
    par[Les scrutateurs certifient l’exactitude de ce dépouillement.]
    grid(
      columns: (1fr, 1fr),
      gutter: 4mm,
      ..data.tellers.map(name => block(width: 100%, height: 26mm, inset: 8pt, radius: 3pt, stroke: 0.5pt + soft, {
        if name == "" { small[Nom~:] } else { name }
        v(1fr)
        small[Signature]
      })),
    )
  })
}
