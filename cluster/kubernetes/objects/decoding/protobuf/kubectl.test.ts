import { describe, expect, it } from 'vitest';
import { decodeObject } from '../decode-object.ts';
import { kubectlBodies } from '../testing/kubectl-bodies.ts';

const contentType = 'application/vnd.kubernetes.protobuf';

function decode(body: string) {
  return decodeObject({ contentType, body, validation: 'Strict' }, undefined).object;
}

function decodeSent(commandLine: keyof typeof kubectlBodies) {
  return decode(Buffer.from(kubectlBodies[commandLine], 'base64').toString('latin1'));
}

describe('decoding protobuf from kubectl 1.32', () => {
  it("decodes a Deployment and drops protobuf's zero values", () => {
    const labels = { app: 'web' };
    const container = { name: 'nginx', image: 'nginx:1.27', resources: {} };
    const sent = decodeSent('create deployment web --image=nginx:1.27 --replicas=3 --port=80');
    expect(sent).toMatchObject({ apiVersion: 'apps/v1', kind: 'Deployment' });
    expect(sent.metadata).toEqual({ name: 'web', labels });
    expect(sent.spec).toEqual({
      replicas: 3,
      selector: { matchLabels: labels },
      strategy: {},
      template: {
        metadata: { labels },
        spec: { containers: [{ ...container, ports: [{ containerPort: 80 }] }] },
      },
    });
  });

  it('decodes a Service with a numeric or named targetPort', () => {
    const targets = (['clusterip web --tcp=80:8080', 'nodeport web --tcp=5678:http'] as const).map(
      (line) => decodeSent(`create service ${line}`).spec,
    );
    expect(targets).toMatchObject([
      { ports: [{ port: 80, targetPort: 8080 }] },
      { ports: [{ port: 5678, targetPort: 'http' }] },
    ]);
  });

  it('decodes base64 in a Secret, UTF-8 in a ConfigMap and quantities in a ResourceQuota', () => {
    expect(decodeSent('create secret generic key --from-literal=password=secret').data).toEqual({
      password: 'c2VjcmV0',
    });
    const settings = 'create cm settings --from-literal=a=1 --from-literal=b=grün';
    expect(decodeSent(settings).data).toEqual({ a: '1', b: 'grün' });
    expect(decodeSent('create quota q --hard=cpu=1,pods=10').spec).toEqual({
      hard: { cpu: '1', pods: '10' },
    });
  });

  it('decodes an access review and a token request', () => {
    expect(decodeSent('auth can-i list jobs').spec).toEqual({
      resourceAttributes: { namespace: 'default', verb: 'list', group: 'batch', resource: 'jobs' },
    });
    expect(decodeSent('create token robot --duration=10m').spec).toEqual({
      expirationSeconds: 600,
    });
  });

  it.each(Object.keys(kubectlBodies) as (keyof typeof kubectlBodies)[])(
    'decodes the body of kubectl %s',
    (line) => {
      expect(decodeSent(line)).toMatchObject({ kind: expect.any(String), metadata: {} });
    },
  );
});

describe('malformed protobuf bodies', () => {
  it.each([
    ['', 'empty data'],
    ['{}', 'does not appear to be a protobuf message, expected prefix [107 56 115 0]'],
    ['k8s\0', 'empty body'],
    ['k8s\0\x0a\x7f', 'unexpected EOF'],
  ])('rejects %j', (body, message) => {
    expect(() => decode(body)).toThrow(message);
  });
});
