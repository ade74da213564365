# What the program needs to show content in a language. To add a language, copy this file to wording.<tag>.yaml.
name: English
# Shown with every translated text. Keep it within 56 columns.
notice: A model translated this text from English.
# A careful reader's speed per minute. Add `characters` for a script that has no spaces between words.
pace: { words: 130 }
# Labels around the content. Translate the right side. A translation needs every key.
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
  # Chapter titles. Those named after a program aren't translated.
  Warm-up: Warm-up
  The whole picture: The whole picture
  kube-proxy and service discovery: kube-proxy and service discovery
  Add-ons: Add-ons
  # The milestones of the core path.
  Schedule a Pod: Schedule a Pod
  Keep it running: Keep it running
  Send it traffic: Send it traffic
  Store the cluster's state: Store the cluster's state
  Watch every change: Watch every change
