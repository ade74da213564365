# The settings and labels for showing content in one language. To add a language, copy this file to wording.<tag>.yaml.
name: English
# Shown with every translated text. Keep it within 56 columns.
notice: This text was translated from English by a model.
# Reading speed per minute for a careful reader. Add `characters` for scripts without spaces between words.
pace: { words: 130 }
# Labels around the content. Translate only the values. Every key is required.
phrases:
  More: More
  Note: Note
  Warning: Warning
  History: History
  Sources: Sources
  Then and now: Then and now
  Older sources say: Older sources say
  Today: Today
  ", ": ", "
  ". ": ". "
  What older sources say: What older sources say
  "Was: ": "Was: "
  "Now: ": "Now: "
  "Diagram: ": "Diagram: "
  Upstream source: Upstream source
  Out of scope: Out of scope
  Upstream names: Upstream names
  Reading the source: Reading the source
  What else upstream does: What else upstream does
  Question: Question
  Answer: Answer
  Try it on your cluster.: Try it on your cluster.
  " The first command opens a cluster shell.": " The first command opens a cluster shell."
  Practice on a cluster: Practice on a cluster
  Goals let you use what you learned here to fix or build something. Start your cluster first with `npx course cluster up`.:
    Goals let you use what you learned here to fix or build something. Start your cluster first with `npx course cluster up`.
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
