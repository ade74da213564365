// A running Pod doesn't notice when something that it only needed at startup changes. Its
// replacement does.
import { apiResources, type Container, type PodSpec } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { listContainers } from '../../../kubernetes/objects/pod-resources.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { readContainerEnv } from '../network/app-pods.ts';
import { allowsNode } from '../pod-template.ts';
import type { Replacement } from './predict-replacements.ts';

type DataResource = 'configmaps' | 'secrets';

/** An object that a Pod can't start without. */
interface Reference {
  readonly resource: DataResource | 'persistentvolumeclaims' | 'resourceclaims';
  readonly name: string;
}

export function checkAdmitted({ workload, rejection }: Replacement): string | undefined {
  return (
    rejection &&
    t('The cluster would reject the next Pod of `{name}`: {reason}', {
      name: workload.metadata.name,
      reason: rejection,
    })
  );
}

export async function checkSchedulable({ cluster, workload, next }: Replacement) {
  if ((await cluster.list('nodes')).some((node) => allowsNode(next.spec, node))) return undefined;
  return t('No node matches what the next Pod of `{name}` asks for.', {
    name: workload.metadata.name,
  });
}

export async function checkReferences({ cluster, workload, next }: Replacement) {
  for (const { resource, name } of listReferences(next.spec)) {
    const object = await cluster.get(resource, name);
    if (!object || object.metadata.deletionTimestamp)
      return t('The next Pod of `{workload}` needs the {kind} `{name}`, which has been deleted.', {
        workload: workload.metadata.name,
        kind: apiResources[resource].kind,
        name,
      });
  }
  return undefined;
}

/** Reports a variable whose ConfigMap or Secret has changed since the container started. */
export async function checkVariables({ cluster, pod, next }: Replacement) {
  for (const container of next.spec.containers) {
    const expected = await resolveVariables(cluster, container);
    if (expected.size === 0) continue;
    const env = await readContainerEnv(cluster, pod, container);
    const actual = new Map(env.map(({ name, value = '' }) => [name, value]));
    const stale = [...expected.keys()].find(
      (name) => actual.has(name) && actual.get(name) !== expected.get(name),
    );
    if (stale)
      return t(
        'The source of the variable `{variable}` has changed since the Pod `{pod}` started. Delete the Pod to try the new value.',
        { variable: stale, pod: pod.metadata.name },
      );
  }
  return undefined;
}

function listReferences(spec: PodSpec): Reference[] {
  const to = (
    resource: Reference['resource'],
    name: string | undefined,
    isOptional = false,
  ): Reference[] => (name && !isOptional ? [{ resource, name }] : []);
  const sources = listContainers({ spec }).flatMap(({ env = [], envFrom = [] }) => [
    ...env.map(({ valueFrom }) => [valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef]),
    ...envFrom.map(({ configMapRef, secretRef }) => [configMapRef, secretRef]),
  ]);
  const projections = (spec.volumes ?? [])
    .flatMap(({ projected }) => projected?.sources ?? [])
    .map(({ configMap, secret }) => [configMap, secret]);
  return [
    ...[...sources, ...projections].flatMap(([configMap, secret]) => [
      ...to('configmaps', configMap?.name, configMap?.optional),
      ...to('secrets', secret?.name, secret?.optional),
    ]),
    ...(spec.volumes ?? []).flatMap(({ configMap, secret, persistentVolumeClaim }) => [
      ...to('configmaps', configMap?.name, configMap?.optional),
      ...to('secrets', secret?.secretName, secret?.optional),
      ...to('persistentvolumeclaims', persistentVolumeClaim?.claimName),
    ]),
    ...(spec.resourceClaims ?? []).flatMap((each) => to('resourceclaims', each.resourceClaimName)),
  ];
}

/** Returns the variables that come from ConfigMaps and Secrets. A missing key is undefined. */
async function resolveVariables(cluster: GoalCluster, { env = [], envFrom = [] }: Container) {
  const variables = new Map<string, string | undefined>();
  for (const { prefix = '', configMapRef, secretRef } of envFrom) {
    for (const [key, value] of await readData(cluster, configMapRef?.name, secretRef?.name))
      variables.set(prefix + key, value);
  }
  for (const { name, valueFrom: { configMapKeyRef, secretKeyRef } = {} } of env) {
    const key = (configMapKeyRef ?? secretKeyRef)?.key;
    const data = await readData(cluster, configMapKeyRef?.name, secretKeyRef?.name);
    if (key) variables.set(name, data.get(key));
    else variables.delete(name);
  }
  return variables;
}

async function readData(cluster: GoalCluster, configMap?: string, secret?: string) {
  if (configMap)
    return new Map(Object.entries((await cluster.get('configmaps', configMap))?.data ?? {}));
  const data = secret ? (await cluster.get('secrets', secret))?.data : undefined;
  const decode = (value: string) => Buffer.from(value, 'base64').toString();
  return new Map(Object.entries(data ?? {}).map(([key, value]) => [key, decode(value)]));
}
