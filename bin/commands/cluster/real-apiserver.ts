import {
  type RealApiserver,
  startRealApiserver,
  suggestIsolation,
} from '../../../cluster/index.ts';
import { quotePath } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { addWorkspaceFlagToError } from '../workspace-flag.ts';
import { type ClusterOptions, findWorkspaceRoot, requireCluster } from './current-cluster.ts';
import { isInstalled } from './installed-programs.ts';

const program = 'kube-apiserver';
/** The kube-apiserver version that the course is tested with. */
const version = '1.34.3';

/**
 * Runs the locally installed kube-apiserver against the learner's etcd until a signal stops the
 * command.
 */
export async function realApiserver(options: ClusterOptions): Promise<void> {
  const root = findWorkspaceRoot(options);
  if (!isInstalled(program))
    throw new UsageError(`${program} is not in your PATH.`, getInstallInstructions(process));
  const cluster = await requireCluster(options, root);
  printText('Starting the real kube-apiserver. This can take half a minute.\n');
  try {
    const server = await startRealApiserver(root, cluster, program);
    printText(formatReadyMessage(server));
    await server.watch();
  } catch (error) {
    throw addWorkspaceFlagToError(error as Error, options);
  }
}

/** Returns instructions for installing kube-apiserver on this platform. */
export function getInstallInstructions({
  platform,
  arch,
}: Pick<NodeJS.Process, 'platform' | 'arch'>): string {
  if (platform !== 'linux')
    return `Kubernetes only releases this program for Linux.
${suggestIsolation(platform)}
Or continue without it: \`npx course cluster join\` connects your scheduler to a kind or minikube cluster.`;
  const goArch = { x64: 'amd64', ppc64: 'ppc64le' }[arch as string] ?? arch;
  return `Download it from the Kubernetes project:
  mkdir -p ~/.local/bin && export PATH=~/.local/bin:"$PATH"
  curl -fLo ~/.local/bin/${program} https://dl.k8s.io/v${version}/bin/linux/${goArch}/${program}
  chmod +x ~/.local/bin/${program}
Or install it from conda-forge:
  conda install -c conda-forge kubernetes-server=${version}`;
}

function formatReadyMessage({ port, kubeconfig, log }: RealApiserver): string {
  const formatPath = (path: string): string => quotePath(path, process.cwd());
  return `The real kube-apiserver is ready at https://127.0.0.1:${port}.
It stores its objects in your cluster's etcd, under /real.
It logs to ${formatPath(log)}. Try:
  kubectl --kubeconfig ${formatPath(kubeconfig)} get namespaces
Press Ctrl+C to stop it.
`;
}
