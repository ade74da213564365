import type { DiagnosisCheck } from '../diagnosis-cluster.ts';
import {
  createPods,
  hostnameLabel,
  nodes,
  removePods,
  waitForPlacement,
  waitForSpread,
} from '../placement.ts';

/** Checks inter-Pod affinity and topology spread constraints. */
export const podAffinityChecks: readonly DiagnosisCheck[] = [
  {
    name: 'Pods run on the same node or on different nodes, according to their affinity.',
    suspect: 'scheduler/pod-affinity-and-spread',
    async run(cluster) {
      const antiAffinitySpec = { affinity: { podAntiAffinity: requiredTermFor('apart') } };
      const labels = { app: 'apart' };
      await createPods(
        cluster,
        { 'apart-1': antiAffinitySpec, 'apart-2': antiAffinitySpec, 'apart-3': antiAffinitySpec },
        labels,
      );
      await cluster.advanceSeconds(1);
      await createPods(cluster, { 'not-wanted': {} }, labels);
      const names = ['apart-1', 'apart-2', 'apart-3', 'not-wanted'];
      await waitForSpread(cluster, names, [...nodes, 'none']);
      await createPods(cluster, { host: { nodeSelector: { [hostnameLabel]: 'node-2' } } });
      await waitForPlacement(cluster, { host: 'node-2' });
      await createPods(cluster, { friend: { affinity: { podAffinity: requiredTermFor('host') } } });
      await waitForPlacement(cluster, { friend: 'node-2' });
    },
  },
  {
    name: 'Pods with a spread constraint are spread evenly across the nodes.',
    suspect: 'scheduler/pod-affinity-and-spread',
    async run(cluster) {
      const constraint = {
        maxSkew: 1,
        topologyKey: hostnameLabel,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: { app: 'spread' } },
      };
      const names = [1, 2, 3, 4, 5, 6].map((number) => `spread-${number}`);
      const spec = { topologySpreadConstraints: [constraint] };
      const specs = Object.fromEntries(names.map((name) => [name, spec]));
      await createPods(cluster, specs, { app: 'spread' });
      await waitForSpread(cluster, names, [...nodes, ...nodes].sort());
      await removePods(cluster);
    },
  },
];

function requiredTermFor(app: string) {
  const term = { topologyKey: hostnameLabel, labelSelector: { matchLabels: { app } } };
  return { requiredDuringSchedulingIgnoredDuringExecution: [term] };
}
