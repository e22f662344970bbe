// The minutes of a meeting. See association/groups/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, day, letter, lines, soft

#show: letter.with(title: data.title, reference: data.reference)

#let fact(label, value) = if value != "" {
  grid(columns: (32mm, 1fr), text(fill: soft, label), value)
}

#fact("Groupe", data.group)
#fact("Date", data.when)
#fact("Lieu", data.place)
#fact("Version", data.version)

== Présences
#data.attendance
#for (heading, people) in data.presences [
  === #heading (#people.len())
  #table(
    columns: (1.2fr, 1fr, 1.6fr),
    table.header[*Personne*][*Rôle*][*Organisation*],
    ..people.map(person => (person.name, person.role, person.organisation)).flatten(),
  )
]

#if data.agenda.len() > 0 [
  == Ordre du jour
  #enum(..data.agenda)
]

#if data.summary != "" [
  == Compte rendu
  #lines(data.summary)
]

== Décisions
#if data.decisions.len() == 0 [Aucune décision n’a été prise.] else {
  enum(..data.decisions.map(one => [#one.text (#one.method)]))
}

#if data.actions.len() > 0 [
  == Actions
  #table(
    columns: (2fr, 1.2fr, 1fr),
    table.header[*Action*][*Responsable*][*Échéance*],
    ..data.actions.map(one => (one.text, one.owner, one.due)).flatten(),
  )
]
