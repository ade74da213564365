# What the program needs to show texts in a language. A copy named wording.<tag>.yaml makes another language exist.
name: English
# It stands at each translated text. Keep it within 56 columns.
notice: A model translated this text from English.
# What a careful reader reads in a minute. Add `characters` for a script without blanks between its words.
pace: { words: 130 }
# Words around a text. Translate the right side. A translation needs every key.
phrases:
  More: More
  Note: Note
  Watch out: Watch out
  History: History
  Sources: Sources
  Then and now: Then and now
  Older texts say: Older texts say
  Today: Today
  ", ": ", "
  ". ": ". "
  What older texts say: What older texts say
  "Was: ": "Was: "
  "Now: ": "Now: "
  "Picture: ": "Picture: "
  Upstream source: Upstream source
  Out of scope: Out of scope
  Upstream names: Upstream names
  Reading the source: Reading the source
  What else upstream does: What else upstream does
  Question: Question
  Answer: Answer
  Try it on your cluster.: Try it on your cluster.
  " The first line opens its shell.": " The first line opens its shell."
  Practise on a cluster: Practise on a cluster
  In a goal, you repair or build something with what you have learned here. Start your cluster first, with `npx course cluster up`.:
    In a goal, you repair or build something with what you have learned here. Start your cluster first, with `npx course cluster up`.
  # The titles of parts. One that is named after a program keeps its title.
  Warm-up: Warm-up
  The whole picture: The whole picture
  kube-proxy and service discovery: kube-proxy and service discovery
  Add-ons: Add-ons
