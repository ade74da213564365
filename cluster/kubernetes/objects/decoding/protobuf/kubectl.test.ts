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

describe('what kubectl 1.32 sends as protobuf', () => {
  it('is a Deployment without the zeros that protobuf carries', () => {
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

  it('is a Service, whose target can be a number or a name', () => {
    const targets = (['clusterip web --tcp=80:8080', 'nodeport web --tcp=5678:http'] as const).map(
      (line) => decodeSent(`create service ${line}`).spec,
    );
    expect(targets).toMatchObject([
      { ports: [{ port: 80, targetPort: 8080 }] },
      { ports: [{ port: 5678, targetPort: 'http' }] },
    ]);
  });

  it('is a Secret with base64, a ConfigMap with UTF-8, a quota with quantities', () => {
    expect(decodeSent('create secret generic key --from-literal=password=secret').data).toEqual({
      password: 'c2VjcmV0',
    });
    const settings = 'create cm settings --from-literal=a=1 --from-literal=b=grün';
    expect(decodeSent(settings).data).toEqual({ a: '1', b: 'grün' });
    expect(decodeSent('create quota q --hard=cpu=1,pods=10').spec).toEqual({
      hard: { cpu: '1', pods: '10' },
    });
  });

  it('is a question about rights, or for a token', () => {
    expect(decodeSent('auth can-i list jobs').spec).toEqual({
      resourceAttributes: { namespace: 'default', verb: 'list', group: 'batch', resource: 'jobs' },
    });
    expect(decodeSent('create token robot --duration=10m').spec).toEqual({
      expirationSeconds: 600,
    });
  });

  it.each(Object.keys(kubectlBodies) as (keyof typeof kubectlBodies)[])(
    'can be read: %s',
    (line) => {
      expect(decodeSent(line)).toMatchObject({ kind: expect.any(String), metadata: {} });
    },
  );
});

describe('a broken protobuf body', () => {
  it.each([
    ['', 'empty data'],
    ['{}', 'does not appear to be a protobuf message, expected prefix [107 56 115 0]'],
    ['k8s\0', 'empty body'],
    ['k8s\0\x0a\x7f', 'unexpected EOF'],
  ])('is refused: %j', (body, why) => {
    expect(() => decode(body)).toThrow(why);
  });
});
