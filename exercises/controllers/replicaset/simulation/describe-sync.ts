import { type ApiError, controllerOf, splitKey } from 'course/kit';
import { joinClauses, joinWithAnd, msg, plural, t } from '#simulation';
import type { Write } from '#small-cluster';
import { maxPods } from './web-cluster.ts';

/** What the controller saw and did in one sync. */
export interface Sync {
  readonly counted: number;
  readonly desired: number;
  /** Whether it held back because of unsatisfied expectations. */
  readonly wasWaiting: boolean;
  /** Its writes to Pods. */
  readonly writes: readonly Write[];
  readonly error: ApiError | undefined;
}

/** The label and the narration of each action, in the order that a sync takes them. */
const actions = {
  release: [
    msg('replicaset::release {pods}'),
    msg("It releases {pods}, because the label doesn't match its selector."),
  ],
  adopt: [
    msg('replicaset::adopt {pods}'),
    msg('It adopts {pods}, because the label matches its selector.'),
  ],
  create: [msg('replicaset::create {pods}'), msg('replicaset::It creates {pods}.')],
  delete: [msg('replicaset::delete {pods}'), msg('replicaset::It deletes {pods}.')],
} as const;

/** Narrates a sync. */
export function describeSync({ counted, desired, wasWaiting, writes, error }: Sync): string[] {
  const isIdle = writes.length === 0 && !error;
  return [
    plural(
      'The controller counts {count} Pod in its cache, and wants {desired}.',
      'The controller counts {count} Pods in its cache, and wants {desired}.',
      counted,
      { desired },
    ),
    ...groupWrites(writes).map(({ sentence, pods }) => t(sentence, { pods })),
    ...(wasWaiting ? [t('It waits for the cache to show the changes that it expects.')] : []),
    ...(isIdle && !wasWaiting ? [t('replicaset::It changes nothing.')] : []),
    ...(error ? [describeError(error)] : []),
  ];
}

/** Returns a short label for the writes, such as `release web-b, create web-d`. */
export function labelWrites(writes: readonly Write[]): string {
  return joinClauses(groupWrites(writes).map(({ label, pods }) => t(label, { pods })));
}

function groupWrites(writes: readonly Write[]) {
  return Object.entries(actions).flatMap(([action, [label, sentence]]) => {
    const names = writes
      .filter((write) => getAction(write) === action)
      .map(({ key }) => splitKey(key).name);
    return names.length > 0 ? [{ label, sentence, pods: joinWithAnd(names) }] : [];
  });
}

function getAction({ before, after }: Write): keyof typeof actions {
  if (!before) return 'create';
  if (!after) return 'delete';
  return controllerOf(after) ? 'adopt' : 'release';
}

function describeError({ code }: ApiError): string {
  return code === 403
    ? t('The apiserver rejects a new Pod, because the quota is {maxPods}.', { maxPods })
    : t('A request fails with status {code}, so the controller will try again.', { code });
}
