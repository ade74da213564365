# The Pods only run on nodes that have all of these labels.
nodeSelector:
  pool: shops

# The shop's environment variables.
env:
  - { name: COLOR, value: red }
  - { name: CURRENCY, value: EUR }

global:
  # The subchart "stock" writes this to its ConfigMap.
  region: south
