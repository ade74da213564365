import type { Mutant } from '../../../author/mutant.ts';

const removal =
  '    for (const pod of pods) if (uids.includes(pod.metadata.uid)) this.#control.removeFinalizer(pod);';

/** Mistakes that people make with work that ends. */
export const mutants: Mutant[] = [
  {
    name: 'starts-more-pods-than-are-missing',
    find: 'Math.min(parallelism, completions - succeeded)',
    replace: 'parallelism',
    fails: ['How many Pods > as many as are still missing, but at most parallelism'],
  },
  {
    name: 'wants-less-than-no-pods',
    find: 'return Math.max(0, Math.min(parallelism, completions - succeeded));',
    replace: 'return Math.min(parallelism, completions - succeeded);',
    fails: ['How many Pods > none when enough have succeeded, and never less than none'],
  },
  {
    name: 'takes-0-completions-for-none',
    find: 'if (completions === undefined) return',
    replace: 'if (!completions) return',
    fails: ['How many Pods > none when enough have succeeded, and never less than none'],
  },
  {
    name: 'subtracts-the-active-pods',
    find: 'completions - succeeded',
    replace: 'completions - succeeded - active',
    fails: ['How many Pods > as many as are still missing, but at most parallelism'],
  },
  {
    name: 'starts-new-pods-after-the-first-success',
    find: 'succeeded > 0 ? active : parallelism',
    replace: 'parallelism',
    fails: [
      'How many Pods > without completions: after the first success the others go on, and no new ones start',
    ],
  },
  {
    name: 'stops-the-others-after-the-first-success',
    find: 'succeeded > 0 ? active : parallelism',
    replace: 'succeeded > 0 ? 0 : parallelism',
    fails: [
      'How many Pods > without completions: after the first success the others go on, and no new ones start',
    ],
  },
  {
    name: 'goes-on-while-suspended',
    find: 'if (suspend) return 0;',
    replace: '',
    fails: ['How many Pods > a suspended Job wants none'],
  },
  {
    name: 'always-waits-10-seconds',
    find: '10_000 * 2 ** (failures.length - 1)',
    replace: '10_000',
    fails: ['Waiting > 10 seconds after a failure, and 20 after the next'],
  },
  {
    name: 'begins-with-20-seconds',
    find: '(failures.length - 1)',
    replace: 'failures.length',
    fails: ['Waiting > 10 seconds after a failure, and 20 after the next'],
  },
  {
    name: 'waits-for-hours',
    find: 'Math.min(10_000 * 2 ** (failures.length - 1), 600_000)',
    replace: '10_000 * 2 ** (failures.length - 1)',
    fails: ['Waiting > the delay doubles with each failure, up to 10 minutes'],
  },
  {
    name: 'waits-from-the-first-failure',
    find: 'return Math.max(...failures) +',
    replace: 'return Math.min(...failures) +',
    fails: ['Waiting > 10 seconds after a failure, and 20 after the next'],
  },
  {
    name: 'takes-the-last-in-the-list-for-the-latest',
    find: 'return Math.max(...failures) +',
    replace: 'return failures.at(-1)! +',
    fails: ['Waiting > the Pods can be in any order'],
  },
  {
    name: 'a-success-forgives-nothing',
    find: '.filter((at) => at > lastSuccess)',
    replace: '.filter((at) => at > lastSuccess || true)',
    fails: ['Waiting > only failures after the last success count'],
  },
  {
    name: 'a-success-at-the-same-time-comes-first',
    find: 'at > lastSuccess',
    replace: 'at >= lastSuccess',
    fails: ['Waiting > a failure at the same time as the last success does not count'],
  },
  {
    name: 'walks-back-to-the-last-success',
    find: "const failures = timesOf('failed').filter((at) => at > lastSuccess);",
    replace:
      "const newest = [...ends].sort((a, b) => b.at - a.at);\n  const stop = newest.findIndex((end) => end.outcome === 'succeeded' && end.at === lastSuccess);\n  const failures = newest.slice(0, stop < 0 ? newest.length : stop).map(({ at }) => at);",
    fails: ['Waiting > a failure at the same time as the last success does not count'],
  },
  {
    name: 'counts-failures-at-the-same-time-once',
    find: "timesOf('failed').filter(",
    replace: "[...new Set(timesOf('failed'))].filter(",
    fails: ['Waiting > the delay doubles with each failure, up to 10 minutes'],
  },
  {
    name: 'sorts-the-list-that-it-is-given',
    find: "  const lastSuccess = Math.max(...timesOf('succeeded'));",
    replace:
      "  (ends as PodEnd[]).sort((a, b) => a.at - b.at);\n  const lastSuccess = Math.max(...timesOf('succeeded'));",
    fails: ['Waiting > the list that it is given is not changed'],
  },
  {
    name: 'gives-up-one-failure-too-early',
    find: 'failed > backoffLimit',
    replace: 'failed >= backoffLimit',
    fails: ['The end > failed when more Pods have failed than backoffLimit allows'],
  },
  {
    name: 'never-gives-up-while-suspended',
    find: 'if (failed > backoffLimit)',
    replace: 'if (!suspend && failed > backoffLimit)',
    fails: ['The end > a suspended Job can still fail'],
  },
  {
    name: 'takes-a-deadline-of-0-for-none',
    find: 'activeDeadlineSeconds ?? Number',
    replace: 'activeDeadlineSeconds || Number',
    fails: ['The end > failed as soon as the deadline has come'],
  },
  {
    name: 'the-deadline-is-one-moment-late',
    find: 'now >= deadline',
    replace: 'now > deadline',
    fails: ['The end > failed as soon as the deadline has come'],
  },
  {
    name: 'takes-seconds-for-milliseconds',
    find: '(activeDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000',
    replace: '(activeDeadlineSeconds ?? Number.POSITIVE_INFINITY)',
    fails: ['The end > failed as soon as the deadline has come'],
  },
  {
    name: 'the-deadline-starts-anew-at-each-call',
    find: 'const deadline = startedAt +',
    replace: 'const deadline = Math.max(startedAt, now) +',
    fails: ['The end > failed as soon as the deadline has come'],
  },
  {
    name: 'the-deadline-runs-while-suspended',
    find: '!suspend && now',
    replace: 'now',
    fails: ['The end > a suspended Job has no deadline'],
  },
  {
    name: 'is-complete-while-pods-work',
    find: 'active === 0 && succeeded >= completions',
    replace: 'succeeded >= completions',
    fails: ['The end > not complete while a Pod is active'],
  },
  {
    name: 'is-never-complete-after-one-too-many',
    find: 'succeeded >= completions',
    replace: 'succeeded === completions',
    fails: ['The end > complete when enough Pods have succeeded'],
  },
  {
    name: 'without-completions-nothing-is-needed',
    find: 'completions = 1, backoffLimit',
    replace: 'completions = 0, backoffLimit',
    fails: ['The end > without completions, one success is enough'],
  },
  {
    name: 'a-success-hides-all-failures',
    find: "  if (failed > backoffLimit) return 'BackoffLimitExceeded';",
    replace:
      "  if (active === 0 && succeeded >= completions) return 'CompletionsReached';\n  if (failed > backoffLimit) return 'BackoffLimitExceeded';",
    fails: ['The end > the first rule that is true decides'],
  },
  {
    name: 'counts-before-the-finalizer-is-gone',
    find: 'const isHeld = (uid: string) => held.some(({ metadata }) => metadata.uid === uid);',
    replace: 'const isHeld = (_uid: string) => false;',
    fails: ['Counting once > a Pod with its finalizer is noted once, however often you look'],
  },
  {
    name: 'counts-pods-that-are-being-deleted',
    find: 'held.some(({ metadata }) => metadata.uid === uid)',
    replace: 'held.some(({ metadata }) => metadata.uid === uid && !metadata.deletionTimestamp)',
    fails: ['Counting once > a Pod with its finalizer is noted once, however often you look'],
  },
  {
    name: 'forgets-pods-that-are-gone',
    find: 'counts.succeeded + succeeded.filter((uid) => !isHeld(uid)).length',
    replace:
      'counts.succeeded + succeeded.filter((uid) => !isHeld(uid) && pods.some((pod) => pod.metadata.uid === uid)).length',
    fails: ['Counting once > a Pod that is noted and gone is counted'],
  },
  {
    name: 'counts-what-it-sees-now',
    find: 'counts.succeeded + succeeded.filter((uid) => !isHeld(uid)).length',
    replace: "pods.filter((pod) => podOutcome(pod) === 'succeeded').length",
    fails: ['Counting once > a Pod that is noted and gone is counted'],
  },
  {
    name: 'counts-one-pod-at-each-look',
    find: 'counts.failed + failed.filter((uid) => !isHeld(uid)).length',
    replace: 'counts.failed + Number(failed.some((uid) => !isHeld(uid)))',
    fails: ['Counting once > a Pod that is noted and gone is counted'],
  },
  {
    name: 'believes-the-pod-and-not-the-list',
    find: 'counts.failed + failed.filter((uid) => !isHeld(uid)).length',
    replace:
      "counts.failed + failed.filter((uid) => !isHeld(uid) && !pods.some((pod) => pod.metadata.uid === uid && podOutcome(pod) === 'succeeded')).length",
    fails: ['Counting once > the list says how a Pod is counted, not the Pod'],
  },
  {
    name: 'notes-a-pod-at-each-look',
    find: 'podOutcome(pod) === outcome && !isNoted(pod.metadata.uid)',
    replace: 'podOutcome(pod) === outcome',
    fails: ['Counting once > a Pod with its finalizer is noted once, however often you look'],
  },
  {
    name: 'notes-pods-that-were-counted',
    find: '    held\n      .filter(',
    replace: '    [...pods]\n      .filter(',
    fails: ['Counting once > a Pod that was counted is not counted again while it is still there'],
  },
  {
    name: 'a-deleted-pod-has-not-failed',
    find: 'podOutcome(pod) === outcome &&',
    replace: "(pod.status?.phase ?? '').toLowerCase() === outcome &&",
    fails: ['Counting once > a Pod that is deleted before it succeeds has failed'],
  },
  {
    name: 'notes-a-pod-as-failed-and-as-succeeded',
    find: 'succeeded.includes(uid) || failed.includes(uid)',
    replace: 'counts.uncountedTerminatedPods.succeeded.includes(uid)',
    fails: ['Counting once > a Pod stays in the list where it was noted first'],
  },
  {
    name: 'a-plain-object-is-its-table-of-uids',
    find: 'const isHeld = (uid: string) => held.some(({ metadata }) => metadata.uid === uid);',
    replace:
      'const table: Record<string, boolean> = {};\n  for (const { metadata } of held) table[metadata.uid] = true;\n  const isHeld = (uid: string) => Boolean(table[uid]);',
    fails: ['Counting once > any text can be a uid'],
  },
  {
    name: 'writes-into-the-old-lists',
    find: '  return {\n    succeeded: counts.succeeded +',
    replace:
      "  const added = [findNew('succeeded'), findNew('failed')];\n  (succeeded as string[]).push(...added[0]!);\n  (failed as string[]).push(...added[1]!);\n  return {\n    succeeded: counts.succeeded +",
    fails: ['Counting once > nothing that it is given is changed'],
  },
  {
    name: 'lets-pods-go-before-it-notes-them',
    find: `    this.#control.writeStatus(job, status);
    const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
    const uids = [...succeeded, ...failed];
${removal}`,
    replace: `    const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
    const uids = [...succeeded, ...failed];
${removal}
    this.#control.writeStatus(job, status);`,
    fails: [
      'Notes first > first the status with the uid, then the Pod loses its finalizer',
      'Notes first > if the status is refused, no Pod loses its finalizer',
    ],
  },
  {
    name: 'swallows-a-refusal',
    find: '    this.#control.writeStatus(job, status);',
    replace: '    try {\n      this.#control.writeStatus(job, status);\n    } catch {}',
    fails: ['Notes first > if the status is refused, no Pod loses its finalizer'],
  },
  {
    name: 'lets-only-new-pods-go',
    find: 'if (uids.includes(pod.metadata.uid)) this',
    replace:
      'if (uids.includes(pod.metadata.uid) && !JSON.stringify(job.status ?? {}).includes(pod.metadata.uid)) this',
    fails: ['Notes first > a Pod that was noted before loses its finalizer, too'],
  },
  {
    name: 'lets-all-pods-go',
    find: 'if (uids.includes(pod.metadata.uid)) this',
    replace: 'if (uids) this',
    fails: ['Notes first > first the status with the uid, then the Pod loses its finalizer'],
  },
  {
    name: 'lets-all-pods-go-that-have-ended',
    find: 'if (uids.includes(pod.metadata.uid)) this',
    replace: 'if (uids && podOutcome(pod)) this',
    fails: ['Notes first > a Pod that is in no list is left alone'],
  },
  {
    name: 'writes-again-after-a-refusal',
    find: '    this.#control.writeStatus(job, status);',
    replace:
      '    try {\n      this.#control.writeStatus(job, status);\n    } catch {\n      this.#control.writeStatus(job, status);\n    }',
    fails: ['Notes first > if the status is refused, no Pod loses its finalizer'],
  },
  {
    name: 'lets-only-successful-pods-go',
    find: 'const uids = [...succeeded, ...failed];',
    replace: 'const uids = [...succeeded, ...failed.slice(0, 0)];',
    fails: ['Notes first > a Pod that was noted before loses its finalizer, too'],
  },
  {
    name: 'swallows-the-refusal-of-a-pod',
    find: 'this.#control.removeFinalizer(pod);',
    replace: 'try {\n        this.#control.removeFinalizer(pod);\n      } catch {}',
    fails: ['Notes first > a refusal of a Pod is thrown, and the next sync goes on'],
  },
  {
    name: 'swallows-the-conflict-of-a-pod',
    find: 'this.#control.removeFinalizer(pod);',
    replace:
      'try {\n        this.#control.removeFinalizer(pod);\n      } catch (error) {\n        if ((error as { code?: number }).code !== 409) throw error;\n      }',
    fails: ['Notes first > a refusal of a Pod is thrown, and the next sync goes on'],
  },
  {
    name: 'starts-again-after-the-second-success',
    find: 'succeeded > 0 ? active : parallelism',
    replace: 'succeeded === 1 ? active : parallelism',
    fails: [
      'How many Pods > without completions: after the first success the others go on, and no new ones start',
    ],
  },
  {
    name: 'doubles-in-32-bits',
    find: '10_000 * 2 ** (failures.length - 1)',
    replace: '10_000 << (failures.length - 1)',
    fails: ['Waiting > the delay doubles with each failure, up to 10 minutes'],
  },
  {
    name: 'a-deadline-has-32-bits',
    find: '(activeDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000;',
    replace:
      '(activeDeadlineSeconds === undefined ? Number.POSITIVE_INFINITY : (activeDeadlineSeconds * 1000) | 0);',
    fails: ['The end > a deadline can be weeks away'],
  },
  {
    name: 'sorts-the-lists',
    find: '  const held = pods.filter(hasJobFinalizer);\n',
    replace: '  const held = pods.filter(hasJobFinalizer);\n  (succeeded as string[]).sort();\n',
    fails: ['Counting once > nothing that it is given is changed'],
  },
  {
    name: 'looks-for-uids-in-a-text',
    find: 'uids.includes(pod.metadata.uid)',
    replace: 'uids.join().includes(pod.metadata.uid)',
    fails: [
      'Notes first > all Pods that are noted lose it, and none whose name and uid only begin alike',
    ],
  },
  {
    name: 'writes-the-status-only-if-a-count-changes',
    find: 'this.#control.writeStatus(job, status);\n    const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};\n    const uids = [...succeeded, ...failed];',
    replace:
      'const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};\n    const uids = [...succeeded, ...failed];\n    const isNew = status.succeeded !== job.status?.succeeded || status.failed !== job.status?.failed;\n    if (isNew || uids.length > 0 || status.conditions) this.#control.writeStatus(job, status);',
    fails: ['Notes first > the status is written even if no Pod has ended'],
  },
  {
    name: 'writes-no-status-of-a-suspended-job',
    find: 'this.#control.writeStatus(job, status);',
    replace: 'if (!job.spec?.suspend) this.#control.writeStatus(job, status);',
    fails: ['Notes first > the Pods of a suspended Job are noted, too'],
  },
  {
    name: 'does-not-update-how-many-pods-are-active',
    find: 'this.#control.writeStatus(job, status);',
    replace:
      'const { active, ready, terminating } = job.status ?? status;\n    this.#control.writeStatus(job, { ...status, active, ready, terminating } as JobStatus);',
    fails: ['Notes first > the status is written even if no Pod has ended'],
  },
  {
    name: 'takes-any-finalizer-for-that-of-the-job',
    find: 'pods.filter(hasJobFinalizer)',
    replace: 'pods.filter((p) => p.metadata.finalizers?.length)',
    fails: ['Counting once > only the finalizer of the Job counts'],
  },
];
