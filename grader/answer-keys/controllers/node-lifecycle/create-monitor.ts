import type { Controller, Informer, KubernetesObject, Stored, SyncResult } from 'course/kit';
import type { NodeLifecycleParts } from '#exercise/controllers/node-lifecycle';
import { runBeside } from '#suite';

/** The node lifecycle controller's interface. */
export type Monitor = Controller & { monitor(): void };

type ControllerClass = new (parts: NodeLifecycleParts) => Monitor;

type Caches = Pick<NodeLifecycleParts, 'nodes' | 'leases' | 'pods'>;

/** The time and the cache contents for one call. */
interface Snapshot {
  readonly now: number;
  readonly nodes: Stored[];
  readonly leases: Stored[];
  readonly pods: Stored[];
}

/**
 * Creates the controller in its sandbox. Each call carries a snapshot of the clock and the caches,
 * because calling back into the suite is slow.
 */
export function createMonitor(
  LifecycleController: ControllerClass,
  parts: NodeLifecycleParts,
): Monitor {
  const { clock, nodes, leases, pods } = parts;
  const takeSnapshot = (): Snapshot => ({
    now: clock.now(),
    nodes: nodes.list(),
    leases: leases.list(),
    pods: pods.list(),
  });
  const [proxies, caller] = runBeside(
    LifecycleController,
    createSnapshotProxies,
    { nodes, leases, pods },
    takeSnapshot(),
  );
  const controller = new LifecycleController({ ...parts, ...proxies });
  return {
    sync: (key) => caller.sync(takeSnapshot(), controller, key),
    monitor: () => caller.monitor(takeSnapshot(), controller),
  };
}

/**
 * Creates a clock and caches that read from the latest snapshot. This function runs in the
 * controller's sandbox, so it can't use anything but its arguments.
 */
function createSnapshotProxies(realCaches: Caches, initial: Snapshot) {
  let snapshot = initial;
  const copy = (objects: Stored[]) => JSON.parse(JSON.stringify(objects));
  const createCache = (resource: keyof Caches): Informer<never> => {
    const inNamespace = (namespace: string) =>
      snapshot[resource].filter(({ metadata }) => !namespace || metadata.namespace === namespace);
    return {
      get: (namespace, name) =>
        copy(inNamespace(namespace).filter(({ metadata }) => metadata.name === name))[0],
      list: (namespace = '') => copy(inNamespace(namespace)),
      hasSynced: () => realCaches[resource].hasSynced(),
      addEventHandler: (handler) => realCaches[resource].addEventHandler(handler as never),
    };
  };
  const [nodes, leases, pods] = [createCache('nodes'), createCache('leases'), createCache('pods')];
  const caller = {
    sync: (next: Snapshot, controller: Monitor, key: string): SyncResult => {
      snapshot = next;
      return controller.sync(key);
    },
    monitor: (next: Snapshot, controller: Monitor): void => {
      snapshot = next;
      controller.monitor();
    },
  };
  return [{ nodes, leases, pods, clock: { now: () => snapshot.now } }, caller] as const;
}

/** Wraps an informer so that event handlers are never registered. */
export function withoutHandlers<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (...args) => informer.get(...args),
    list: (...args) => informer.list(...args),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}
