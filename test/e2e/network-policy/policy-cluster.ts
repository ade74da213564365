import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import type { Container, Pod, Service, StringMap } from 'course/kit';
import { isReady, type List } from '../../../cluster/diagnosis/objects.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { LivingWorkspace } from '../../support/living-workspace.ts';

/** Policies, and what becomes of calls under them. */
export interface Trial {
  readonly policies: readonly object[];
  readonly calls: Readonly<Record<string, string>>;
}

const inDefault = '/api/v1/namespaces/default';
const networking = '/apis/networking.k8s.io/v1/namespaces/default';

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
  // Other clusters of this computer have the same addresses, so the way from outside has a rare port.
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

/** Each ends with 0 if it works. `silence` is what it prints if nobody answers, in place of a refusal. */
const probes: Readonly<Record<string, { script: string; silence: RegExp }>> = {
  get: { script: 'curl -fsS -m 1 "$1"', silence: /timed out|Timeout/ },
  wait: { script: 'curl -fsS "$1"', silence: /504/ },
  connect: { script: 'nc -zv -w 1 "$@"', silence: /timed out/ },
  resolve: { script: 'dig +search +time=1 +tries=1 "$@"', silence: /timed out/ },
  send: { script: 'echo echo back | nc -u -w 1 "$@" | grep back', silence: /^$/ },
};

/** A living cluster with Pods that call each other. */
export class PolicyCluster {
  readonly workspace = new LivingWorkspace();
  #kubectl: ClientProgram | undefined;
  /** What `$name` means in a call. */
  #places: StringMap = {};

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
    this.#places = await this.#findPlaces();
  }

  /** Makes these the only policies. Rejects if the calls do not come to end as the trial says. */
  async try({ policies, calls }: Trial): Promise<void> {
    const { api } = this.workspace;
    await api.request('DELETE', `${networking}/networkpolicies`);
    for (const [index, spec] of policies.entries())
      await api.request('POST', `${networking}/networkpolicies`, {
        metadata: { name: `policy-${index}` },
        spec,
      });
    await this.expect(calls);
  }

  /** All calls at once. On a busy computer, an allowed one can take too long, so they are tried again. */
  expect(calls: Trial['calls']): Promise<void> {
    const callAll = () =>
      Promise.all(Object.keys(calls).map(async (call) => [call, await this.#call(call)]));
    return this.workspace.api.eventually(async () => Object.fromEntries(await callAll()), calls);
  }

  async remove(): Promise<void> {
    await this.workspace.remove();
    if (this.#kubectl) rmSync(this.#kubectl.home, { recursive: true, force: true });
  }

  async #call(call: string): Promise<string> {
    const filled = call.replace(/\$(\w+)/g, (_, name: string) => this.#places[name]!);
    const [client = '', probe = '', ...words] = filled.split(' ');
    const { script, silence } = probes[probe]!;
    const args = ['-c', script, 'sh', ...words];
    const [namespace, name] = splitName(client);
    const { code, out, err } = await (client === 'computer'
      ? runHere(args)
      : this.#kubectl!.run(['exec', '-n', namespace, name, '--', 'sh', ...args]));
    if (code === 0) return 'works';
    const said = `${out}${err}`.replace(/command terminated.*/, '').trim();
    return silence.test(said) ? 'hangs' : said;
  }

  async #create(): Promise<void> {
    const { api } = this.workspace;
    for (const [name, labels] of Object.entries(namespaces))
      await api.request('POST', '/api/v1/namespaces', { metadata: { name, labels } });
    for (const [name, spec] of Object.entries(services))
      await api.request('POST', `${inDefault}/services`, {
        metadata: { name },
        spec: { ...spec, selector: pods[name]![0] },
      });
    const defaultBackend = { service: { name: 'web', port: { number: 80 } } };
    await api.request('POST', `${networking}/ingresses`, {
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

  async #findPlaces(): Promise<StringMap> {
    const { api, cluster } = this.workspace;
    const web = await api.get<Service>(`${inDefault}/services/web`);
    const { status } = await api.get<Pod>(`${inDefault}/pods/web`);
    const { port, nodePort } = web.spec!.ports![0]!;
    const places = await cluster.listReachable();
    const findOwn = (address?: string, port?: number) => {
      const { at, problem } = places.find(
        ({ target }) => target.address === address && target.port === port,
      )!;
      if (!at) throw new Error(problem);
      return `${at.host}:${at.port}`;
    };
    return {
      pod: status!.podIP!,
      balancer: findOwn(web.status!.loadBalancer!.ingress![0]!.ip, port),
      nodePort: findOwn(status!.hostIP, nodePort),
      ingress: `127.0.0.1${/shop\.localhost(:\d+)/.exec(JSON.stringify(await cluster.view()))![1]}`,
      apiserver: (await api.get<Service>(`${inDefault}/services/kubernetes`)).spec!.clusterIP!,
    };
  }
}

function splitName(key: string): [namespace: string, name: string] {
  return (key.includes('/') ? key.split('/') : ['default', key]) as [string, string];
}

function runHere(args: readonly string[]): ReturnType<ClientProgram['run']> {
  return new Promise((resolve) =>
    execFile('sh', args, { env: { PATH: process.env.PATH } }, (error, out, err) =>
      resolve({ code: error ? 1 : 0, out, err }),
    ),
  );
}
