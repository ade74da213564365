# How the rules and limits of a definition refuse its objects.
needs:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: ranges.rules.example.com }
    spec:
      group: rules.example.com
      scope: Namespaced
      names: { plural: ranges, kind: Range }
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
                  required: [min]
                  properties:
                    min: { type: integer }
                    max: { type: integer, default: 10 }
                    class: { type: string, maxLength: 64, x-kubernetes-validations: [{ rule: "self == oldSelf", message: "is immutable" }] }
                    level:
                      type: integer
                      x-kubernetes-validations: [{ rule: "oldSelf.hasValue() ? self >= oldSelf.value() : self == 1", optionalOldSelf: true }]
                    mode: { type: string, enum: [Fast, Slow] }
                    code: { type: string, minLength: 2, maxLength: 4, pattern: "^[a-z]+$" }
                    address: { type: string, anyOf: [{ format: ipv4 }, { format: ipv6 }] }
                    since: { type: string, format: date-time }
                    port: { x-kubernetes-int-or-string: true, x-kubernetes-validations: [{ rule: "self > 0" }] }
                    labels:
                      type: object
                      maxProperties: 2
                      additionalProperties: { type: string, maxLength: 64, x-kubernetes-validations: [{ rule: "self != 'bad'" }] }
                    tags: { type: array, maxItems: 3, x-kubernetes-list-type: set, items: { type: string, maxLength: 64 }, minItems: 1 }
                    steps: { type: array, items: { type: integer, x-kubernetes-validations: [{ rule: "self < 10" }] }, maxItems: 8 }
                    ports:
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items:
                        type: object
                        required: [name]
                        properties: { name: { type: string, maxLength: 64 }, number: { type: integer } }
                        x-kubernetes-validations: [{ rule: "self.number >= oldSelf.number" }, { rule: "self.number > 0", message: "needs a number" }]
                  x-kubernetes-validations:
                    - { rule: "self.min <= self.max", messageExpression: "'min is above %d'.format([self.max])" }
                    - { rule: "self.min != 2", reason: FieldValueForbidden, fieldPath: ".min" }
                    - { rule: "self.min != 3", reason: FieldValueRequired, fieldPath: ".labels['a.b']", message: "needs a label" }
                    - { rule: "self.min != 4", reason: FieldValueDuplicate }
                    - { rule: "self.min != 5", fieldPath: ".max", messageExpression: "self.labels['none']", message: "falls back" }
                    - { rule: "self.min != 6", messageExpression: "' '" }
                status: { type: object, properties: { ready: { type: integer } }, x-kubernetes-validations: [{ rule: "self.ready >= 0" }] }
              x-kubernetes-validations:
                - { rule: "self.metadata.name.startsWith('s')" }
                - { rule: "!has(self.status) || self.status.ready <= self.spec.max", message: "too many are ready" }
          subresources: { status: {} }
manifest:
  apiVersion: rules.example.com/v1
  kind: Range
  metadata: { name: sample }
  spec: { min: 1, class: "a", level: 1, labels: { app: web }, ports: [{ name: "a", number: 5 }, { name: "b", number: 9 }] }
status: { ready: 1 }
vary: []
cases:
  "min is 2": { create: { spec.min: 2 } }
  "min is 3": { create: { spec.min: 3 } }
  "min is 4": { create: { spec.min: 4 } }
  "min is 5": { create: { spec.min: 5 } }
  "min is 6": { create: { spec.min: 6 } }
  "min is 11": { create: { spec.min: 11 } }
  "a name": { create: { metadata.name: other } }
  "a first level": { create: { spec.level: 2 } }
  "a text for a number": { create: { spec.port: http } }
  "a label": { create: { spec.labels.app: bad } }
  "too many labels": { create: { spec.labels: { a: "a", b: "b", c: "c" } } }
  "a step": { create: { spec.steps: [1, 10] } }
  "a port without a number": { create: { spec.ports: [{ name: "a" }] } }
  "a port twice": { create: { spec.ports: [{ name: "a", number: 1 }, { name: "a", number: 2 }] } }
  "a tag thrice": { create: { spec.tags: ["a", "a", "a"] } }
  "too many tags": { create: { spec.tags: ["a", "b", "c", "d"] } }
  "no tags": { create: { spec.tags: [] } }
  "a missing field": { create: { spec.min: null } }
  "a wrong type": { create: { spec.min: "a" } }
  "a wrong choice": { create: { spec.mode: Other } }
  "a long code": { create: { spec.code: ABCDE } }
  "a short code": { create: { spec.code: "A" } }
  "a pattern and a rule": { create: { spec.code: AB, spec.min: 11 } }
  "an address": { create: { spec.address: "1.2.3" } }
  "an address of version 6": { create: { spec.address: "::1" } }
  "a time": { create: { spec.since: today } }
  "another class": { update: { spec.class: "b" } }
  "no class": { update: { spec.class: null } }
  "a higher level": { update: { spec.level: 2 } }
  "a lower level": { update: { spec.level: 0 } }
  "ports in another order": { update: { spec.ports: [{ name: "b", number: 9 }, { name: "a", number: 5 }] } }
  "a lower port": { update: { spec.ports: [{ name: "b", number: 8 }, { name: "c", number: 1 }] } }
  "a status": { status: { status.ready: -1 } }
  "a status above the spec": { status: { status.ready: 11 } }
