import { createHash, createPrivateKey, createPublicKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { PrivateJwk } from 'course/kit';
import { partNames } from '#cluster';
import { type Exercise, readCatalog } from '../../exercises/index.ts';
import type { DebugPort } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';
import { addons } from '../addons/addons.ts';
import { type OpenAddons, openAddons } from '../addons/open-addons.ts';
import { planAddresses } from '../kubernetes/live/addresses.ts';
import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import { findIsolation } from '../runtime/isolation/find-isolation.ts';
import { LogFolder } from '../runtime/log/log-folder.ts';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { keepEtcdCertificates } from '../servers/certificates/etcd-files.ts';
import { type EtcdServer, openEtcdServer } from '../servers/etcd/etcd-server.ts';
import { type HttpsServer, openHttpsServer } from '../servers/http/https-server.ts';
import { followServices } from '../servers/services/follow-services.ts';
import { AdminClient } from '../supervisor/admin-client.ts';
import { askComponent } from '../supervisor/ask-component.ts';
import { castCore } from '../supervisor/core-cast.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { LivingCore } from '../supervisor/living-core.ts';
import { type FollowedParts, followParts } from '../supervisor/saves/follow-parts.ts';
import { clusterNow, continueFrom } from '../supervisor/steady-clock.ts';
import { BookFile } from '../supervisor/store/book-file.ts';
import { findLastWrite } from '../supervisor/store/generations.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import { StateFiles } from '../supervisor/store/state-files.ts';
import { TakenFiles } from '../supervisor/taken-files.ts';
import { answerWeb } from './answer-web.ts';
import { callOutside } from './call-outside.ts';
import type { ClusterFolder, ClusterSettings } from './cluster-folder.ts';
import { ClusterMachines } from './cluster-machines.ts';
import { followEvents } from './control/follow-events.ts';
import { Happenings } from './control/happenings.ts';
import { coreEtcd } from './core-etcd.ts';
import { describeComputer } from './describe-computer.ts';
import { Faults } from './faults.ts';
import { announcePolicies, followPolicies } from './follow-policies.ts';
import { forgetVolumes } from './forget-volumes.ts';
import { signRequests } from './sign-requests.ts';
import { readThrowaway } from './throwaway-note.ts';

/** As often as the real metrics server. */
const measureMs = 15_000;

/** For the shells of clusters that an older course has made. */
const etcdAsks =
  'etcd requires a client certificate. To use etcdctl, open a new `npx course cluster shell`.';

/** What a cluster is opened with. */
export interface OpenRequest {
  readonly folder: ClusterFolder;
  readonly settings: ClusterSettings;
  /** The workspace, in which the learner's files lie. */
  readonly root: string;
  /** The exercises whose files are the learner's. */
  readonly own: readonly string[];
  /** For sockets and the files of Pods. */
  readonly runFolder: string;
  /** Where debuggers come in, if they may. */
  readonly door?: DebugPort | undefined;
}

/** A cluster that runs in this process and the processes below it. */
export interface OpenCluster {
  readonly exercises: readonly Exercise[];
  readonly core: LivingCore;
  readonly parts: Pick<FollowedParts, 'use'>;
  readonly state: StateFiles;
  readonly machines: ClusterMachines;
  readonly admin: AdminClient;
  readonly web: HttpsServer;
  readonly etcd: EtcdServer;
  readonly addons: OpenAddons;
  readonly door?: DebugPort | undefined;
  readonly happenings: Happenings;
  readonly faults: Faults;
  /** Why the file of an exercise that was saved last does not run, by exercise. */
  readonly partNotes: ReadonlyMap<string, string>;
  /** What people should know of the start. */
  readonly remarks: readonly string[];
  close(): Promise<void>;
}

/** Starts the core, the machines and the doors. Resolves when clients get answers. */
export async function openCluster(request: OpenRequest): Promise<OpenCluster> {
  const { folder, settings, root, own, runFolder, door } = request;
  const { certificates, nodes, network = 0, ports, user } = settings;
  const addresses = planAddresses(network);
  const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
  const mistake = readThrowaway(root)?.mistake;
  const code = await readCoreCode();
  const files = new TakenFiles(root, door !== undefined);
  const happenings = new Happenings((part) => core?.own.includes(part) ?? false);
  const faults = new Faults();
  continueFrom(findLastWrite(folder.state));
  const state = new StateFiles(folder.state);
  let core: LivingCore | undefined;
  const names = Array.from({ length: nodes }, (_, index) => `node-${index + 1}`);
  const machines = new ClusterMachines({
    nodes: names,
    addresses,
    folder: runFolder,
    disk: folder.disk,
    curlHome: folder.curlHome,
    core: () => core!,
    logs: (node) => new LogFolder(folder.logsOf(node), true),
  });
  const noteFaults = (list: readonly ComponentFailure[]) => {
    for (const fault of list) happenings.noteFault(fault, faults.note(fault, core));
  };
  core = await LivingCore.start(
    {
      files: state,
      books: new BookFile(folder.books),
      castOf: (ids) => castCore(code, { exercises, own: ids, files, mistake }),
      own,
      door,
      callOutside: (call) => callOutside(call, (...place) => machines.dialService(...place)),
      beginning: {
        nodes,
        network,
        machine: describeComputer(),
        hasUnconfinedPods: !findIsolation().isAvailable,
        access: {
          tokens: { [user.token]: { name: user.name, groups: [] } },
          authorities: [certificates.authority, certificates.signer.certificate],
          serverAuthority: certificates.authority,
          tokenKey: readTokenKey(certificates.serviceAccounts),
        },
      },
    },
    {
      orders: (orders) => machines.carryOut(orders),
      writes: (writes) => {
        happenings.noteWrites(writes);
        machines.policies.hear(writes);
      },
      work: (work) => happenings.noteWork(work),
      faults: noteFaults,
    },
  );
  const living = core;
  const admin = new AdminClient(living, certificates.admin);
  let isClosed = false;
  void followServices(
    admin,
    () => isClosed,
    (services) => machines.setServices(services),
  );
  void followPolicies(
    admin,
    () => isClosed,
    (hasPolicies) => machines.policies.turn(hasPolicies),
  );
  void forgetVolumes(admin, () => isClosed, folder.disk);
  void signRequests(admin, () => isClosed, certificates.signer, clusterNow);
  void followEvents(admin, () => isClosed, happenings);
  const partNotes = new Map<string, string>();
  const parts = followParts({
    exercises,
    root,
    files,
    core: living,
    tell({ id }, problem) {
      if (problem) partNotes.set(id, problem);
      else {
        partNotes.delete(id);
        replaceFile(folder.ownParts, JSON.stringify(living.own));
        for (const { name, parts } of living.components)
          if (parts.includes(id as never)) faults.forget(name);
      }
      const message = problem ?? 'the cluster is now using your new file';
      const [warning, reason] = [problem !== undefined, problem ? 'NotExchanged' : 'Exchanged'];
      happenings.noteEvent({
        at: clusterNow(),
        warning,
        object: `Component ${id}`,
        reason,
        message,
      });
    },
  });
  const measuring = setInterval(async () => living.hearUsage(await machines.measure()), measureMs);
  const remarks = [...state.remarks, ...(await announcePolicies(admin, folder.policyMark))];
  const web = await openWhereItWas(ports.apiserver, remarks, (port) =>
    openHttpsServer({
      certificates,
      ...(port && { port }),
      answer: (asked) => answerWeb(living, asked),
      machineOf: (node) => machines.find(node),
      dial: (address, port) => machines.dialPod(address, port),
    }),
  );
  machines.setApiServerPort(web.port);
  if (ports.etcd && !existsSync(folder.etcd)) remarks.push(etcdAsks);
  const etcd = await openWhereItWas(ports.etcd, remarks, (own) =>
    openEtcdServer({
      ...coreEtcd(living),
      certificates: keepEtcdCertificates(folder.etcd, Date.now()),
      ...(own && { ports: own }),
    }),
  );
  const opened = await openAddons(addons, {
    machines,
    folder: folder.addons,
    ask: (component, question) => askComponent(living, component, question),
  });
  return {
    exercises,
    core: living,
    parts,
    state,
    machines,
    admin,
    web,
    etcd,
    happenings,
    faults,
    partNotes,
    addons: opened,
    door,
    remarks: [...remarks, ...opened.remarks],
    async close() {
      isClosed = true;
      // Who stands still at a breakpoint goes on then.
      door?.close();
      clearInterval(measuring);
      await parts.stop();
      etcd.close();
      await web.close();
      // Together: an add-on can wait for an answer of a core that does not start any more.
      await Promise.all([opened.close(), living.close()]);
      await machines.close();
    },
  };
}

/** Shells know the ports of last time. Where another program has taken one, any other will do. */
async function openWhereItWas<Ports, Server>(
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

/** The key says its name, the hash of its public part, so that others find it in the list of the issuer's keys. */
function readTokenKey({ publicKey, privateKey }: Certificates['serviceAccounts']): PrivateJwk {
  const key = createPrivateKey(privateKey).export({ format: 'jwk' }) as unknown as PrivateJwk;
  const open = createPublicKey(publicKey).export({ type: 'spki', format: 'der' });
  return { ...key, kid: createHash('sha256').update(open).digest('base64url') };
}
