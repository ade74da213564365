import type { Container } from 'course/kit';
import type { PodMetrics } from '../../kubernetes/node/metrics/metrics.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { toNanoValue } from '../engine/quantities.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

/** As objects.yaml has them. Only the dryer's request can change. */
const machines = [
  { name: 'washer', load: '1 --vm-bytes 40M', request: '128Mi' },
  { name: 'dryer', load: '4 --vm-bytes 25M' },
  { name: 'iron', load: '1 --vm-bytes 5M', request: '256Mi' },
];
const [dryerLoad, highestLimit] = ['100M', '300Mi'];

const findMachine = (containers: readonly Container[] = []) =>
  containers.find(({ name }) => name === 'machine');

async function tellWrongReport(cluster: GoalCluster): Promise<string | undefined> {
  const report = await cluster.get('configmaps', 'report');
  if (!report) return 'There is no ConfigMap `report`.';
  const named = report.data?.hungriest?.trim();
  if (!named) return 'The ConfigMap `report` has nothing under the key `hungriest`.';
  if (/^(deployment(\.apps)?\/)?dryer$/.test(named)) return undefined;
  return `\`${named}\` isn't the Deployment whose Pod uses the most memory.`;
}

const checkRequest = createPodCheck('dryer', 1, async ({ metadata, spec }, cluster) => {
  const request = toNanoValue(findMachine(spec?.containers)?.resources?.requests?.memory);
  const tooLow = 'The hungriest Pod uses more memory than it requests.';
  // A first measurement can come before the memory is filled.
  if (request <= toNanoValue(dryerLoad)) return tooLow;
  const url = `/apis/metrics.k8s.io/v1beta1/namespaces/${cluster.namespace}/pods/${metadata.name}`;
  const metrics = await cluster.request<PodMetrics>({ method: 'GET', url });
  const used = metrics?.containers.find(({ name }) => name === 'machine')?.usage.memory;
  if (!used) return 'The new Pod has no metrics yet. They can take up to 15 seconds.';
  return toNanoValue(used) > request ? tooLow : undefined;
});

const checkLimit = createPodCheck('dryer', 1, async ({ spec }) => {
  const limit = findMachine(spec?.containers)?.resources?.limits?.memory;
  if (!toNanoValue(limit)) return 'The hungriest Pod has no memory limit.';
  return toNanoValue(limit) > toNanoValue(highestLimit)
    ? `Its memory limit is ${limit}.`
    : undefined;
});

const checkMachines: GoalRules['check'] = async (cluster) => {
  for (const { name, load, request } of machines) {
    const changed = await createPodCheck(name, 1, async ({ spec }) => {
      const machine = findMachine(spec?.containers);
      if (commandLineOf(machine) !== `stress --vm ${load} --vm-hang 0`)
        return `The command in the \`${name}\` Pod has changed.`;
      const { requests, limits } = machine?.resources ?? {};
      const isSame =
        !request || (toNanoValue(requests?.memory) === toNanoValue(request) && !limits?.memory);
      return isSame ? undefined : `The \`${name}\` Pod must request ${request} and have no limit.`;
    })(cluster);
    if (changed) return changed;
  }
  return undefined;
};

export const check = checkRequirements({
  'Name the hungriest Deployment in `report`': tellWrongReport,
  'Make it request at least the memory it uses': checkRequest,
  'Limit its memory to at most 300Mi': checkLimit,
  'Leave everything else unchanged': checkMachines,
});
