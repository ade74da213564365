import type { Mutant } from '../../../author/mutant.ts';

const removal =
  '    for (const pod of pods) if (uids.includes(pod.metadata.uid)) this.#control.removeFinalizer(pod);';

/** Common mistakes in implementing the Job controller. */
export const mutants: Mutant[] = [
  {
    name: 'starts-more-pods-than-are-missing',
    find: 'Math.min(parallelism, completions - succeeded)',
    replace: 'parallelism',
    fails: ['How many Pods > returns the number of successes still needed, up to parallelism'],
  },
  {
    name: 'wants-less-than-no-pods',
    find: 'return Math.max(0, Math.min(parallelism, completions - succeeded));',
    replace: 'return Math.min(parallelism, completions - succeeded);',
    fails: ['How many Pods > returns 0 once enough Pods have succeeded, and never less'],
  },
  {
    name: 'takes-0-completions-for-none',
    find: 'if (completions === undefined) return',
    replace: 'if (!completions) return',
    fails: ['How many Pods > returns 0 once enough Pods have succeeded, and never less'],
  },
  {
    name: 'subtracts-the-active-pods',
    find: 'completions - succeeded',
    replace: 'completions - succeeded - active',
    fails: ['How many Pods > returns the number of successes still needed, up to parallelism'],
  },
  {
    name: 'starts-new-pods-after-the-first-success',
    find: 'succeeded > 0 ? active : parallelism',
    replace: 'parallelism',
    fails: ["How many Pods > starts no new Pods after the first success if completions isn't set"],
  },
  {
    name: 'stops-the-others-after-the-first-success',
    find: 'succeeded > 0 ? active : parallelism',
    replace: 'succeeded > 0 ? 0 : parallelism',
    fails: ["How many Pods > starts no new Pods after the first success if completions isn't set"],
  },
  {
    name: 'goes-on-while-suspended',
    find: 'if (suspend) return 0;',
    replace: '',
    fails: ['How many Pods > returns 0 for a suspended Job'],
  },
  {
    name: 'always-waits-10-seconds',
    find: '10_000 * 2 ** (failures.length - 1)',
    replace: '10_000',
    fails: ['Back-off > waits 10 seconds after one failure and 20 after the next'],
  },
  {
    name: 'begins-with-20-seconds',
    find: '(failures.length - 1)',
    replace: 'failures.length',
    fails: ['Back-off > waits 10 seconds after one failure and 20 after the next'],
  },
  {
    name: 'waits-for-hours',
    find: 'Math.min(10_000 * 2 ** (failures.length - 1), 600_000)',
    replace: '10_000 * 2 ** (failures.length - 1)',
    fails: ['Back-off > doubles the delay with each failure, up to 10 minutes'],
  },
  {
    name: 'waits-from-the-first-failure',
    find: 'return Math.max(...failures) +',
    replace: 'return Math.min(...failures) +',
    fails: ['Back-off > waits 10 seconds after one failure and 20 after the next'],
  },
  {
    name: 'takes-the-last-in-the-list-for-the-latest',
    find: 'return Math.max(...failures) +',
    replace: 'return failures.at(-1)! +',
    fails: ['Back-off > accepts the Pods in any order'],
  },
  {
    name: 'a-success-forgives-nothing',
    find: '.filter((at) => at > lastSuccess)',
    replace: '.filter((at) => at > lastSuccess || true)',
    fails: ['Back-off > counts only the failures after the last success'],
  },
  {
    name: 'a-success-at-the-same-time-comes-first',
    find: 'at > lastSuccess',
    replace: 'at >= lastSuccess',
    fails: ['Back-off > ignores a failure at the same time as the last success'],
  },
  {
    name: 'walks-back-to-the-last-success',
    find: "const failures = timesOf('failed').filter((at) => at > lastSuccess);",
    replace:
      "const newest = [...ends].sort((a, b) => b.at - a.at);\n  const stop = newest.findIndex((end) => end.outcome === 'succeeded' && end.at === lastSuccess);\n  const failures = newest.slice(0, stop < 0 ? newest.length : stop).map(({ at }) => at);",
    fails: ['Back-off > ignores a failure at the same time as the last success'],
  },
  {
    name: 'counts-failures-at-the-same-time-once',
    find: "timesOf('failed').filter(",
    replace: "[...new Set(timesOf('failed'))].filter(",
    fails: ['Back-off > doubles the delay with each failure, up to 10 minutes'],
  },
  {
    name: 'sorts-the-list-that-it-is-given',
    find: "  const lastSuccess = Math.max(...timesOf('succeeded'));",
    replace:
      "  (ends as PodEnd[]).sort((a, b) => a.at - b.at);\n  const lastSuccess = Math.max(...timesOf('succeeded'));",
    fails: ["Back-off > doesn't modify the input array"],
  },
  {
    name: 'gives-up-one-failure-too-early',
    find: 'failed > backoffLimit',
    replace: 'failed >= backoffLimit',
    fails: ['Completion and failure > fails when more Pods have failed than backoffLimit allows'],
  },
  {
    name: 'never-gives-up-while-suspended',
    find: 'if (failed > backoffLimit)',
    replace: 'if (!suspend && failed > backoffLimit)',
    fails: ['Completion and failure > still lets a suspended Job fail'],
  },
  {
    name: 'takes-a-deadline-of-0-for-none',
    find: 'activeDeadlineSeconds ?? Number',
    replace: 'activeDeadlineSeconds || Number',
    fails: ['Completion and failure > fails as soon as the deadline is reached'],
  },
  {
    name: 'the-deadline-is-one-moment-late',
    find: 'now >= deadline',
    replace: 'now > deadline',
    fails: ['Completion and failure > fails as soon as the deadline is reached'],
  },
  {
    name: 'takes-seconds-for-milliseconds',
    find: '(activeDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000',
    replace: '(activeDeadlineSeconds ?? Number.POSITIVE_INFINITY)',
    fails: ['Completion and failure > fails as soon as the deadline is reached'],
  },
  {
    name: 'the-deadline-starts-anew-at-each-call',
    find: 'const deadline = startedAt +',
    replace: 'const deadline = Math.max(startedAt, now) +',
    fails: ['Completion and failure > fails as soon as the deadline is reached'],
  },
  {
    name: 'the-deadline-runs-while-suspended',
    find: '!suspend && now',
    replace: 'now',
    fails: ['Completion and failure > ignores the deadline of a suspended Job'],
  },
  {
    name: 'is-complete-while-pods-work',
    find: 'active === 0 && succeeded >= completions',
    replace: 'succeeded >= completions',
    fails: ["Completion and failure > doesn't complete while a Pod is active"],
  },
  {
    name: 'is-never-complete-after-one-too-many',
    find: 'succeeded >= completions',
    replace: 'succeeded === completions',
    fails: ['Completion and failure > completes when enough Pods have succeeded'],
  },
  {
    name: 'without-completions-nothing-is-needed',
    find: 'completions = 1, backoffLimit',
    replace: 'completions = 0, backoffLimit',
    fails: ["Completion and failure > completes after one success if completions isn't set"],
  },
  {
    name: 'a-success-hides-all-failures',
    find: "  if (failed > backoffLimit) return 'BackoffLimitExceeded';",
    replace:
      "  if (active === 0 && succeeded >= completions) return 'CompletionsReached';\n  if (failed > backoffLimit) return 'BackoffLimitExceeded';",
    fails: ['Completion and failure > uses the first rule that applies'],
  },
  {
    name: 'counts-before-the-finalizer-is-gone',
    find: 'const isHeld = (uid: string) => held.some(({ metadata }) => metadata.uid === uid);',
    replace: 'const isHeld = (_uid: string) => false;',
    fails: ['Counting once > lists a Pod with a finalizer only once, even across repeated calls'],
  },
  {
    name: 'counts-pods-that-are-being-deleted',
    find: 'held.some(({ metadata }) => metadata.uid === uid)',
    replace: 'held.some(({ metadata }) => metadata.uid === uid && !metadata.deletionTimestamp)',
    fails: ['Counting once > lists a Pod with a finalizer only once, even across repeated calls'],
  },
  {
    name: 'forgets-pods-that-are-gone',
    find: 'counts.succeeded + succeeded.filter((uid) => !isHeld(uid)).length',
    replace:
      'counts.succeeded + succeeded.filter((uid) => !isHeld(uid) && pods.some((pod) => pod.metadata.uid === uid)).length',
    fails: ['Counting once > counts a listed Pod that no longer exists'],
  },
  {
    name: 'counts-what-it-sees-now',
    find: 'counts.succeeded + succeeded.filter((uid) => !isHeld(uid)).length',
    replace: "pods.filter((pod) => podOutcome(pod) === 'succeeded').length",
    fails: ['Counting once > counts a listed Pod that no longer exists'],
  },
  {
    name: 'counts-one-pod-at-each-look',
    find: 'counts.failed + failed.filter((uid) => !isHeld(uid)).length',
    replace: 'counts.failed + Number(failed.some((uid) => !isHeld(uid)))',
    fails: ['Counting once > counts a listed Pod that no longer exists'],
  },
  {
    name: 'believes-the-pod-and-not-the-list',
    find: 'counts.failed + failed.filter((uid) => !isHeld(uid)).length',
    replace:
      "counts.failed + failed.filter((uid) => !isHeld(uid) && !pods.some((pod) => pod.metadata.uid === uid && podOutcome(pod) === 'succeeded')).length",
    fails: ["Counting once > counts a Pod by the list it's in, not by its current phase"],
  },
  {
    name: 'notes-a-pod-at-each-look',
    find: 'podOutcome(pod) === outcome && !isCounted(pod.metadata.uid)',
    replace: 'podOutcome(pod) === outcome',
    fails: ['Counting once > lists a Pod with a finalizer only once, even across repeated calls'],
  },
  {
    name: 'notes-pods-that-were-counted',
    find: '    held\n      .filter(',
    replace: '    [...pods]\n      .filter(',
    fails: ["Counting once > doesn't recount a Pod that still exists"],
  },
  {
    name: 'a-deleted-pod-has-not-failed',
    find: 'podOutcome(pod) === outcome &&',
    replace: "(pod.status?.phase ?? '').toLowerCase() === outcome &&",
    fails: ['Counting once > treats a Pod that is deleted before it succeeds as failed'],
  },
  {
    name: 'notes-a-pod-as-failed-and-as-succeeded',
    find: 'succeeded.includes(uid) || failed.includes(uid)',
    replace: 'counts.uncountedTerminatedPods.succeeded.includes(uid)',
    fails: ['Counting once > leaves a uid in the list it was first added to'],
  },
  {
    name: 'a-plain-object-is-its-table-of-uids',
    find: 'const isHeld = (uid: string) => held.some(({ metadata }) => metadata.uid === uid);',
    replace:
      'const table: Record<string, boolean> = {};\n  for (const { metadata } of held) table[metadata.uid] = true;\n  const isHeld = (uid: string) => Boolean(table[uid]);',
    fails: ['Counting once > accepts any string as a uid'],
  },
  {
    name: 'writes-into-the-old-lists',
    find: '  return {\n    succeeded: counts.succeeded +',
    replace:
      "  const added = [findNew('succeeded'), findNew('failed')];\n  (succeeded as string[]).push(...added[0]!);\n  (failed as string[]).push(...added[1]!);\n  return {\n    succeeded: counts.succeeded +",
    fails: ["Counting once > doesn't modify its arguments"],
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
      'Write order > writes the uid to the status before removing the finalizer',
      'Write order > removes no finalizers if the status write is rejected',
    ],
  },
  {
    name: 'swallows-a-refusal',
    find: '    this.#control.writeStatus(job, status);',
    replace: '    try {\n      this.#control.writeStatus(job, status);\n    } catch {}',
    fails: ['Write order > removes no finalizers if the status write is rejected'],
  },
  {
    name: 'lets-only-new-pods-go',
    find: 'if (uids.includes(pod.metadata.uid)) this',
    replace:
      'if (uids.includes(pod.metadata.uid) && !JSON.stringify(job.status ?? {}).includes(pod.metadata.uid)) this',
    fails: ['Write order > also removes the finalizer from a Pod that was listed earlier'],
  },
  {
    name: 'lets-all-pods-go',
    find: 'if (uids.includes(pod.metadata.uid)) this',
    replace: 'if (uids) this',
    fails: ['Write order > writes the uid to the status before removing the finalizer'],
  },
  {
    name: 'lets-all-pods-go-that-have-ended',
    find: 'if (uids.includes(pod.metadata.uid)) this',
    replace: 'if (uids && podOutcome(pod)) this',
    fails: ['Write order > leaves an unlisted Pod alone'],
  },
  {
    name: 'writes-again-after-a-refusal',
    find: '    this.#control.writeStatus(job, status);',
    replace:
      '    try {\n      this.#control.writeStatus(job, status);\n    } catch {\n      this.#control.writeStatus(job, status);\n    }',
    fails: ['Write order > removes no finalizers if the status write is rejected'],
  },
  {
    name: 'lets-only-successful-pods-go',
    find: 'const uids = [...succeeded, ...failed];',
    replace: 'const uids = [...succeeded, ...failed.slice(0, 0)];',
    fails: ['Write order > also removes the finalizer from a Pod that was listed earlier'],
  },
  {
    name: 'swallows-the-refusal-of-a-pod',
    find: 'this.#control.removeFinalizer(pod);',
    replace: 'try {\n        this.#control.removeFinalizer(pod);\n      } catch {}',
    fails: ['Write order > throws if a Pod update is rejected, and continues on the next sync'],
  },
  {
    name: 'swallows-the-conflict-of-a-pod',
    find: 'this.#control.removeFinalizer(pod);',
    replace:
      'try {\n        this.#control.removeFinalizer(pod);\n      } catch (error) {\n        if ((error as { code?: number }).code !== 409) throw error;\n      }',
    fails: ['Write order > throws if a Pod update is rejected, and continues on the next sync'],
  },
  {
    name: 'starts-again-after-the-second-success',
    find: 'succeeded > 0 ? active : parallelism',
    replace: 'succeeded === 1 ? active : parallelism',
    fails: ["How many Pods > starts no new Pods after the first success if completions isn't set"],
  },
  {
    name: 'doubles-in-32-bits',
    find: '10_000 * 2 ** (failures.length - 1)',
    replace: '10_000 << (failures.length - 1)',
    fails: ['Back-off > doubles the delay with each failure, up to 10 minutes'],
  },
  {
    name: 'a-deadline-has-32-bits',
    find: '(activeDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000;',
    replace:
      '(activeDeadlineSeconds === undefined ? Number.POSITIVE_INFINITY : (activeDeadlineSeconds * 1000) | 0);',
    fails: ['Completion and failure > handles a deadline that is weeks away'],
  },
  {
    name: 'sorts-the-lists',
    find: '  const held = pods.filter(hasJobFinalizer);\n',
    replace: '  const held = pods.filter(hasJobFinalizer);\n  (succeeded as string[]).sort();\n',
    fails: ["Counting once > doesn't modify its arguments"],
  },
  {
    name: 'looks-for-uids-in-a-text',
    find: 'uids.includes(pod.metadata.uid)',
    replace: 'uids.join().includes(pod.metadata.uid)',
    fails: [
      'Write order > releases every listed Pod, but none whose name and uid only share a prefix',
    ],
  },
  {
    name: 'writes-the-status-only-if-a-count-changes',
    find: 'this.#control.writeStatus(job, status);\n    const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};\n    const uids = [...succeeded, ...failed];',
    replace:
      'const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};\n    const uids = [...succeeded, ...failed];\n    const isNew = status.succeeded !== job.status?.succeeded || status.failed !== job.status?.failed;\n    if (isNew || uids.length > 0 || status.conditions) this.#control.writeStatus(job, status);',
    fails: ['Write order > writes the status even if no Pod has finished'],
  },
  {
    name: 'writes-no-status-of-a-suspended-job',
    find: 'this.#control.writeStatus(job, status);',
    replace: 'if (!job.spec?.suspend) this.#control.writeStatus(job, status);',
    fails: ['Write order > also lists the Pods of a suspended Job'],
  },
  {
    name: 'does-not-update-how-many-pods-are-active',
    find: 'this.#control.writeStatus(job, status);',
    replace:
      'const { active, ready, terminating } = job.status ?? status;\n    this.#control.writeStatus(job, { ...status, active, ready, terminating } as JobStatus);',
    fails: ['Write order > writes the status even if no Pod has finished'],
  },
  {
    name: 'takes-any-finalizer-for-that-of-the-job',
    find: 'pods.filter(hasJobFinalizer)',
    replace: 'pods.filter((p) => p.metadata.finalizers?.length)',
    fails: ["Counting once > ignores finalizers other than the Job's"],
  },
];
