# The number of Pods. With autoscaling enabled, the autoscaler decides instead.
replicas: 1

image:
  name: web
  # Defaults to the appVersion in Chart.yaml.
  tag: ""

# The shop's settings, passed as environment variables.
settings:
  COLOR: red
  CURRENCY: EUR

service:
  type: ClusterIP
  port: 80

ingress:
  enabled: false
  class: ""
  host: shop.localhost

autoscaling:
  enabled: false
  min: 1
  max: 4
  cpu: 80

# Each Pod's resource requests. The autoscaler compares actual usage with these.
resources:
  requests:
    cpu: 50m

# Values shared by all charts.
global:
  team: sales

# Values for the subchart.
cache:
  enabled: true
  replicas: 1
