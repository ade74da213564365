import type { Controller, Informer, KubernetesObject, Stored, SyncResult } from 'course/kit';
import type { NodeLifecycleParts } from '#exercise/controllers/node-lifecycle';
import { runBeside } from '#suite';

/** The node lifecycle controller. */
export type Monitor = Controller & { monitor(): void };

type Make = new (parts: NodeLifecycleParts) => Monitor;

type Caches = Pick<NodeLifecycleParts, 'nodes' | 'leases' | 'pods'>;

/** What the clock and the caches say during one call. */
interface View {
  readonly now: number;
  readonly nodes: Stored[];
  readonly leases: Stored[];
  readonly pods: Stored[];
}

/** Starts the controller. The time and the caches travel with each call, because each question to the suite costs time. */
export function startMonitor(make: Make, parts: NodeLifecycleParts): Monitor {
  const { clock, nodes, leases, pods } = parts;
  const look = (): View => ({
    now: clock.now(),
    nodes: nodes.list(),
    leases: leases.list(),
    pods: pods.list(),
  });
  const [near, callWith] = runBeside(make, makeNearView, { nodes, leases, pods }, look());
  const controller = new make({ ...parts, ...near });
  return {
    sync: (key) => callWith.sync(look(), controller, key),
    monitor: () => callWith.monitor(look(), controller),
  };
}

/** Runs beside the controller, so it can use only its arguments. */
function makeNearView(real: Caches, first: View) {
  let view = first;
  const copy = (objects: Stored[]) => JSON.parse(JSON.stringify(objects));
  const openCache = (resource: keyof Caches): Informer<never> => {
    const within = (namespace: string) =>
      view[resource].filter(({ metadata }) => !namespace || metadata.namespace === namespace);
    return {
      get: (namespace, name) =>
        copy(within(namespace).filter(({ metadata }) => metadata.name === name))[0],
      list: (namespace = '') => copy(within(namespace)),
      hasSynced: () => real[resource].hasSynced(),
      addEventHandler: (handler) => real[resource].addEventHandler(handler as never),
    };
  };
  const [nodes, leases, pods] = [openCache('nodes'), openCache('leases'), openCache('pods')];
  const callWith = {
    sync: (next: View, controller: Monitor, key: string): SyncResult => {
      view = next;
      return controller.sync(key);
    },
    monitor: (next: View, controller: Monitor): void => {
      view = next;
      controller.monitor();
    },
  };
  return [{ nodes, leases, pods, clock: { now: () => view.now } }, callWith] as const;
}

/** The same cache, which tells no handler of its changes. */
export function muteInformer<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (...args) => informer.get(...args),
    list: (...args) => informer.list(...args),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}
