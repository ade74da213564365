import type { Client, ReplicaSet, Stored } from 'course/kit';
import type { Mistake } from '../../kubernetes/live/component-switches.ts';

/**
 * Makes the ReplicaSet controller create one Pod too few, and hide it by reporting one more than it
 * has.
 */
export const mistake: Mistake = {
  component: 'replicaset controller',
  plant: ({ 'controllers/replicaset': original }) => {
    type Options = ConstructorParameters<typeof original.ReplicaSetController>[0];
    const withOverrides = <T extends object>(target: T, overrides: object): T =>
      new Proxy(target, {
        get: (_, name) => {
          const value = Reflect.get(overrides, name) ?? Reflect.get(target, name);
          return typeof value === 'function' ? value.bind(target) : value;
        },
      });
    const adjustCounts = (counts: object | undefined, delta: number) => {
      const changed = Object.entries(counts ?? {})
        .filter(([name, count]) => /replicas$/i.test(name) && count > 0)
        .map(([name, count]) => [name, Math.max(1, count + delta)]);
      return { ...counts, ...Object.fromEntries(changed) };
    };
    const misread = (set?: Stored<ReplicaSet>) =>
      set && { ...set, spec: adjustCounts(set.spec, -1) };
    const misreport = (client: Client, { metadata, status }: Stored<ReplicaSet>) => {
      const set = client.get('replicasets', metadata.namespace ?? '', metadata.name);
      const hidden = (set.spec?.replicas ?? 1) > 1 ? 1 : 0;
      return client.updateStatus('replicasets', { ...set, status: adjustCounts(status, hidden) });
    };
    class ReplicaSetController extends original.ReplicaSetController {
      constructor(options: Options) {
        const { client, replicaSets } = options;
        const get = (namespace: string, name: string) => misread(replicaSets.get(namespace, name));
        const updateStatus = (_: string, set: Stored<ReplicaSet>) => misreport(client, set);
        super({
          ...options,
          replicaSets: withOverrides(replicaSets, { get }),
          client: withOverrides(client, { updateStatus }),
        });
      }
    }
    return { 'controllers/replicaset': { ...original, ReplicaSetController } };
  },
};
