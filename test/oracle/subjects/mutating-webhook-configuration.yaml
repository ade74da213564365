manifest:
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata: { name: sample-mutating-webhooks }
  webhooks:
    # No request has a resource in this group, so no variation of one field makes the apiserver call it.
    - name: first.example.com
      admissionReviewVersions: [v1]
      clientConfig:
        service: { namespace: $namespace, name: webhook, path: /review, port: 8443 }
      rules:
        - { operations: [CREATE], apiGroups: [none.example.com], apiVersions: [v1], resources: [nothings], scope: Namespaced }
      failurePolicy: Ignore
      matchPolicy: Exact
      sideEffects: None
      timeoutSeconds: 5
      namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: $namespace }
      objectSelector:
        matchExpressions: [{ key: team, operator: In, values: [blue] }]
      matchConditions: [{ name: always, expression: 'true' }]
      reinvocationPolicy: IfNeeded
skip: ['webhooks[0].rules', 'webhooks[0].namespaceSelector', 'webhooks[0].objectSelector', 'webhooks[0].clientConfig']
