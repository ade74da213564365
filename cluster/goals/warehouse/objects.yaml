apiVersion: apps/v1
kind: Deployment
metadata: { name: warehouse }
spec:
  replicas: 2
  selector: { matchLabels: { app: warehouse } }
  template:
    metadata: { labels: { app: warehouse } }
    spec:
      containers:
        - name: packer
          image: web:1
---
# Its webhook is added once the Pods are running.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: warehouse-inspector }
