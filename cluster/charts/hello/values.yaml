# The number of Pods. If unset, an upgrade keeps the current number.
replicas: null
image: web
