import { ApiError, type Client, clientArguments, type Lease } from 'course/kit';
import { type LeaderElectionConfig, LeaderElector } from '#exercise/controllers/leader-election';
import type { Call, Settings } from './call.ts';
import { LeaderRules } from './leader-rules.ts';
import { LeaseRules } from './lease-rules.ts';
import type { Timeline } from './timeline.ts';

/** More requests than this in one call can only come from a retry loop. */
const maxRequests = 12;

type Verb = Call['requests'][number];
type Hook = 'beforeRead' | 'beforeWrite' | 'afterWrite';

/** The learner's elector on a faulty network. Everything it does is checked against the rules. */
export class Replica {
  readonly identity: string;
  /** Each runs once, in the middle of the next such request. */
  readonly hooks: Partial<Record<Hook, () => void>> = {};
  readonly #settings: Settings;
  readonly #server: Client;
  readonly #timeline: Timeline;
  readonly #leaseRules: LeaseRules;
  readonly #leaderRules: LeaderRules;
  readonly #elector: LeaderElector;
  #call: Call | undefined;
  #isConnected = true;

  constructor(settings: Settings, server: Client, timeline: Timeline) {
    this.identity = settings.identity;
    this.#settings = settings;
    this.#server = server;
    this.#timeline = timeline;
    this.#leaseRules = new LeaseRules(settings);
    this.#leaderRules = new LeaderRules(settings);
    this.#elector = new LeaderElector({
      ...settings,
      client: this.#createClient(),
      onStartedLeading: () => this.#onCallback('onStartedLeading'),
      onStoppedLeading: () => this.#onCallback('onStoppedLeading'),
    });
  }

  get state(): LeaderRules['state'] {
    return this.#leaderRules.state;
  }

  /** Whether it's in the middle of a call, waiting for a response. */
  get isBusy(): boolean {
    return this.#call !== undefined;
  }

  attempt(): boolean {
    const { call, result } = this.#invoke('tryAcquireOrRenew');
    const { hasWritten = false, requests } = call;
    if (requests.length === 0)
      this.#fail('Rules 1 and 2', 'made an attempt without reading the Lease.');
    this.#timeline.check(this.#leaseRules.checkAttempt(call));
    const rule = hasWritten ? '' : `Rule ${call.lastRead ? 2 : 3}: `;
    if (result !== hasWritten)
      this.#timeline.check(
        `${rule}The call to tryAcquireOrRenew returned ${JSON.stringify(result)}. It should return ${hasWritten}, because ${hasWritten ? 'its write succeeded' : 'no write was confirmed'}.`,
      );
    return hasWritten;
  }

  tick(): void {
    const { call } = this.#invoke('tick');
    this.#finish(call, this.#leaderRules.afterTick(call));
    if (this.state !== 'stopped') this.#timeline.check(this.#leaseRules.checkAttempt(call));
  }

  stop(): void {
    this.#timeline.add(`${this.identity} shuts down, which calls stop().`);
    const { call } = this.#invoke('stop');
    this.#finish(call, this.#leaderRules.afterStop(call));
  }

  disconnect(): void {
    this.#timeline.add(`${this.identity} is cut off from the apiserver.`);
    this.#isConnected = false;
  }

  reconnect(): void {
    this.#timeline.add(`${this.identity} can reach the apiserver again.`);
    this.#isConnected = true;
  }

  /** Makes the next write take effect, but throw. */
  loseResponse(): void {
    this.hooks.afterWrite = () => {
      this.#log('loses the response');
      throw createTimeout();
    };
  }

  #invoke(method: Call['method']): { call: Call; result: unknown } {
    const call: Call = { method, startTime: this.#settings.clock.now(), requests: [] };
    this.#call = call;
    try {
      return { call, result: this.#elector[method]() };
    } catch (error) {
      if ((error as Error | undefined)?.name === 'ApiError')
        this.#fail(method === 'stop' ? 'Rule 10' : 'Rule 3', `didn't catch an ApiError.`);
      this.#log('throws');
      throw error;
    } finally {
      this.#call = undefined;
      this.#timeline.check();
    }
  }

  #finish({ method, requests }: Call, failure: string | undefined): void {
    if (failure && requests.length === 0)
      this.#timeline.add('returns', `${this.identity}.${method}()`);
    this.#timeline.check(failure);
  }

  #onCallback(name: 'onStartedLeading' | 'onStoppedLeading'): void {
    const call = this.#currentCall();
    // The brief doesn't say which method runs the callbacks, so steps 1 and 2 ignore them.
    if (call.method === 'tryAcquireOrRenew') return;
    this.#log(`calls ${name}`);
    this.#timeline.check(this.#leaderRules[name](call));
  }

  #createClient(): LeaderElectionConfig['client'] {
    return {
      get: (...args: unknown[]) => this.#request('get', args),
      create: (...args: unknown[]) => this.#request('create', args),
      update: (...args: unknown[]) => this.#request('update', args),
    } as LeaderElectionConfig['client'];
  }

  #request(verb: Verb, args: unknown[]): Lease {
    const call = this.#currentCall();
    call.lastRead = undefined;
    if (call.requests.push(verb) > maxRequests)
      this.#fail(
        call.method === 'stop' ? 'Rule 10' : 'Rule 3',
        `sent over ${maxRequests} requests in one call. Give up after an error.`,
      );
    this.#checkArguments(verb, args);
    const failure = this.#leaderRules.onRequest(call);
    if (failure) this.#log(`calls client.${verb}`);
    this.#timeline.check(failure);
    try {
      if (!this.#isConnected) throw createTimeout();
      return verb === 'get' ? this.#read(call) : this.#write(call, verb, args[1] as Lease);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (verb === 'get' && error.code === 404) call.lastRead = null;
      this.#log(
        call.lastRead === null ? 'finds no Lease' : `fails to ${verb} the Lease (${error.reason})`,
      );
      throw error;
    }
  }

  #checkArguments(verb: Verb, args: unknown[]): void {
    try {
      clientArguments[verb](...args);
    } catch (error) {
      this.#timeline.check((error as Error).message);
    }
    const { namespace = 'default', name } =
      verb === 'get' ? { namespace: args[1], name: args[2] } : ((args[1] as Lease).metadata ?? {});
    const actual = `${args[0]} ${namespace}/${name}`;
    const expected = `leases ${this.#settings.namespace}/${this.#settings.name}`;
    if (actual !== expected)
      this.#fail(
        verb === 'update' ? 'Rule 3' : 'Rule 1',
        `tried to ${verb} ${actual} instead of ${expected}.`,
      );
  }

  #read(call: Call): Lease {
    this.#runHook('beforeRead');
    const lease = this.#getStored();
    call.lastRead = this.#getStored();
    this.#leaderRules.observe(lease);
    const isNew = this.#leaseRules.observe(lease);
    const holder = lease.spec?.holderIdentity;
    if (holder === this.identity) this.#log('reads its own Lease');
    else
      this.#log(isNew ? `reads a new spec (holder: ${holder || 'none'})` : 'reads the same spec');
    return lease;
  }

  #write(call: Call, verb: 'create' | 'update', lease: Lease): Lease {
    this.#runHook('beforeWrite');
    const old = verb === 'update' ? this.#getStored() : undefined;
    const stored = this.#server[verb]('leases', lease);
    this.#log(describeWrite(old, lease));
    this.#timeline.check(this.#leaseRules.checkWrite(call, old, lease));
    this.#runHook('afterWrite');
    call.hasWritten = true;
    return stored;
  }

  #getStored(): Lease {
    return this.#server.get('leases', this.#settings.namespace, this.#settings.name);
  }

  #runHook(name: Hook): void {
    const hook = this.hooks[name];
    this.hooks[name] = undefined;
    hook?.();
  }

  #currentCall(): Call {
    if (!this.#call)
      this.#fail('Rule 6', 'acted in its constructor, or after a call had returned.');
    return this.#call!;
  }

  #log(text: string): void {
    this.#timeline.add(text, `${this.identity}.${this.#call?.method}()`);
  }

  #fail(rule: string, text: string): void {
    this.#timeline.check(`${rule}: ${this.identity} ${text}`);
  }
}

function createTimeout(): ApiError {
  return new ApiError({ code: 504, reason: 'Timeout', message: 'the request timed out' });
}

function describeWrite(old: Lease | undefined, { spec }: Lease): string {
  if (!old) return 'creates it';
  if (!spec?.holderIdentity) return 'releases it';
  return spec.holderIdentity === old.spec?.holderIdentity ? 'renews it' : 'takes over';
}
