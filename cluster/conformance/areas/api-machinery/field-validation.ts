import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { createCrd, permissiveSchema } from './crds.ts';

const prefix = 'FieldValidation';
const stringSchema = { type: 'string' };

/** A schema with a list that server-side apply merges by two keys. */
const spec = {
  type: 'object',
  properties: {
    foo: stringSchema,
    cronSpec: { ...stringSchema, pattern: '^(\\d+|\\*)(/\\d+)?(\\s+(\\d+|\\*)(/\\d+)?){4}$' },
    ports: {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['containerPort', 'protocol'],
      items: {
        type: 'object',
        required: ['containerPort', 'protocol'],
        properties: {
          name: stringSchema,
          protocol: stringSchema,
          containerPort: { type: 'integer' },
        },
      },
    },
  },
};

/** The YAML that every object in these checks has in its `spec`. */
const commonSpecYaml = `  cronSpec: "* * * * */5"
  ports:
  - name: x
    containerPort: 80
    protocol: TCP`;

/** Upstream: test/e2e/apimachinery/field_validation.go. */
export const fieldValidationChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should detect unknown and duplicate fields of a typed object`,
    async run(cluster) {
      const body = makeDeploymentJson('', '"unknownField": "foo", "replicas": 2, "replicas": 3,');
      const message = 'unknown field "spec.unknownField", duplicate field "spec.replicas"';
      await expectRejected(cluster, body, `strict decoding error: ${message}`);
    },
  },
  {
    name: `${prefix} should detect unknown metadata fields of a typed object`,
    async run(cluster) {
      const body = makeDeploymentJson('"unknownMeta": "foo",', '');
      const message = 'unknown field "metadata.unknownMeta"';
      await expectRejected(cluster, body, `strict decoding error: ${message}`);
    },
  },
  {
    name: `${prefix} should create/apply a valid CR for CRD with validation schema`,
    async run(cluster) {
      const schema = { type: 'object', properties: { spec } };
      cluster.expect(
        await applyCustomResource(cluster, schema, `spec:\n  foo: foo1\n${commonSpecYaml}`),
        '',
      );
    },
  },
  {
    name: `${prefix} should create/apply a CR with unknown fields for CRD with no validation schema`,
    async run(cluster) {
      cluster.expect(
        await applyCustomResource(
          cluster,
          permissiveSchema,
          `spec:\n  unknown: uk1\n${commonSpecYaml}`,
        ),
        '',
      );
    },
  },
  {
    name: `${prefix} should create/apply an invalid CR with extra properties for CRD with validation schema`,
    async run(cluster) {
      const schema = { type: 'object', properties: { spec } };
      const message = await applyCustomResource(
        cluster,
        schema,
        `unknownField: unknown\nspec:\n${commonSpecYaml}`,
      );
      cluster.expectToContain(message, '.unknownField: field not declared in schema');
    },
  },
  {
    name: `${prefix} should detect unknown metadata fields in both the root and embedded object of a CR`,
    async run(cluster) {
      const metadata = { type: 'object', properties: { name: stringSchema } };
      const template = {
        type: 'object',
        'x-kubernetes-embedded-resource': true,
        properties: { metadata, spec: { type: 'object' } },
      };
      const properties = { ...spec.properties, template };
      const schema = { type: 'object', properties: { spec: { ...permissiveSchema, properties } } };
      const object = `  template:
    apiVersion: foo/v1
    kind: Sub
    metadata:
      unknownSubMeta: unknown
      name: subobject`;
      const message = await applyCustomResource(
        cluster,
        schema,
        `  unknownMeta: a\nspec:\n${object}\n${commonSpecYaml}`,
      );
      for (const path of ['.metadata.unknownMeta', '.spec.template.metadata.unknownSubMeta'])
        cluster.expectToContain(message, `${path}: field not declared in schema`);
    },
  },
  {
    name: `${prefix} should detect duplicates in a CR when preserving unknown fields`,
    async run(cluster) {
      const schema = { type: 'object', properties: { spec: { ...spec, ...permissiveSchema } } };
      const message = await applyCustomResource(
        cluster,
        schema,
        `spec:\n  foo: a\n  foo: b\n${commonSpecYaml}`,
      );
      cluster.expectToContain(message, 'line 7: key "foo" already set in map');
    },
  },
];

/** Builds a Deployment as raw JSON, because a JavaScript object can't have duplicate fields. */
function makeDeploymentJson(metadata: string, fields: string): string {
  const labels = '{ "app": "web" }';
  const containers = '[{ "name": "web", "image": "nginx" }]';
  return `{
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": { ${metadata} "name": "web" },
    "spec": {
      ${fields}
      "selector": { "matchLabels": ${labels} },
      "template": { "metadata": { "labels": ${labels} }, "spec": { "containers": ${containers} } }
    }
  }`;
}

async function expectRejected(
  cluster: ConformanceClient,
  body: string,
  message: string,
): Promise<void> {
  const url = `${cluster.url('deployments')}?fieldValidation=Strict`;
  const response = await cluster.send('POST', url, { body });
  cluster.expect(response.status, 400);
  cluster.expectToContain(response.body.message, message);
}

/**
 * Creates a CRD with this schema and applies a YAML object to it. Returns the server's error
 * message, or '' on success.
 */
async function applyCustomResource(
  cluster: ConformanceClient,
  schema: object,
  fields: string,
): Promise<string> {
  const crd = await createCrd(cluster, { versions: { v1: schema } });
  const { group, kind } = crd;
  const url = `${crd.objectUrl('v1', 'mytest')}?fieldManager=check&fieldValidation=Strict`;
  const contentType = 'application/apply-patch+yaml';
  const typeMeta = `apiVersion: ${group}/v1\nkind: ${kind}`;
  const body = `${typeMeta}\nmetadata:\n  name: mytest\n${fields}\n`;
  const response = await cluster.send('PATCH', url, { body, contentType });
  return response.status < 300 ? '' : response.body.message;
}
