import { expect, it } from 'vitest';
import { decodeObject } from '../../objects/decoding/decode-object.ts';
import { kubectlBodies } from '../../objects/decoding/testing/kubectl-bodies.ts';
import { scalerInV1 } from './autoscaling-v1.ts';

it('what kubectl autoscale sends becomes an autoscaler with a metric, and is told as it was sent', () => {
  const sent = kubectlBodies['autoscale deployment web --min=2 --max=5 --cpu-percent=80'];
  const body = Buffer.from(sent, 'base64').toString('latin1');
  const contentType = 'application/vnd.kubernetes.protobuf';
  const { object } = decodeObject({ contentType, body, validation: 'Strict' }, undefined);
  const stored = scalerInV1.write(object);
  const target = { type: 'Utilization', averageUtilization: 80 };
  expect(stored).toMatchObject({
    apiVersion: 'autoscaling/v2',
    spec: { minReplicas: 2, metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }] },
  });
  expect(scalerInV1.read(stored)).toEqual(object);
});
