apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: cloakroom }
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - { operations: [DELETE], apiGroups: [batch], apiVersions: [v1], resources: [jobs] }
  matchConditions:
    - { name: only-the-bot, expression: "request.userInfo.username == 'bot'" }
  validations:
    - expression: "'done' in object.metadata.labels"
      message: the bot may only delete Jobs that are done
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: cloakroom }
spec:
  policyName: cloakroom
  validationActions: [Deny]
  matchResources:
    namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: cloakroom } }
