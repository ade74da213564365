import {
  apiResources,
  EtcdServer,
  type FlowLimits,
  type FlowRequest,
  manualClock,
  seededRandom,
  type TxnRequest,
  type TxnResponse,
  type Unstructured,
  type Watch,
} from 'course/kit';
import type { ClusterParts } from '../parts.ts';
import { createInformerRig } from './informer-rig.ts';

type Load = <Id extends keyof ClusterParts>(id: Id) => ClusterParts[Id];

/**
 * A rig is the harness through which a scene drives an exercise that exports a class. It holds an
 * instance and its dependencies, under the names that the scene calls.
 */
const rigs: Readonly<Record<string, (load: Load) => object>> = {
  'etcd/mvcc-store': (load) => ({ store: new (load('etcd/mvcc-store').MvccStore)() }),
  'etcd/watch': createWatchRig,
  'apiserver/registry': createRegistryRig,
  'apiserver/flow-control': createFlowControlRig,
  'controllers/informer-workqueue': (load) => ({
    pipeline: createInformerRig(load('controllers/informer-workqueue')),
  }),
};

/**
 * Returns a function that calls into a single exercise file, outside any cluster. It takes an
 * export's name, or a rig member such as `store.put`. A rig call returns `{ value }`, or
 * `{ refused }` for an etcd or API error.
 */
export function openRig(id: string, load: Load): (name: string, args: unknown[]) => unknown {
  const file = load(id as keyof ClusterParts) as Record<string, (...args: unknown[]) => unknown>;
  const rig = rigs[id]?.(load) as Record<string, Record<string, unknown>> | undefined;
  if (!rig) return (name, args) => file[name]!(...args);
  return (name, args) => {
    const [owner, member] = name.split('.') as [string, string];
    try {
      const target = rig[owner]![member];
      return { value: typeof target === 'function' ? target.apply(rig[owner], args) : target };
    } catch (error) {
      const { name, code, reason } = Object(error);
      if (name === 'EtcdError') return { refused: code };
      if (name === 'ApiError') return { refused: reason };
      throw error;
    }
  };
}

function createWatchRig(load: Load) {
  const store = new (load('etcd/mvcc-store').MvccStore)();
  return { store, hub: new (load('etcd/watch').WatchHub)(store) };
}

function createFlowControlRig(load: Load) {
  const { FlowControl } = load('apiserver/flow-control');
  let control: InstanceType<typeof FlowControl>;
  const server = {
    open(limits: FlowLimits) {
      control = new FlowControl(limits);
    },
    arrive: (request: FlowRequest, now: number) => control.arrive(request, now),
    finish: (id: number, now: number) => control.finish(id, now),
  };
  return { server };
}

function createRegistryRig(load: Load) {
  const { store, hub } = createWatchRig(load);
  const etcd = new RacedEtcd({ store, watches: hub, txn: load('etcd/txn-cas-cad').txn });
  let uids = 0;
  const registry = new (load('apiserver/registry').Registry)(
    { resource: apiResources.deployments },
    {
      store: etcd,
      clock: manualClock(),
      random: seededRandom(1),
      newUid: () => `uid-${++uids}`,
      matches: () => true,
    },
  );
  let watch: Watch<Unstructured>;
  const watcher = {
    open(...args: Parameters<typeof registry.watch>) {
      watch = registry.watch(...args);
    },
    drain: () => watch.drain(),
  };
  return { etcd, registry, watcher };
}

/** An etcd in which a competing client can win a race. */
class RacedEtcd extends EtcdServer {
  #pendingPut: [key: string, value: string] | undefined;

  /** Schedules a put to run just before the next transaction. */
  putFirst(key: string, value: string): void {
    this.#pendingPut = [key, value];
  }

  override txn(request: TxnRequest): TxnResponse {
    if (this.#pendingPut) this.put(...this.#pendingPut);
    this.#pendingPut = undefined;
    return super.txn(request);
  }
}
