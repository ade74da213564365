import { expect, it } from 'vitest';
import { decodeObject } from '../../objects/decoding/decode-object.ts';
import { kubectlBodies } from '../../objects/decoding/testing/kubectl-bodies.ts';
import { autoscalingV1Converter } from './autoscaling-v1.ts';

it('stores the v1 object from kubectl autoscale with a CPU metric, and reads it back unchanged', () => {
  const sent = kubectlBodies['autoscale deployment web --min=2 --max=5 --cpu-percent=80'];
  const body = Buffer.from(sent, 'base64').toString('latin1');
  const contentType = 'application/vnd.kubernetes.protobuf';
  const { object } = decodeObject({ contentType, body, validation: 'Strict' }, undefined);
  const stored = autoscalingV1Converter.write(object);
  const target = { type: 'Utilization', averageUtilization: 80 };
  expect(stored).toMatchObject({
    apiVersion: 'autoscaling/v2',
    spec: { minReplicas: 2, metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }] },
  });
  expect(autoscalingV1Converter.read(stored)).toEqual(object);
});
