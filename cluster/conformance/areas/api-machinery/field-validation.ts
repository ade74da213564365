import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { anything, define } from './definitions.ts';

const area = 'FieldValidation';
const text = { type: 'string' };

/** With lists that server-side apply merges by two fields. */
const spec = {
  type: 'object',
  properties: {
    foo: text,
    cronSpec: { ...text, pattern: '^(\\d+|\\*)(/\\d+)?(\\s+(\\d+|\\*)(/\\d+)?){4}$' },
    ports: {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['containerPort', 'protocol'],
      items: {
        type: 'object',
        required: ['containerPort', 'protocol'],
        properties: { name: text, protocol: text, containerPort: { type: 'integer' } },
      },
    },
  },
};

/** What every object of these checks has in its `spec`. */
const ports = `  cronSpec: "* * * * */5"
  ports:
  - name: x
    containerPort: 80
    protocol: TCP`;

/** Upstream: test/e2e/apimachinery/field_validation.go. */
export const fieldValidationChecks: readonly ConformanceCheck[] = [
  {
    name: `${area} should detect unknown and duplicate fields of a typed object`,
    async look(cluster) {
      const body = writeDeployment('', '"unknownField": "foo", "replicas": 2, "replicas": 3,');
      const why = 'unknown field "spec.unknownField", duplicate field "spec.replicas"';
      await expectRefusal(cluster, body, `strict decoding error: ${why}`);
    },
  },
  {
    name: `${area} should detect unknown metadata fields of a typed object`,
    async look(cluster) {
      const body = writeDeployment('"unknownMeta": "foo",', '');
      const why = 'unknown field "metadata.unknownMeta"';
      await expectRefusal(cluster, body, `strict decoding error: ${why}`);
    },
  },
  {
    name: `${area} should create/apply a valid CR for CRD with validation schema`,
    async look(cluster) {
      const schema = { type: 'object', properties: { spec } };
      cluster.expect(await apply(cluster, schema, `spec:\n  foo: foo1\n${ports}`), '');
    },
  },
  {
    name: `${area} should create/apply a CR with unknown fields for CRD with no validation schema`,
    async look(cluster) {
      cluster.expect(await apply(cluster, anything, `spec:\n  unknown: uk1\n${ports}`), '');
    },
  },
  {
    name: `${area} should create/apply an invalid CR with extra properties for CRD with validation schema`,
    async look(cluster) {
      const schema = { type: 'object', properties: { spec } };
      const came = await apply(cluster, schema, `unknownField: unknown\nspec:\n${ports}`);
      expectText(cluster, came, '.unknownField: field not declared in schema');
    },
  },
  {
    name: `${area} should detect unknown metadata fields in both the root and embedded object of a CR`,
    async look(cluster) {
      const metadata = { type: 'object', properties: { name: text } };
      const template = {
        type: 'object',
        'x-kubernetes-embedded-resource': true,
        properties: { metadata, spec: { type: 'object' } },
      };
      const properties = { ...spec.properties, template };
      const schema = { type: 'object', properties: { spec: { ...anything, properties } } };
      const object = `  template:
    apiVersion: foo/v1
    kind: Sub
    metadata:
      unknownSubMeta: unknown
      name: subobject`;
      const came = await apply(cluster, schema, `  unknownMeta: a\nspec:\n${object}\n${ports}`);
      for (const path of ['.metadata.unknownMeta', '.spec.template.metadata.unknownSubMeta'])
        expectText(cluster, came, `${path}: field not declared in schema`);
    },
  },
  {
    name: `${area} should detect duplicates in a CR when preserving unknown fields`,
    async look(cluster) {
      const schema = { type: 'object', properties: { spec: { ...spec, ...anything } } };
      const came = await apply(cluster, schema, `spec:\n  foo: a\n  foo: b\n${ports}`);
      expectText(cluster, came, 'line 7: key "foo" already set in map');
    },
  },
];

/** A Deployment as text, because no object has a field twice. */
function writeDeployment(metadata: string, fields: string): string {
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

async function expectRefusal(cluster: ConformanceClient, body: string, why: string): Promise<void> {
  const url = `${cluster.url('deployments')}?fieldValidation=Strict`;
  const answer = await cluster.send('POST', url, { body });
  cluster.expect(answer.status, 400);
  expectText(cluster, answer.body.message, why);
}

/** Applies an object to a resource that is defined for it, as YAML. Gives what the server has against it, or ''. */
async function apply(cluster: ConformanceClient, schema: object, fields: string): Promise<string> {
  const resource = await define(cluster, { versions: { v1: schema } });
  const { group, kind } = resource;
  const url = `${resource.at('v1', 'mytest')}?fieldManager=check&fieldValidation=Strict`;
  const contentType = 'application/apply-patch+yaml';
  const type = `apiVersion: ${group}/v1\nkind: ${kind}`;
  const body = `${type}\nmetadata:\n  name: mytest\n${fields}\n`;
  const answer = await cluster.send('PATCH', url, { body, contentType });
  return answer.status < 300 ? '' : answer.body.message;
}

function expectText(cluster: ConformanceClient, came: string, part: string): void {
  if (!came.includes(part)) throw cluster.fail(part, came);
}
