import type { ResourceRequirements } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause } from '../../pods.ts';
import { createSecondNamespace } from '../../second-namespace.ts';

const min = { cpu: '50m', memory: '100Mi', 'ephemeral-storage': '100Gi' };
const max = { cpu: '500m', memory: '500Mi', 'ephemeral-storage': '500Gi' };
const defaultRequest = { cpu: '100m', memory: '200Mi', 'ephemeral-storage': '200Gi' };
const loweredMin = { cpu: '9m', memory: '49Mi', 'ephemeral-storage': '49Gi' };
const limit = { type: 'Container', min, max, default: max, defaultRequest };

const belowMin = { cpu: '10m', memory: '50Mi', 'ephemeral-storage': '50Gi' };
const aboveMax = { cpu: '600m', memory: '600Mi', 'ephemeral-storage': '600Gi' };

type Requests = NonNullable<ResourceRequirements['requests']>;

async function verifyDefaultsAndLimits(cluster: ConformanceClient): Promise<void> {
  const url = cluster.url('limitranges', 'limits');
  const events = await cluster.watch(cluster.url('limitranges'));
  const metadata = { name: 'limits' };
  await cluster.create('limitranges', { metadata, spec: { limits: [limit] } });
  await cluster.eventually(() => events.some(({ type }) => type === 'ADDED'), true, 10);
  const tryCreatePod = async (name: string, resources: ResourceRequirements) => {
    const body = makePod(name, { image: pause, resources });
    return cluster.send('POST', cluster.url('pods'), { body });
  };
  const isRejected = async (requests: Requests) =>
    (await tryCreatePod('extreme', { requests })).status >= 400;
  const withoutResources = await tryCreatePod('plain', {});
  cluster.expect(withoutResources.body.spec?.containers[0].resources, {
    limits: max,
    requests: defaultRequest,
  });
  // A container that sets only a limit gets that limit as its request.
  const withSomeResources = await tryCreatePod('partly', {
    requests: { memory: '150Mi', 'ephemeral-storage': '150Gi' },
    limits: { cpu: '300m' },
  });
  cluster.expect(withSomeResources.body.spec?.containers[0].resources, {
    requests: { cpu: '300m', memory: '150Mi', 'ephemeral-storage': '150Gi' },
    limits: { ...max, cpu: '300m' },
  });
  cluster.expect(await isRejected(belowMin), true);
  cluster.expect(await isRejected(aboveMax), true);

  const changed = await cluster.get(url);
  changed.spec.limits[0].min = loweredMin;
  await cluster.request('PUT', url, changed);
  await cluster.eventually(() => isRejected(belowMin), false, 20);
  await cluster.request('DELETE', cluster.url('pods', 'extreme'), { gracePeriodSeconds: 0 });
  cluster.expect(await isRejected(aboveMax), true);
  await cluster.request('DELETE', url);
  await cluster.eventually(() => isRejected(aboveMax), false, 30);
}

async function verifyCollectionOperations(cluster: ConformanceClient): Promise<void> {
  const { namespace } = cluster;
  const second = await createSecondNamespace(cluster);
  const url = cluster.url('limitranges');
  const object = {
    metadata: { name: 'limits', labels: { limits: namespace } },
    spec: { limits: [limit] },
  };
  await cluster.request('POST', url, object);
  await cluster.request('POST', url.replace(namespace, second), object);
  const countAll = async () =>
    (await cluster.get(`/api/v1/limitranges?labelSelector=limits%3D${namespace}`)).items.length;
  cluster.expect(await countAll(), 2);
  const patch = {
    metadata: { labels: { patched: namespace } },
    spec: { limits: [{ ...limit, min: loweredMin }] },
  };
  const patched = await cluster.strategicPatch(`${url}/limits`, patch);
  cluster.expect(patched.spec.limits[0].min, loweredMin);
  await cluster.request('DELETE', `${url}?labelSelector=patched%3D${namespace}`);
  await cluster.eventually(countAll, 1, 10);
}

/** Upstream: test/e2e/scheduling/limit_range.go. */
export const limitRangeChecks: readonly ConformanceCheck[] = [
  {
    name: 'LimitRange should create a LimitRange with defaults and ensure pod has those defaults applied.',
    run: verifyDefaultsAndLimits,
  },
  {
    name: 'LimitRange should list, patch and delete a LimitRange by collection',
    run: verifyCollectionOperations,
  },
];
