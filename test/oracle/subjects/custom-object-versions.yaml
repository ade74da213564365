# Ratcheting and deprecation. The object is stored through v1, which allows anything, and updated
# through v2, which is how an object looks after its CRD has become stricter.
needs:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: crates.versions.example.com }
    spec:
      group: versions.example.com
      scope: Namespaced
      names: { plural: crates, kind: Crate }
      versions:
        - &loose
          name: v1
          served: true
          storage: true
          schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
          subresources: { status: {} }
        - { <<: *loose, name: v1alpha1, storage: false, deprecated: true, deprecationWarning: 'Move to "v2".' }
        - { <<: *loose, name: v1beta1, storage: false, deprecated: true }
        - { <<: *loose, name: v3, storage: false, served: false }
        - { <<: *loose, name: v4, storage: false, deprecated: true }
        - <<: *loose
          name: v2
          storage: false
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                metadata: { type: object, properties: { name: { type: string, maxLength: 5 } } }
                spec:
                  type: object
                  properties:
                    size: { type: integer }
                    code: &short { type: string, maxLength: 3 }
                    labels: { type: object, maxProperties: 1, additionalProperties: *short }
                    steps: { type: array, items: *short }
                    few: { type: array, maxItems: 1, items: *short }
                    tags: { type: array, x-kubernetes-list-type: set, items: *short }
                    owner: { type: object, required: [name], properties: { name: *short, team: *short } }
                    free: { type: object, required: [name], properties: { name: *short }, x-kubernetes-preserve-unknown-fields: true }
                    both:
                      type: object
                      properties: { a: { type: string }, b: { type: string } }
                      allOf: [{ properties: { a: { minLength: 3 } } }]
                    ports:
                      type: array
                      maxItems: 2
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items: { type: object, required: [name], properties: { name: { type: string }, code: *short } }
                status: { type: object, properties: { code: *short, ready: { type: integer } } }
manifest:
  apiVersion: versions.example.com/v1
  kind: Crate
  metadata: { name: sample }
  spec: { size: 1, code: long }
vary: []
cases:
  "another field changes":
    &patch
    request: PATCH /apis/versions.example.com/v2/namespaces/$namespace/crates/sample?dryRun=All
    body: { spec: { size: 2 } }
  "one overlong value replaces another": { <<: *patch, body: { spec: { code: longer } } }
  "a valid value replaces it": { <<: *patch, body: { spec: { code: ok } } }
  "one wrong type replaces another": { <<: *patch, given: { spec.size: "a" }, body: { spec: { size: "b" } } }
  "a map gets a valid entry": { <<: *patch, given: { spec.labels: { a: long } }, body: { spec: { labels: { a: null, b: ok } } } }
  "a map that is too large changes": { <<: *patch, given: { spec.labels: { a: "a", b: "b" } }, body: { spec: { labels: { b: "c" } } } }
  "a list stays": { <<: *patch, given: { spec.steps: [long] } }
  "a list grows": { <<: *patch, given: { spec.steps: [long] }, body: { spec: { steps: [long, ok] } } }
  "a list that is too long changes": { <<: *patch, given: { spec.few: ["a", "b"] }, body: { spec: { few: ["a", "c"] } } }
  "a set grows": { <<: *patch, given: { spec.tags: [long] }, body: { spec: { tags: [long, ok] } } }
  "a keyed item moves":
    <<: *patch
    given: { spec.ports: [{ name: "a", code: long }] }
    body: { spec: { ports: [{ name: "b" }, { name: "a", code: long }] } }
  "a keyed item is renamed":
    <<: *patch
    given: { spec.ports: [{ name: "a", code: long }] }
    body: { spec: { ports: [{ name: "b", code: long }] } }
  "too many keyed items change their order":
    <<: *patch
    given: { spec.ports: [{ name: "a" }, { name: "b" }, { name: "c" }] }
    body: { spec: { ports: [{ name: "c" }, { name: "b" }, { name: "a" }] } }
  "an incomplete object stays": { <<: *patch, given: { spec.owner: { team: "a" } } }
  "an incomplete object changes": { <<: *patch, given: { spec.owner: { team: "a" } }, body: { spec: { owner: { team: "b" } } } }
  "an incomplete object with unknown fields stays": { <<: *patch, given: { spec.free: { other: "a" } } }
  "an allOf stays": { <<: *patch, given: { spec.both: { a: "a" } } }
  "a label without a spec": { <<: *patch, given: { spec: null }, body: { metadata: { labels: { a: "b" } } } }
  "a status without a spec":
    &patchStatus
    request: PATCH /apis/versions.example.com/v2/namespaces/$namespace/crates/sample/status?dryRun=All
    given: { spec: null }
    body: { status: { ready: 1 } }
  "another status field changes": { <<: *patchStatus, given: {}, givenStatus: { status: { code: long } } }
  "one overlong status replaces another":
    { <<: *patchStatus, given: {}, givenStatus: { status: { code: long } }, body: { status: { code: longer } } }
  "a new object with an overlong name":
    request: POST /apis/versions.example.com/v2/namespaces/$namespace/crates?dryRun=All
    body: { apiVersion: versions.example.com/v2, kind: Crate, metadata: { name: longer }, spec: {} }
  "a deprecated version": { request: GET /apis/versions.example.com/v1beta1/namespaces/$namespace/crates/sample }
  "its status": { request: GET /apis/versions.example.com/v1beta1/namespaces/$namespace/crates/sample/status }
  "a missing object in it": { request: GET /apis/versions.example.com/v1beta1/namespaces/$namespace/crates/none }
  "a deprecated version without a successor": { request: GET /apis/versions.example.com/v4/namespaces/$namespace/crates/sample }
  "a custom warning": { <<: *patch, request: "PATCH /apis/versions.example.com/v1alpha1/namespaces/$namespace/crates/sample?dryRun=All" }
  "a warning without deprecation":
    &patchDefinition
    request: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/crates.versions.example.com?dryRun=All
    headers: { content-type: application/json-patch+json }
    body: [{ op: add, path: /spec/versions/0/deprecationWarning, value: Old. }]
  "an empty warning": { <<: *patchDefinition, body: [{ op: add, path: /spec/versions/1/deprecationWarning, value: "" }] }
  "a long warning": { <<: *patchDefinition, body: [{ op: add, path: /spec/versions/1/deprecationWarning, value: "$repeat(a,257)" }] }
  "a warning with two lines": { <<: *patchDefinition, body: [{ op: add, path: /spec/versions/1/deprecationWarning, value: "é\nb" }] }
