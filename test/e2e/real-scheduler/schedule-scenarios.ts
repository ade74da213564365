import { apiResources, type Pod, type ResourceName } from 'course/kit';
import { ApiSession, getCollectionUrl } from '../../oracle/api-session.ts';
import { KubeApiserver } from '../../oracle/kube-apiserver.ts';
import { classes, type Scenario } from './generate-scenarios.ts';
import { runScheduler } from './kube-scheduler.ts';

/** `error` means that the search was aborted, for example by a selector that failed. */
export type Outcome = 'allocated' | 'unsatisfiable' | 'error';

const concurrentRequests = 16;

/** Returns what the real kube-scheduler decides for each scenario, by name. */
export async function scheduleScenarios(
  scenarios: readonly Scenario[],
): Promise<Map<string, Outcome>> {
  const apiserver = new KubeApiserver();
  const outcomes = new Map<string, Outcome>();
  try {
    const session = new ApiSession(await apiserver.start());
    // The scheduler starts last, so that it never sees half of a scenario.
    await createAll(session, scenarios);
    await runScheduler(apiserver.writeKubeconfig(), async () => {
      for (const pod of (await session.sendOrThrow('GET', urlOf('pods'))).items as Pod[]) {
        const outcome = readOutcome(pod);
        if (outcome) outcomes.set(pod.metadata!.name!, outcome);
      }
      return outcomes.size === scenarios.length;
    });
    return outcomes;
  } finally {
    await apiserver.close();
  }
}

/** Other failures, such as a conflict while binding, are retried and so aren't outcomes. */
function readOutcome({ spec, status }: Pod): Outcome | undefined {
  if (spec?.nodeName) return 'allocated';
  const message = status?.conditions?.[0]?.message ?? '';
  if (message.includes('cannot allocate all claims')) return 'unsatisfiable';
  return message.includes('running "DynamicResources" filter plugin') ? 'error' : undefined;
}

async function createAll(session: ApiSession, scenarios: readonly Scenario[]): Promise<void> {
  const metadata = {
    name: '$namespace',
    labels: { 'resource.kubernetes.io/admin-access': 'true' },
  };
  await session.sendOrThrow('POST', urlOf('namespaces'), { metadata });
  await create(session, 'serviceaccounts', 'default', { automountServiceAccountToken: false });
  for (const each of classes) await session.sendOrThrow('POST', urlOf('deviceclasses'), each);
  const queue = scenarios.values();
  const work = async () => {
    for (const scenario of queue) await createScenario(session, scenario);
  };
  await Promise.all(Array.from({ length: concurrentRequests }, work));
}

async function createScenario(session: ApiSession, scenario: Scenario): Promise<void> {
  const { name, slices, claims, allocated } = scenario;
  await create(session, 'nodes', name, { status: { allocatable: { pods: '1' } } });
  for (const [i, slice] of slices.entries())
    await create(session, 'resourceslices', `${name}-${i}`, slice);
  for (const [i, devices] of claims.entries())
    await create(session, 'resourceclaims', `${name}-${i}`, { spec: { devices } });
  if (allocated.length > 0) await createAllocatedClaim(session, scenario);
  await create(session, 'pods', name, { spec: buildPodSpec(scenario) });
}

async function createAllocatedClaim(
  session: ApiSession,
  { name, allocated }: Scenario,
): Promise<void> {
  const requests = [
    { name: 'taken', exactly: { deviceClassName: 'any', count: allocated.length } },
  ];
  const results = allocated.map((id) => ({ ...id, request: 'taken' }));
  const claim = await create(session, 'resourceclaims', name, { spec: { devices: { requests } } });
  const status = { allocation: { devices: { results } } };
  await session.sendOrThrow('PUT', `${urlOf('resourceclaims')}/${name}/status`, {
    ...claim,
    status,
  });
}

function buildPodSpec({ name, claims }: Scenario): object {
  const nodeSelectorTerms = [
    { matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }] },
  ];
  return {
    containers: [{ name: 'main', image: 'pause' }],
    // Without a kubelet, the node keeps its not-ready taint.
    tolerations: [{ operator: 'Exists' }],
    affinity: {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    },
    resourceClaims: claims.map((_, i) => ({
      name: `claim-${i}`,
      resourceClaimName: `${name}-${i}`,
    })),
  };
}

function create(
  session: ApiSession,
  resource: ResourceName,
  name: string,
  fields: object,
): Promise<object> {
  return session.sendOrThrow('POST', urlOf(resource), { metadata: { name }, ...fields });
}

function urlOf(resource: ResourceName): string {
  return getCollectionUrl({ ...apiResources[resource], metadata: {} });
}
