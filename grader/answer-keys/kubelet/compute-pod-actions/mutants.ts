import type { Mutant } from '../../../author/mutant.ts';

/**
 * Common mistakes in managing a Pod's containers, each a single change to the reference solution.
 */
export const mutants: Mutant[] = [
  {
    name: 'does-not-start-what-was-only-made',
    find: "if (!run || run.state === 'Created') return",
    replace: 'if (!run) return',
    fails: ['Containers > starts a container that has never started, whatever the policy (rule 1)'],
  },
  {
    name: 'restarts-what-has-succeeded',
    find: "(restartPolicy === 'OnFailure' && hasFailed)",
    replace: "restartPolicy === 'OnFailure'",
    fails: ['Containers > restarts an exited container according to the policy (rule 2)'],
  },
  {
    name: 'leaves-what-has-succeeded-with-always',
    find: "restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && hasFailed)",
    replace: "restartPolicy !== 'Never' && hasFailed",
    fails: ['Containers > restarts an exited container according to the policy (rule 2)'],
  },
  {
    name: 'looks-at-the-oldest-run',
    find: 'return status.containers.find((run) => run.name === name);',
    replace: 'return status.containers.findLast((run) => run.name === name);',
    fails: ["Containers > looks only at a container's newest run (rules 1 to 3)"],
  },
  {
    name: 'looks-at-the-run-that-started-last',
    find: 'return status.containers.find((run) => run.name === name);',
    replace:
      'return status.containers\n    .filter((run) => run.name === name)\n    .toSorted((a, b) => (b.startedAt ?? 0) - (a.startedAt ?? 0))[0];',
    fails: ["Containers > looks only at a container's newest run (rules 1 to 3)"],
  },
  {
    name: 'looks-up-runs-in-a-plain-object',
    find: 'return status.containers.find((run) => run.name === name);',
    replace:
      'const runs: Record<string, RuntimeContainer> = {};\n  for (const run of status.containers) runs[run.name] ??= run;\n  return runs[name];',
    fails: ['Containers > handles any container name (rule 1)'],
  },
  {
    name: 'leaves-the-sandbox-of-a-finished-pod',
    find: '  if (!changes.some(({ start, keep }) => start || keep)) return endPod(attempt);\n',
    replace: '',
    fails: ['Containers > ends the Pod when there is nothing to keep or start (rule 4)'],
  },
  {
    name: 'kills-the-pod-that-still-runs',
    find: 'changes.some(({ start, keep }) => start || keep)',
    replace: 'changes.some(({ start }) => start)',
    fails: [
      'Containers > keeps a running container (rule 3)',
      'Containers > ends the Pod when there is nothing to keep or start (rule 4)',
    ],
  },
  {
    name: 'starts-a-twin',
    find: "return { name, kill: { id, reason: 'Unknown' }, start: true };",
    replace: 'return { name, start: true };',
    fails: ['Killing > kills an Unknown run before starting another (rule 5)'],
  },
  {
    name: 'asks-the-policy-about-the-unknown',
    find: "kill: { id, reason: 'Unknown' }, start: true",
    replace: "kill: { id, reason: 'Unknown' }, start: restartPolicy !== 'Never'",
    fails: ['Killing > kills an Unknown run before starting another (rule 5)'],
  },
  {
    name: 'never-looks-at-the-image',
    find: 'run.specHash !== hashContainer(container)',
    replace: "run.specHash === ''",
    fails: ['Killing > replaces a container whose image changed, whatever the policy (rule 6)'],
  },
  {
    name: 'asks-the-policy-about-a-new-image',
    find: "kill: { id, reason: 'SpecChanged' }, start: true",
    replace: "kill: { id, reason: 'SpecChanged' }, start: restartPolicy !== 'Never'",
    fails: ['Killing > replaces a container whose image changed, whatever the policy (rule 6)'],
  },
  {
    name: 'replaces-what-has-ended',
    find: "  if (run.state === 'Exited') {",
    replace: "  if (run.state === 'Exited' && run.specHash === hashContainer(container)) {",
    fails: [
      "Killing > doesn't restart an exited container just because its image changed (rules 2, 6)",
    ],
  },
  {
    name: 'asks-the-probes-before-the-image',
    find: '  // The policy only covers containers that exit on their own.',
    replace:
      "  if (results('liveness', id) === 'failure')\n    return { name, kill: { id, reason: 'LivenessProbe' }, start: restartPolicy !== 'Never' };\n  // The policy only covers containers that exit on their own.",
    fails: [
      'Killing > checks the image before the probes, and liveness before startup (rules 6, 7)',
    ],
  },
  {
    name: 'asks-the-startup-probe-first',
    find: "  const start = restartPolicy !== 'Never';",
    replace:
      "  const start = restartPolicy !== 'Never';\n  if (results('startup', id) === 'failure')\n    return { name, kill: { id, reason: 'StartupProbe' }, start };",
    fails: [
      'Killing > checks the image before the probes, and liveness before startup (rules 6, 7)',
    ],
  },
  {
    name: 'restarts-what-hangs-with-never',
    find: "kill: { id, reason: 'LivenessProbe' }, start }",
    replace: "kill: { id, reason: 'LivenessProbe' }, start: true }",
    fails: ['Killing > kills a container that fails a probe, then follows the policy (rule 7)'],
  },
  {
    name: 'kills-and-forgets',
    find: "kill: { id, reason: 'LivenessProbe' }, start }",
    replace: "kill: { id, reason: 'LivenessProbe' } }",
    fails: ['Killing > kills a container that fails a probe, then follows the policy (rule 7)'],
  },
  {
    name: 'does-not-ask-the-startup-probe',
    find: "  if (results('startup', id) === 'failure')\n    return { name, kill: { id, reason: 'StartupProbe' }, start };\n",
    replace: '',
    fails: ['Killing > kills a container that fails a probe, then follows the policy (rule 7)'],
  },
  {
    name: 'takes-silence-for-a-failure',
    find: "results('liveness', id) === 'failure'",
    replace: "results('liveness', id) !== 'success'",
    fails: ['Killing > kills nothing while a probe has no result yet (rule 7)'],
  },
  {
    name: 'keeps-the-old-attempt',
    find: 'newest.attempt + 1 : 0',
    replace: 'newest.attempt : 0',
    fails: ['Sandbox > starts over when the sandbox is lost (rules 8, 9)'],
  },
  {
    name: 'counts-sandboxes-from-one',
    find: 'newest.attempt + 1 : 0',
    replace: 'newest.attempt + 1 : 1',
    fails: [
      'Sandbox > creates the first sandbox for a new Pod and starts all its containers (rules 8, 9)',
    ],
  },
  {
    name: 'counts-the-sandboxes-that-are-left',
    find: 'newest.attempt + 1 : 0',
    replace: 'status.sandboxes.length : 0',
    fails: ['Sandbox > starts over when the sandbox is lost (rules 8, 9)'],
  },
  {
    name: 'starts-containers-before-their-init-containers',
    find: 'initContainers.slice(0, 1) : left',
    replace: '[...initContainers.slice(0, 1), ...left] : left',
    fails: ['Sandbox > starts only the first init container (rule 9)'],
  },
  {
    name: 'starts-all-init-containers-at-once',
    find: 'initContainers.slice(0, 1) : left',
    replace: 'initContainers : left',
    fails: ['Sandbox > starts only the first init container (rule 9)'],
  },
  {
    name: 'looks-only-at-the-sidecar-that-is-next',
    find: "if (isSidecar(next) || run?.state === 'Running') return toActions(attempt, sidecars);",
    replace: `if (isSidecar(next)) return toActions(attempt, sidecars.slice(-1));
    if (run?.state === 'Running') return toActions(attempt, sidecars);`,
    fails: ['Sidecars > keeps the sidecars before the current init container running (rule 15)'],
  },
  {
    name: 'leaves-out-what-has-succeeded-with-never',
    find: "restartPolicy !== 'OnFailure' || !hasSucceeded(findRun(status, container))",
    replace: "restartPolicy === 'Always' || !hasSucceeded(findRun(status, container))",
    fails: ['Sandbox > ends a Pod with Never only if it had both a sandbox and a run (rule 10)'],
  },
  {
    name: 'runs-a-finished-job-again',
    find: "restartPolicy !== 'OnFailure' || !hasSucceeded(findRun(status, container))",
    replace: "container.name !== ''",
    fails: ["Sandbox > doesn't restart containers that succeeded, with OnFailure (rules 9, 10)"],
  },
  {
    name: 'forgives-a-crash-for-an-old-success',
    find: '!hasSucceeded(findRun(status, container))',
    replace: '!status.containers.some((run) => run.name === container.name && hasSucceeded(run))',
    fails: ["Sandbox > doesn't restart containers that succeeded, with OnFailure (rules 9, 10)"],
  },
  {
    name: 'initializes-a-finished-job',
    find: '  if (left.length === 0) return endPod(attempt);\n',
    replace: '',
    fails: ["Sandbox > doesn't restart containers that succeeded, with OnFailure (rules 9, 10)"],
  },
  {
    name: 'begins-a-second-time',
    find: "  if (restartPolicy === 'Never' && newest && status.containers.length > 0) return endPod(attempt);\n",
    replace: '',
    fails: ['Sandbox > ends a Pod with Never only if it had both a sandbox and a run (rule 10)'],
  },
  {
    name: 'gives-up-before-anything-was-made',
    find: "restartPolicy === 'Never' && newest && status.containers.length > 0",
    replace: "restartPolicy === 'Never' && newest",
    fails: ['Sandbox > ends a Pod with Never only if it had both a sandbox and a run (rule 10)'],
  },
  {
    name: 'starts-all-over-when-init-containers-are-gone',
    find: 'initContainers.findLastIndex((container) => findRun(status, container))',
    replace: 'initContainers.findIndex((container) => !hasSucceeded(findRun(status, container)))',
    fails: [
      'Init containers > runs init containers one at a time, then starts the containers together (rules 12, 13)',
      'Init containers > counts earlier init containers as done, even if their runs are gone (rule 12)',
    ],
  },
  {
    name: 'initializes-a-running-pod',
    find: '  if (hasBegun) return initContainers.length;\n',
    replace: '',
    fails: [
      'Init containers > counts all init containers as done while a container is running (rule 11)',
    ],
  },
  {
    name: 'takes-an-old-crash-for-a-start',
    find: "return state === 'Created' || state === 'Running';",
    replace: 'return state !== undefined;',
    fails: [
      'Init containers > reruns init containers in a new sandbox, whatever exited before (rules 11, 12)',
    ],
  },
  {
    name: 'replaces-an-init-container-at-work',
    find: "isSidecar(next) || run?.state === 'Running'",
    replace: 'isSidecar(next)',
    fails: ['Init containers > leaves a running init container and the containers alone (rule 13)'],
  },
  {
    name: 'goes-on-after-a-failed-init-container',
    find: 'isDone(container, findRun(status, container)!, results)',
    replace: "findRun(status, container)?.state === 'Exited'",
    fails: [
      'Init containers > restarts a failed init container, or ends the Pod with Never (rule 14)',
    ],
  },
  {
    name: 'restarts-a-failed-init-container-with-never',
    find: "    if (restartPolicy === 'Never' && run && run.state !== 'Created') return endPod(attempt);\n",
    replace: '',
    fails: [
      'Init containers > restarts a failed init container, or ends the Pod with Never (rule 14)',
      'Init containers > treats an Unknown init container as failed, and kills it first (rule 14)',
    ],
  },
  {
    name: 'gives-up-on-an-init-container-that-was-only-made',
    find: "run && run.state !== 'Created'",
    replace: 'run',
    fails: ["Init containers > doesn't treat a Created init container as failed (rule 13)"],
  },
  {
    name: 'gives-up-on-a-lost-sidecar',
    find: "    if (isSidecar(next) || run?.state === 'Running')",
    replace:
      "    if (restartPolicy === 'Never' && run?.state === 'Unknown') return endPod(attempt);\n    if (isSidecar(next) || run?.state === 'Running')",
    fails: [
      "Sidecars > restarts an exited sidecar under every policy, and doesn't count it as done (rule 15)",
    ],
  },
  {
    name: 'asks-the-pod-about-its-sidecars',
    find: ".filter(isSidecar), 'Always')",
    replace: '.filter(isSidecar), restartPolicy)',
    fails: [
      "Sidecars > restarts an exited sidecar under every policy, and doesn't count it as done (rule 15)",
      'Sidecars > kills and restarts sidecars like containers, under every policy (rule 15)',
    ],
  },
  {
    name: 'forgets-earlier-sidecars',
    find: 'initContainers.slice(0, done + 1)',
    replace: 'initContainers.slice(done, done + 1)',
    fails: [
      'Sidecars > keeps the sidecars before the current init container running (rule 15)',
      'Sidecars > keeps all sidecars running once a container is Running or Created (rules 11, 15)',
    ],
  },
  {
    name: 'forgets-the-sidecar-whose-turn-it-is',
    find: 'initContainers.slice(0, done + 1)',
    replace: 'initContainers.slice(0, done)',
    fails: ['Sidecars > starts the next container as soon as a sidecar is running (rule 15)'],
  },
  {
    name: 'starts-all-sidecars-at-once',
    find: 'initContainers.slice(0, done + 1).filter',
    replace: 'initContainers.filter',
    fails: ['Sidecars > starts the next container as soon as a sidecar is running (rule 15)'],
  },
  {
    name: 'takes-the-init-containers-out-of-the-pod',
    find: 'initContainers.slice(0, done + 1)',
    replace: 'initContainers.splice(0, done + 1)',
    fails: ["Sidecars > doesn't modify its arguments"],
  },
  {
    name: 'lets-a-sidecar-keep-the-pod-alive',
    find: '!changes.some(({ start, keep })',
    replace: '![...sidecars, ...changes].some(({ start, keep })',
    fails: ["Sidecars > doesn't let sidecars keep a finished Pod alive (rule 16)"],
  },
  {
    name: 'starts-sidecars-last',
    find: '[...sidecars, ...changes]);',
    replace: '[...changes, ...sidecars]);',
    fails: [
      'Sidecars > keeps all sidecars running once a container is Running or Created (rules 11, 15)',
    ],
  },
  {
    name: 'takes-only-positive-exit-codes-for-failures',
    find: 'const hasFailed = run.exitCode !== 0;',
    replace: 'const hasFailed = (run.exitCode ?? 0) > 0;',
    fails: ['Containers > treats only exit code 0 as success (rule 2)'],
  },
  {
    name: 'an-older-run-counts-as-begun',
    find: "    const state = findRun(status, container)?.state;\n    return state === 'Created' || state === 'Running';\n",
    replace:
      "    return status.containers.some(\n      ({ name, state }) => name === container.name && (state === 'Created' || state === 'Running'),\n    );\n",
    fails: [
      'Init containers > reruns init containers in a new sandbox, whatever exited before (rules 11, 12)',
    ],
  },
  {
    name: 'starts-all-sidecars-together',
    find: 'initContainers.slice(0, 1)',
    replace: 'initContainers.filter((each, i) => i === 0 || isSidecar(each))',
    fails: ['Sandbox > starts only the first init container (rule 9)'],
  },
  {
    name: 'after-a-reboot-finished-init-containers-do-not-run-again',
    find: 'initContainers.length > 0 ? initContainers.slice(0, 1) : left',
    replace:
      'initContainers.some((each) => !hasSucceeded(findRun(status, each))) ? initContainers.slice(0, 1) : left',
    fails: ['Sandbox > starts only the first init container (rule 9)'],
  },
  {
    name: 'with-on-failure-finished-init-containers-do-not-run-again',
    find: 'initContainers.length > 0 ? initContainers.slice(0, 1) : left',
    replace:
      "initContainers.length > 0\n    ? initContainers.filter((each) => restartPolicy !== 'OnFailure' || !hasSucceeded(findRun(status, each))).slice(0, 1)\n    : left",
    fails: ["Sandbox > doesn't restart containers that succeeded, with OnFailure (rules 9, 10)"],
  },
  {
    name: 'what-has-succeeded-never-runs-again',
    find: 'if (left.length === 0) return',
    replace: 'if (containers.every((each) => hasSucceeded(findRun(status, each)))) return',
    fails: ['Sandbox > starts over when the sandbox is lost (rules 8, 9)'],
  },
  {
    name: 'remembers-the-hash-of-a-run',
    find: 'run.specHash !== hashContainer(container)',
    replace: 'run.specHash !== ((compare as any)[id] ??= hashContainer(container))',
    fails: [
      'Sidecars > takes a Pod through a start, a crash, a new image and a reboot (rules 1 to 16)',
    ],
  },
  {
    name: 'ends-a-job-of-which-a-part-never-ran',
    find: 'if (left.length === 0) return',
    replace:
      "if (restartPolicy === 'OnFailure' && status.containers.length > 0 && status.containers.every(hasSucceeded)) return",
    fails: ["Sandbox > doesn't restart containers that succeeded, with OnFailure (rules 9, 10)"],
  },
  {
    name: 'kills-while-liveness-is-unknown',
    find: "results('liveness', id) === 'failure'",
    replace: "(results('liveness', id) ?? 'success') !== 'success'",
    fails: ['Killing > kills only for a failed liveness or startup probe (rule 7)'],
  },
];
