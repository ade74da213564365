import type { Check } from '../client/check.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import type { SimulatedBackend } from '../client/simulated-backend.ts';
import { tellValue } from '../client/surprise.ts';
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

/** A client for a simulated cluster that can also reach etcd, the network and the machines. */
export class DiagnosisCluster extends ClusterClient<SimulatedBackend<FakeMachine>> {
  get machines(): Readonly<Record<string, FakeMachine>> {
    return this.backend.machines;
  }

  /** Starts a watch. Returns a function that drains the events received so far. */
  async watch(url: string): Promise<() => object[]> {
    await this.ask('GET', url);
    return this.#followLastWatch();
  }

  /** Calls etcd. If etcd rejects the call, the result's `refused` field holds the error code. */
  async etcd<C extends EtcdCall['call']>(
    call: EtcdCall & { readonly call: C },
  ): Promise<EtcdResults[C] & { readonly refused?: string }> {
    this.request = formatEtcdCall(call);
    const { etcd } = await this.awaitAnswer(this.backend.ask({ etcd: call }, 'etcd'));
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
    this.request = formatDial(dial, times);
    const requests = Array.from({ length: times }, () => ({ dial }));
    const responses = await this.awaitAnswer(this.backend.askAll(requests, 'dial'));
    return responses.map(({ dial: to }) =>
      typeof to === 'string' ? to : `${to.address}:${to.port}`,
    );
  }

  /**
   * Sends requests simultaneously and returns the responses in arrival order. `description` labels
   * them in failure messages.
   */
  sendConcurrently(requests: readonly { readonly web: WebRequest }[], description: string) {
    this.request = description;
    return this.awaitAnswer(this.backend.askAll(requests, 'web'));
  }

  /** Queries a component's internal state. */
  async queryComponent<T>(to: string, about: object): Promise<T> {
    this.request = `a query to the ${to}: ${tellValue(about)}`;
    const { told } = await this.awaitAnswer(this.backend.ask({ question: { to, about } }, 'told'));
    return told as T;
  }

  async interfere(action: Interference): Promise<void> {
    this.request = formatInterference(action);
    await this.awaitAnswer(this.backend.exchange([{ deed: action }], []));
  }

  /** Simulates a container exiting on its own. */
  async exitContainer(node: string, id: string, exitCode: number): Promise<void> {
    const event = this.machines[node]!.end(id, exitCode);
    await this.awaitAnswer(this.backend.exchange([], 'all', { [node]: [event] }));
  }

  advanceSeconds(seconds: number): Promise<void> {
    return this.awaitAnswer(this.backend.pass(seconds));
  }

  /** Also fails the check if a component threw while it ran. */
  override async around(check: () => Promise<void>): Promise<void> {
    const previousCount = this.backend.faults.length;
    await check();
    const failure = this.backend.faults[previousCount];
    if (failure)
      throw this.fail('no error', `${failure.component}: ${failure.error.split('\n')[0]}`);
  }

  #followLastWatch(): () => object[] {
    const [request, drain] = [this.request, this.backend.followLast()];
    return () => {
      this.request = request;
      return drain();
    };
  }
}
