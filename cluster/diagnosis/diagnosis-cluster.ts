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

/** A check that also looks behind the apiserver, and always has a suspect. */
export type DiagnosisCheck = Required<Check<DiagnosisCluster>>;

/** A simulated cluster, whose client also reaches etcd, the network and the machines. */
export class DiagnosisCluster extends ClusterClient<SimulatedBackend<FakeMachine>> {
  get machines(): Readonly<Record<string, FakeMachine>> {
    return this.backend.machines;
  }

  /** Follows changes. Gives a function that tells what has come since. */
  async watch(url: string): Promise<() => object[]> {
    await this.ask('GET', url);
    return this.#followLast();
  }

  /** Calls etcd. Gives the code of a refusal as `refused`. */
  async etcd<C extends EtcdCall['call']>(
    call: EtcdCall & { readonly call: C },
  ): Promise<EtcdResults[C] & { readonly refused?: string }> {
    this.request = formatEtcdCall(call);
    const { etcd } = await this.awaitAnswer(this.backend.ask({ etcd: call }, 'etcd'));
    if ('unavailable' in etcd) throw this.fail('a response', etcd.unavailable);
    return ('value' in etcd ? etcd.value : etcd) as EtcdResults[C];
  }

  /** Follows changes of keys. Gives a function that tells what has come since. */
  async watchKeys(call: Omit<EtcdWatchCall, 'call'>) {
    await this.etcd({ call: 'watch', ...call });
    return this.#followLast();
  }

  /** Opens connections. Gives the address at which each arrives, or `refused` or `dropped`. */
  async dial(dial: Dial, times = 1): Promise<string[]> {
    this.request = formatDial(dial, times);
    const requests = Array.from({ length: times }, () => ({ dial }));
    const answers = await this.awaitAnswer(this.backend.askAll(requests, 'dial'));
    return answers.map(({ dial: to }) =>
      typeof to === 'string' ? to : `${to.address}:${to.port}`,
    );
  }

  /** Sends requests that arrive at the same moment, and are called `what`. Gives the answers in the order in which they come. */
  askAtOnce(requests: readonly { readonly web: WebRequest }[], what: string) {
    this.request = what;
    return this.awaitAnswer(this.backend.askAll(requests, 'web'));
  }

  /** Asks a component what only it knows. */
  async question<T>(to: string, about: object): Promise<T> {
    this.request = `a query to the ${to}: ${tellValue(about)}`;
    const { told } = await this.awaitAnswer(this.backend.ask({ question: { to, about } }, 'told'));
    return told as T;
  }

  async interfere(deed: Interference): Promise<void> {
    this.request = formatInterference(deed);
    await this.awaitAnswer(this.backend.exchange([{ deed }], []));
  }

  /** A container ends by itself. */
  async endContainer(node: string, id: string, exitCode: number): Promise<void> {
    const news = this.machines[node]!.end(id, exitCode);
    await this.awaitAnswer(this.backend.exchange([], 'all', { [node]: [news] }));
  }

  pass(seconds: number): Promise<void> {
    return this.awaitAnswer(this.backend.pass(seconds));
  }

  /** A check also fails if a part threw meanwhile. */
  override async around(look: () => Promise<void>): Promise<void> {
    const before = this.backend.faults.length;
    await look();
    const fault = this.backend.faults[before];
    if (fault) throw this.fail('no error', `${fault.component}: ${fault.error.split('\n')[0]}`);
  }

  #followLast(): () => object[] {
    const [request, take] = [this.request, this.backend.followLast()];
    return () => {
      this.request = request;
      return take();
    };
  }
}
