import { ApiError } from 'course/kit';
import type { LeaderElectionConfig, LeaderElector } from '#exercise/controllers/leader-election';
import { msg, t } from '#simulation';
import { RelayClient } from '#small-cluster';
import { type DiskCluster, secondsPerStep } from './disk-cluster.ts';

/** The exercise's module. */
export type ElectorPart = typeof import('#exercise/controllers/leader-election');

export type ReplicaState = 'active' | 'standby' | 'paused' | 'down';

/** One replica of the disk controller. Without `part`, it skips the election and always works. */
export class Replica {
  isPartitioned = false;
  state: ReplicaState = 'down';
  /** Its state after each step. */
  readonly history: ReplicaState[] = [];
  #stateBeforePause: ReplicaState = 'down';
  /** The volumes that it has decided to create disks for. */
  #planned: number[] = [];
  #token = 0;
  #starts = 0;
  #elector: LeaderElector | undefined;

  constructor(
    readonly name: string,
    private readonly cluster: DiskCluster,
    private readonly part?: ElectorPart,
  ) {
    this.start();
  }

  start(): void {
    if (this.state !== 'down') return;
    this.#starts++;
    this.state = this.part ? 'standby' : 'active';
    this.#elector = this.part && new this.part.LeaderElector(this.#createConfig());
  }

  crash(): void {
    this.state = 'down';
    this.#planned = [];
  }

  shutDown(): void {
    this.crash();
    if (!this.#elector) return;
    this.#elector.stop();
    const outcome = this.cluster.lease?.holderIdentity
      ? msg("{name} can't release the Lease.")
      : msg('{name} releases the Lease.');
    this.cluster.report(t(outcome, { name: this.name }));
  }

  pause(): void {
    this.#stateBeforePause = this.state;
    this.state = 'paused';
  }

  /** The worker carries on where it left off, before the elector gets to look at the clock. */
  resume(): void {
    this.state = this.#stateBeforePause;
    this.createDisks();
    this.elect();
  }

  elect(): void {
    if (this.state === 'active' || this.state === 'standby') this.#elector?.tick();
  }

  /** Looks for missing disks, which takes both the apiserver and the cloud. */
  plan(): void {
    if (this.state === 'active' && !this.isPartitioned && this.cluster.cloud.admit(this.#token))
      this.#planned = this.cluster.missing;
  }

  createDisks(): void {
    if (this.state !== 'active' || this.#planned.length === 0) return;
    const { cluster, name } = this;
    const volumes = this.#planned.splice(0);
    const disks =
      volumes.length === 1
        ? t('cloud::disk {number}', { number: volumes[0]! })
        : t('cloud::{count} disks', { count: volumes.length });
    if (cluster.cloud.admit(this.#token)) {
      const outcome = cluster.cloud.create(volumes)
        ? msg('{name} creates {disks} again.')
        : msg('{name} creates {disks}.');
      cluster.report(t(outcome, { name, disks }), { isRoutine: true });
    } else {
      const values = { name, disks, token: this.#token, highest: cluster.cloud.highestToken };
      cluster.report(
        t(
          "The cloud rejects {name}'s request for {disks}, because its token {token} is lower than {highest}.",
          values,
        ),
      );
    }
  }

  #createConfig(): LeaderElectionConfig {
    return {
      client: new RelayClient(this.cluster.server, (_, execute) => {
        if (this.isPartitioned) throw new ApiError({ code: 504, reason: 'Timeout' });
        return execute();
      }),
      clock: { now: () => this.cluster.clock.now() },
      namespace: 'default',
      name: 'disk-controller',
      // As upstream, a restarted process has a new identity, so it doesn't inherit the Lease.
      identity: this.#starts === 1 ? this.name : `${this.name}-${this.#starts}`,
      leaseDuration: 15_000,
      renewDeadline: 10_000,
      retryPeriod: secondsPerStep * 1000,
      onStartedLeading: () => this.#lead(),
      onStoppedLeading: () => this.#exit(),
    };
  }

  #lead(): void {
    this.state = 'active';
    this.#token = this.cluster.lease?.leaseTransitions ?? 0;
    this.#reportWithTime(msg('At {seconds} s, {name} acquires the Lease.'));
  }

  #exit(): void {
    if (this.state !== 'down')
      this.#reportWithTime(msg('At {seconds} s, {name} stops leading and exits.'));
    this.crash();
  }

  #reportWithTime(message: string): void {
    const seconds = this.cluster.steps * secondsPerStep;
    this.cluster.report(t(message, { seconds, name: this.name }));
  }
}
