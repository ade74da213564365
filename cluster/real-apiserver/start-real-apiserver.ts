import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { MachineFault } from '../../grader/index.ts';
import { ClusterFolder } from '../daemon/cluster-folder.ts';
import { type Certificates, createCertificates } from '../servers/certificates/certificates.ts';
import { formatKubeconfig } from '../servers/certificates/kubeconfig.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import { type ApiserverOptions, prepareApiserver } from './prepare-apiserver.ts';
import { TiedProcess } from './tied-process.ts';

/** A real kube-apiserver that's ready to serve. It exits along with this process. */
export interface RealApiserver {
  readonly port: number;
  readonly kubeconfig: string;
  readonly log: string;
  /** Rejects with a MachineFault when the apiserver exits. */
  watch(): Promise<never>;
}

/** The admin's connection details. Saved in `access.json`. */
interface Access {
  readonly port: number;
  readonly certificates: Pick<Certificates, 'authority' | 'admin'>;
}

const readyTimeoutMs = 180_000;
const pollIntervalMs = 250;

/**
 * Starts the kube-apiserver `binary` with new keys, on the etcd of a workspace's cluster. Throws
 * MachineFault.
 */
export async function startRealApiserver(
  root: string,
  cluster: ApiserverOptions['cluster'],
  binary: string,
): Promise<RealApiserver> {
  const { path, realKubeconfig: kubeconfig } = new ClusterFolder(root);
  const folder = join(path, 'real-apiserver');
  const accessFile = join(folder, 'access.json');
  const log = join(folder, 'log');
  await requireNotRunning(readJson(accessFile) as Access | undefined, kubeconfig);
  const access = { port: await findFreePort(), certificates: createCertificates(Date.now()) };
  const child = new TiedProcess(binary, prepareApiserver({ ...access, folder, cluster }), log);
  replaceFile(accessFile, JSON.stringify(access));
  if (!(await waitUntilReady(child, access))) {
    await child.stop();
    throw apiserverError("didn't become ready", log);
  }
  replaceFile(kubeconfig, formatKubeconfig({ ...access, name: 'real' }));
  const watch = () => child.ended.then(() => Promise.reject(apiserverError('exited', log)));
  return { port: access.port, kubeconfig, log, watch };
}

/** A second instance would overwrite the first one's keys. */
async function requireNotRunning(previous: Access | undefined, kubeconfig: string): Promise<void> {
  if (!previous || (await getReadyzStatus(previous)) === undefined) return;
  throw new MachineFault(
    `The real kube-apiserver is already running for this workspace, on port ${previous.port}.`,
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

async function waitUntilReady(child: TiedProcess, access: Access): Promise<boolean> {
  for (
    const deadline = Date.now() + readyTimeoutMs;
    Date.now() < deadline;
    await wait(pollIntervalMs)
  ) {
    if (child.hasEnded) return false;
    if ((await getReadyzStatus(access)) === 200) return true;
  }
  return false;
}

/**
 * Returns the status code of `/readyz`, or undefined if no server with these certificates responds.
 */
function getReadyzStatus({ port, certificates }: Access): Promise<number | undefined> {
  const { authority: ca, admin } = certificates;
  const options = { ca, cert: admin.certificate, key: admin.key, agent: false };
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(10_000);
    get(`https://127.0.0.1:${port}/readyz`, { ...options, signal }, (response) =>
      resolve(response.resume().statusCode),
    ).on('error', () => resolve(undefined));
  });
}

function apiserverError(problem: string, log: string): MachineFault {
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n').slice(-3).join('\n');
  return new MachineFault(
    `The real kube-apiserver ${problem}.${lines && ` Its log ends with:\n${lines}`}`,
    `The full log is in ${log}\nTo check your etcd, run: npx course cluster status`,
  );
}
