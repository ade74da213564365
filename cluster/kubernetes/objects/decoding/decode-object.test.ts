import { ApiError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findKindType, findResourceType } from '#apimachinery';
import type { FieldValidation } from './check-object.ts';
import { decodeObject } from './decode-object.ts';

const deployments = findResourceType('deployments');
const pods = findResourceType('pods');
const services = findResourceType('services');

/** Encodes a body as the server receives it, with one character per byte. */
function bodyOf(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return Buffer.from(text).toString('latin1');
}

function decode(value: unknown, type = pods, validation: FieldValidation = 'Strict') {
  return decodeObject({ contentType: 'application/json', body: bodyOf(value), validation }, type);
}

function decodeError(...args: Parameters<typeof decode>): string {
  try {
    decode(...args);
  } catch (error) {
    if (error instanceof ApiError) return `${error.code} ${error.message}`;
    throw error;
  }
  return 'accepted';
}

const inPod = (container: object) => ({ spec: { containers: [container] } });

describe('decoding an object', () => {
  it('drops nulls and zero values that mean unset, but keeps a meaningful zero', () => {
    const emptyFields = {
      creationTimestamp: null,
      labels: null,
      annotations: {},
      resourceVersion: '0',
    };
    const object = { metadata: { name: 'web', ...emptyFields } };
    expect(decode(object).object).toEqual({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web' },
    });
    const spec = { replicas: 0, minReadySeconds: 0, paused: false };
    expect(decode({ spec }, deployments).object.spec).toEqual({ replicas: 0 });
    const ports = [{ port: 80, nodePort: 0, targetPort: 0 }];
    expect(decode({ spec: { ports } }, services).object.spec).toEqual({ ports: [{ port: 80 }] });
  });

  it('converts quantities to strings, and resource lists to canonical form', () => {
    const limits = { cpu: 1, memory: '1024Mi', 'nvidia.com/gpu': '2' };
    const { object } = decode(inPod({ resources: { limits, requests: { cpu: 0.5 } } }));
    expect(object.spec).toEqual(
      inPod({
        resources: {
          limits: { cpu: '1', memory: '1Gi', 'nvidia.com/gpu': '2' },
          requests: { cpu: '500m' },
        },
      }).spec,
    );
  });

  it('decodes UTF-8 and keeps a label named __proto__', () => {
    const { object } = decode('{"metadata":{"labels":{"__proto__":"grün"}}}');
    expect(JSON.stringify(object.metadata)).toBe('{"labels":{"__proto__":"grün"}}');
  });

  // The messages come from kubernetes-sigs/json (decode.go and kubernetes_patch.go), wrapped by
  // apiserver handlers/rest.go.
  it.each([
    [{ spec: { replicaz: 1 } }, 'strict decoding error: unknown field "spec.replicaz"'],
    [
      { spec: { template: { spec: { containers: [{ imag: 'a', comand: [] }] } } } },
      'strict decoding error: unknown field "spec.template.spec.containers[0].imag", unknown field "spec.template.spec.containers[0].comand"',
    ],
    [
      '{"spec":{"replicas":1,"replicas":2}}',
      'strict decoding error: duplicate field "spec.replicas"',
    ],
    [
      '{"metadata":{"labels":{"a":"1","a":"2"}}}',
      'strict decoding error: duplicate field "metadata.labels.a"',
    ],
    [
      { spec: { replicas: '3' } },
      'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32',
    ],
    [
      { spec: { replicas: 1.5 } },
      'json: cannot unmarshal number 1.5 into Go struct field DeploymentSpec.spec.replicas of type int32',
    ],
    [
      { spec: [] },
      'json: cannot unmarshal array into Go struct field Deployment.spec of type v1.DeploymentSpec',
    ],
  ])('rejects the Deployment %j', (object, message) => {
    const prefix = '400 Deployment in version "v1" cannot be handled as a Deployment: ';
    expect(decodeError(object, deployments)).toBe(prefix + message);
  });

  it.each([
    [
      inPod({ env: [{ name: 'PORT', value: 8080 }] }),
      'json: cannot unmarshal number into Go struct field EnvVar.spec.containers.env.value of type string',
    ],
    [
      inPod({ command: 'sleep' }),
      'json: cannot unmarshal string into Go struct field Container.spec.containers.command of type []string',
    ],
    [
      inPod({ ports: { containerPort: 80 } }),
      'json: cannot unmarshal object into Go struct field Container.spec.containers.ports of type []v1.ContainerPort',
    ],
    [
      { metadata: { labels: { a: 1 } } },
      'json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string',
    ],
    [
      inPod({ resources: { limits: { cpu: 'much' } } }),
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    ],
    [
      { metadata: { creationTimestamp: 'today' } },
      'parsing time "today" as "2006-01-02T15:04:05Z07:00": cannot parse "today" as "2006"',
    ],
  ])('rejects the Pod %j', (object, message) => {
    expect(decodeError(object)).toBe(
      `400 Pod in version "v1" cannot be handled as a Pod: ${message}`,
    );
  });

  it.each([
    ['', 'unexpected end of JSON input (<empty>)'],
    ['{"a":1,}', `invalid character '}' looking for beginning of object key string ({"a":1,})`],
    ['{"a" 1}', `invalid character '1' after object key ({"a" 1})`],
    ['{"a":[1 2]}', `invalid character '2' after array element ({"a":[1 2]})`],
    ['kind: Pod', `invalid character 'k' looking for beginning of value (6b696e643a20506f64)`],
    ['{"a":"b', 'unexpected end of JSON input ({"a":"b)'],
  ])('rejects the invalid JSON %j', (body, message) => {
    const prefix = "400 the object provided is unrecognized (must be of type Pod): couldn't get ";
    expect(decodeError(body)).toBe(`${prefix}version/kind; json parse error: ${message}`);
  });

  it('drops unknown fields, with a warning under Warn and silently under Ignore', () => {
    const object = { metadata: {}, spec: { replicas: 2, replicaz: 1 } };
    const warned = decode(object, deployments, 'Warn');
    expect(warned.warnings).toEqual(['unknown field "spec.replicaz"']);
    expect(warned.object.spec).toEqual({ replicas: 2 });
    const ignored = decode(object, deployments, 'Ignore');
    expect(ignored).toEqual({ ...warned, warnings: [] });
  });

  it("rejects an object whose kind or version doesn't match the URL", () => {
    const kind = { apiVersion: 'apps/v1', kind: 'Deployment' };
    expect(decodeError(kind)).toBe(
      '400 Deployment in version "v1" cannot be handled as a Pod: converting (v1.Deployment) to (core.Pod): unknown conversion',
    );
    const scaler = { apiVersion: 'autoscaling/v1', kind: 'HorizontalPodAutoscaler' };
    expect(decodeError(scaler, findResourceType('horizontalpodautoscalers'))).toBe(
      '400 the API version in the data (autoscaling/v1) does not match the expected API version (autoscaling/v2)',
    );
  });

  it('accepts DeleteOptions, which belong to every group', () => {
    const options = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' };
    expect(decode(options, findKindType('v1', 'DeleteOptions')).object).toEqual(options);
  });

  it("infers the type from the object's apiVersion and kind", () => {
    const request = {
      contentType: 'application/json; charset=utf-8',
      validation: 'Strict',
    } as const;
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', labels: null } };
    const { object } = decodeObject({ ...request, body: bodyOf(pod) }, undefined);
    expect(object).toEqual({ ...pod, metadata: { name: 'web' } });
    expect(() => decodeObject({ ...request, body: '{}' }, undefined)).toThrow(
      "Object 'Kind' is missing in '{}'",
    );
  });

  it('leaves a custom resource unchanged, apart from normalizing its metadata', () => {
    const kind = { apiVersion: 'example.com/v1', kind: 'Database' };
    const database = { ...kind, metadata: { labels: null }, spec: { size: null, any: [1] } };
    const body = bodyOf(database);
    const request = { contentType: 'application/json', body, validation: 'Strict' } as const;
    expect(decodeObject(request, undefined).object).toEqual({ ...database, metadata: {} });
  });

  it('rejects unsupported content types', () => {
    const request = { contentType: 'text/plain', body: 'hello', validation: 'Strict' } as const;
    expect(() => decodeObject(request, pods)).toThrow('unknown format - accepted media types');
  });
});
