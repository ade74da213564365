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
  both: '{amount} h {rest} min'
controls:
  copy: Copy
  copied: Copied
  selected: Selected
