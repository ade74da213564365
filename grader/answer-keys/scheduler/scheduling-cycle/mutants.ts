import type { Mutant } from '../../../author/mutant.ts';

const bestNodeTest = 'One attempt > assumes the Pod on the best feasible node (rules 6 and 7)';
const waitsForRoomTest =
  "Failed attempts > holds back a Pod that doesn't fit anywhere until there is room (rule 8)";
const retryTest = 'Failed attempts > retries the Pod after its back-off if a plugin fails (rule 9)';
const bindOrderTest = 'Binding > binds each Pod once, in the order they were assumed (rule 11)';
const freesNodeTest =
  'Rejected bindings > frees the node and retries the Pod after its back-off (rule 13)';

/** Common mistakes in the scheduling cycle, failure handling and binding. */
export const mutants: Mutant[] = [
  {
    name: 'asks-on-after-a-no',
    find: 'const rejection = findRejection(plugins, pod, nodeInfo, nodeInfos);',
    replace:
      'const rejection = plugins.map((each) => findRejection([each], pod, nodeInfo, nodeInfos)).find((each) => each);',
    fails: ['Filter > skips the remaining plugins after the first rejection (rule 1)'],
  },
  {
    name: 'only-unschedulable-refuses',
    find: "if (status.code !== 'Success')",
    replace: "if (status.code === 'Unschedulable')",
    fails: ['Filter > records which plugin rejected which node, in node order (rule 2)'],
  },
  {
    name: 'shows-the-plugins-one-node',
    find: 'askFilter(plugin, pod, nodeInfo, nodeInfos);',
    replace: 'askFilter(plugin, pod, nodeInfo, [nodeInfo]);',
    fails: ['Filter > passes all the nodes to each plugin (rule 1)'],
  },
  {
    name: 'weight-of-nothing-is-one',
    find: '(plugin.weight ?? 1)',
    replace: '(plugin.weight || 1)',
    fails: ['Score and pick > defaults the weight to 1, and respects a weight of 0 (rule 3)'],
  },
  {
    name: 'weighs-not-at-all',
    find: 'score * (plugin.weight ?? 1)',
    replace: 'score',
    fails: ['Score and pick > sums the weighted scores from all plugins (rule 3)'],
  },
  {
    name: 'the-last-plugin-decides',
    find: 'sums[i]! += score',
    replace: 'sums[i]! = score',
    fails: ['Score and pick > sums the weighted scores from all plugins (rule 3)'],
  },
  {
    name: 'compares-scores-as-texts',
    find: 'const highest = Math.max(...scores.map(({ score }) => score));',
    replace: 'const highest = Number(scores.map(({ score }) => String(score)).sort().at(-1));',
    fails: ['Score and pick > picks the highest score wherever it is in the array (rule 4)'],
  },
  {
    name: 'the-first-of-the-best-wins',
    find: 'best[random.intn(best.length)]!',
    replace: 'best[0]!',
    fails: ['Score and pick > can pick any of the nodes that tie for the highest score (rule 4)'],
  },
  {
    name: 'the-last-of-the-best-never-wins',
    find: 'random.intn(best.length)',
    replace: 'random.intn(Math.max(1, best.length - 1))',
    fails: ['Score and pick > can pick any of the nodes that tie for the highest score (rule 4)'],
  },
  {
    name: 'chance-ignores-the-scores',
    find: 'scores.filter(({ score }) => score === highest)',
    replace: 'scores.filter(({ score }) => score >= highest - 1)',
    fails: ['Score and pick > can pick any of the nodes that tie for the highest score (rule 4)'],
  },
  {
    name: 'does-not-assume',
    find: '    this.#pods.set(key, { ...pod, spec: { ...pod.spec!, nodeName } });\n',
    replace: '',
    fails: [bestNodeTest, 'One attempt > counts an assumed Pod when placing the next one (rule 7)'],
  },
  {
    name: 'binds-at-once',
    find: '    this.#assume(pod, nodeName);\n    return',
    replace: '    this.#assume(pod, nodeName);\n    this.#options.bind(pod, nodeName);\n    return',
    fails: [bestNodeTest],
  },
  {
    name: 'scores-the-only-node',
    find: 'feasible.length === 1\n',
    replace: 'feasible.length === 0\n',
    fails: ['One attempt > skips scoring if only one node is feasible (rule 6)'],
  },
  {
    name: 'scores-without-the-other-nodes',
    find: 'pickNode(scoreNodes(plugins, pod, feasible, nodeInfos), random)',
    replace: 'pickNode(scoreNodes(plugins, pod, feasible, feasible), random)',
    fails: ['One attempt > passes the other nodes to score plugins too (rule 6)'],
  },
  {
    name: 'low-priority-first',
    find: '(b.pod.spec?.priority ?? 0) - (a.pod.spec?.priority ?? 0)',
    replace: '(a.pod.spec?.priority ?? 0) - (b.pod.spec?.priority ?? 0)',
    fails: ['One attempt > takes the highest-priority Pod from the queue first (rule 5)'],
  },
  {
    name: 'drops-a-pod-that-no-node-can-take',
    find: "      return this.#requeue(pod, 'Unschedulable', message, refusedBy, now);",
    replace:
      "      this.#queue.delete(keyOf(pod));\n      return { pod: keyOf(pod), reason: 'Unschedulable', message };",
    fails: [waitsForRoomTest],
  },
  {
    name: 'forgets-who-refused-the-pod',
    find: "'Unschedulable', message, refusedBy, now);",
    replace: "'Unschedulable', message, [], now);",
    fails: [waitsForRoomTest],
  },
  {
    name: 'waits-for-all-plugins-not-those-that-refused',
    find: 'const refusedBy = refusals.map(({ plugin }) => plugin);',
    replace: 'const refusedBy = plugins.map(({ name }) => name);',
    fails: [
      'Failed attempts > waits only for events that matter to the plugins that rejected the Pod (rule 8)',
      'Failed attempts > retries the Pod after its back-off if there are no nodes (rule 8)',
    ],
  },
  {
    name: 'only-the-first-refusal-counts',
    find: 'const refusedBy = refusals.map(({ plugin }) => plugin);',
    replace: 'const refusedBy = refusals.slice(0, 1).map(({ plugin }) => plugin);',
    fails: ['Failed attempts > records every plugin that rejected the Pod (rule 8)'],
  },
  {
    name: 'a-failed-plugin-is-waited-for',
    find: "      return this.#requeue(pod, 'SchedulerError', error.message, [], now);\n    }\n  }",
    replace:
      "      return this.#requeue(pod, 'SchedulerError', error.message, this.#options.plugins.map(({ name }) => name), now);\n    }\n  }",
    fails: [retryTest],
  },
  {
    name: 'a-failed-plugin-leaves-the-pod-in-flight',
    find: "      return this.#requeue(pod, 'SchedulerError', error.message, [], now);\n    }\n  }",
    replace:
      "      return { pod: keyOf(pod), reason: 'SchedulerError', message: error.message };\n    }\n  }",
    fails: [retryTest],
  },
  {
    name: 'the-back-off-counts-from-the-beginning',
    find: 'this.#queue.requeue(keyOf(pod), refusedBy, now);',
    replace: 'this.#queue.requeue(keyOf(pod), refusedBy, 0);',
    fails: [retryTest, freesNodeTest],
  },
  {
    name: 'every-error-is-the-plugins',
    find: 'if (!(error instanceof PluginError)) throw error;',
    replace: 'if (!(error instanceof Error)) throw error;',
    fails: ['Failed attempts > lets any other error propagate (rule 10)'],
  },
  {
    name: 'leaves-a-bound-pod-in-the-queue',
    find: '    this.#queue.delete(keyOf(pod));\n    return { pod: keyOf(pod), nodeName };',
    replace: '    return { pod: keyOf(pod), nodeName };',
    fails: [bindOrderTest],
  },
  {
    name: 'a-bound-pod-leaves-its-node',
    find: '    this.#queue.delete(keyOf(pod));\n    return { pod: keyOf(pod), nodeName };',
    replace:
      '    this.#queue.delete(keyOf(pod));\n    this.#forget(pod);\n    return { pod: keyOf(pod), nodeName };',
    fails: ["Binding > keeps a bound Pod on its node and doesn't retry it (rule 12)"],
  },
  {
    name: 'a-conflict-leaves-the-pod-assumed',
    find: '      this.#forget(pod);\n',
    replace: '',
    fails: [
      freesNodeTest,
      "Rejected bindings > retries a Pod that didn't fit once the slot is freed (rule 13)",
    ],
  },
  {
    name: 'a-conflict-drops-the-pod',
    find: '      this.#forget(pod);\n',
    replace: '      this.podDeleted(pod);\n',
    fails: [freesNodeTest],
  },
  {
    name: 'a-conflict-waits-for-an-event',
    find: "      this.#forget(pod);\n      return this.#requeue(pod, 'SchedulerError', error.message, [], now);",
    replace:
      "      this.#forget(pod);\n      return this.#requeue(pod, 'SchedulerError', error.message, this.#options.plugins.map(({ name }) => name), now);",
    fails: [
      'Rejected bindings > counts each rejection as a failed attempt, so the back-off grows (rule 13)',
    ],
  },
  {
    name: 'binds-again-at-once',
    find: '      if (!(error instanceof ApiError)) throw error;\n',
    replace:
      '      if (!(error instanceof ApiError)) throw error;\n      try {\n        this.#options.bind(pod, nodeName);\n        this.#queue.delete(keyOf(pod));\n        return { pod: keyOf(pod), nodeName };\n      } catch {}\n',
    fails: [freesNodeTest],
  },
  {
    name: 'only-a-conflict-is-a-refusal',
    find: 'if (!(error instanceof ApiError)) throw error;',
    replace: 'if (!(error instanceof ApiError) || error.code !== 409) throw error;',
    fails: [
      'Rejected bindings > treats every apiserver error as a rejection, not just a conflict (rule 13)',
    ],
  },
  {
    name: 'swallows-every-error',
    find: 'if (!(error instanceof ApiError)) throw error;',
    replace: 'if (!(error instanceof Error)) throw error;',
    fails: ['Rejected bindings > lets any other error propagate (rule 14)'],
  },
  {
    name: 'a-coin-for-each-of-the-best',
    find: 'return best[random.intn(best.length)]!.nodeName;',
    replace:
      'return best.reduce((picked, each) => (random.intn(2) === 0 ? each : picked)).nodeName;',
    fails: ['Score and pick > picks each tied node with equal probability (rule 4)'],
  },
  {
    name: 'waits-only-for-plugins-that-eviction-helps',
    find: 'const refusedBy = refusals.map(({ plugin }) => plugin);',
    replace:
      "const refusedBy = refusals.filter(({ status }) => status.code === 'Unschedulable').map(({ plugin }) => plugin);",
    fails: [
      'Failed attempts > waits only for events that matter to the plugins that rejected the Pod (rule 8)',
    ],
  },
  {
    name: 'drops-a-pod-that-the-apiserver-does-not-find',
    find: '      this.#forget(pod);\n',
    replace:
      '      this.#forget(pod);\n      if (error.code === 404) this.#queue.delete(keyOf(pod));\n',
    fails: [
      'Rejected bindings > treats every apiserver error as a rejection, not just a conflict (rule 13)',
    ],
  },
  {
    name: 'tells-of-one-node-for-each-plugin',
    find: 'fitErrorMessage(refusals.map(({ status }) => status))',
    replace:
      'fitErrorMessage([...new Map(refusals.map(({ plugin, status }) => [plugin, status])).values()])',
    fails: ['Failed attempts > records every plugin that rejected the Pod (rule 8)'],
  },
  {
    name: 'knows-only-the-default-namespace',
    find: 'this.#queue.requeue(keyOf(pod), refusedBy, now);',
    replace: "this.#queue.requeue('default/' + pod.metadata?.name, refusedBy, now);",
    fails: [waitsForRoomTest, retryTest, freesNodeTest],
  },
  {
    name: 'keeps-the-scores-by-name-in-an-object',
    find: '  return feasible.map(({ node }, i) => ({ nodeName: keyOf(node), score: sums[i]! }));',
    replace:
      '  const byName = Object.fromEntries(feasible.map(({ node }, i) => [keyOf(node), sums[i]!]));\n  return Object.entries(byName).map(([nodeName, score]) => ({ nodeName, score }));',
    fails: [
      "Score and pick > returns the scores in node order, whatever the nodes' names (rule 3)",
    ],
  },
  {
    name: 'leaves-out-a-node-whose-plugin-fails',
    find: '    const rejection = findRejection(plugins, pod, nodeInfo, nodeInfos);\n',
    replace:
      '    let rejection: Refusal | undefined;\n    try {\n      rejection = findRejection(plugins, pod, nodeInfo, nodeInfos);\n    } catch (error) {\n      if (feasible.length === 0) throw error;\n      continue;\n    }\n',
    fails: [
      'Failed attempts > fails the attempt if a plugin fails on one node, even if others are feasible (rule 9)',
    ],
  },
  {
    name: 'an-apiserver-in-trouble-stops-the-scheduler',
    find: 'if (!(error instanceof ApiError)) throw error;',
    replace: 'if (!(error instanceof ApiError) || error.code >= 500) throw error;',
    fails: [
      'Rejected bindings > treats every apiserver error as a rejection, not just a conflict (rule 13)',
    ],
  },
  {
    name: 'writes-the-node-into-the-pod-of-the-queue',
    find: '    this.#assume(pod, nodeName);\n    return',
    replace:
      '    Object.assign(pod.spec!, { nodeName });\n    this.#assume(pod, nodeName);\n    return',
    fails: ['Rejected bindings > can pick a different node on the next attempt (rules 7 and 13)'],
  },
  {
    name: 'counts-equal-nodes-that-a-better-one-has-beaten',
    find: '  const best = scores.filter(({ score }) => score === highest);\n  return best[random.intn(best.length)]!.nodeName;',
    replace:
      '  let [best, equal] = [scores[0]!, 1];\n  for (const each of scores.slice(1))\n    if (each.score > best.score) best = each;\n    else if (each.score === best.score && random.intn(++equal) === 0) best = each;\n  return best.nodeName;',
    fails: ['Score and pick > picks each tied node with equal probability (rule 4)'],
  },
  {
    name: 'stops-at-100-feasible-nodes',
    find: '    const rejection = findRejection(plugins, pod, nodeInfo, nodeInfos);',
    replace:
      'if (feasible.length >= 100) break;\n    const rejection = findRejection(plugins, pod, nodeInfo, nodeInfos);',
    fails: ['Filter > lists every feasible node, even in a large cluster (rule 2)'],
  },
  {
    name: 'filters-only-100-nodes',
    find: 'const nodeInfos = this.nodeInfos();',
    replace: 'const nodeInfos = this.nodeInfos().slice(0, 100);',
    fails: ['One attempt > finds the best node at the end of a long array (rules 5 and 6)'],
  },
  {
    name: 'scores-only-10-nodes',
    find: 'scoreNodes(plugins, pod, feasible, nodeInfos), random',
    replace: 'scoreNodes(plugins, pod, feasible.slice(0, 10), nodeInfos), random',
    fails: ['One attempt > finds the best node at the end of a long array (rules 5 and 6)'],
  },
  {
    name: 'a-no-needs-a-reason',
    find: "status.code !== 'Success')\n",
    replace: 'status.reasons.length > 0)\n',
    fails: [
      "Filter > goes by the status code, whatever the reasons and the plugin's weight (rule 1)",
    ],
  },
  {
    name: 'leaves-out-unschedulable-nodes-itself',
    find: 'const nodeInfos = this.nodeInfos();',
    replace: 'const nodeInfos = this.nodeInfos().filter(({ node }) => !node.spec?.unschedulable);',
    fails: [
      'One attempt > leaves all rejections to the plugins, and shows them every Pod on the node (rule 5)',
    ],
  },
  {
    name: 'leaves-out-nodes-that-are-being-deleted',
    find: 'const nodeInfos = this.nodeInfos();',
    replace:
      'const nodeInfos = this.nodeInfos().filter(({ node }) => !node.metadata?.deletionTimestamp);',
    fails: [
      'One attempt > leaves all rejections to the plugins, and shows them every Pod on the node (rule 5)',
    ],
  },
  {
    name: 'hides-pods-that-are-being-deleted',
    find: 'const nodeInfos = this.nodeInfos();',
    replace:
      'const nodeInfos = this.nodeInfos().map(({ node, pods }) => ({ node, pods: pods.filter((p) => !p.metadata?.deletionTimestamp) }));',
    fails: [
      'One attempt > leaves all rejections to the plugins, and shows them every Pod on the node (rule 5)',
    ],
  },
  {
    name: 'a-weight-of-0-turns-the-filter-off',
    find: '    const status = askFilter(plugin, pod, nodeInfo, nodeInfos);',
    replace:
      'if (plugin.weight === 0) continue; const status = askFilter(plugin, pod, nodeInfo, nodeInfos);',
    fails: [
      "Filter > goes by the status code, whatever the reasons and the plugin's weight (rule 1)",
    ],
  },
  {
    name: 'a-plugin-that-filters-does-not-score',
    find: 'scoreNodes(plugins, pod, feasible, nodeInfos), random',
    replace: 'scoreNodes(plugins.filter((p) => !p.filter), pod, feasible, nodeInfos), random',
    fails: ['One attempt > lets one plugin both filter and score (rule 6)'],
  },
  {
    name: 'picks-among-the-first-10-equals',
    find: 'random.intn(best.length)',
    replace: 'random.intn(Math.min(10, best.length))',
    fails: ['Score and pick > can pick any of the nodes that tie for the highest score (rule 4)'],
  },
  {
    name: 'nearly-the-highest-score-is-enough',
    find: 'score === highest',
    replace: 'score >= highest * 0.99',
    fails: ['Score and pick > can pick any of the nodes that tie for the highest score (rule 4)'],
  },
  {
    name: 'gives-up-after-15-attempts',
    find: 'const pod = this.#queue.pop(now)?.pod;',
    replace:
      'const q = this.#queue.pop(now); if (q && q.attempts > 15) { this.#queue.delete(keyOf(q.pod)); return undefined; } const pod = q?.pod;',
    fails: ['Failed attempts > keeps retrying a Pod however often it has failed (rule 8)'],
  },
  {
    name: 'a-forbidden-binding-drops-the-pod',
    find: 'if (!(error instanceof ApiError)) throw error;',
    replace:
      'if (!(error instanceof ApiError)) throw error; if (error.code === 403) this.#queue.delete(keyOf(pod));',
    fails: [
      'Rejected bindings > treats every apiserver error as a rejection, not just a conflict (rule 13)',
    ],
  },
  {
    name: 'binds-again-at-once-after-429',
    find: '      this.#options.bind(pod, nodeName);',
    replace:
      'try { this.#options.bind(pod, nodeName); } catch (e) { if (e instanceof ApiError && e.code === 429) this.#options.bind(pod, nodeName); else throw e; }',
    fails: [
      'Rejected bindings > treats every apiserver error as a rejection, not just a conflict (rule 13)',
    ],
  },
  {
    name: 'a-timeout-leaves-the-pod-on-its-node',
    find: '      this.#forget(pod);\n      return',
    replace: 'if (error.code !== 504) this.#forget(pod);\n return',
    fails: [
      'Rejected bindings > treats every apiserver error as a rejection, not just a conflict (rule 13)',
    ],
  },
  {
    name: 'waits-for-only-two-plugins',
    find: 'const refusedBy = refusals.map(({ plugin }) => plugin);',
    replace: 'const refusedBy = [...new Set(refusals.map(({ plugin }) => plugin))].slice(0, 2);',
    fails: ['Failed attempts > records the last of many plugins that rejected the Pod (rule 8)'],
  },
  {
    name: 'takes-an-api-error-for-a-plugin-error',
    find: 'if (!(error instanceof PluginError)) throw error;',
    replace: 'if (!(error instanceof PluginError || error instanceof ApiError)) throw error;',
    fails: ['Failed attempts > lets any other error propagate (rule 10)'],
  },
  {
    name: 'cuts-the-time-to-32-bits',
    find: 'this.#queue.requeue(keyOf(pod), refusedBy, now);',
    replace: 'this.#queue.requeue(keyOf(pod), refusedBy, now | 0);',
    fails: [
      'Failed attempts > accepts a real timestamp for `now`, which needs more than 32 bits (rule 8)',
    ],
  },
  {
    name: 'gives-up-after-5-refused-bindings',
    find: '      this.#forget(pod);\n      return',
    replace:
      '      this.#forget(pod);\n      if (((this as any).refused ??= []).push(pod) >= 5) this.#queue.delete(keyOf(pod));\n      return',
    fails: [
      'Rejected bindings > keeps retrying a Pod however often its binding is rejected (rule 13)',
    ],
  },
  {
    name: 'binds-each-name-only-once',
    find: '      this.#options.bind(pod, nodeName);',
    replace:
      '      const bound = ((this as any).bound ??= new Set());\n      if (!bound.has(keyOf(pod))) this.#options.bind(pod, nodeName);\n      bound.add(keyOf(pod));',
    fails: ['Binding > binds a Pod recreated with the same name to its new node (rule 11)'],
  },
  {
    name: 'remembers-the-first-node-of-each-name',
    find: 'const nodeName = pod.spec!.nodeName!;',
    replace: 'const nodeName = (((this as any).first ??= {})[keyOf(pod)] ??= pod.spec!.nodeName!);',
    fails: ['Binding > binds a Pod recreated with the same name to its new node (rule 11)'],
  },
  {
    name: 'waits-for-the-plugins-of-all-attempts',
    find: 'const refusedBy = refusals.map(({ plugin }) => plugin);',
    replace:
      'const refusedBy = (((this as any).refusedBy ??= {})[keyOf(pod)] ??= []);\n      refusedBy.push(...refusals.map(({ plugin }) => plugin));',
    fails: [
      'Failed attempts > waits only for events that matter to the plugins that rejected the Pod (rule 8)',
    ],
  },
  {
    name: 'waits-for-the-plugins-of-the-first-attempt',
    find: 'const refusedBy = refusals.map(({ plugin }) => plugin);',
    replace:
      'const refusedBy = (((this as any).refusedBy ??= {})[keyOf(pod)] ??= refusals.map(({ plugin }) => plugin));',
    fails: [
      'Failed attempts > waits only for events that matter to the plugins that rejected the Pod (rule 8)',
    ],
  },
];
