import { createHash, createPrivateKey, createPublicKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { PrivateJwk } from 'course/kit';
import { partNames } from '#cluster';
import { type Exercise, readCatalog } from '../../exercises/index.ts';
import type { DebugPort } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';
import { addons } from '../addons/addons.ts';
import { openAddons, type RunningAddons } from '../addons/open-addons.ts';
import { planAddresses } from '../kubernetes/live/addresses.ts';
import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import { RuntimeState } from '../kubernetes/node/runtime/runtime-state.ts';
import { EmptyDirs } from '../runtime/isolation/empty-dirs.ts';
import { findIsolation } from '../runtime/isolation/find-isolation.ts';
import { LogFolder } from '../runtime/log/log-folder.ts';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { ensureEtcdCertificates } from '../servers/certificates/etcd-files.ts';
import { type EtcdServer, openEtcdServer } from '../servers/etcd/etcd-server.ts';
import { type HttpsServer, openHttpsServer } from '../servers/http/https-server.ts';
import { LostMessageEvents } from '../servers/services/lost-message-events.ts';
import { watchServices } from '../servers/services/watch-services.ts';
import { AdminClient } from '../supervisor/admin-client.ts';
import { buildCoreBundle } from '../supervisor/core-bundle.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreSupervisor } from '../supervisor/core-supervisor.ts';
import { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { queryComponent } from '../supervisor/query-component.ts';
import type { PartsWatcher, WatchPartsOptions } from '../supervisor/saves/watch-parts.ts';
import { clusterNow, resumeClockFrom } from '../supervisor/steady-clock.ts';
import { findLastWrite } from '../supervisor/store/generations.ts';
import { RuntimeStateFile } from '../supervisor/store/runtime-state-file.ts';
import { StateFiles } from '../supervisor/store/state-files.ts';
import { callWebhook } from './call-webhook.ts';
import type { ClusterFolder, ClusterSettings } from './cluster-folder.ts';
import { ClusterMachines } from './cluster-machines.ts';
import { ConsentGate } from './consent/consent-gate.ts';
import { ConsoleLog } from './console-log.ts';
import { ActivityLog } from './control/activity-log.ts';
import { watchEvents } from './control/watch-events.ts';
import { describeHost } from './describe-host.ts';
import { createEtcdBackend } from './etcd-backend.ts';
import { FailureLog } from './failure-log.ts';
import { followWorkspace } from './follow-workspace.ts';
import { handleWebRequest } from './handle-web-request.ts';
import { openImages } from './open-images.ts';
import { reclaimEmptyDirs, reclaimVolumes } from './reclaim-volumes.ts';
import { signRequests } from './sign-requests.ts';
import { getSourceRoot, getWorkspaceOf, readThrowawayInfo } from './throwaway-info.ts';
import { getEnforcementWarnings, watchNetworkPolicies } from './watch-network-policies.ts';

/** The same interval as the real metrics server. */
const metricsIntervalMs = 15_000;

/** Shown for clusters created by an older version, whose shells have no etcd certificate. */
const etcdCertificateWarning =
  'etcd requires a client certificate. To use etcdctl, open a new `npx course cluster shell`.';

export interface OpenClusterOptions {
  readonly folder: ClusterFolder;
  readonly settings: ClusterSettings;
  /** The workspace, or a throwaway cluster's directory. */
  readonly root: string;
  /** The exercises that use the learner's file instead of the reference solution. */
  readonly own: readonly string[];
  /** The exercises in `own` that stay in use even if they fail. */
  readonly pinned?: readonly string[];
  /** The exercises to grade once the cluster is up, and to use if they pass. */
  readonly candidates?: readonly string[];
  readonly grade?: WatchPartsOptions['grade'];
  /** The directory for sockets and Pod files. */
  readonly runFolder: string;
  /** The server that debuggers attach to, if debugging is enabled. */
  readonly debugServer?: DebugPort | undefined;
}

/** A cluster that's running in this process and its child processes. */
export interface OpenCluster {
  readonly exercises: readonly Exercise[];
  readonly core: CoreSupervisor;
  readonly parts: Pick<PartsWatcher, 'use'>;
  readonly state: StateFiles;
  readonly machines: ClusterMachines;
  readonly consent: ConsentGate;
  readonly admin: AdminClient;
  readonly web: HttpsServer;
  readonly etcd: EtcdServer;
  readonly addons: RunningAddons;
  readonly debugServer?: DebugPort | undefined;
  readonly activity: ActivityLog;
  readonly faults: FailureLog;
  /** For each exercise, the reason its most recently saved file isn't running. */
  readonly partProblems: ReadonlyMap<string, string>;
  /** Startup warnings to show the user. */
  readonly remarks: readonly string[];
  close(): Promise<void>;
}

/**
 * Starts a cluster and resolves once it's serving requests. It connects the core (the sandboxed
 * process that runs the Kubernetes components) to the machines (which run each node's containers)
 * and to the HTTPS and etcd servers. It also watches the workspace and swaps in a part (one
 * exercise's module) when the learner saves its file.
 */
export async function openCluster(options: OpenClusterOptions): Promise<OpenCluster> {
  const { folder, settings, root, own: learnerIds, runFolder, debugServer } = options;
  const { certificates, nodes, network = 0, ports, user } = settings;
  const addresses = planAddresses(network);
  const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
  const injectedBug = readThrowawayInfo(root)?.mistake;
  const code = await readCoreCode();
  const sourceRoot = getSourceRoot(root);
  const files = new LearnerFileCache(sourceRoot, debugServer !== undefined);
  const activity = new ActivityLog((part) => core?.learnerIds.includes(part) ?? false);
  const faults = new FailureLog();
  const consoleLog = new ConsoleLog(folder.console);
  resumeClockFrom(findLastWrite(folder.state));
  const state = new StateFiles(folder.state);
  const runtimeStateFile = new RuntimeStateFile(folder.runtimeState);
  const listPodUids = (node: string) =>
    new RuntimeState(runtimeStateFile.read()[node]).pods.map(({ pod }) => pod.uid);
  let core: CoreSupervisor | undefined;
  const nodeNames = Array.from({ length: nodes }, (_, index) => `node-${index + 1}`);
  const { images, describe: listLoadedImages } = openImages(root, runFolder, () => core!);
  const consent = new ConsentGate(getWorkspaceOf(root));
  const emptyDirs = (node: string) => new EmptyDirs(folder.emptyDirsOf(node));
  const machines = new ClusterMachines({
    images,
    mayStart: consent.mayStart,
    nodes: nodeNames,
    addresses,
    folder: runFolder,
    disk: folder.disk,
    curlHome: folder.curlHome,
    core: () => core!,
    onLostMessage: (target) => lostMessages.record(target),
    logs: (node) => new LogFolder(folder.logsOf(node), true, listPodUids(node)),
    emptyDirs,
    evictionsFile: folder.diskEvictions,
  });
  const recordFailures = (failures: readonly ComponentFailure[]) => {
    for (const failure of failures) activity.recordFailure(failure, faults.record(failure, core));
  };
  core = await CoreSupervisor.start(
    {
      files: state,
      runtimeStateFile,
      buildBundle: (ids) =>
        buildCoreBundle(code, { exercises, learnerIds: ids, files, mistake: injectedBug }),
      learnerIds,
      listLoadedImages,
      debugPort: debugServer,
      onPrinted: (output) => consoleLog.add(output),
      callExternal: (call) => callWebhook(call, (...target) => machines.dialService(...target)),
      clusterOptions: {
        nodes,
        network,
        machine: describeHost(),
        hasUnconfinedPods: !findIsolation().isAvailable,
        isolationAdvice: findIsolation().advice,
        access: {
          tokens: { [user.token]: { name: user.name, groups: [] } },
          authorities: [certificates.authority, certificates.signer.certificate],
          serverAuthority: certificates.authority,
          tokenKey: readTokenKey(certificates.serviceAccounts),
        },
      },
    },
    {
      onCommands: (commands) => machines.executeCommands(commands),
      onWrites: (writes) => {
        activity.recordWrites(writes);
        machines.policies.onWrites(writes);
      },
      onCallCounts: (callCounts) => activity.recordCallCounts(callCounts),
      onFailures: recordFailures,
    },
  );
  const startedCore = core;
  const admin = new AdminClient(startedCore, certificates.admin);
  const lostMessages = new LostMessageEvents(admin);
  void watchServices(admin, (services) => machines.setServices(services));
  void watchNetworkPolicies(admin, (hasPolicies) =>
    machines.policies.onPoliciesChanged(hasPolicies),
  );
  void reclaimVolumes(admin, folder.disk);
  for (const node of nodeNames) void reclaimEmptyDirs(admin, emptyDirs(node), listPodUids(node));
  void signRequests(admin, certificates.signer, clusterNow);
  void watchEvents(admin, activity);
  const { parts, partProblems } = followWorkspace({
    ...options,
    root: sourceRoot,
    exercises,
    files,
    core,
    activity,
    faults,
  });
  const metricsTimer = setInterval(
    async () => startedCore.setUsage(await machines.measure()),
    metricsIntervalMs,
  );
  const remarks = [...state.remarks, ...(await getEnforcementWarnings(admin, folder.policyMarker))];
  const web = await openOnPreviousPorts(ports.apiserver, remarks, (port) =>
    openHttpsServer({
      certificates,
      ...(port && { port }),
      handle: (httpRequest) => handleWebRequest(startedCore, httpRequest),
      getMachine: (node) => machines.find(node),
      dial: (address, port) => machines.dialPod(address, port),
    }),
  );
  machines.setApiServerPort(web.port);
  if (ports.etcd && !existsSync(folder.etcd)) remarks.push(etcdCertificateWarning);
  const etcd = await openOnPreviousPorts(ports.etcd, remarks, (previousPorts) =>
    openEtcdServer({
      ...createEtcdBackend(startedCore),
      certificates: ensureEtcdCertificates(folder.etcd, Date.now()),
      ...(previousPorts && { ports: previousPorts }),
    }),
  );
  const openedAddons = await openAddons(addons, {
    machines,
    folder: folder.addons,
    callComponent: (component, query) => queryComponent(startedCore, component, query),
  });
  return {
    exercises,
    core: startedCore,
    parts,
    state,
    machines,
    consent,
    admin,
    web,
    etcd,
    activity,
    faults,
    partProblems,
    addons: openedAddons,
    debugServer,
    remarks: [...remarks, ...openedAddons.remarks],
    async close() {
      admin.close();
      // This resumes any code that's paused at a breakpoint.
      debugServer?.close();
      clearInterval(metricsTimer);
      await parts.stop();
      etcd.close();
      await web.close();
      // Close both at once: an add-on may be waiting for a response from a core that will never
      // restart.
      await Promise.all([openedAddons.close(), startedCore.close()]);
      await machines.close();
      images?.close();
      consoleLog.close();
    },
  };
}

/**
 * Reuses the previous ports, because open shells still point to them. Falls back to any free port
 * if one is taken.
 */
async function openOnPreviousPorts<Ports, Server>(
  ports: Ports | undefined,
  remarks: string[],
  open: (ports?: Ports) => Promise<Server>,
): Promise<Server> {
  try {
    return await open(ports);
  } catch (error) {
    if (ports === undefined) throw error;
    const { message } = error as Error;
    remarks.push(
      `${message} The cluster has moved to another port, so open a new \`npx course cluster shell\`.`,
    );
    return open();
  }
}

/**
 * Converts the service account key to a JWK. Its `kid` is the hash of the public key, so verifiers
 * can find it in the issuer's key set.
 */
function readTokenKey({ publicKey, privateKey }: Certificates['serviceAccounts']): PrivateJwk {
  const key = createPrivateKey(privateKey).export({ format: 'jwk' }) as unknown as PrivateJwk;
  const publicKeyDer = createPublicKey(publicKey).export({ type: 'spki', format: 'der' });
  return { ...key, kid: createHash('sha256').update(publicKeyDer).digest('base64url') };
}
