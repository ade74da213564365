import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in a probe worker, each a single edit to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'believes-that-a-new-container-is-ready',
    find: "readiness: 'failure', startup",
    replace: "readiness: 'success', startup",
    fails: ['Thresholds > starts a readiness worker with the result failure (rule 1)'],
  },
  {
    name: 'believes-that-a-new-container-is-dead',
    find: "liveness: 'success', readiness",
    replace: "liveness: 'failure', readiness",
    fails: ['Thresholds > starts a liveness worker with the result success (rule 1)'],
  },
  {
    name: 'takes-a-new-container-for-started',
    find: "startup: 'unknown' }",
    replace: "startup: 'success' }",
    fails: ['Thresholds > starts a startup worker with the result unknown (rule 1)'],
  },
  {
    name: 'keeps-the-belief-for-the-next-container',
    find: `    this.#result = firstResult[this.#type];
`,
    replace: `    this.#result ??= firstResult[this.#type];
`,
    fails: ['Thresholds > resets to the initial result for a new container (rule 1)'],
  },
  {
    name: 'counts-failures-that-are-not-in-a-row',
    find: 'this.#streak = answer === this.#last ? this.#streak + 1 : 1;',
    replace: "this.#streak = answer === 'failure' || answer === this.#last ? this.#streak + 1 : 1;",
    fails: ['Thresholds > ends a streak of failures on a success (rule 2)'],
  },
  {
    name: 'needs-one-answer-too-many',
    find: "if (this.#streak < (answer === 'success' ? successThreshold : failureThreshold)) return;",
    replace:
      "if (this.#streak <= (answer === 'success' ? successThreshold : failureThreshold)) return;",
    fails: ['Thresholds > needs one success or three consecutive failures by default (rule 2)'],
  },
  {
    name: 'believes-every-answer',
    find: `    if (this.#streak < (answer === 'success' ? successThreshold : failureThreshold)) return;
`,
    replace: '',
    fails: ['Thresholds > needs one success or three consecutive failures by default (rule 2)'],
  },
  {
    name: 'uses-the-failure-threshold-for-both',
    find: "answer === 'success' ? successThreshold : failureThreshold",
    replace: 'failureThreshold',
    fails: ['Thresholds > needs one success or three consecutive failures by default (rule 2)'],
  },
  {
    name: 'counts-a-broken-probe-as-a-failure',
    find: `  } catch {
    return undefined;`,
    replace: `  } catch {
    return 'failure';`,
    fails: ['Thresholds > changes nothing and keeps the streak when ask throws (rule 3)'],
  },
  {
    name: 'lets-the-probe-throw',
    find: `  try {
    return ask();
  } catch {
    return undefined;
  }`,
    replace: '  return ask();',
    fails: ['Thresholds > changes nothing and keeps the streak when ask throws (rule 3)'],
  },
  {
    name: 'begins-a-new-row-after-a-broken-probe',
    find: `    if (answer === undefined) return;
`,
    replace: `    if (answer === undefined) {
      this.#streak = 0;
      return;
    }
`,
    fails: ['Thresholds > changes nothing and keeps the streak when ask throws (rule 3)'],
  },
  {
    name: 'asks-one-moment-too-late',
    find: 'this.#probe.initialDelaySeconds * 1000',
    replace: 'this.#probe.initialDelaySeconds * 1000 + 1',
    fails: ['When to probe > probes at the exact moment the initial delay ends (rule 4)'],
  },
  {
    name: 'takes-the-delay-for-milliseconds',
    find: 'this.#probe.initialDelaySeconds * 1000',
    replace: 'this.#probe.initialDelaySeconds',
    fails: ["When to probe > doesn't probe until the initial delay has passed (rule 4)"],
  },
  {
    name: 'delays-nobody',
    find: `    if (this.#isDelayed(running.startedAt, now)) return true;
`,
    replace: '',
    fails: ["When to probe > doesn't probe until the initial delay has passed (rule 4)"],
  },
  {
    name: 'does-not-wait-for-the-start',
    find: "if ((status.started === true) === (this.#type === 'startup')) return true;",
    replace: "if (status.started === true && this.#type === 'startup') return true;",
    fails: [
      'When to probe > holds back liveness and readiness until the container has started (rule 5)',
    ],
  },
  {
    name: 'asks-for-the-start-for-ever',
    find: "if ((status.started === true) === (this.#type === 'startup')) return true;",
    replace: "if (status.started !== true && this.#type !== 'startup') return true;",
    fails: ['When to probe > runs the startup probe only until the container has started (rule 5)'],
  },
  {
    name: 'takes-an-absent-started-for-true',
    find: '(status.started === true)',
    replace: '(status.started !== false)',
    fails: [
      'When to probe > holds back liveness and readiness until the container has started (rule 5)',
    ],
  },
  {
    name: 'goes-on-after-the-pod-has-ended',
    find: `    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return false;
`,
    replace: '',
    fails: ['Container lifecycle > stops when the Pod has succeeded or failed (rule 6)'],
  },
  {
    name: 'takes-a-success-for-the-end-with-on-failure',
    find: 'return !terminated || this.#willRestart(pod);',
    replace: `return (
        !terminated ||
        (this.#willRestart(pod) &&
          !(pod.spec?.restartPolicy === 'OnFailure' && terminated.exitCode === 0))
      );`,
    fails: [
      "Container lifecycle > stops when the container has terminated and won't restart (rule 8)",
    ],
  },
  {
    name: 'believes-the-old-status',
    find: "status.state?.running !== undefined && hasPassed('startup')",
    replace: "status.started || (status.state?.running !== undefined && hasPassed('startup'))",
    fails: [
      "Started and ready > marks a container that isn't running as neither started nor ready (rules 12 and 13)",
    ],
  },
  {
    name: 'waits-for-a-container-that-will-never-be',
    find: `    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return false;
    const status = findStatus(pod, this.#container.name);
    if (!status?.containerID) return true;
`,
    replace: `    const status = findStatus(pod, this.#container.name);
    if (!status?.containerID) return true;
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return false;
`,
    fails: ['Container lifecycle > stops when the Pod has succeeded or failed (rule 6)'],
  },
  {
    name: 'goes-on-after-a-success',
    find: "pod.status?.phase === 'Succeeded' || ",
    replace: '',
    fails: ['Container lifecycle > stops when the Pod has succeeded or failed (rule 6)'],
  },
  {
    name: 'keeps-believing-in-what-has-crashed',
    find: `      this.#result = 'failure';
      return !terminated`,
    replace: '      return !terminated',
    fails: [
      'Container lifecycle > sets failure for every probe type and every state other than running (rules 7 and 8)',
    ],
  },
  {
    name: 'gives-up-with-every-end',
    find: 'return !terminated || this.#willRestart(pod);',
    replace: 'return !terminated;',
    fails: [
      'Container lifecycle > sets failure for every probe type and every state other than running (rules 7 and 8)',
    ],
  },
  {
    name: 'waits-for-what-never-comes-back',
    find: 'return !terminated || this.#willRestart(pod);',
    replace: 'return true;',
    fails: [
      "Container lifecycle > stops when the container has terminated and won't restart (rule 8)",
    ],
  },
  {
    name: 'gives-up-while-it-waits',
    find: 'return !terminated || this.#willRestart(pod);',
    replace: 'return this.#willRestart(pod);',
    fails: [
      "Container lifecycle > stops when the container has terminated and won't restart (rule 8)",
    ],
  },
  {
    name: 'takes-on-failure-for-never',
    find: "pod.spec?.restartPolicy !== 'Never'",
    replace: "(pod.spec?.restartPolicy ?? 'Always') === 'Always'",
    fails: [
      "Container lifecycle > stops when the container has terminated and won't restart (rule 8)",
    ],
  },
  {
    name: 'forgets-that-sidecars-come-back',
    find: " || this.#container.restartPolicy === 'Always'",
    replace: '',
    fails: [
      "Container lifecycle > stops when the container has terminated and won't restart (rule 8)",
    ],
  },
  {
    name: 'kills-what-is-to-end',
    find: `    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
`,
    replace: '',
    fails: [
      'Container lifecycle > never reports a container as dead while its Pod is being deleted (rule 9)',
    ],
  },
  {
    name: 'lets-deleted-pods-stay-ready',
    find: "pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness'",
    replace: 'pod.metadata?.deletionTimestamp !== undefined',
    fails: ['Container lifecycle > lets a Pod become unready while it is being deleted (rule 9)'],
  },
  {
    name: 'leaves-the-last-belief-when-deleted',
    find: `      this.#result = 'success';
      return false;`,
    replace: '      return false;',
    fails: [
      'Container lifecycle > honors a deletion during the initial delay and before the container has started (rule 9)',
    ],
  },
  {
    name: 'forgives-a-crash-before-the-start',
    find: `    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#willRestart(pod);
    }
`,
    replace: `    if ((status.started === true) === (this.#type === 'startup')) return true;
    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#willRestart(pod);
    }
`,
    fails: [
      'Container lifecycle > sets failure for every probe type and every state other than running (rules 7 and 8)',
    ],
  },
  {
    name: 'waits-for-the-start-of-what-is-deleted',
    find: `    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
`,
    replace: `    if ((status.started === true) === (this.#type === 'startup')) return true;
    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
`,
    fails: [
      'Container lifecycle > honors a deletion during the initial delay and before the container has started (rule 9)',
    ],
  },
  {
    name: 'waits-for-the-delay-of-what-is-deleted',
    find: `    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
`,
    replace: `    if (this.#isDelayed(running.startedAt, now)) return true;
    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
`,
    fails: [
      'Container lifecycle > honors a deletion during the initial delay and before the container has started (rule 9)',
    ],
  },
  {
    name: 'goes-on-asking-what-is-killed',
    find: `    if (this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure'))
      this.#hold();
`,
    replace: '',
    fails: ['On hold > stops a liveness worker from probing after its failure (rules 10 and 11)'],
  },
  {
    name: 'holds-readiness',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type === 'startup' || answer === 'failure'",
    fails: [
      'On hold > keeps probing liveness after a success, and readiness after any answer (rule 10)',
    ],
  },
  {
    name: 'holds-a-live-container',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type !== 'readiness'",
    fails: [
      'On hold > keeps probing liveness after a success, and readiness after any answer (rule 10)',
    ],
  },
  {
    name: 'holds-only-liveness',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type === 'liveness' && answer === 'failure'",
    fails: ['On hold > stops a startup worker from probing after its failure (rules 10 and 11)'],
  },
  {
    name: 'asks-again-after-the-start',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type !== 'readiness' && answer === 'failure'",
    fails: ['On hold > stops a startup worker from probing after its success (rules 10 and 11)'],
  },
  {
    name: 'holds-for-ever',
    find: `    this.#isOnHold = false;
`,
    replace: '',
    fails: ['On hold > ends the hold and starts a new streak for a new container (rule 11)'],
  },
  {
    name: 'carries-the-row-over-a-hold',
    find: `    this.#streak = 0;
`,
    replace: '',
    fails: ['On hold > ends the hold and starts a new streak for a new container (rule 11)'],
  },
  {
    name: 'looks-at-the-state-before-the-hold',
    find: `    if (this.#isOnHold) return true;
    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#willRestart(pod);
    }
`,
    replace: `    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#willRestart(pod);
    }
    if (this.#isOnHold) return true;
`,
    fails: ['On hold > ignores a stopped container or a deleted Pod while on hold (rule 11)'],
  },
  {
    name: 'is-ready-before-it-is-started',
    find: "ready: started && hasPassed('readiness')",
    replace: "ready: status.state?.running !== undefined && hasPassed('readiness')",
    fails: [
      "Started and ready > isn't ready before it has started, and ignores liveness (rule 13)",
    ],
  },
  {
    name: 'takes-what-is-unknown-for-passed',
    find: "results(type, status.containerID ?? '') === 'success'",
    replace: "(results(type, status.containerID ?? '') ?? 'success') === 'success'",
    fails: [
      'Started and ready > sets started only once the startup probe succeeds (rule 12)',
      'Started and ready > sets ready only once the readiness probe succeeds (rule 13)',
    ],
  },
  {
    name: 'is-started-without-running',
    find: "status.state?.running !== undefined && hasPassed('startup')",
    replace: "hasPassed('startup')",
    fails: [
      "Started and ready > marks a container that isn't running as neither started nor ready (rules 12 and 13)",
    ],
  },
  {
    name: 'makes-a-dead-container-unready',
    find: "started && hasPassed('readiness')",
    replace: "started && hasPassed('liveness') && hasPassed('readiness')",
    fails: [
      "Started and ready > isn't ready before it has started, and ignores liveness (rule 13)",
    ],
  },
  {
    name: 'drops-the-rest-of-the-status',
    find: '{ ...status, started,',
    replace: "{ name: status.name, image: '', imageID: '', restartCount: 0, started,",
    fails: ["Started and ready > keeps all other fields and doesn't modify the argument (rule 13)"],
  },
  {
    name: 'writes-into-the-status',
    find: "{ ...status, started, ready: started && hasPassed('readiness') }",
    replace: "Object.assign(status, { started, ready: started && hasPassed('readiness') })",
    fails: ["Started and ready > keeps all other fields and doesn't modify the argument (rule 13)"],
  },
  {
    name: 'looks-for-a-sidecar-among-the-containers',
    find: 'const status = findStatus(pod, this.#container.name);',
    replace:
      'const status = pod.status?.containerStatuses?.find(({ name }) => name === this.#container.name);',
    fails: ['Container lifecycle > probes a sidecar like any other container (rules 1 and 2)'],
  },
  {
    name: 'changes-only-when-the-row-is-exactly-as-long',
    find: "if (this.#streak < (answer === 'success' ? successThreshold : failureThreshold)) return;",
    replace:
      "if (this.#streak !== (answer === 'success' ? successThreshold : failureThreshold)) return;",
    fails: ['Thresholds > supports a threshold of 30, and recovers after a long streak (rule 2)'],
  },
  {
    name: 'counts-the-delay-with-32-bits',
    find: 'return now - parseTime(startedAt) <',
    replace: 'return ((now - parseTime(startedAt)) | 0) <',
    fails: ['When to probe > still probes a container that has been running for a month (rule 4)'],
  },
  {
    name: 'a-container-stays-started',
    find: "status.state?.running !== undefined && hasPassed('startup')",
    replace:
      "status.state?.running !== undefined && (status.started === true || hasPassed('startup'))",
    fails: ['Started and ready > sets started only once the startup probe succeeds (rule 12)'],
  },
  {
    name: 'waits-until-the-time-to-end-is-over',
    find: 'pod.metadata?.deletionTimestamp !== undefined &&',
    replace:
      'pod.metadata?.deletionTimestamp !== undefined && parseTime(pod.metadata.deletionTimestamp) <= now &&',
    fails: [
      'Container lifecycle > never reports a container as dead while its Pod is being deleted (rule 9)',
    ],
  },
  {
    name: 'does-not-ask-while-the-pod-is-pending',
    find: 'this.#count(runProbe(ask));',
    replace: "if (pod.status?.phase === 'Pending') return true;this.#count(runProbe(ask));",
    fails: [
      'When to probe > probes on every tick, even while the Pod is Pending and not ready (rules 2 and 5)',
    ],
  },
  {
    name: 'liveness-waits-until-the-container-is-ready',
    find: 'this.#count(runProbe(ask));',
    replace:
      "if (this.#type === 'liveness' && status.ready === false && this.#container.readinessProbe) return true;this.#count(runProbe(ask));",
    fails: [
      'When to probe > probes on every tick, even while the Pod is Pending and not ready (rules 2 and 5)',
    ],
  },
  {
    name: 'counts-the-delay-from-the-start-of-the-pod',
    find: 'this.#isDelayed(running.startedAt, now)',
    replace: 'this.#isDelayed(pod.status?.startTime ?? running.startedAt, now)',
    fails: ["When to probe > measures the delay from each container's start (rule 4)"],
  },
  {
    name: 'takes-the-start-of-the-pod-for-a-missing-one',
    find: 'this.#isDelayed(running.startedAt, now)',
    replace: 'this.#isDelayed(running.startedAt ?? pod.status?.startTime, now)',
    fails: ['When to probe > skips the delay when there is no startedAt (rule 4)'],
  },
  {
    name: 'has-no-delay-after-a-restart',
    find: 'if (this.#isDelayed(running.startedAt, now))',
    replace: 'if (!status.restartCount && this.#isDelayed(running.startedAt, now))',
    fails: ["When to probe > measures the delay from each container's start (rule 4)"],
  },
  {
    name: 'has-no-delay-after-a-startup-probe',
    find: 'if (this.#isDelayed(',
    replace: "if ((this.#type === 'startup' || !this.#container.startupProbe) && this.#isDelayed(",
    fails: ['When to probe > applies the delay even after a startup probe (rule 4)'],
  },
  {
    name: 'takes-five-errors-for-a-failure',
    find: 'if (answer === undefined) return;',
    replace:
      "this.errors = answer ? 0 : (this.errors ?? 0) + 1;\n    if (this.errors >= 5) answer = 'failure';\n    if (answer === undefined) return;",
    fails: ['Thresholds > ignores what ask throws, and how often (rule 3)'],
  },
  {
    name: 'takes-an-error-about-time-for-a-failure',
    find: '} catch {\n',
    replace: "} catch (e) { if (/time/i.test(String(e))) return 'failure';\n",
    fails: ['Thresholds > ignores what ask throws, and how often (rule 3)'],
  },
  {
    name: 'skips-a-tick-that-comes-early',
    find: 'this.#count(runProbe(ask));',
    replace:
      'if (now > this.askedAt && now - this.askedAt < this.#probe.periodSeconds * 1000) return true;\n    this.askedAt = now;\n    this.#count(runProbe(ask));',
    fails: [
      'When to probe > probes on every tick, even while the Pod is Pending and not ready (rules 2 and 5)',
    ],
  },
  {
    name: 'asks-again-when-the-time-to-end-is-over',
    find: "pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness'",
    replace:
      "pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness' && parseTime(pod.metadata.deletionTimestamp) > now",
    fails: [
      'Container lifecycle > honors a deletion even after the grace period has expired (rule 9)',
    ],
  },
  {
    name: 'believes-the-ready-of-the-status',
    find: 'if (status.containerID !== this.#containerID) this.#track(status.containerID);',
    replace:
      "if (status.containerID !== this.#containerID) { this.#track(status.containerID); if (this.#type === 'readiness' && status.ready) this.#result = 'success'; }",
    fails: ['Thresholds > sets the initial result regardless of the container status (rule 1)'],
  },
  {
    name: 'loses-the-last-state',
    find: 'return { ...status, started,',
    replace: 'const { lastState, ...rest } = status; return { ...rest, started,',
    fails: ["Started and ready > keeps all other fields and doesn't modify the argument (rule 13)"],
  },
  {
    name: 'a-container-that-has-completed-is-ready',
    find: "ready: started && hasPassed('readiness')",
    replace:
      "ready: (started && hasPassed('readiness')) || status.state?.terminated?.exitCode === 0",
    fails: [
      "Started and ready > marks a container that isn't running as neither started nor ready (rules 12 and 13)",
    ],
  },
];
