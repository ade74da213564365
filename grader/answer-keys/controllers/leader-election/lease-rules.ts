import { formatMicroTime, type Lease, type LeaseSpec } from 'course/kit';
import type { Call, Settings } from './call.ts';
import { formatSeconds } from './timeline.ts';

/**
 * When one replica may and must write the Lease (rules 1 to 5, and 10), judged only by what it has
 * read. Each check returns a message if a rule is broken.
 */
export class LeaseRules {
  readonly #settings: Settings;
  #observedRecord: string | undefined;
  #observedTime = 0;
  #changedFields: string[] = [];

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Records a read, and returns whether the spec is new to the replica. */
  observe({ spec = {} }: Lease): boolean {
    const record = JSON.stringify(spec);
    if (record === this.#observedRecord) return false;
    const before = JSON.parse(this.#observedRecord ?? record);
    this.#changedFields = Object.keys({ ...before, ...spec }).filter(
      (field) => before[field] !== spec[field as keyof LeaseSpec],
    );
    this.#observedRecord = record;
    this.#observedTime = this.#settings.clock.now();
    return true;
  }

  /** Checks a write that the apiserver has accepted. */
  checkWrite(
    call: Call,
    old: Lease | undefined,
    { metadata, spec = {} }: Lease,
  ): string | undefined {
    const { identity } = this.#settings;
    if (old && !metadata?.resourceVersion)
      return `Rule 3: ${identity}'s update has no resourceVersion, so the apiserver can't tell whether another replica wrote first.`;
    if (old && JSON.stringify(old.metadata?.labels) !== JSON.stringify(metadata?.labels))
      return `Rule 3: ${identity}'s update dropped the Lease's labels. Keep all of its metadata.`;
    const oldSpec = old?.spec ?? {};
    if (call.method === 'stop') return this.#checkRelease(oldSpec, spec);
    if (!old) return this.#checkSpec(1, call, spec, { leaseTransitions: 0 });
    const { holderIdentity, acquireTime, leaseTransitions = 0 } = oldSpec;
    if (holderIdentity === identity)
      return this.#checkSpec(2, call, spec, { acquireTime, leaseTransitions });
    const isRetry = call.requests.filter((verb) => verb !== 'get').length > 1;
    if (holderIdentity && !this.#hasExpired(oldSpec, this.#settings.clock.now()))
      return `${isRetry ? 'Rule 3: By writing again in the same call,' : 'Rules 5 and 2:'} ${identity} took the Lease from ${holderIdentity} before it expired. ${this.#describeWait(oldSpec)}${isRetry ? '' : ' The expiry check of step 2 should have prevented this write.'}`;
    return this.#checkSpec(4, call, spec, { leaseTransitions: leaseTransitions + 1 });
  }

  /** Checks that an attempt which ended with a read had a reason not to write. */
  checkAttempt({ lastRead, hasWritten, requests, startTime }: Call): string | undefined {
    const { identity } = this.#settings;
    if (lastRead === undefined || hasWritten || requests.includes('update')) return undefined;
    if (lastRead === null) return `Rule 1: There's no Lease, but ${identity} didn't create it.`;
    const { spec = {} } = lastRead;
    if (spec.holderIdentity === identity)
      return `Rule 2: ${identity} is the holder, but didn't renew the Lease.`;
    if (!spec.holderIdentity)
      return `Rule 4: The Lease has no holder, but ${identity} didn't take it.`;
    if (!this.#hasExpired(spec, startTime)) return undefined;
    const rules = spec.leaseDurationSeconds === undefined ? '4 and 5' : '5 and 4';
    return `Rules ${rules}: The Lease has expired, but ${identity} didn't take it. ${this.#describeWait(spec)} Only a changed spec restarts the wait.`;
  }

  #hasExpired({ leaseDurationSeconds = 0 }: LeaseSpec, time: number): boolean {
    return time >= this.#observedTime + leaseDurationSeconds * 1000;
  }

  #describeWait({ leaseDurationSeconds }: LeaseSpec): string {
    const { identity, clock } = this.#settings;
    const change =
      this.#changedFields.length === 1
        ? `, in which only ${this.#changedFields[0]} had changed,`
        : '';
    return `By its own clock, ${identity} first received this spec${change} ${formatSeconds(clock.now() - this.#observedTime)} ago, and the Lease's leaseDurationSeconds is ${leaseDurationSeconds ?? 'missing'}.`;
  }

  #checkSpec(rule: number, call: Call, spec: LeaseSpec, fields: LeaseSpec): string | undefined {
    const { identity, leaseDuration, clock } = this.#settings;
    // A timestamp may be taken before or after a slow read.
    const before = formatMicroTime(call.startTime);
    const expectTime = (actual?: string): string =>
      actual === before ? before : formatMicroTime(clock.now());
    return this.#compare(rule, spec, {
      holderIdentity: identity,
      leaseDurationSeconds: leaseDuration / 1000,
      acquireTime: expectTime(spec.acquireTime),
      renewTime: expectTime(spec.renewTime),
      ...fields,
    });
  }

  #checkRelease(
    { holderIdentity, leaseTransitions }: LeaseSpec,
    spec: LeaseSpec,
  ): string | undefined {
    const { identity } = this.#settings;
    if (holderIdentity !== identity)
      return `Rule 10: ${identity} released a Lease that ${holderIdentity || 'nobody'} holds.`;
    if ((spec.leaseDurationSeconds ?? 1) < 1)
      return 'Rule 10: A real apiserver would reject this release, because leaseDurationSeconds must be positive.';
    const actual = { ...spec, holderIdentity: spec.holderIdentity ?? '' };
    return this.#compare(10, actual, { holderIdentity: '', leaseTransitions });
  }

  #compare(rule: number, actual: LeaseSpec, expected: LeaseSpec): string | undefined {
    const format = (value: unknown): string =>
      typeof value === 'string' ? `"${value}"` : `${value}`;
    const field = (Object.keys(expected) as (keyof LeaseSpec)[]).find(
      (key) => actual[key] !== expected[key],
    );
    return (
      field &&
      `Rule ${rule}: ${this.#settings.identity} wrote ${field}: ${format(actual[field])}, but it should be ${format(expected[field])}.`
    );
  }
}
