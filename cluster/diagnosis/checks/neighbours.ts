import type { DiagnosisCheck } from '../diagnosis-cluster.ts';
import { awaitPlaces, awaitSpread, createPods, hostname, nodes, removePods } from '../placing.ts';

/** How the scheduler places Pods beside other Pods. */
export const neighbourChecks: readonly DiagnosisCheck[] = [
  {
    name: 'Pods run on the same node or on different nodes, according to their affinity.',
    suspect: 'scheduler/pod-affinity-and-spread',
    async look(cluster) {
      const apart = { affinity: { podAntiAffinity: termFor('apart') } };
      const labels = { app: 'apart' };
      await createPods(cluster, { 'apart-1': apart, 'apart-2': apart, 'apart-3': apart }, labels);
      await cluster.pass(1);
      await createPods(cluster, { 'not-wanted': {} }, labels);
      const names = ['apart-1', 'apart-2', 'apart-3', 'not-wanted'];
      await awaitSpread(cluster, names, [...nodes, 'none']);
      await createPods(cluster, { host: { nodeSelector: { [hostname]: 'node-2' } } });
      await awaitPlaces(cluster, { host: 'node-2' });
      await createPods(cluster, { friend: { affinity: { podAffinity: termFor('host') } } });
      await awaitPlaces(cluster, { friend: 'node-2' });
    },
  },
  {
    name: 'Pods with a spread constraint are spread evenly across the nodes.',
    suspect: 'scheduler/pod-affinity-and-spread',
    async look(cluster) {
      const constraint = {
        maxSkew: 1,
        topologyKey: hostname,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: { app: 'spread' } },
      };
      const names = [1, 2, 3, 4, 5, 6].map((number) => `spread-${number}`);
      const spec = { topologySpreadConstraints: [constraint] };
      const specs = Object.fromEntries(names.map((name) => [name, spec]));
      await createPods(cluster, specs, { app: 'spread' });
      await awaitSpread(cluster, names, [...nodes, ...nodes].sort());
      await removePods(cluster);
    },
  },
];

function termFor(app: string) {
  const term = { topologyKey: hostname, labelSelector: { matchLabels: { app } } };
  return { requiredDuringSchedulingIgnoredDuringExecution: [term] };
}
