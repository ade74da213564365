import { courseRoot } from '../../grader/index.ts';
import { readBuildStamp } from '../../platform/index.ts';
import type { ContainerRequest, ContainerResponse } from '../goals/engine/goal-cluster.ts';
import { planAddresses } from '../kubernetes/live/addresses.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { EtcdCertificates } from '../servers/certificates/etcd-certificates.ts';
import { getEtcdCertificatePaths } from '../servers/certificates/etcd-files.ts';
import type { HostEndpoint } from '../servers/services/service-listener.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';
import { ClusterFolder } from './cluster-folder.ts';
import type { ClusterView } from './control/cluster-view.ts';
import { sendControlRequest } from './control/control-client.ts';
import { findRunningRecord } from './find-running-record.ts';
import type { RunningRecord } from './running-record.ts';
import { getControlSocketPath } from './running-record.ts';
import { readThrowawayInfo } from './throwaway-info.ts';

/** A client for a workspace's running cluster, used by the CLI commands. */
export interface RunningCluster {
  readonly pid: number;
  readonly kubeconfig: string;
  /** The directory with the curl config that lets curl reach the cluster's addresses. */
  readonly curlHome: string;
  /** The apiserver's port on 127.0.0.1. */
  readonly apiserver: number;
  /** One endpoint per member, such as `https://127.0.0.1:2379`. */
  readonly etcd: readonly string[];
  /** The Service CIDR. */
  readonly services: string;
  /** The paths of the certificates that clients need to connect to etcd. */
  readonly etcdFiles: Pick<EtcdCertificates, 'authority' | 'client'>;
  /** A warning, present if Pod isolation is weaker than usual. */
  readonly remark?: string;
  /**
   * Whether another build of the course started it. The daemon starts Pods and sandboxes from
   * dist/, and may not understand the programs that are there now.
   */
  readonly isOutdated: boolean;
  /** The version of the course that started it. */
  readonly courseVersion: string;
  /** The goal that it was created for, if it's a throwaway cluster. */
  readonly goal?: string | undefined;
  view(): Promise<ClusterView>;
  /** Lists the addresses at which Services and Pods are reachable from this host. */
  listReachable(): Promise<readonly HostEndpoint[]>;
  /** Sends a GET to the apiserver. Rejects with the apiserver's error message. */
  get<T>(url: string, accept: string): Promise<T>;
  /** Sends any request other than a watch to the apiserver or etcd, as the admin. */
  request(request: NewRequest): Promise<CoreResponse>;
  /** Runs a command in a container or reads its log. */
  accessContainer(request: ContainerRequest): Promise<ContainerResponse>;
  /** Switches to the currently saved files of these exercises, which must pass their tests. */
  loadParts(exercises: readonly string[]): Promise<null>;
  /** Marks the namespaces with this random prefix as the course's, so their Pods need no consent. */
  trustNamespaces(prefix: string): Promise<null>;
}

/**
 * Returns a client for the workspace's cluster, or undefined if it isn't running. Throws
 * ClusterOutOfReach.
 */
export async function findCluster(root: string): Promise<RunningCluster | undefined> {
  const folder = new ClusterFolder(root);
  const running = await findRunningRecord(folder);
  return (
    running && { ...createClusterClient(folder, running), goal: readThrowawayInfo(root)?.goal }
  );
}

function createClusterClient(folder: ClusterFolder, record: RunningRecord): RunningCluster {
  const { pid, apiserver, etcd, remark } = record;
  const socket = getControlSocketPath(record);
  return {
    pid,
    apiserver,
    etcd,
    kubeconfig: folder.kubeconfig,
    curlHome: folder.curlHome,
    services: planAddresses(folder.readSettings()?.network).services,
    etcdFiles: getEtcdCertificatePaths(folder.etcd),
    ...(remark && { remark }),
    isOutdated: record.build !== readBuildStamp(courseRoot)?.id,
    courseVersion: record.course,
    view: () => sendControlRequest(socket, { ask: 'view' }),
    listReachable: () => sendControlRequest(socket, { ask: 'places' }),
    get: async <T>(url: string, accept: string) =>
      (await sendControlRequest(socket, { ask: 'get', url, accept })) as T,
    request: (request) => sendControlRequest(socket, { ask: 'request', request }),
    accessContainer: (request) => sendControlRequest(socket, { ask: 'inside', request }),
    loadParts: (exercises) => sendControlRequest(socket, { ask: 'use', exercises }),
    trustNamespaces: (prefix) => sendControlRequest(socket, { ask: 'trust', prefix }),
  };
}
