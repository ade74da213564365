import type { Client, ReplicaSet, Stored } from 'course/kit';
import type { Mistake } from '../../kubernetes/live/component-switches.ts';

/** The ReplicaSet controller makes one Pod too few, and reports one too many. */
export const mistake: Mistake = {
  component: 'replicaset controller',
  plant: ({ 'controllers/replicaset': good }) => {
    type Given = ConstructorParameters<typeof good.ReplicaSetController>[0];
    const replacing = <T extends object>(original: T, changes: object): T =>
      new Proxy(original, {
        get: (_, name) => {
          const value = Reflect.get(changes, name) ?? Reflect.get(original, name);
          return typeof value === 'function' ? value.bind(original) : value;
        },
      });
    const shift = (counts: object | undefined, by: number) => {
      const changed = Object.entries(counts ?? {})
        .filter(([name, count]) => /replicas$/i.test(name) && count > 0)
        .map(([name, count]) => [name, Math.max(1, count + by)]);
      return { ...counts, ...Object.fromEntries(changed) };
    };
    const misread = (set?: Stored<ReplicaSet>) => set && { ...set, spec: shift(set.spec, -1) };
    const misreport = (client: Client, { metadata, status }: Stored<ReplicaSet>) => {
      const set = client.get('replicasets', metadata.namespace ?? '', metadata.name);
      const hidden = (set.spec?.replicas ?? 1) > 1 ? 1 : 0;
      return client.updateStatus('replicasets', { ...set, status: shift(status, hidden) });
    };
    class ReplicaSetController extends good.ReplicaSetController {
      constructor(given: Given) {
        const { client, replicaSets } = given;
        const get = (namespace: string, name: string) => misread(replicaSets.get(namespace, name));
        const updateStatus = (_: string, set: Stored<ReplicaSet>) => misreport(client, set);
        super({
          ...given,
          replicaSets: replacing(replicaSets, { get }),
          client: replacing(client, { updateStatus }),
        });
      }
    }
    return { 'controllers/replicaset': { ...good, ReplicaSetController } };
  },
};
