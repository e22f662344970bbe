// The sheet of a vote, for whoever wants to count again: association/governance/votes/decision_documents.py.
#import "/cms/documents/letterhead.typ": data, day, letter, lines, soft

#show: letter.with(title: "Résultat d’un vote", reference: "Feuille de résultat")

#let small(body) = text(size: 9pt, fill: soft, body)
#let number(value) = align(right)[#value]

#lines(data.question)
#if "short_terms" in data { par(data.short_terms) }
#small[#data.about, #day(data.on). #if data.kind == "election" [Tour #data.round. ]#if data.secret [Scrutin secret.] else [Scrutin public.]]

== #data.outcome
#if data.redone != "" [*Ce vote a été refait et n’est plus valable~: #data.redone.*]

#if data.votes != "" [#data.votes.]
#if data.non_voters != "" [#data.non_voters. #data.non_voter_names]
#if data.kind == "election" [
  #table(
    columns: (1fr, auto, auto),
    table.header[*Candidature*][*Voix*][*Élue*],
    ..data.ranking.map(((label, votes, chosen)) => (label, number(votes), if chosen [Oui] else [])).flatten(),
  )
]

#for (former, why) in data.corrections [
  Résultats corrigés (#why)~; résultat initial~: #former.

]

== Le calcul
#for step in data.steps [
  + #step.
]
#if data.rule.article != "" [Règles, version #data.rule.version, #data.rule.article.] else [Règles, version #data.rule.version.]

Quorum~: #data.quorum.

== Dépouillement
#if data.urns.len() == 0 [Les voix ne sont pas publiées.] else [#table(
  columns: (1fr, auto, auto, auto, auto, auto),
  table.header[*Urne*][*Votants*][*Voix par votant*][*Bulletins*][*Blancs*][*Nuls*],
  ..data.urns.map(urn => (
    urn.name, number(urn.electors), number(urn.voices), number(urn.ballots), number(urn.blank), number(urn.void),
  )).flatten(),
)]
#data.paper_count
#if "dissenters" in data [Le comptage de #data.dissenters.join(" et ") en différait.]
#if data.by_code != "" [Ont voté avec un code remis à l’accueil~: #data.by_code.]
#if data.secret [#small[Le détail par collège n’est affiché que s’il préserve le secret du vote.]]

#if data.receipts.len() > 0 [
  == Reçus des votes électroniques (#data.receipts.len())
  #small[Chaque votant y retrouve le sien. Un reçu ne révèle ni l’identité du votant ni son choix.]
  #columns(5, data.receipts.join(linebreak()))
]

== Qui pouvait voter (#data.electorate)
#if data.secret [
  #table(
    columns: (1.5fr, 1fr, auto, 1.2fr),
    table.header[*Membre*][*Collège*][*Voix*][*Représenté par*],
    ..data.voters.map(((member, college, voices, by, said)) => (member, college, number(voices), by)).flatten(),
  )
] else [
  #table(
    columns: (1.5fr, 1fr, auto, 1.2fr, auto),
    table.header[*Membre*][*Collège*][*Voix*][*Vote exprimé par*][*Vote*],
    ..data.voters.map(((member, college, voices, by, said)) => (member, college, number(voices), by, said)).flatten(),
  )
]
