import { formatMicroTime, type Lease, type LeaseSpec } from 'course/kit';
import { SmallCluster } from '#small-cluster';
import type { Settings } from './call.ts';
import { Replica } from './replica.ts';
import { formatSeconds, Timeline } from './timeline.ts';

export const hour = 3_600_000;

export const defaults = { leaseDuration: 15_000, renewDeadline: 10_000, retryPeriod: 2000 };

interface ReplicaOptions extends Partial<typeof defaults> {
  /** How far ahead its clock starts, in milliseconds. */
  readonly offset?: number;
  /** Whether its clock counts from the replica's start, instead of from 1970. */
  readonly startsAtZero?: boolean;
  /** How many seconds its clock counts per real second. */
  readonly rate?: number;
}

/** An apiserver, and the replicas that compete for one Lease on it. */
export class Election {
  readonly #cluster = new SmallCluster();
  readonly #timeline = new Timeline(this.#cluster.clock);
  readonly #running = new Set<Replica>();
  readonly #metadata: Pick<Settings, 'namespace' | 'name'>;

  constructor(namespace = 'kube-system', name = 'website-operator') {
    this.#metadata = { namespace, name };
  }

  /** The replicas that are working right now. A paused one doesn't count. */
  get leaders(): Replica[] {
    return [...this.#running].filter(({ state, isBusy }) => state === 'leading' && !isBusy);
  }

  start(
    identity: string,
    { offset = 0, startsAtZero, rate = 1, ...durations }: ReplicaOptions = {},
  ): Replica {
    const details = [
      ...Object.entries(durations).map(([key, ms]) => `${key} ${formatSeconds(ms)}`),
      ...(offset ? [`clock ${describeOffset(offset)}`] : []),
      ...(startsAtZero ? ['clock.now() is 0'] : []),
      ...(rate === 1 ? [] : [`clock speed ${rate}x`]),
    ].join(', ');
    this.#timeline.add(`${identity} starts${details && ` (${details})`}.`);
    const origin = startsAtZero ? this.#cluster.clock.now() : 0;
    const now = (): number =>
      this.#cluster.clock.now() - origin + offset + Math.round(this.#timeline.elapsed * (rate - 1));
    const settings = { ...this.#metadata, ...defaults, ...durations, identity, clock: { now } };
    const replica = new Replica(settings, this.#cluster.server, this.#timeline);
    this.#running.add(replica);
    return replica;
  }

  /** Starts a replica and gives it its first tick. */
  join(identity: string, options?: ReplicaOptions): Replica {
    const replica = this.start(identity, options);
    replica.tick();
    return replica;
  }

  crash(replica: Replica): void {
    this.#timeline.add(`${replica.identity} crashes.`);
    this.#running.delete(replica);
  }

  /** Runs the other replicas while this one gets no ticks. */
  pause(replica: Replica, seconds: number): void {
    this.#timeline.add(`${replica.identity} is paused for ${seconds} s.`);
    this.#running.delete(replica);
    this.run(seconds);
    this.#running.add(replica);
  }

  /** Runs the other replicas while this one waits for the response to its next write. */
  delayResponse(replica: Replica, seconds: number): void {
    replica.hooks.afterWrite = () => {
      this.#timeline.add(`The response takes ${seconds} s to reach ${replica.identity}.`);
      this.run(seconds);
    };
  }

  /** Holds up the replica's next read, while `holder` renews the Lease. */
  delayRead(replica: Replica, seconds: number, holder: string): void {
    replica.hooks.beforeRead = () => {
      this.#timeline.add(`${replica.identity} sends a read, which takes ${seconds} s.`);
      this.wait(seconds);
      this.hold(holder);
    };
  }

  /** Lets time pass without any ticks. */
  wait(seconds: number): void {
    this.#cluster.clock.advance(Math.round(seconds * 1000));
  }

  /** Ticks every replica once per second. */
  run(seconds: number): void {
    for (let i = 0; i < seconds; i++) {
      this.wait(1);
      for (const replica of this.#running) if (!replica.isBusy) replica.tick();
      this.expect(this.leaders.length <= 1, 'Rules 5 and 7: Two replicas are leading at once.');
    }
  }

  /** Writes the Lease as a correct elector would, with a clock that's `offset` ahead. */
  hold(holderIdentity: string, { offset = 0, leaseDurationSeconds = 15 } = {}): void {
    const now = this.#cluster.clock.now() + offset;
    const acquireTime = '2024-12-31T12:00:00.000000Z';
    const skew = offset ? `, with a clock ${describeOffset(offset)}` : '';
    this.#timeline.add(
      `${holderIdentity} writes the Lease (duration ${leaseDurationSeconds} s, 3 transitions)${skew}.`,
    );
    this.#store({
      spec: {
        holderIdentity,
        leaseDurationSeconds,
        acquireTime,
        renewTime: formatMicroTime(now),
        leaseTransitions: 3,
      },
    });
  }

  setSpec(spec: LeaseSpec | undefined): void {
    this.#timeline.add(`Someone writes the Lease with ${spec ? JSON.stringify(spec) : 'no spec'}.`);
    this.#store({ spec });
  }

  addLabel(): void {
    this.#timeline.add('Someone adds a label to the Lease.');
    this.#store({ metadata: { ...this.#metadata, labels: { team: 'web' } } });
  }

  deleteLease(): void {
    this.#timeline.add('Someone deletes the Lease.');
    this.#cluster.server.delete('leases', this.#metadata.namespace, this.#metadata.name);
  }

  expect(condition: boolean, failure: string): void {
    if (!condition) this.#timeline.check(failure);
  }

  expectLeader(replica: Replica): void {
    this.expect(this.leaders.includes(replica), `${replica.identity} should be leading by now.`);
  }

  #store(changes: Lease): void {
    const { server } = this.#cluster;
    const [old] = server.list('leases').items;
    server[old ? 'update' : 'create']('leases', { metadata: this.#metadata, ...old, ...changes });
  }
}

function describeOffset(offset: number): string {
  return `${Math.abs(offset) / hour} h ${offset > 0 ? 'ahead' : 'behind'}`;
}
