frame:
  name: Build a small Kubernetes
  # Fonts of the system for the letters that its usual font lacks.
  fonts: sans-serif
  site: Site
  contents: Contents
  search: Search
  workbench: Workbench
  install: Install
  close: Close
time:
  min: '{amount} min'
  h: '{amount} h'
  both: '{amount} h {rest}'
controls:
  goOn: Continue
  next: 'Next: {title}'
  # In a brief or a hint, in the place of a command.
  key: The {key} key
  copy: Copy
  copied: Copied
  selected: Selected
  replica: 1 replica
  replicas: '{count} replicas'
  function: The chooseNode function
  noCluster: The cluster failed to start. Reload the page to try again.
