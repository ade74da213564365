import { EtcdError, type EtcdErrorCode, type LeaseTimeToLiveResponse } from 'course/kit';
import type { LessorCall } from './calls.ts';

/** How `readOutcome` represents a call that threw an EtcdError. */
export interface Rejection {
  readonly refused: EtcdErrorCode;
}

/**
 * Returns a call's value, or its EtcdError code as a `Rejection`. Other errors are rethrown so that
 * the learner sees them.
 */
export function readOutcome(outcome: { value: unknown } | { error: Error }): unknown {
  if ('value' in outcome) return outcome.value;
  if (outcome.error instanceof EtcdError) return { refused: outcome.error.code };
  throw outcome.error;
}

interface Lease {
  readonly id: number;
  readonly ttl: number;
  /** Undefined on a follower. */
  expiresAt: number | undefined;
}

/**
 * A deliberately naive lessor (etcd's lease manager) that serves as the test oracle: a list of
 * leases and a list of attached keys. `run` applies a `[method, ...args]` call and returns the
 * expected result, or a `Rejection`. TTLs are in seconds, and all other times in milliseconds.
 */
export class LessorModel {
  private leases: Lease[] = [];
  private attachments: { key: string; id: number }[] = [];
  private isLeader = false;
  private revision = 1;
  private readonly storedKeys: Set<string>;

  /** `storedKeys` are the keys already in the store, each written by its own put. */
  constructor(storedKeys: readonly string[]) {
    this.storedKeys = new Set(storedKeys);
    this.revision += storedKeys.length;
  }

  run(call: LessorCall): unknown {
    switch (call[0]) {
      case 'grant':
        return this.grant(call[1], call[2], call[3]);
      case 'keepAlive':
        return this.keepAlive(call[1], call[2]);
      case 'timeToLive':
        return this.timeToLive(call[1], call[2]);
      case 'revoke':
        return this.revoke(call[1]);
      case 'has':
        return this.find(call[1]) !== undefined;
      case 'attach':
        return this.attach(call[1], call[2]);
      case 'detach':
        this.attachments = this.attachments.filter(({ key }) => key !== call[1]);
        return undefined;
      case 'leaseOf':
        return this.attachments.find(({ key }) => key === call[1])?.id ?? 0;
      case 'leases':
        return this.idsByExpiry();
      case 'expired':
        return this.idsByExpiry().filter((id) => this.isExpired(id, call[1]));
      case 'promote':
        return this.promote(call[1], call[2]);
      case 'demote':
        this.isLeader = false;
        for (const lease of this.leases) lease.expiresAt = undefined;
        return undefined;
    }
  }

  private find(id: number): Lease | undefined {
    return this.leases.find((lease) => lease.id === id);
  }

  private isExpired(id: number, now: number): boolean {
    const expiresAt = this.find(id)?.expiresAt;
    return expiresAt !== undefined && expiresAt <= now;
  }

  private idsByExpiry(): number[] {
    const byExpiry = (a: Lease, b: Lease) => (a.expiresAt ?? 0) - (b.expiresAt ?? 0) || a.id - b.id;
    return [...this.leases].sort(byExpiry).map(({ id }) => id);
  }

  private grant(id: number, requestedTtl: number, now: number): unknown {
    if (id === 0) return { refused: 'LeaseNotFound' };
    if (this.find(id)) return { refused: 'LeaseExist' };
    const ttl = requestedTtl < 2 ? 2 : requestedTtl;
    this.leases.push({ id, ttl, expiresAt: this.isLeader ? now + ttl * 1000 : undefined });
    return { id, ttl };
  }

  private keepAlive(id: number, now: number): unknown {
    const lease = this.find(id);
    if (!lease || this.isExpired(id, now)) return { refused: 'LeaseNotFound' };
    lease.expiresAt = now + lease.ttl * 1000;
    return { id, ttl: lease.ttl };
  }

  private timeToLive(id: number, now: number): unknown {
    const lease = this.find(id);
    if (!lease) return { id, ttl: -1, grantedTtl: 0, keys: [] };
    const secondsLeft = ((lease.expiresAt ?? 0) - now) / 1000;
    return {
      id,
      ttl: secondsLeft > 0 ? Math.floor(secondsLeft) : 0,
      grantedTtl: lease.ttl,
      keys: this.keys(id),
    };
  }

  private keys(id: number): string[] {
    return this.attachments
      .filter((each) => each.id === id)
      .map(({ key }) => key)
      .sort();
  }

  private attach(key: string, id: number): unknown {
    if (!this.find(id)) return { refused: 'LeaseNotFound' };
    this.attachments = [...this.attachments.filter((each) => each.key !== key), { key, id }];
    return undefined;
  }

  private revoke(id: number): unknown {
    if (!this.find(id)) return { refused: 'LeaseNotFound' };
    const deletedKeys = this.keys(id).filter((key) => this.storedKeys.delete(key));
    if (deletedKeys.length > 0) this.revision++;
    this.attachments = this.attachments.filter((each) => each.id !== id);
    this.leases = this.leases.filter((lease) => lease.id !== id);
    return { revision: this.revision };
  }

  private promote(now: number, extend: number): undefined {
    this.isLeader = true;
    for (const lease of this.leases) lease.expiresAt = now + lease.ttl * 1000 + extend;
    return undefined;
  }
}

/**
 * Normalizes the unspecified parts of a `timeToLive` response: the key order, and how far below 0
 * an expired lease's ttl is.
 */
export function normalizeResponse(call: LessorCall, response: unknown): unknown {
  if (call[0] !== 'timeToLive' || !isTimeToLive(response)) return response;
  const keys = [...response.keys].sort();
  return response.grantedTtl === 0
    ? { ...response, keys }
    : { ...response, keys, ttl: Math.max(response.ttl, 0) };
}

function isTimeToLive(response: unknown): response is LeaseTimeToLiveResponse {
  return Array.isArray((response as { keys?: unknown } | null | undefined)?.keys);
}
