image:
  repository: course-toys
  tag: 1
  digest: sha256:381997146babb38cf6b8843bb021b9a56aa1497cc28a3de2b665f8a88d4e2950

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
