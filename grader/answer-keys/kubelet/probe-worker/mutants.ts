import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with probes, each as one change to the reference. */
export const mutants: Mutant[] = [
  {
    name: 'believes-that-a-new-container-is-ready',
    find: "readiness: 'failure', startup",
    replace: "readiness: 'success', startup",
    fails: ['In a row > the first result of a readiness worker is failure (rule 1)'],
  },
  {
    name: 'believes-that-a-new-container-is-dead',
    find: "liveness: 'success', readiness",
    replace: "liveness: 'failure', readiness",
    fails: ['In a row > the first result of a liveness worker is success (rule 1)'],
  },
  {
    name: 'takes-a-new-container-for-started',
    find: "startup: 'unknown' }",
    replace: "startup: 'success' }",
    fails: ['In a row > the first result of a startup worker is unknown (rule 1)'],
  },
  {
    name: 'keeps-the-belief-for-the-next-container',
    find: `    this.#result = firstResult[this.#type];
`,
    replace: `    this.#result ??= firstResult[this.#type];
`,
    fails: ['In a row > a new container gets the first result again (rule 1)'],
  },
  {
    name: 'counts-failures-that-are-not-in-a-row',
    find: 'this.#inRow = answer === this.#last ? this.#inRow + 1 : 1;',
    replace: "this.#inRow = answer === 'failure' || answer === this.#last ? this.#inRow + 1 : 1;",
    fails: ['In a row > failures with a success between them are not in a row (rule 2)'],
  },
  {
    name: 'needs-one-answer-too-many',
    find: "if (this.#inRow < (answer === 'success' ? successThreshold : failureThreshold)) return;",
    replace:
      "if (this.#inRow <= (answer === 'success' ? successThreshold : failureThreshold)) return;",
    fails: ['In a row > by default, one success and three failures in a row are enough (rule 2)'],
  },
  {
    name: 'believes-every-answer',
    find: `    if (this.#inRow < (answer === 'success' ? successThreshold : failureThreshold)) return;
`,
    replace: '',
    fails: ['In a row > by default, one success and three failures in a row are enough (rule 2)'],
  },
  {
    name: 'uses-the-failure-threshold-for-both',
    find: "answer === 'success' ? successThreshold : failureThreshold",
    replace: 'failureThreshold',
    fails: ['In a row > by default, one success and three failures in a row are enough (rule 2)'],
  },
  {
    name: 'counts-a-broken-probe-as-a-failure',
    find: `  } catch {
    return undefined;`,
    replace: `  } catch {
    return 'failure';`,
    fails: ['In a row > if ask throws, nothing changes, and the row goes on after it (rule 3)'],
  },
  {
    name: 'lets-the-probe-throw',
    find: `  try {
    return ask();
  } catch {
    return undefined;
  }`,
    replace: '  return ask();',
    fails: ['In a row > if ask throws, nothing changes, and the row goes on after it (rule 3)'],
  },
  {
    name: 'begins-a-new-row-after-a-broken-probe',
    find: `    if (answer === undefined) return;
`,
    replace: `    if (answer === undefined) {
      this.#inRow = 0;
      return;
    }
`,
    fails: ['In a row > if ask throws, nothing changes, and the row goes on after it (rule 3)'],
  },
  {
    name: 'asks-one-moment-too-late',
    find: 'this.#probe.initialDelaySeconds * 1000',
    replace: 'this.#probe.initialDelaySeconds * 1000 + 1',
    fails: ['When to ask > asks at exactly the end of the initial delay (rule 4)'],
  },
  {
    name: 'takes-the-delay-for-milliseconds',
    find: 'this.#probe.initialDelaySeconds * 1000',
    replace: 'this.#probe.initialDelaySeconds',
    fails: ['When to ask > asks after the initial delay, and not before (rule 4)'],
  },
  {
    name: 'delays-nobody',
    find: `    if (this.#isDelayed(running.startedAt, now)) return true;
`,
    replace: '',
    fails: ['When to ask > asks after the initial delay, and not before (rule 4)'],
  },
  {
    name: 'does-not-wait-for-the-start',
    find: "if ((status.started === true) === (this.#type === 'startup')) return true;",
    replace: "if (status.started === true && this.#type === 'startup') return true;",
    fails: ['When to ask > liveness and readiness wait until the container is started (rule 5)'],
  },
  {
    name: 'asks-for-the-start-for-ever',
    find: "if ((status.started === true) === (this.#type === 'startup')) return true;",
    replace: "if (status.started !== true && this.#type !== 'startup') return true;",
    fails: ['When to ask > startup asks until the container is started, and no more (rule 5)'],
  },
  {
    name: 'takes-an-absent-started-for-true',
    find: '(status.started === true)',
    replace: '(status.started !== false)',
    fails: ['When to ask > liveness and readiness wait until the container is started (rule 5)'],
  },
  {
    name: 'goes-on-after-the-pod-has-ended',
    find: `    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return false;
`,
    replace: '',
    fails: [
      'The life of a container > a Pod that has succeeded or failed needs no worker (rule 6)',
    ],
  },
  {
    name: 'takes-a-success-for-the-end-with-on-failure',
    find: 'return !terminated || this.#startsAgain(pod);',
    replace: `return (
        !terminated ||
        (this.#startsAgain(pod) &&
          !(pod.spec?.restartPolicy === 'OnFailure' && terminated.exitCode === 0))
      );`,
    fails: [
      'The life of a container > a container that has terminated and will not start again ends its worker (rule 8)',
    ],
  },
  {
    name: 'believes-the-old-status',
    find: "status.state?.running !== undefined && hasPassed('startup')",
    replace: "status.started || (status.state?.running !== undefined && hasPassed('startup'))",
    fails: ['Started and ready > a container that does not run is neither (rules 12 and 13)'],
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
    fails: [
      'The life of a container > a Pod that has succeeded or failed needs no worker (rule 6)',
    ],
  },
  {
    name: 'goes-on-after-a-success',
    find: "pod.status?.phase === 'Succeeded' || ",
    replace: '',
    fails: [
      'The life of a container > a Pod that has succeeded or failed needs no worker (rule 6)',
    ],
  },
  {
    name: 'keeps-believing-in-what-has-crashed',
    find: `      this.#result = 'failure';
      return !terminated`,
    replace: '      return !terminated',
    fails: [
      'The life of a container > this is so for every worker and every state that is not running (rules 7 and 8)',
    ],
  },
  {
    name: 'gives-up-with-every-end',
    find: 'return !terminated || this.#startsAgain(pod);',
    replace: 'return !terminated;',
    fails: [
      'The life of a container > this is so for every worker and every state that is not running (rules 7 and 8)',
    ],
  },
  {
    name: 'waits-for-what-never-comes-back',
    find: 'return !terminated || this.#startsAgain(pod);',
    replace: 'return true;',
    fails: [
      'The life of a container > a container that has terminated and will not start again ends its worker (rule 8)',
    ],
  },
  {
    name: 'gives-up-while-it-waits',
    find: 'return !terminated || this.#startsAgain(pod);',
    replace: 'return this.#startsAgain(pod);',
    fails: [
      'The life of a container > a container that has terminated and will not start again ends its worker (rule 8)',
    ],
  },
  {
    name: 'takes-on-failure-for-never',
    find: "pod.spec?.restartPolicy !== 'Never'",
    replace: "(pod.spec?.restartPolicy ?? 'Always') === 'Always'",
    fails: [
      'The life of a container > a container that has terminated and will not start again ends its worker (rule 8)',
    ],
  },
  {
    name: 'forgets-that-sidecars-come-back',
    find: " || this.#container.restartPolicy === 'Always'",
    replace: '',
    fails: [
      'The life of a container > a container that has terminated and will not start again ends its worker (rule 8)',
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
      'The life of a container > while a Pod is being deleted, no container is found dead (rule 9)',
    ],
  },
  {
    name: 'lets-deleted-pods-stay-ready',
    find: "pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness'",
    replace: 'pod.metadata?.deletionTimestamp !== undefined',
    fails: [
      'The life of a container > while a Pod is being deleted, it can become unready (rule 9)',
    ],
  },
  {
    name: 'leaves-the-last-belief-when-deleted',
    find: `      this.#result = 'success';
      return false;`,
    replace: '      return false;',
    fails: [
      'The life of a container > a deletion counts also during the delay, and before the container is started (rule 9)',
    ],
  },
  {
    name: 'forgives-a-crash-before-the-start',
    find: `    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#startsAgain(pod);
    }
`,
    replace: `    if ((status.started === true) === (this.#type === 'startup')) return true;
    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#startsAgain(pod);
    }
`,
    fails: [
      'The life of a container > this is so for every worker and every state that is not running (rules 7 and 8)',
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
      'The life of a container > a deletion counts also during the delay, and before the container is started (rule 9)',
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
      'The life of a container > a deletion counts also during the delay, and before the container is started (rule 9)',
    ],
  },
  {
    name: 'goes-on-asking-what-is-killed',
    find: `    if (this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure'))
      this.#hold();
`,
    replace: '',
    fails: ['On hold > a liveness worker does not ask again after its failure (rules 10 and 11)'],
  },
  {
    name: 'holds-readiness',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type === 'startup' || answer === 'failure'",
    fails: [
      'On hold > a liveness worker goes on after a success, a readiness worker after any answer (rule 10)',
    ],
  },
  {
    name: 'holds-a-live-container',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type !== 'readiness'",
    fails: [
      'On hold > a liveness worker goes on after a success, a readiness worker after any answer (rule 10)',
    ],
  },
  {
    name: 'holds-only-liveness',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type === 'liveness' && answer === 'failure'",
    fails: ['On hold > a startup worker does not ask again after its failure (rules 10 and 11)'],
  },
  {
    name: 'asks-again-after-the-start',
    find: "this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure')",
    replace: "this.#type !== 'readiness' && answer === 'failure'",
    fails: ['On hold > a startup worker does not ask again after its success (rules 10 and 11)'],
  },
  {
    name: 'holds-for-ever',
    find: `    this.#isOnHold = false;
`,
    replace: '',
    fails: ['On hold > a new container ends the hold, and its answers count from one (rule 11)'],
  },
  {
    name: 'carries-the-row-over-a-hold',
    find: `    this.#inRow = 0;
`,
    replace: '',
    fails: ['On hold > a new container ends the hold, and its answers count from one (rule 11)'],
  },
  {
    name: 'looks-at-the-state-before-the-hold',
    find: `    if (this.#isOnHold) return true;
    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#startsAgain(pod);
    }
`,
    replace: `    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#startsAgain(pod);
    }
    if (this.#isOnHold) return true;
`,
    fails: [
      'On hold > on hold, it does not matter that the container stops or the Pod is being deleted (rule 11)',
    ],
  },
  {
    name: 'is-ready-before-it-is-started',
    find: "ready: started && hasPassed('readiness')",
    replace: "ready: status.state?.running !== undefined && hasPassed('readiness')",
    fails: [
      'Started and ready > without a start it is not ready, and liveness does not count (rule 13)',
    ],
  },
  {
    name: 'takes-what-is-unknown-for-passed',
    find: "results(type, status.containerID ?? '') === 'success'",
    replace: "(results(type, status.containerID ?? '') ?? 'success') === 'success'",
    fails: [
      'Started and ready > with a startup probe it is started by a success, not before (rule 12)',
      'Started and ready > with a readiness probe it is ready by a success, not before (rule 13)',
    ],
  },
  {
    name: 'is-started-without-running',
    find: "status.state?.running !== undefined && hasPassed('startup')",
    replace: "hasPassed('startup')",
    fails: ['Started and ready > a container that does not run is neither (rules 12 and 13)'],
  },
  {
    name: 'makes-a-dead-container-unready',
    find: "started && hasPassed('readiness')",
    replace: "started && hasPassed('liveness') && hasPassed('readiness')",
    fails: [
      'Started and ready > without a start it is not ready, and liveness does not count (rule 13)',
    ],
  },
  {
    name: 'drops-the-rest-of-the-status',
    find: '{ ...status, started,',
    replace: "{ name: status.name, image: '', imageID: '', restartCount: 0, started,",
    fails: ['Started and ready > all other fields stay, and the argument is not changed (rule 13)'],
  },
  {
    name: 'writes-into-the-status',
    find: "{ ...status, started, ready: started && hasPassed('readiness') }",
    replace: "Object.assign(status, { started, ready: started && hasPassed('readiness') })",
    fails: ['Started and ready > all other fields stay, and the argument is not changed (rule 13)'],
  },
  {
    name: 'looks-for-a-sidecar-among-the-containers',
    find: 'const status = findStatus(pod, this.#container.name);',
    replace:
      'const status = pod.status?.containerStatuses?.find(({ name }) => name === this.#container.name);',
    fails: [
      'The life of a container > a sidecar is asked like any other container (rules 1 and 2)',
    ],
  },
  {
    name: 'changes-only-when-the-row-is-exactly-as-long',
    find: "if (this.#inRow < (answer === 'success' ? successThreshold : failureThreshold)) return;",
    replace:
      "if (this.#inRow !== (answer === 'success' ? successThreshold : failureThreshold)) return;",
    fails: [
      'In a row > thirty failures in a row can be needed, and a long row does not matter (rule 2)',
    ],
  },
  {
    name: 'counts-the-delay-with-32-bits',
    find: 'return now - parseTime(startedAt) <',
    replace: 'return ((now - parseTime(startedAt)) | 0) <',
    fails: ['When to ask > a container that has run for a month is still asked (rule 4)'],
  },
  {
    name: 'a-container-stays-started',
    find: "status.state?.running !== undefined && hasPassed('startup')",
    replace:
      "status.state?.running !== undefined && (status.started === true || hasPassed('startup'))",
    fails: [
      'Started and ready > with a startup probe it is started by a success, not before (rule 12)',
    ],
  },
  {
    name: 'waits-until-the-time-to-end-is-over',
    find: 'pod.metadata?.deletionTimestamp !== undefined &&',
    replace:
      'pod.metadata?.deletionTimestamp !== undefined && parseTime(pod.metadata.deletionTimestamp) <= now &&',
    fails: [
      'The life of a container > while a Pod is being deleted, no container is found dead (rule 9)',
    ],
  },
  {
    name: 'does-not-ask-while-the-pod-is-pending',
    find: 'this.#count(answerOf(ask));',
    replace: "if (pod.status?.phase === 'Pending') return true;this.#count(answerOf(ask));",
    fails: [
      'When to ask > a worker asks in each tick, also while the Pod is pending and not ready (rules 2 and 5)',
    ],
  },
  {
    name: 'liveness-waits-until-the-container-is-ready',
    find: 'this.#count(answerOf(ask));',
    replace:
      "if (this.#type === 'liveness' && status.ready === false && this.#container.readinessProbe) return true;this.#count(answerOf(ask));",
    fails: [
      'When to ask > a worker asks in each tick, also while the Pod is pending and not ready (rules 2 and 5)',
    ],
  },
  {
    name: 'counts-the-delay-from-the-start-of-the-pod',
    find: 'this.#isDelayed(running.startedAt, now)',
    replace: 'this.#isDelayed(pod.status?.startTime ?? running.startedAt, now)',
    fails: ['When to ask > the delay counts from the start of each container (rule 4)'],
  },
  {
    name: 'takes-the-start-of-the-pod-for-a-missing-one',
    find: 'this.#isDelayed(running.startedAt, now)',
    replace: 'this.#isDelayed(running.startedAt ?? pod.status?.startTime, now)',
    fails: ['When to ask > without startedAt there is no delay (rule 4)'],
  },
  {
    name: 'has-no-delay-after-a-restart',
    find: 'if (this.#isDelayed(running.startedAt, now))',
    replace: 'if (!status.restartCount && this.#isDelayed(running.startedAt, now))',
    fails: ['When to ask > the delay counts from the start of each container (rule 4)'],
  },
  {
    name: 'has-no-delay-after-a-startup-probe',
    find: 'if (this.#isDelayed(',
    replace: "if ((this.#type === 'startup' || !this.#container.startupProbe) && this.#isDelayed(",
    fails: ['When to ask > a probe has its delay also after a startup probe (rule 4)'],
  },
  {
    name: 'takes-five-errors-for-a-failure',
    find: 'if (answer === undefined) return;',
    replace:
      "this.errors = answer ? 0 : (this.errors ?? 0) + 1;\n    if (this.errors >= 5) answer = 'failure';\n    if (answer === undefined) return;",
    fails: ['In a row > it does not matter what ask throws, or how often (rule 3)'],
  },
  {
    name: 'takes-an-error-about-time-for-a-failure',
    find: '} catch {\n',
    replace: "} catch (e) { if (/time/i.test(String(e))) return 'failure';\n",
    fails: ['In a row > it does not matter what ask throws, or how often (rule 3)'],
  },
  {
    name: 'skips-a-tick-that-comes-early',
    find: 'this.#count(answerOf(ask));',
    replace:
      'if (now > this.askedAt && now - this.askedAt < this.#probe.periodSeconds * 1000) return true;\n    this.askedAt = now;\n    this.#count(answerOf(ask));',
    fails: [
      'When to ask > a worker asks in each tick, also while the Pod is pending and not ready (rules 2 and 5)',
    ],
  },
  {
    name: 'asks-again-when-the-time-to-end-is-over',
    find: "pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness'",
    replace:
      "pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness' && parseTime(pod.metadata.deletionTimestamp) > now",
    fails: [
      'The life of a container > a deletion counts also when the time to end is over (rule 9)',
    ],
  },
  {
    name: 'believes-the-ready-of-the-status',
    find: 'if (status.containerID !== this.#containerID) this.#meet(status.containerID);',
    replace:
      "if (status.containerID !== this.#containerID) { this.#meet(status.containerID); if (this.#type === 'readiness' && status.ready) this.#result = 'success'; }",
    fails: ['In a row > the first result does not depend on what the status says (rule 1)'],
  },
  {
    name: 'loses-the-last-state',
    find: 'return { ...status, started,',
    replace: 'const { lastState, ...rest } = status; return { ...rest, started,',
    fails: ['Started and ready > all other fields stay, and the argument is not changed (rule 13)'],
  },
  {
    name: 'a-container-that-has-completed-is-ready',
    find: "ready: started && hasPassed('readiness')",
    replace:
      "ready: (started && hasPassed('readiness')) || status.state?.terminated?.exitCode === 0",
    fails: ['Started and ready > a container that does not run is neither (rules 12 and 13)'],
  },
];
