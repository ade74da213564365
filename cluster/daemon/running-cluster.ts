import type { InsideAnswer, InsideRequest } from '../goals/engine/goal-cluster.ts';
import { planAddresses } from '../kubernetes/live/addresses.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { EtcdCertificates } from '../servers/certificates/etcd-certificates.ts';
import { etcdFiles } from '../servers/certificates/etcd-files.ts';
import type { Reachable } from '../servers/services/service-listener.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';
import { ClusterFolder } from './cluster-folder.ts';
import type { ClusterView } from './control/cluster-view.ts';
import { askControl } from './control/control-client.ts';
import { findRunning } from './find-running.ts';
import type { RunningRecord } from './running-record.ts';
import { controlSocket } from './running-record.ts';

/** The cluster of a workspace that runs, for commands. */
export interface RunningCluster {
  readonly pid: number;
  readonly kubeconfig: string;
  /** The folder with the settings by which curl finds its addresses. */
  readonly curlHome: string;
  /** Its port on 127.0.0.1. */
  readonly apiserver: number;
  /** `https://127.0.0.1:2379`, for each member. */
  readonly etcd: readonly string[];
  /** The network of its Services. */
  readonly services: string;
  /** Where the certificates lie with which clients reach etcd. */
  readonly etcdFiles: Pick<EtcdCertificates, 'authority' | 'client'>;
  /** How Pods are kept apart, where that is less than usual. */
  readonly remark?: string;
  view(): Promise<ClusterView>;
  /** Where Services and Pods can be reached from this computer. */
  places(): Promise<readonly Reachable[]>;
  /** The apiserver's answer to a GET. Rejects with its words. */
  get<T>(url: string, accept: string): Promise<T>;
  /** Asks the apiserver or etcd for anything but a watch, as the admin. */
  ask(request: NewRequest): Promise<CoreResponse>;
  /** Runs a command in a container, or reads its log. Null if an older course has started the cluster. */
  inside(request: InsideRequest): Promise<InsideAnswer | null>;
  /** Goes on with the files of these exercises as they are saved now. They must pass. */
  use(exercises: readonly string[]): Promise<null>;
}

/** The cluster of a workspace; undefined when it does not run. Throws ClusterOutOfReach. */
export async function findCluster(root: string): Promise<RunningCluster | undefined> {
  const folder = new ClusterFolder(root);
  const running = await findRunning(folder);
  return running && reachCluster(folder, running);
}

function reachCluster(folder: ClusterFolder, record: RunningRecord): RunningCluster {
  const { pid, apiserver, etcd, remark } = record;
  const socket = controlSocket(record);
  return {
    pid,
    apiserver,
    etcd,
    kubeconfig: folder.kubeconfig,
    curlHome: folder.curlHome,
    services: planAddresses(folder.readSettings()?.network).services,
    etcdFiles: etcdFiles(folder.etcd),
    ...(remark && { remark }),
    view: () => askControl(socket, { ask: 'view' }),
    places: () => askControl(socket, { ask: 'places' }),
    get: async <T>(url: string, accept: string) =>
      (await askControl(socket, { ask: 'get', url, accept })) as T,
    ask: (request) => askControl(socket, { ask: 'request', request }),
    inside: (request) => askControl(socket, { ask: 'inside', request }),
    use: (exercises) => askControl(socket, { ask: 'use', exercises }),
  };
}
