# What the rules in a definition must be like.
manifest:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: drafts.rules.example.com }
  spec:
    group: rules.example.com
    scope: Namespaced
    names: { plural: drafts, kind: Draft }
    versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  text: { type: string, maxLength: 64 }
                  absent: { type: string, maxLength: 64 }
                  count: { type: integer }
                  ratio: { type: number }
                  port: { x-kubernetes-int-or-string: true }
                  timeout: { type: string, format: duration }
                  since: { type: string, format: date-time }
                  day: { type: string, format: date }
                  data: { type: string, format: byte, maxLength: 64 }
                  a-b: { type: string, maxLength: 64 }
                  namespace: { type: string, maxLength: 64 }
                  inner: { type: object, properties: { name: { type: string, maxLength: 64 }, absent: { type: string, maxLength: 64 } } }
                  labels: { type: object, maxProperties: 8, additionalProperties: { type: string, maxLength: 64 } }
                  numbers: { type: array, maxItems: 8, items: { type: integer } }
                  tags: { type: array, maxItems: 8, x-kubernetes-list-type: set, items: { type: string, maxLength: 64 } }
                  ports:
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items: { type: object, required: [name], properties: { name: { type: string, maxLength: 64 }, number: { type: integer } } }
vary: []
ignore: [metadata.managedFields, status]
cases:
  "self.?text.orValue(1)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.?text.orValue(1)" }] } }
  "self.?text == 'a'": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.?text == 'a'" }] } }
  self.nothing: { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: self.nothing }] } }
  "has(self.nothing)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "has(self.nothing)" }] } }
  "has(self)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "has(self)" }] } }
  self.text.name: { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: self.text.name }] } }
  "self.numbers['a']": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.numbers['a']" }] } }
  "self.count + 1.0": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count + 1.0" }] } }
  "self.count == 3.0": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count == 3.0" }] } }
  "self.timeout == '90s'": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.timeout == '90s'" }] } }
  "self.numbers.all(n, n)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.numbers.all(n, n)" }] } }
  "self.count.all(n, true)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count.all(n, true)" }] } }
  "self.numbers.all(i, n, i < 3)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.numbers.all(i, n, i < 3)" }] } }
  "self.text.matches('(')": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.text.matches('(')" }] } }
  "self.numbers.join('-')": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.numbers.join('-')" }] } }
  "self.text.reverse()": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.text.reverse()" }] } }
  "self.tags.sum()": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.tags.sum()" }] } }
  "self.numbers.sort()": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.numbers.sort()" }] } }
  "'a' in self.numbers": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "'a' in self.numbers" }] } }
  "[1, 'a']": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "[1, 'a']" }] } }
  "{'a': 1, 'b': 'c'}": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "{'a': 1, 'b': 'c'}" }] } }
  "true ? 1 : 'a'": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "true ? 1 : 'a'" }] } }
  "self.count && true": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count && true" }] } }
  "!self.count": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "!self.count" }] } }
  "self.text == null": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.text == null" }] } }
  "duration('1d')": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "duration('1d')" }] } }
  "timestamp('yesterday')": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "timestamp('yesterday')" }] } }
  "quantity('1') < quantity('2')": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "quantity('1') < quantity('2')" }] } }
  "isSemver('1.0.0')": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "isSemver('1.0.0')" }] } }
  "math.greatest(1, 2)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "math.greatest(1, 2)" }] } }
  "nothing(1)": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "nothing(1)" }] } }
  "self.count = 3": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count = 3" }] } }
  "self.count >": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count >" }] } }
  "(self.count": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "(self.count" }] } }
  "self.count 3": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count 3" }] } }
  "'open": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "'open" }] } }
  "no rule": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ message: "a" }] } }
  "no condition": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: self.count }] } }
  "a result of any type": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: self.port }] } }
  "a blank message": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", message: " " }] } }
  "a message of two lines": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", message: "a\nb" }] } }
  "a rule of two lines": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "true &&\ntrue" }] } }
  "a blank messageExpression": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", messageExpression: " " }] } }
  "a messageExpression that is no text": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", messageExpression: "1" }] } }
  "a wrong messageExpression": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", messageExpression: self.nothing }] } }
  "a wrong reason": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", reason: Bad }] } }
  "a fieldPath": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", fieldPath: ".labels['a.b']" }] } }
  "an unknown fieldPath": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", fieldPath: ".nothing" }] } }
  "a fieldPath with an index": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", fieldPath: ".numbers[0]" }] } }
  "optionalOldSelf without oldSelf": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "self.count > 0", optionalOldSelf: true }] } }
  "optionalOldSelf as a plain value": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "oldSelf.count > 0", optionalOldSelf: true }] } }
  "a message of protobuf": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations": [{ rule: "google.protobuf.Duration{seconds: 1} < self.timeout" }] } }
  "oldSelf in a list without keys": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.numbers.items.x-kubernetes-validations": [{ rule: "self == oldSelf" }] } }
  "oldSelf in a list with keys": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.ports.items.x-kubernetes-validations": [{ rule: "self == oldSelf" }] } }
  "a default that breaks a rule": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.count": { type: integer, default: 0, x-kubernetes-validations: [{ rule: "self > 0" }] } } }
  "labels at the root": { create: { "spec.versions[0].schema.openAPIV3Schema.x-kubernetes-validations": [{ rule: "has(self.metadata.labels)" }] } }
  "a map list without keys": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.ports.x-kubernetes-list-map-keys": null } }
  "a key that is not required": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.ports.items.required": null } }
  "an unknown key": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.ports.x-kubernetes-list-map-keys": [other] } }
  "keys of a set": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.ports.x-kubernetes-list-type": atomic } }
  "a wrong list type": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.tags.x-kubernetes-list-type": bag } }
  "the cost of texts without limits": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: string }, x-kubernetes-validations: [{ rule: "self.all(x, x.contains('a string'))" }] } } }
  "the cost of texts with limits": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: string, maxLength: 10 }, maxItems: 25, x-kubernetes-validations: [{ rule: "self.all(x, x.contains('a string'))" }] } } }
  "the cost of numbers without a limit": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: integer }, x-kubernetes-validations: [{ rule: "self.all(x, x == 5)" }] } } }
  "the cost of a loop in a loop": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: integer }, x-kubernetes-validations: [{ rule: "self.all(x, self.exists_one(y, x == y))" }] } } }
  "the cost of a loop in a loop with a high limit": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: integer }, maxItems: 2000, x-kubernetes-validations: [{ rule: "self.all(x, self.exists_one(y, x == y))" }] } } }
  "the cost of a pattern for each text": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: string }, maxItems: 100, x-kubernetes-validations: [{ rule: "self.all(x, x.matches('^[a-z]+$'))" }] } } }
  "the cost of a rule for each text": { create: { "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.list": { type: array, items: { type: string, x-kubernetes-validations: [{ rule: "self.matches('^[a-z]+$')" }] }, x-kubernetes-validations: [{ rule: "true" }] } } }
