import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import type { Container, Pod, Service, StringMap } from 'course/kit';
import { isReady, type List } from '../../../cluster/diagnosis/objects.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';

/**
 * A set of policies and the expected outcome (`works` or `hangs`) of each call. A call has the form
 * `<client> <probe> <args>`, where the client is a Pod, or `computer` for the host.
 */
export interface PolicyScenario {
  readonly policies: readonly object[];
  readonly calls: Readonly<Record<string, string>>;
}

const defaultNamespacePath = '/api/v1/namespaces/default';
const networkingPath = '/apis/networking.k8s.io/v1/namespaces/default';

const serve = (port: number): Container => ({
  name: `port-${port}`,
  image: 'web',
  ports: [{ containerPort: port }],
});
const idle: Container = { name: 'main', image: 'pause' };
const echo: Container = { name: 'main', image: 'agnhost', args: ['netexec', '--udp-port=8081'] };
const probed: Container = {
  ...serve(80),
  readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1, timeoutSeconds: 10 },
};

const namespaces = {
  dev: { purpose: 'testing' },
  prod: { purpose: 'production', team: 'operations' },
};
/** The test Pods by `name` or `namespace/name`, each as its labels followed by its containers. */
const pods: Readonly<Record<string, readonly [StringMap, ...Container[]]>> = {
  web: [{ app: 'web' }, probed],
  api: [{ app: 'bookstore', role: 'api' }, serve(80)],
  db: [{ app: 'bookstore', role: 'db' }, serve(6379)],
  'two-ports': [{ app: 'two-ports' }, serve(8000), serve(5000)],
  echo: [{ app: 'echo' }, echo],
  plain: [{}, idle],
  front: [{ app: 'bookstore', role: 'frontend' }, idle],
  catalog: [{ app: 'inventory', role: 'web' }, idle],
  monitor: [{ type: 'monitoring', role: 'monitoring' }, idle],
  'dev/plain': [{}, idle],
  'prod/plain': [{}, idle],
  'prod/monitor': [{ type: 'monitoring' }, idle],
};
const services: Readonly<Record<string, NonNullable<Service['spec']>>> = {
  // Other clusters on this machine use the same addresses, so the external port is an uncommon one.
  web: {
    type: 'LoadBalancer',
    ports: [
      { name: 'outside', port: 18_473, targetPort: 80 },
      { name: 'http', port: 80 },
    ],
  },
  api: { ports: [{ port: 80 }] },
  db: { ports: [{ port: 6379 }] },
  echo: { ports: [{ port: 7, targetPort: 8081, protocol: 'UDP' }] },
  'two-ports': {
    ports: [
      { name: 'http', port: 8001, targetPort: 8000 },
      { name: 'metrics', port: 5001, targetPort: 5000 },
    ],
  },
};

/**
 * Each script exits with 0 on success. `timeoutOutput` matches what it prints when traffic is
 * dropped rather than refused.
 */
const probes: Readonly<Record<string, { script: string; timeoutOutput: RegExp }>> = {
  get: { script: 'curl -fsS -m 1 "$1"', timeoutOutput: /timed out|Timeout/ },
  wait: { script: 'curl -fsS "$1"', timeoutOutput: /504/ },
  connect: { script: 'nc -zv -w 1 "$@"', timeoutOutput: /timed out/ },
  resolve: { script: 'dig +search +time=1 +tries=1 "$@"', timeoutOutput: /timed out/ },
  send: { script: 'echo echo back | nc -u -w 1 "$@" | grep back', timeoutOutput: /^$/ },
};

/**
 * A live cluster for testing NetworkPolicies, with a fixed set of Pods and Services that call each
 * other.
 */
export class PolicyCluster {
  readonly workspace = new LiveWorkspace();
  #kubectl: ClientProgram | undefined;
  /** The values of the `$name` placeholders in calls. */
  #addresses: StringMap = {};

  async start(kubectl: string): Promise<void> {
    await this.workspace.up();
    const { api, cluster } = this.workspace;
    this.#kubectl = new ClientProgram(kubectl, readFileSync(cluster.kubeconfig, 'utf8'));
    await this.#create();
    const listPods = async () => (await api.get<List<Pod>>('/api/v1/pods')).items;
    await api.eventually(
      async () => (await listPods()).filter(isReady).length,
      Object.keys(pods).length,
      120,
    );
    this.#addresses = await this.#findAddresses();
  }

  /**
   * Replaces all policies with the scenario's. Rejects unless the calls eventually have the
   * expected outcomes.
   */
  async runScenario({ policies, calls }: PolicyScenario): Promise<void> {
    const { api } = this.workspace;
    await api.request('DELETE', `${networkingPath}/networkpolicies`);
    for (const [index, spec] of policies.entries())
      await api.request('POST', `${networkingPath}/networkpolicies`, {
        metadata: { name: `policy-${index}` },
        spec,
      });
    await this.expectOutcomes(calls);
  }

  /**
   * Makes all calls concurrently, and retries because an allowed call may time out on a busy
   * machine.
   */
  expectOutcomes(calls: PolicyScenario['calls']): Promise<void> {
    const callAll = () =>
      Promise.all(Object.keys(calls).map(async (call) => [call, await this.#call(call)]));
    return this.workspace.api.eventually(async () => Object.fromEntries(await callAll()), calls);
  }

  async remove(): Promise<void> {
    await this.workspace.remove();
    if (this.#kubectl) rmSync(this.#kubectl.home, { recursive: true, force: true });
  }

  async #call(call: string): Promise<string> {
    const expanded = call.replace(/\$(\w+)/g, (_, name: string) => this.#addresses[name]!);
    const [client = '', probe = '', ...probeArgs] = expanded.split(' ');
    const { script, timeoutOutput } = probes[probe]!;
    const args = ['-c', script, 'sh', ...probeArgs];
    const [namespace, name] = splitName(client);
    const { code, out, err } = await (client === 'computer'
      ? runOnHost(args)
      : this.#kubectl!.run(['exec', '-n', namespace, name, '--', 'sh', ...args]));
    if (code === 0) return 'works';
    const output = `${out}${err}`.replace(/command terminated.*/, '').trim();
    return timeoutOutput.test(output) ? 'hangs' : output;
  }

  async #create(): Promise<void> {
    const { api } = this.workspace;
    for (const [name, labels] of Object.entries(namespaces))
      await api.request('POST', '/api/v1/namespaces', { metadata: { name, labels } });
    for (const [name, spec] of Object.entries(services))
      await api.request('POST', `${defaultNamespacePath}/services`, {
        metadata: { name },
        spec: { ...spec, selector: pods[name]![0] },
      });
    const defaultBackend = { service: { name: 'web', port: { number: 80 } } };
    await api.request('POST', `${networkingPath}/ingresses`, {
      metadata: { name: 'web' },
      spec: { defaultBackend },
    });
    for (const [key, [labels, ...containers]] of Object.entries(pods)) {
      const [namespace, name] = splitName(key);
      await api.request('POST', `/api/v1/namespaces/${namespace}/pods`, {
        metadata: { name, labels },
        spec: { containers },
      });
    }
  }

  async #findAddresses(): Promise<StringMap> {
    const { api, cluster } = this.workspace;
    const web = await api.get<Service>(`${defaultNamespacePath}/services/web`);
    const { status } = await api.get<Pod>(`${defaultNamespacePath}/pods/web`);
    const { port, nodePort } = web.spec!.ports![0]!;
    const reachable = await cluster.listReachable();
    const findHostAddress = (address?: string, port?: number) => {
      const { at, problem } = reachable.find(
        ({ target }) => target.address === address && target.port === port,
      )!;
      if (!at) throw new Error(problem);
      return `${at.host}:${at.port}`;
    };
    return {
      pod: status!.podIP!,
      balancer: findHostAddress(web.status!.loadBalancer!.ingress![0]!.ip, port),
      nodePort: findHostAddress(status!.hostIP, nodePort),
      ingress: `127.0.0.1${/shop\.localhost(:\d+)/.exec(JSON.stringify(await cluster.view()))![1]}`,
      apiserver: (await api.get<Service>(`${defaultNamespacePath}/services/kubernetes`)).spec!
        .clusterIP!,
    };
  }
}

function splitName(key: string): [namespace: string, name: string] {
  return (key.includes('/') ? key.split('/') : ['default', key]) as [string, string];
}

function runOnHost(args: readonly string[]): ReturnType<ClientProgram['run']> {
  return new Promise((resolve) =>
    execFile('sh', args, { env: { PATH: process.env.PATH } }, (error, out, err) =>
      resolve({ code: error ? 1 : 0, out, err }),
    ),
  );
}
