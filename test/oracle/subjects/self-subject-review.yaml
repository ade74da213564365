manifest: { apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview, metadata: {} }
path: /apis/authentication.k8s.io/v1/selfsubjectreviews
vary: []
ignore: [metadata.managedFields, metadata.creationTimestamp, status]
