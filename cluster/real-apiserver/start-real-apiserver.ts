import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { MachineFault } from '../../grader/index.ts';
import { ClusterFolder } from '../daemon/cluster-folder.ts';
import { type Certificates, makeCertificates } from '../servers/certificates/certificates.ts';
import { writeKubeconfig } from '../servers/certificates/kubeconfig.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import { type ApiserverSettings, prepareApiserver } from './prepare-apiserver.ts';
import { TiedProcess } from './tied-process.ts';

/** A real kube-apiserver that is ready. It ends with this process. */
export interface RealApiserver {
  readonly port: number;
  readonly kubeconfig: string;
  readonly log: string;
  /** Rejects with a MachineFault when the program ends. */
  watch(): Promise<never>;
}

/** How its admin reaches it. */
interface Access {
  readonly port: number;
  readonly certificates: Pick<Certificates, 'authority' | 'admin'>;
}

const patienceMs = 180_000;
const pauseMs = 250;

/** Starts `program` on the etcd of a workspace's cluster, with new keys. Throws MachineFault. */
export async function startRealApiserver(
  root: string,
  cluster: ApiserverSettings['cluster'],
  program: string,
): Promise<RealApiserver> {
  const { path, realKubeconfig: kubeconfig } = new ClusterFolder(root);
  const folder = join(path, 'real-apiserver');
  const [note, log] = [join(folder, 'access.json'), join(folder, 'log')];
  await refuseSecond(readJson(note) as Access | undefined, kubeconfig);
  const access = { port: await findFreePort(), certificates: makeCertificates(Date.now()) };
  const child = new TiedProcess(program, prepareApiserver({ ...access, folder, cluster }), log);
  replaceFile(note, JSON.stringify(access));
  if (!(await becomesReady(child, access))) {
    await child.stop();
    throw explainEnd("didn't become ready", log);
  }
  replaceFile(kubeconfig, writeKubeconfig({ ...access, name: 'real' }));
  const watch = () => child.ended.then(() => Promise.reject(explainEnd('exited', log)));
  return { port: access.port, kubeconfig, log, watch };
}

/** A second one would replace the keys of the first. */
async function refuseSecond(earlier: Access | undefined, kubeconfig: string): Promise<void> {
  if (!earlier || (await askReadiness(earlier)) === undefined) return;
  throw new MachineFault(
    `The real kube-apiserver is already running for this workspace, on port ${earlier.port}.`,
    `Press Ctrl+C in its terminal to stop it, or connect to it with this kubeconfig: ${kubeconfig}`,
  );
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function becomesReady(child: TiedProcess, access: Access): Promise<boolean> {
  for (const end = Date.now() + patienceMs; Date.now() < end; await wait(pauseMs)) {
    if (child.hasEnded) return false;
    if ((await askReadiness(access)) === 200) return true;
  }
  return false;
}

/** The code of `/readyz`; undefined if the server with these certificates does not answer. */
function askReadiness({ port, certificates }: Access): Promise<number | undefined> {
  const { authority: ca, admin } = certificates;
  const options = { ca, cert: admin.certificate, key: admin.key, agent: false };
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(10_000);
    get(`https://127.0.0.1:${port}/readyz`, { ...options, signal }, (response) =>
      resolve(response.resume().statusCode),
    ).on('error', () => resolve(undefined));
  });
}

function explainEnd(what: string, log: string): MachineFault {
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n').slice(-3).join('\n');
  return new MachineFault(
    `The real kube-apiserver ${what}.${lines && ` Its log ends with:\n${lines}`}`,
    `The full log is in ${log}\nTo check your etcd, run: npx course cluster status`,
  );
}
