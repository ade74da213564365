import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in computing a Pod's status, each a single edit to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'is-running-when-any-runs',
    find: "  if (all.includes('not started')) return 'Pending';\n  if (all.includes('running')) return 'Running';",
    replace:
      "  if (all.includes('running')) return 'Running';\n  if (all.includes('not started')) return 'Pending';",
    fails: [
      "Phase > is Pending while any container hasn't started (rule 2)",
      'Phase > treats a container with no known state as not started (rules 1, 2)',
    ],
  },
  {
    name: 'takes-a-crash-loop-for-pending',
    find: 'const end = terminated ?? (waiting && status?.lastState?.terminated);',
    replace: 'const end = terminated;',
    fails: [
      'Phase > treats a container that is waiting after a crash as started (rules 1, 3)',
      'Stopped containers > is Running during a crash loop, because the container will restart (rules 1, 4, 5)',
      "Stopped containers > doesn't count a container waiting to restart as succeeded, even after exit code 0 (rules 1, 5)",
    ],
  },
  {
    name: 'takes-what-tells-nothing-for-stopped',
    find: "if (!end) return 'not started';",
    replace: "if (!end) return waiting || !status ? 'not started' : 'failed';",
    fails: [
      'Phase > treats a container with no known state as not started (rules 1, 2)',
      "Sidecars > is Pending if a sidecar hasn't started, even with running containers (rules 2, 10)",
    ],
  },
  {
    name: 'looks-at-every-status',
    find: 'const main = stagesOf(containers);',
    replace: 'const main = (pod.status?.containerStatuses ?? []).map(stageOf);',
    fails: [
      'Phase > treats a container with no known state as not started (rules 1, 2)',
      'Phase > finds statuses by name, in any order',
    ],
  },
  {
    name: 'believes-the-old-phase',
    find: '  const main = stagesOf(containers);',
    replace:
      "  if (pod.status?.phase === 'Running') return 'Running';\n  const main = stagesOf(containers);",
    fails: ["Phase > ignores the Pod's previous phase"],
  },
  {
    name: 'has-no-default-policy',
    find: "const { containers, initContainers = [], restartPolicy = 'Always' }",
    replace: "const { containers, initContainers = [], restartPolicy = 'Never' }",
    fails: [
      'Stopped containers > is Running when all containers have stopped, with Always or no policy (rule 4)',
      'Stopped containers > is Running during a crash loop, because the container will restart (rules 1, 4, 5)',
    ],
  },
  {
    name: 'ends-a-pod-that-is-started-again',
    find: "  if (restartPolicy === 'Always' && !ended) return 'Running';\n",
    replace: '',
    fails: [
      'Stopped containers > is Running when all containers have stopped, with Always or no policy (rule 4)',
    ],
  },
  {
    name: 'fails-with-on-failure',
    find: "return restartPolicy === 'Never' || ended ? 'Failed' : 'Running';",
    replace: "return 'Failed';",
    fails: [
      'Stopped containers > is Failed after a failure with Never, but not with OnFailure (rule 5)',
      'Stopped containers > is Running during a crash loop, because the container will restart (rules 1, 4, 5)',
    ],
  },
  {
    name: 'never-fails',
    find: "return restartPolicy === 'Never' || ended ? 'Failed' : 'Running';",
    replace: "return 'Running';",
    fails: [
      'Stopped containers > is Failed after a failure with Never, but not with OnFailure (rule 5)',
      "Stopped containers > doesn't count a container waiting to restart as succeeded, even after exit code 0 (rules 1, 5)",
      'Stopped containers > is Succeeded or Failed when ended is true, whatever the policy (rule 6)',
    ],
  },
  {
    name: 'takes-any-success-for-all',
    find: "main.every((stage) => stage === 'succeeded')",
    replace: "main.some((stage) => stage === 'succeeded')",
    fails: [
      'Stopped containers > is Failed after a failure with Never, but not with OnFailure (rule 5)',
      'Stopped containers > is Succeeded or Failed when ended is true, whatever the policy (rule 6)',
    ],
  },
  {
    name: 'counts-a-former-success',
    find: "return terminated ? 'succeeded' : 'restarting';",
    replace: "return 'succeeded';",
    fails: [
      "Stopped containers > doesn't count a container waiting to restart as succeeded, even after exit code 0 (rules 1, 5)",
      'Stopped containers > is Succeeded or Failed when ended is true, whatever the policy (rule 6)',
    ],
  },
  {
    name: 'does-not-know-the-end',
    find: "restartPolicy === 'Always' && !ended",
    replace: "restartPolicy === 'Always'",
    fails: [
      'Stopped containers > is Succeeded or Failed when ended is true, whatever the policy (rule 6)',
    ],
  },
  {
    name: 'hopes-for-a-restart-at-the-end',
    find: "restartPolicy === 'Never' || ended ?",
    replace: "restartPolicy === 'Never' ?",
    fails: [
      'Stopped containers > is Succeeded or Failed when ended is true, whatever the policy (rule 6)',
    ],
  },
  {
    name: 'ends-a-pod-that-still-runs',
    find: "  if (all.includes('running')) return 'Running';\n",
    replace: "  if (all.includes('running') && !ended) return 'Running';\n",
    fails: [
      'Stopped containers > gives running and unstarted containers precedence over ended (rules 2, 3, 6)',
      'Sidecars > stays Running while a sidecar is running (rules 3, 10)',
    ],
  },
  {
    name: 'lets-a-running-init-container-pass',
    find: "inits.includes('not started') || inits.includes('running')",
    replace: "inits.includes('not started')",
    fails: [
      "Init containers > stays Pending while an init container is running or hasn't started (rule 8)",
    ],
  },
  {
    name: 'forgets-init-containers-of-a-running-pod',
    find: "  if (inits.includes('not started') || inits.includes('running')) return 'Pending';\n",
    replace:
      "  if (inits.some((stage) => stage === 'not started' || stage === 'running') && !stagesOf(containers).includes('running')) return 'Pending';\n",
    fails: [
      "Init containers > stays Pending while an init container is running or hasn't started (rule 8)",
    ],
  },
  {
    name: 'fails-with-every-policy-before-it-starts',
    find: "restartPolicy === 'Never' && inits.includes('failed')",
    replace: "inits.includes('failed')",
    fails: ['Init containers > fails the Pod for a failed init container only with Never (rule 7)'],
  },
  {
    name: 'never-fails-before-it-starts',
    find: "  if (restartPolicy === 'Never' && inits.includes('failed')) return 'Failed';\n",
    replace: '',
    fails: [
      'Init containers > fails the Pod for a failed init container only with Never (rule 7)',
      'Init containers > gives a failed init container precedence over everything else (rules 7, 8)',
    ],
  },
  {
    name: 'is-pending-before-it-fails',
    find: "restartPolicy === 'Never' && inits.includes('failed')",
    replace:
      "restartPolicy === 'Never' && inits.every((stage) => stage === 'failed') && inits.length > 0",
    fails: [
      'Init containers > gives a failed init container precedence over everything else (rules 7, 8)',
    ],
  },
  {
    name: 'treats-sidecars-as-plain',
    find: 'stagesOf(initContainers.filter((container) => !isSidecar(container)))',
    replace: 'stagesOf(initContainers)',
    fails: [
      "Sidecars > doesn't become Pending just because a sidecar is still running (rules 9, 10)",
    ],
  },
  {
    name: 'does-not-wait-for-a-sidecar-to-start',
    find: "  if (isSidecarStarting(pod)) return 'Pending';\n",
    replace: '',
    fails: ['Sidecars > keeps a new Pod Pending until its sidecar has started (rule 9)'],
  },
  {
    name: 'does-not-count-sidecars',
    find: '[...main, ...stagesOf(initContainers.filter(isSidecar))]',
    replace: '[...main]',
    fails: [
      "Sidecars > is Pending if a sidecar hasn't started, even with running containers (rules 2, 10)",
      'Sidecars > stays Running while a sidecar is running (rules 3, 10)',
    ],
  },
  {
    name: 'lets-a-sidecar-fail-the-pod',
    find: "main.every((stage) => stage === 'succeeded')",
    replace: "all.every((stage) => stage === 'succeeded')",
    fails: ['Sidecars > ignores a stopped sidecar (rule 10)'],
  },
  {
    name: 'keeps-the-type-of-the-other-condition',
    find: 'return { ...containers, type };',
    replace: 'return containers;',
    fails: [
      "Ready > copies the reason and message when containers aren't ready (rule 11)",
      'Ready > is never ready in a terminal phase, whatever its containers report (rule 11)',
    ],
  },
  {
    name: 'waits-for-a-sidecar-after-the-pod-has-failed',
    find: "  if (restartPolicy === 'Never' && inits.includes('failed')) return 'Failed';",
    replace: `  if (isSidecarStarting(pod)) return 'Pending';
  if (restartPolicy === 'Never' && inits.includes('failed')) return 'Failed';`,
    fails: ['Sidecars > keeps a new Pod Pending until its sidecar has started (rule 9)'],
  },
  {
    name: 'keeps-the-conditions-in-a-plain-object',
    find: "conditions.some((condition) => condition.type === gate && condition.status === 'True');",
    replace:
      "Object.fromEntries(conditions.map((each) => [each.type, each.status === 'True']))[gate];",
    fails: ['Ready > handles any gate name (rule 12)'],
  },
  {
    name: 'ignores-the-gates',
    find: 'if (closed.length === 0) return',
    replace: 'if (closed) return',
    fails: [
      'Ready > requires a True condition for every readiness gate (rule 12)',
      'Ready > names every missing gate in the message (rule 12)',
    ],
  },
  {
    name: 'takes-an-absent-gate-for-open',
    find: "conditions.some((condition) => condition.type === gate && condition.status === 'True')",
    replace:
      "conditions.every((condition) => condition.type !== gate || condition.status === 'True')",
    fails: [
      'Ready > requires a True condition for every readiness gate (rule 12)',
      'Ready > names every missing gate in the message (rule 12)',
    ],
  },
  {
    name: 'takes-unknown-for-open',
    find: "condition.type === gate && condition.status === 'True'",
    replace: "condition.type === gate && condition.status !== 'False'",
    fails: ['Ready > requires a True condition for every readiness gate (rule 12)'],
  },
  {
    name: 'names-only-the-first-gate',
    find: "closed.join(', ')",
    replace: 'closed[0]',
    fails: ['Ready > names every missing gate in the message (rule 12)'],
  },
  {
    name: 'reads-the-old-phase',
    find: 'const containers = containersReady(pod, phase);',
    replace:
      'const containers = containersReady(pod, (pod.status?.phase as PodPhase | undefined) ?? phase);',
    fails: ['Ready > is never ready in a terminal phase, whatever its containers report (rule 11)'],
  },
  {
    name: 'lets-an-ended-pod-run-again',
    find: "before === 'Succeeded' || before === 'Failed' ? before : podPhase(pod, ended)",
    replace: 'podPhase(pod, ended)',
    fails: ['Status updates > keeps a Succeeded or Failed phase (rules 13, 14)'],
  },
  {
    name: 'keeps-every-phase',
    find: "before === 'Succeeded' || before === 'Failed' ? before : podPhase(pod, ended)",
    replace: '(before as PodPhase | undefined) ?? podPhase(pod, ended)',
    fails: [
      'Status updates > keeps a Succeeded or Failed phase (rules 13, 14)',
      'Status updates > computes the conditions from the new phase (rule 14)',
    ],
  },
  {
    name: 'makes-conditions-of-the-old-phase',
    find: 'ownConditions(pod, phase)',
    replace: 'ownConditions(pod, (before as PodPhase | undefined) ?? phase)',
    fails: ['Status updates > computes the conditions from the new phase (rule 14)'],
  },
  {
    name: 'makes-conditions-of-the-new-phase',
    find: 'ownConditions(pod, phase)',
    replace: 'ownConditions(pod, podPhase(pod, ended))',
    fails: ['Status updates > keeps a Succeeded or Failed phase (rules 13, 14)'],
  },
  {
    name: 'promises-anew-each-time',
    find: 'phase, qosClass: promised,',
    replace: 'phase, qosClass: qosClass(pod),',
    fails: ['Status updates > never changes the QoS class (rule 16)'],
  },
  {
    name: 'throws-away-what-others-say',
    find: 'conditions: [...others, ...own]',
    replace: 'conditions: own',
    fails: [
      "Status updates > keeps the rest of the status and other components' conditions (rules 14, 16)",
    ],
  },
  {
    name: 'appends-to-the-old-conditions',
    find: 'const others = conditions.filter(({ type }) => !own.some((condition) => condition.type === type));',
    replace: 'const others = conditions;',
    fails: ['Status updates > returns the same status when called again (rules 13 to 16)'],
  },
  {
    name: 'writes-into-the-old-conditions',
    find: '  return { ...pod.status, phase, qosClass: promised, conditions: [...others, ...own] };',
    replace:
      '  conditions.splice(0, conditions.length, ...others, ...own);\n  return { ...pod.status, phase, qosClass: promised, conditions };',
    fails: ["Status updates > doesn't modify the Pod (rule 16)"],
  },
  {
    name: 'stamps-every-condition-anew',
    find: 'lastTransitionTime: since ?? formatTime(now)',
    replace: 'lastTransitionTime: formatTime(now)',
    fails: [
      'Status updates > updates lastTransitionTime only when the status changes (rule 15)',
      "Status updates > doesn't treat a new reason as a transition (rule 15)",
    ],
  },
  {
    name: 'keeps-the-time-of-another-status',
    find: 'old?.status === condition.status ? old.lastTransitionTime : undefined',
    replace: 'old?.lastTransitionTime',
    fails: ['Status updates > updates lastTransitionTime only when the status changes (rule 15)'],
  },
  {
    name: 'takes-a-missing-condition-for-false',
    find: 'const since = old?.status === condition.status ? old.lastTransitionTime : undefined;\n    return { ...condition, lastTransitionTime: since ?? formatTime(now) };',
    replace:
      "const isSame = (old?.status ?? 'False') === condition.status;\n    return { ...condition, lastTransitionTime: isSame ? old?.lastTransitionTime : formatTime(now) };",
    fails: [
      'Status updates > treats the first status, and a change from Unknown, as a transition (rule 15)',
    ],
  },
  {
    name: 'takes-unknown-for-false',
    find: 'old?.status === condition.status ?',
    replace: "old && (old.status === 'True') === (condition.status === 'True') ?",
    fails: [
      'Status updates > treats the first status, and a change from Unknown, as a transition (rule 15)',
    ],
  },
  {
    name: 'takes-a-new-reason-for-a-transition',
    find: 'old?.status === condition.status ?',
    replace: 'old?.status === condition.status && old.reason === condition.reason ?',
    fails: ["Status updates > doesn't treat a new reason as a transition (rule 15)"],
  },
  {
    name: 'never-ends-a-pod',
    find: 'before : podPhase(pod, ended)',
    replace: 'before : podPhase(pod, false)',
    fails: ['Status updates > takes ended into account (rules 6, 13)'],
  },
  {
    name: 'drops-the-rest-of-the-status',
    find: 'return { ...pod.status, phase,',
    replace: 'return { phase,',
    fails: [
      "Status updates > keeps the rest of the status and other components' conditions (rules 14, 16)",
      'Status updates > returns the same status when called again (rules 13 to 16)',
    ],
  },
  {
    name: 'only-exit-code-1-is-a-failure',
    find: 'end.exitCode !== 0',
    replace: 'end.exitCode === 1',
    fails: ['Stopped containers > treats every nonzero exit code as a failure (rules 1, 5)'],
  },
  {
    name: 'looks-at-ten-containers',
    find: 'const main = stagesOf(containers);',
    replace: 'const main = stagesOf(containers.slice(0, 10));',
    fails: ['Stopped containers > checks every one of many containers (rules 2, 5)'],
  },
  {
    name: 'a-gate-is-open-if-a-name-begins-alike',
    find: 'condition.type === gate &&',
    replace: 'condition.type.startsWith(gate) &&',
    fails: ['Ready > requires a True condition for every readiness gate (rule 12)'],
  },
  {
    name: 'drops-conditions-whose-names-begin-alike',
    find: '!own.some((condition) => condition.type === type)',
    replace: '!own.some((condition) => type.startsWith(condition.type))',
    fails: ["Status updates > keeps other components' conditions, whatever their names (rule 14)"],
  },
  {
    name: 'remembers-the-class-by-name',
    find: 'export function nextStatus(pod: Pod, now: number, ended: boolean): PodStatus {',
    replace: `const classes = new Map<string | undefined, ReturnType<typeof qosClass>>();
export function nextStatus(given: Pod, now: number, ended: boolean): PodStatus {
  const { metadata: { name } = {}, status } = given;
  if (name && !classes.has(name)) classes.set(name, status?.qosClass ?? qosClass(given));
  const pod = name ? { ...given, status: { ...status, qosClass: classes.get(name)! } } : given;`,
    fails: [
      'Status updates > treats a new Pod that reuses a name as a different Pod (rules 13 to 16)',
    ],
  },
  {
    name: 'remembers-the-phase-by-name',
    find: 'export function nextStatus(pod: Pod, now: number, ended: boolean): PodStatus {\n  const { phase: before,',
    replace:
      "const phases = new Map<string, string>();\nexport function nextStatus(pod: Pod, now: number, ended: boolean): PodStatus {\n  const name = pod.metadata?.name ?? '';\n  if (name && pod.status?.phase) phases.set(name, pod.status.phase);\n  const { phase: before = phases.get(name),",
    fails: [
      'Status updates > treats a new Pod that reuses a name as a different Pod (rules 13 to 16)',
    ],
  },
  {
    name: 'leaves-the-conditions-of-a-pod-that-has-ended',
    find: "  const phase = before === 'Succeeded' || before === 'Failed' ?",
    replace:
      "  if (before === 'Failed' && conditions.length > 0) return pod.status!;\n  const phase = before === 'Succeeded' || before === 'Failed' ?",
    fails: ['Status updates > keeps a Succeeded or Failed phase (rules 13, 14)'],
  },
  {
    name: 'sees-the-last-end-only-in-a-crash-loop',
    find: '(waiting && status',
    replace: "(waiting && (!waiting.reason || waiting.reason === 'CrashLoopBackOff') && status",
    fails: [
      'Phase > decides whether a container has started from its state and last termination alone (rules 1 to 3)',
    ],
  },
  {
    name: 'waits-for-the-startup-probe',
    find: 'if (running) return',
    replace:
      "if (running && status?.started === false) return 'not started';\n  if (running) return",
    fails: [
      'Phase > decides whether a container has started from its state and last termination alone (rules 1 to 3)',
    ],
  },
  {
    name: 'takes-the-earlier-end-first',
    find: 'terminated ?? (waiting && status?.lastState?.terminated)',
    replace: '((waiting || terminated) && status?.lastState?.terminated) || terminated',
    fails: [
      'Stopped containers > looks only at the latest exit code, however many restarts came before (rules 1, 5)',
    ],
  },
  {
    name: 'gives-up-after-many-restarts',
    find: '  // All have stopped.',
    replace:
      "  if (restartPolicy === 'OnFailure' && pod.status?.containerStatuses?.some((s) => s.restartCount > 6)) return 'Failed';\n  // All have stopped.",
    fails: [
      'Stopped containers > looks only at the latest exit code, however many restarts came before (rules 1, 5)',
    ],
  },
  {
    name: 'takes-a-deletion-for-the-end',
    find: '  const main = stagesOf(containers);',
    replace:
      '  const main = stagesOf(containers);\n  ended ||= pod.metadata?.deletionTimestamp !== undefined;',
    fails: [
      'Stopped containers > relies only on ended to know that the Pod was stopped permanently (rules 4 to 6)',
    ],
  },
  {
    name: 'a-pod-that-is-being-deleted-is-never-ready',
    find: '  const conditions = pod.status?.conditions ?? [];',
    replace:
      "  if (pod.metadata?.deletionTimestamp) return { type, status: 'False', reason: 'Terminating' };\n  const conditions = pod.status?.conditions ?? [];",
    fails: ['Ready > depends only on the containers and the readiness gates (rules 11, 12)'],
  },
  {
    name: 'takes-every-condition-of-others-for-a-gate',
    find: 'if (closed.length === 0) return',
    replace:
      "if (closed.length === 0 && !conditions.some((c) => c.type.includes('/') && c.status === 'False')) return",
    fails: ['Ready > depends only on the containers and the readiness gates (rules 11, 12)'],
  },
  {
    name: 'a-new-message-is-a-transition',
    find: 'old?.status === condition.status ?',
    replace:
      'old?.status === condition.status && (old.reason !== condition.reason || old.message === condition.message) ?',
    fails: ["Status updates > doesn't treat a new message as a transition (rules 14, 15)"],
  },
  {
    name: 'reads-the-last-end-of-any-container',
    find: '(waiting && status?.lastState?.terminated)',
    replace: 'status?.lastState?.terminated',
    fails: ['Phase > uses lastState only for a waiting container (rules 1, 2)'],
  },
];
