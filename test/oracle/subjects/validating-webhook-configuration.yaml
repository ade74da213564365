manifest:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: { name: sample-validating-webhooks }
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
cases:
  a URL: { create: { 'webhooks[0].clientConfig': { url: 'https://127.0.0.1:1/review' } } }
  a URL without TLS: { create: { 'webhooks[0].clientConfig': { url: 'http://127.0.0.1/' } } }
  a URL without a host: { create: { 'webhooks[0].clientConfig': { url: 'https:///review' } } }
  a URL without a scheme: { create: { 'webhooks[0].clientConfig': { url: 'localhost/review' } } }
  a URL with a user: { create: { 'webhooks[0].clientConfig': { url: 'https://me@127.0.0.1/' } } }
  a URL with a query and a fragment: { create: { 'webhooks[0].clientConfig': { url: 'https://127.0.0.1/?a=b#c' } } }
  a URL and a Service: { create: { 'webhooks[0].clientConfig.url': 'https://127.0.0.1/' } }
  an empty part of a path: { create: { 'webhooks[0].clientConfig.service.path': /a//b } }
  a path with a capital: { create: { 'webhooks[0].clientConfig.service.path': /Review } }
  a path that ends with a slash: { create: { 'webhooks[0].clientConfig.service.path': /review/ } }
  the root path: { create: { 'webhooks[0].clientConfig.service.path': / } }
  a name of two parts: { create: { 'webhooks[0].name': example.com } }
  the same name twice: { create: { 'webhooks[1]': { name: first.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: { url: 'https://127.0.0.1:1' } } } }
  side effects: { create: { 'webhooks[0].sideEffects': Some } }
  a long timeout: { create: { 'webhooks[0].timeoutSeconds': 31 } }
  a version twice: { create: { 'webhooks[0].admissionReviewVersions': [v1, v1] } }
  a version of the future: { create: { 'webhooks[0].admissionReviewVersions': [v2, v1beta1] } }
  all operations and one more: { create: { 'webhooks[0].rules[0].operations': ['*', CREATE] } }
  all apiGroups and one more: { create: { 'webhooks[0].rules[0].apiGroups': ['*', apps] } }
  all apiVersions and one more: { create: { 'webhooks[0].rules[0].apiVersions': ['*', v1] } }
  all resources and one more: { create: { 'webhooks[0].rules[0].resources': ['*', pods] } }
  all resources and a subresource: { create: { 'webhooks[0].rules[0].resources': ['*', pods/status] } }
  everything and one more: { create: { 'webhooks[0].rules[0].resources': ['*/*', pods] } }
  all subresources and one more: { create: { 'webhooks[0].rules[0].resources': ['pods/*', pods/status] } }
  each status and one more: { create: { 'webhooks[0].rules[0].resources': ['*/status', pods/status] } }
  a condition twice: { create: { 'webhooks[0].matchConditions[1]': { name: always, expression: 'true' } } }
