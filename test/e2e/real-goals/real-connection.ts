import { setTimeout } from 'node:timers/promises';
import type { Pod, Stored } from 'course/kit';
import { expect } from 'vitest';
import * as helmValues from '#reference/addons/helm-values';
import { MvccStore } from '#reference/etcd/mvcc-store';
import {
  GoalCluster,
  type GoalConnection,
  type GoalRequest,
} from '../../../cluster/goals/engine/goal-cluster.ts';
import { handleHelmRequest } from '../../../cluster/kubernetes/components/helm/handle-request.ts';
import type { WebRequest } from '../../../cluster/kubernetes/http/web-request.ts';
import type { EtcdCall } from '../../../cluster/kubernetes/live/etcd-call.ts';
import type { CoreResponse } from '../../../cluster/kubernetes/live/exchange.ts';
import { runClerk } from '../../../cluster/runtime/shim/api-clients/clerk.ts';
import type { Server } from '../../oracle/server.ts';
import { FakeNodes } from './fake-nodes.ts';

const never = new Promise<never>(() => {});

/**
 * Connects a goal to a real kube-apiserver with fake nodes. The goal's own keys, which only its
 * check reads, are kept in memory.
 */
export class RealConnection implements GoalConnection {
  readonly #store = new MvccStore();
  readonly #clerkLog: string[] = [];
  readonly #cluster: GoalCluster;
  readonly nodes: FakeNodes;
  #isClosed = false;

  constructor(
    private readonly server: Server,
    private readonly namespace: string,
  ) {
    this.#cluster = new GoalCluster(namespace, this);
    this.nodes = new FakeNodes(this.#cluster, (pod) => this.#runProgram(pod));
  }

  readonly request = async (request: GoalRequest) => {
    if ('web' in request) return { web: await this.#send(request.web) } as CoreResponse;
    if ('etcd' in request) return { etcd: { value: this.#callEtcd(request.etcd) } } as CoreResponse;
    if ('question' in request && request.question.to === 'helm')
      return { id: 0, told: handleHelmRequest(helmValues, request.question.about as never) };
    return { id: 0, told: [] };
  };

  readonly accessContainer = async () => ({
    exitCode: 0,
    output: this.#clerkLog.join('\n'),
    errors: '',
    isConfined: true,
  });

  readonly pause = (): Promise<void> => setTimeout(250);

  /** Stops the clerk and the nodes. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.nodes.stop();
  }

  async #send(web: WebRequest): Promise<{ status: number; body: string }> {
    const headers = Object.fromEntries(
      Object.entries(web.headers).map(([name, values]) => [name, String(values)]),
    );
    const { code, body } = await this.server.send({ ...web, headers });
    // A new namespace takes a moment to get its ServiceAccount.
    if (code === 403 && body.includes('error looking up service account'))
      return setTimeout(250).then(() => this.#send(web));
    if (code === 201 && web.url.includes('/resourcequotas')) await this.#waitForQuotas();
    return { status: code, body };
  }

  /**
   * The real apiserver ignores a quota until it has a status, and Pods that are created before then
   * may go uncounted for minutes. Ours counts them again for every request.
   */
  async #waitForQuotas() {
    await expect
      .poll(async () =>
        (await this.#cluster.list('resourcequotas')).every(({ status }) => status?.hard),
      )
      .toBe(true);
    // Admission reads the status from a cache, whose progress no request reveals.
    await setTimeout(1000);
  }

  #callEtcd(etcd: EtcdCall) {
    if (etcd.call === 'put') return this.#store.put(etcd.key, etcd.value);
    if (etcd.call === 'range') return this.#store.range(etcd.key);
    if (etcd.call === 'deleteRange') return this.#store.deleteRange(etcd.key, etcd.options);
    return [];
  }

  #runProgram({ spec }: Stored<Pod>): void {
    if (spec?.containers[0]?.image !== 'course-clerk') return;
    void runClerk({
      env: {},
      log: (line) => this.#clerkLog.push(line),
      now: Date.now,
      sleep: (ms) => setTimeout(ms).then(() => (this.#isClosed ? never : undefined)),
      callApi: (method, path, { body } = {}) =>
        this.#cluster.request({
          method,
          url: path.replace('{namespace}', this.namespace),
          body,
        }) as never,
    });
  }
}
