// The rules of folder/README.md, as pure functions of what the cluster holds.
import type { Secret, Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';

export const shop = 'shop';

export type Key = Stored & {
  readonly spec: { readonly holder: string };
  readonly status?: { readonly observedGeneration?: number };
};

/** A Key and the Secrets with its name, at one moment. */
export interface Snapshot {
  readonly key?: Key | undefined;
  readonly original?: Stored<Secret> | undefined;
  readonly copies: readonly Stored<Secret>[];
}

/** What the course has done with a name in this trial, and what it last saw. */
export interface TrackedKey {
  readonly name: string;
  holder: string;
  now: Snapshot;
  /** Another program's finalizer, which must stay on the Key. */
  finalizer?: string | undefined;
  /** The codes that the Key's original has had, whether or not it lent them out. */
  readonly codes: Set<string>;
}

/** A way to break the rules. Trials choose their hints by it. */
export type Rule =
  | 'two-copies'
  | 'missing-finalizer'
  | 'leftover-copy'
  | 'removed-finalizer'
  | 'changed-spec'
  | 'owned-copy'
  | 'reused-code'
  | 'changed-code'
  | 'early-status';

export interface Violation {
  readonly rule: Rule;
  readonly message: string;
}

/** The first time that a code was in a copy. */
export interface Loan {
  readonly code: string;
  readonly uid: string;
  readonly holder: string;
}

/** The course writes this code into a copy, so it isn't one that the controller lent. */
export const tamperedCode = btoa('tampered');

/** Returns what the controller still has to do. */
export function findUnfinished({ now, finalizer }: TrackedKey): string | undefined {
  const { key, copies } = now;
  if (!key) return undefined;
  const { deletionTimestamp, finalizers = [], generation } = key.metadata;
  if (!deletionTimestamp) {
    const isObserved = key.status?.observedGeneration === generation;
    return (
      findMissingWork(key, now) ??
      (isObserved ? undefined : t("`status.observedGeneration` isn't the Key's generation."))
    );
  }
  if (copies[0])
    return t('The Key was deleted, but {namespace} still has a copy.', locate(copies[0]));
  const name = finalizers.find((each) => each !== finalizer);
  return name && t('The Key was deleted, but the finalizer `{name}` still holds it.', { name });
}

function findMissingWork(key: Key, { original, copies }: Snapshot): string | undefined {
  const { holder } = key.spec;
  const { name } = key.metadata;
  const [copy] = copies;
  if (!original) return t('The Key has no original: a Secret `{name}` in its namespace.', { name });
  if (!isOwnedBy(original, key))
    return t("The original has no owner reference with this Key's uid.");
  if (!original.data?.code) return t('The original has no `code`.');
  if (!copy) return t('The holder {holder} has no copy: a Secret `{name}`.', { holder, name });
  if (copy.metadata.namespace !== holder)
    return t('{namespace} has the copy, but the holder is {holder}.', { ...locate(copy), holder });
  if (copy.data?.code !== original.data.code) return t("The copy's code isn't the original's.");
  return findMissingLabel(original, name) ?? findMissingLabel(copy, name);
}

function findMissingLabel(secret: Stored<Secret>, name: string): string | undefined {
  const labels = { 'concierge.example/shop': shop, 'concierge.example/key': name };
  const missing = Object.entries(labels).find(
    ([key, value]) => secret.metadata.labels?.[key] !== value,
  );
  const values = { ...locate(secret), label: missing?.join('=') ?? '' };
  return missing && t('The Secret in {namespace} lacks the label `{label}`.', values);
}

/** Returns the rule that a change from `before` broke. `loans` has the trial's codes, oldest first. */
export function findViolation(
  tracked: TrackedKey,
  before: Snapshot,
  loans: readonly Loan[],
): Violation | undefined {
  const { now, finalizer, holder } = tracked;
  const { key, copies } = now;
  const [first, second] = copies.map(({ metadata }) => metadata.namespace!);
  if (first && second)
    return broke('two-copies', t('{first} and {second} both have a copy.', { first, second }));
  if (first && !key)
    return broke(
      before.key?.metadata.finalizers?.length ? 'leftover-copy' : 'missing-finalizer',
      t('The Key is gone, but {namespace} still has a copy.', { namespace: first }),
    );
  if (finalizer && !key?.metadata.finalizers?.includes(finalizer))
    return broke(
      'removed-finalizer',
      t("Your write removed another program's finalizer, `{finalizer}`.", { finalizer }),
    );
  if (!key) return undefined;
  if (key.spec.holder !== holder)
    return broke('changed-spec', t("Your write changed the Key's `spec`."));
  if (copies[0] && isOwnedBy(copies[0], key))
    return broke(
      'owned-copy',
      t(
        "The copy has an owner reference to the Key. Those can't cross namespaces, so the garbage collector deletes the copy.",
      ),
    );
  return (
    broke('reused-code', findReusedCode(now, loans)) ??
    broke('changed-code', findExtraCode(key, tracked.codes, loans)) ??
    broke('early-status', findEarlyStatus(key, now, before))
  );
}

function broke(rule: Rule, message: string | undefined): Violation | undefined {
  return message ? { rule, message } : undefined;
}

/** Returns the code in the Key's own original. One that's being deleted only counts if it's lent. */
export function findOwnCode({ key, original }: Snapshot): string | undefined {
  if (!key || !original || original.metadata.deletionTimestamp) return undefined;
  return isOwnedBy(original, key) ? original.data?.code : undefined;
}

/** Returns the loan that a Key's copy stands for, if it has a code from the controller. */
export function findLoan({ key, copies: [copy] }: Snapshot): Loan | undefined {
  const code = copy?.data?.code;
  if (!key || !code || code === tamperedCode) return undefined;
  return { code, uid: key.metadata.uid, holder: copy.metadata.namespace! };
}

function findReusedCode(now: Snapshot, loans: readonly Loan[]): string | undefined {
  const loan = findLoan(now);
  if (!loan) return undefined;
  const { code, uid, holder } = loan;
  const first = loans.find((each) => each.code === code)!;
  const own = loans.filter((each) => each.uid === uid);
  if (first.uid !== uid) return t("The Key lent out another Key's code.");
  if (first.holder !== holder)
    return t('{holder} got the code that {other} already knows.', { holder, other: first.holder });
  if (first !== own.at(-1)) return t('{holder} got its old code back, not a new one.', { holder });
  return undefined;
}

function findExtraCode(key: Key, codes: Set<string>, loans: readonly Loan[]): string | undefined {
  const { uid, generation } = key.metadata;
  const lent = loans.filter((each) => each.uid === uid);
  // Only a new holder increases the generation of a Key that isn't being deleted.
  if (Math.max(codes.size, lent.length) <= generation!) return undefined;
  return generation === 1
    ? t("The code changed, although the holder didn't.")
    : t('The code changed more often than the holder did.');
}

function findEarlyStatus(key: Key, now: Snapshot, before: Snapshot): string | undefined {
  const { generation, deletionTimestamp } = key.metadata;
  const claimsDone = ({ key }: Snapshot) => key?.status?.observedGeneration === generation;
  if (deletionTimestamp || !claimsDone(now) || claimsDone(before)) return undefined;
  const missing = findMissingWork(key, now);
  const values = { generation: generation!, missing: missing ?? '' };
  return missing && t('The status says that generation {generation} is done. {missing}', values);
}

function isOwnedBy({ metadata }: Stored, key: Key): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === key.metadata.uid) ?? false;
}

function locate({ metadata }: Stored): { namespace: string } {
  return { namespace: metadata.namespace! };
}
