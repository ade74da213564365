import type { Check } from '../client/check.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { formatCheckValue } from '../client/mismatch.ts';
import type { SimulatedBackend } from '../client/simulated-backend.ts';
import type { WebRequest } from '../kubernetes/http/web-request.ts';
import type { EtcdCall, EtcdResults, EtcdWatchCall } from '../kubernetes/live/etcd-call.ts';
import type { Dial, Interference } from '../kubernetes/live/exchange.ts';
import {
  formatDial,
  formatEtcdCall,
  formatInterference,
} from '../kubernetes/live/format-core-request.ts';
import type { FakeMachine } from '../kubernetes/node/runtime/fake-machine.ts';

/**
 * A check that can also reach the components behind the apiserver. Its `suspect` is the exercise
 * most likely at fault if it fails.
 */
export type DiagnosisCheck = Required<Check<DiagnosisCluster>>;

/**
 * The client for diagnosis checks, which run the learner's code in a simulated cluster to find the
 * exercise at fault. Besides the apiserver, it can reach etcd, the network and the fake machines
 * that run the nodes' containers. Methods record `lastRequest`, so that a failure message can show
 * what was sent.
 */
export class DiagnosisCluster extends ClusterClient<SimulatedBackend<FakeMachine>> {
  get machines(): Readonly<Record<string, FakeMachine>> {
    return this.backend.machines;
  }

  /** Starts a watch. Returns a function that drains the events received so far. */
  async watch(url: string): Promise<() => object[]> {
    await this.send('GET', url);
    return this.#followLastWatch();
  }

  /** Calls etcd. If etcd rejects the call, the result's `refused` field holds the error code. */
  async etcd<C extends EtcdCall['call']>(
    call: EtcdCall & { readonly call: C },
  ): Promise<EtcdResults[C] & { readonly refused?: string }> {
    this.lastRequest = formatEtcdCall(call);
    const { etcd } = await this.awaitResponse(this.backend.callCore({ etcd: call }, 'etcd'));
    if ('unavailable' in etcd) throw this.fail('a response', etcd.unavailable);
    return ('value' in etcd ? etcd.value : etcd) as EtcdResults[C];
  }

  /** Starts an etcd watch. Returns a function that drains the responses received so far. */
  async watchKeys(call: Omit<EtcdWatchCall, 'call'>) {
    await this.etcd({ call: 'watch', ...call });
    return this.#followLastWatch();
  }

  /**
   * Opens `times` connections. Returns the address that each one reached, or `refused` or
   * `dropped`.
   */
  async dial(dial: Dial, times = 1): Promise<string[]> {
    this.lastRequest = formatDial(dial, times);
    const requests = Array.from({ length: times }, () => ({ dial }));
    const responses = await this.awaitResponse(this.backend.callCoreConcurrently(requests, 'dial'));
    return responses.map(({ dial: to }) =>
      typeof to === 'string' ? to : `${to.address}:${to.port}`,
    );
  }

  /**
   * Sends requests simultaneously and returns the responses in arrival order. `description` labels
   * them in failure messages.
   */
  sendConcurrently(requests: readonly { readonly web: WebRequest }[], description: string) {
    this.lastRequest = description;
    return this.awaitResponse(this.backend.callCoreConcurrently(requests, 'web'));
  }

  /** Queries a component's internal state. */
  async queryComponent<T>(to: string, about: object): Promise<T> {
    this.lastRequest = `a query to the ${to}: ${formatCheckValue(about)}`;
    const { told } = await this.awaitResponse(
      this.backend.callCore({ question: { to, about } }, 'told'),
    );
    return told as T;
  }

  /** Injects or reverts a failure, such as disconnecting a node. */
  async interfere(action: Interference): Promise<void> {
    this.lastRequest = formatInterference(action);
    await this.awaitResponse(this.backend.exchange([{ deed: action }], []));
  }

  /** Simulates a container exiting on its own. */
  async exitContainer(node: string, id: string, exitCode: number): Promise<void> {
    const event = this.machines[node]!.end(id, exitCode);
    await this.awaitResponse(this.backend.exchange([], 'all', { [node]: [event] }));
  }

  advanceSeconds(seconds: number): Promise<void> {
    return this.awaitResponse(this.backend.advance(seconds));
  }

  /** Also fails the check if a component threw while it ran. */
  override async runWithHooks(check: () => Promise<void>): Promise<void> {
    const previousCount = this.backend.failures.length;
    await check();
    const failure = this.backend.failures[previousCount];
    if (failure)
      throw this.fail('no error', `${failure.component}: ${failure.error.split('\n')[0]}`);
  }

  #followLastWatch(): () => object[] {
    const request = this.lastRequest;
    const drain = this.backend.followLastResponse();
    return () => {
      this.lastRequest = request;
      return drain();
    };
  }
}
