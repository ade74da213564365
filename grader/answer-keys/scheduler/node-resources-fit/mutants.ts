import type { Mutant } from '../../../author/mutant.ts';

const requestsGroup = 'What a Pod requests';
const initGroup = 'Init containers and overhead';
const fitGroup = 'Insufficient resources';
const scoreGroup = 'Score';

/** Common mistakes in computing requests, fit and scores. */
export const mutants: Mutant[] = [
  {
    name: 'takes-the-last-container',
    find: 'running = add(running, requestsOf(container, ifMissing));',
    replace: 'running = requestsOf(container, ifMissing);',
    fails: [`${requestsGroup} > adds up the containers' requests for each resource (rule 6)`],
  },
  {
    name: 'counts-limits',
    find: 'running = add(running, requestsOf(container, ifMissing));',
    replace:
      'running = add(running, { ...requestsOf(container, ifMissing), ...container.resources?.limits });',
    fails: [`${requestsGroup} > ignores limits (rule 6)`],
  },
  {
    name: 'rounds-each-container',
    find: 'running = add(running, requestsOf(container, ifMissing));',
    replace: `{
    const own = Object.entries(toAmounts(requestsOf(container, ifMissing)));
    running = add(running, Object.fromEntries(own.map(([name, amount]) => [name, name === 'cpu' ? \`\${amount}m\` : \`\${amount}\`])));
  }`,
    fails: [`${requestsGroup} > rounds up only once, after adding everything (rule 7)`],
  },
  {
    name: 'missing-once-for-the-pod',
    find: 'running = add(running, requestsOf(container, ifMissing));',
    replace: 'running = { ...ifMissing, ...add(running, requestsOf(container, {})) };',
    fails: [
      `${requestsGroup} > applies ifMissing to each container that omits the resource (rule 8)`,
    ],
  },
  {
    name: 'forgets-what-is-missing',
    find: 'running = add(running, requestsOf(container, ifMissing));',
    replace: 'running = add(running, requestsOf(container, {}));',
    fails: [
      `${requestsGroup} > applies ifMissing to each container that omits the resource (rule 8)`,
    ],
  },
  {
    name: 'takes-the-overhead-out-of-the-pod',
    find: '  return toAmounts(add(larger(peak, running), overhead));',
    replace: `  const total = toAmounts(add(larger(peak, running), overhead));
  delete (pod.spec as { overhead?: unknown })?.overhead;
  return total;`,
    fails: [`${requestsGroup} > doesn't modify the Pod or ifMissing`],
  },
  {
    name: 'adds-init-containers',
    find: 'add(larger(peak, running), overhead)',
    replace: 'add(add(peak, running), overhead)',
    fails: [
      `${initGroup} > counts an init container only if it requests more than the containers combined (rule 9)`,
    ],
  },
  {
    name: 'forgets-init-containers',
    find: 'add(larger(peak, running), overhead)',
    replace: 'add(running, overhead)',
    fails: [
      `${initGroup} > counts an init container only if it requests more than the containers combined (rule 9)`,
    ],
  },
  {
    name: 'takes-the-last-init-container',
    find: 'peak = larger(peak, inUse);',
    replace: 'peak = inUse;',
    fails: [`${initGroup} > doesn't add init containers together (rule 9)`],
  },
  {
    name: 'adds-up-init-containers',
    find: 'peak = larger(peak, inUse);',
    replace: 'peak = add(peak, requestsOf(container, ifMissing));',
    fails: [`${initGroup} > doesn't add init containers together (rule 9)`],
  },
  {
    name: 'compares-quantities-as-texts',
    find: '  return toAmounts(add(larger(peak, running), overhead));',
    replace: `  const mains = Object.entries(running).filter(([name, own]) => {
    const other = (peak as Record<string, typeof own>)[name];
    return other === undefined || String(toAmounts({ [name]: own })[name]) > String(toAmounts({ [name]: other })[name]);
  });
  return toAmounts(add({ ...peak, ...Object.fromEntries(mains) }, overhead));`,
    fails: [`${initGroup} > compares quantities as numbers, not as strings (rule 9)`],
  },
  {
    name: 'takes-the-moment-with-the-most-cpu',
    find: 'add(larger(peak, running), overhead)',
    replace:
      'add((toAmounts(peak).cpu ?? 0) > (toAmounts(running).cpu ?? 0) ? peak : running, overhead)',
    fails: [`${initGroup} > finds the peak separately for each resource (rule 9)`],
  },
  {
    name: 'sidecars-end-before-the-containers-start',
    find: '  for (const container of containers)',
    replace: '  running = {};\n  for (const container of containers)',
    fails: [`${initGroup} > adds a sidecar to the containers (rule 10)`],
  },
  {
    name: 'knows-no-sidecars',
    find: "if (container.restartPolicy === 'Always') running = inUse;",
    replace: '',
    fails: [`${initGroup} > adds a sidecar to the containers (rule 10)`],
  },
  {
    name: 'init-containers-run-without-sidecars',
    find: 'peak = larger(peak, inUse);',
    replace: 'peak = larger(peak, requestsOf(container, ifMissing));',
    fails: [
      `${initGroup} > adds earlier sidecars to an init container, but not later ones (rule 10)`,
    ],
  },
  {
    name: 'init-containers-run-beside-all-sidecars',
    find: '  for (const container of containers)',
    replace: `  for (const container of initContainers)
    if (container.restartPolicy !== 'Always')
      peak = larger(peak, add(running, requestsOf(container, ifMissing)));
  for (const container of containers)`,
    fails: [
      `${initGroup} > adds earlier sidecars to an init container, but not later ones (rule 10)`,
    ],
  },
  {
    name: 'only-the-last-sidecar-stays',
    find: 'running = inUse;',
    replace: 'running = requestsOf(container, ifMissing);',
    fails: [
      `${initGroup} > adds earlier sidecars to an init container, but not later ones (rule 10)`,
    ],
  },
  {
    name: 'every-restart-policy-makes-a-sidecar',
    find: "container.restartPolicy === 'Always'",
    replace: 'container.restartPolicy',
    fails: [
      `${initGroup} > treats an init container as a sidecar only if its restartPolicy is Always (rule 10)`,
    ],
  },
  {
    name: 'forgets-overhead',
    find: 'add(larger(peak, running), overhead)',
    replace: 'larger(peak, running)',
    fails: [`${initGroup} > adds the overhead to the peak (rule 11)`],
  },
  {
    name: 'overhead-only-for-containers',
    find: 'add(larger(peak, running), overhead)',
    replace: 'larger(peak, add(running, overhead))',
    fails: [`${initGroup} > adds the overhead to the peak (rule 11)`],
  },
  {
    name: 'fills-in-the-overhead',
    find: 'add(larger(peak, running), overhead)',
    replace: 'add(larger(peak, running), { ...ifMissing, ...overhead })',
    fails: [
      `${initGroup} > applies ifMissing to init containers, but not to the overhead (rule 11)`,
    ],
  },
  {
    name: 'does-not-look-at-what-is-used',
    find: 'row.requested > row.capacity - row.used',
    replace: 'row.requested > row.capacity',
    fails: [
      `${fitGroup} > reports a resource when the node's Pods leave too little for the new one (rules 1 and 4)`,
    ],
  },
  {
    name: 'equal-does-not-fit',
    find: 'row.requested > row.capacity - row.used',
    replace: 'row.requested >= row.capacity - row.used',
    fails: [`${fitGroup} > accepts a Pod that requests exactly what is left (rule 1)`],
  },
  {
    name: 'counts-only-pods-that-run',
    find: '  for (const pod of pods)\n',
    replace: "  for (const pod of pods.filter(({ status }) => status?.phase !== 'Pending'))\n",
    fails: [
      `${fitGroup} > counts Pods on the node that are still starting or being deleted (rules 2 and 4)`,
    ],
  },
  {
    name: 'pods-that-are-deleted-use-nothing',
    find: '  for (const pod of pods)\n',
    replace: '  for (const pod of pods.filter(({ metadata }) => !metadata?.deletionTimestamp))\n',
    fails: [
      `${fitGroup} > counts Pods on the node that are still starting or being deleted (rules 2 and 4)`,
    ],
  },
  {
    name: 'rounds-the-node-once',
    find: `  const sum: Record<string, number> = {};
  for (const pod of pods)`,
    replace: `  const sum: Record<string, number> = {};
  if (!pods.some(({ spec }) => spec?.initContainers ?? spec?.overhead))
    return podRequest({ spec: { containers: pods.flatMap(({ spec }) => spec?.containers ?? []) } }, ifMissing);
  for (const pod of pods)`,
    fails: [`${fitGroup} > rounds the request of each Pod on the node separately (rule 4)`],
  },
  {
    name: 'compares-with-capacity',
    find: 'node.status?.allocatable ?? {}',
    replace: 'node.status?.capacity ?? node.status?.allocatable ?? {}',
    fails: [`${fitGroup} > uses the node's allocatable resources, not its capacity (rule 5)`],
  },
  {
    name: 'unknown-resources-are-plenty',
    find: `    capacity: capacity[resource] ?? 0,
  }));`,
    replace: `    capacity: capacity[resource] ?? Number.POSITIVE_INFINITY,
  }));`,
    fails: [`${fitGroup} > treats a resource that the node doesn't list as 0 (rule 5)`],
  },
  {
    name: 'blames-the-pod-for-a-full-node',
    find: 'row.requested > 0 && row.requested',
    replace: 'row.requested',
    fails: [`${fitGroup} > never reports a resource that the Pod doesn't request (rule 1)`],
  },
  {
    name: 'pods-without-requests-need-no-place',
    find: '    requested: 1,\n',
    replace: '    requested: Object.keys(podRequest(pod)).length > 0 ? 1 : 0,\n',
    fails: [`${fitGroup} > requires a Pod slot even for a Pod with no requests (rule 2)`],
  },
  {
    name: 'one-place-too-many',
    find: 'used: nodeInfo.pods.length,',
    replace: 'used: nodeInfo.pods.length - 1,',
    fails: [`${fitGroup} > requires a Pod slot even for a Pod with no requests (rule 2)`],
  },
  {
    name: 'reports-only-the-first',
    find: `    (row) => row.requested > 0 && row.requested > row.capacity - row.used,
  );`,
    replace: `    (row) => row.requested > 0 && row.requested > row.capacity - row.used,
  ).slice(0, 1);`,
    fails: [`${fitGroup} > lists every insufficient resource, in order (rules 2 and 3)`],
  },
  {
    name: 'places-come-last',
    find: 'return [podSlots, ...rows].filter(',
    replace: 'return [...rows, podSlots].filter(',
    fails: [`${fitGroup} > lists every insufficient resource, in order (rules 2 and 3)`],
  },
  {
    name: 'filters-with-the-defaults-of-the-score',
    find: `  const request = podRequest(pod);
  const used = requestsOn(nodeInfo);`,
    replace: `  const request = podRequest(pod, scoringDefaults);
  const used = requestsOn(nodeInfo);`,
    fails: [`${fitGroup} > doesn't apply the scoring defaults when checking the fit (rule 4)`],
  },
  {
    name: 'puts-the-new-pod-on-the-node',
    find: `  return [podSlots, ...rows].filter(`,
    replace: `  (nodeInfo.pods as Pod[]).push(pod);
  return [podSlots, ...rows].filter(`,
    fails: [`${fitGroup} > doesn't modify the Pod or the node`],
  },
  {
    name: 'does-not-count-the-new-pod',
    find: 'has - (used[name] ?? 0) - (request[name] ?? 0)',
    replace: 'has - (used[name] ?? 0)',
    fails: [`${scoreGroup} > gives a higher score to a node with more left over (rules 12 and 13)`],
  },
  {
    name: 'scores-nodes-as-if-they-were-empty',
    find: 'has - (used[name] ?? 0) - (request[name] ?? 0)',
    replace: 'has - (request[name] ?? 0)',
    fails: [`${scoreGroup} > counts the requests of the Pods on the node (rule 12)`],
  },
  {
    name: 'prefers-full-nodes',
    find: '(left * maxNodeScore) / has',
    replace: '((has - left) * maxNodeScore) / has',
    fails: [`${scoreGroup} > gives a higher score to a node with more left over (rules 12 and 13)`],
  },
  {
    name: 'rounds-only-the-score-of-the-node',
    find: 'Math.max(0, Math.floor((left * maxNodeScore) / has))',
    replace: 'Math.max(0, (left * maxNodeScore) / has)',
    fails: [`${scoreGroup} > rounds down each resource's score, then the node's (rules 12 and 13)`],
  },
  {
    name: 'rounds-to-the-nearest',
    find: 'Math.floor(points / sumOfWeights)',
    replace: 'Math.round(points / sumOfWeights)',
    fails: [`${scoreGroup} > gives a higher score to a node with more left over (rules 12 and 13)`],
  },
  {
    name: 'divides-before-it-multiplies',
    find: '(left * maxNodeScore) / has',
    replace: '(left / has) * maxNodeScore',
    fails: [
      `${scoreGroup} > multiplies by 100 before dividing, to avoid rounding errors (rule 12)`,
    ],
  },
  {
    name: 'ignores-weights',
    find: 'points += weight * Math.max(',
    replace: 'points += Math.max(',
    fails: [`${scoreGroup} > counts a resource more if it has a higher weight (rule 13)`],
  },
  {
    name: 'divides-by-the-number-of-resources',
    find: 'sumOfWeights += weight;',
    replace: 'sumOfWeights += 1;',
    fails: [`${scoreGroup} > counts a resource more if it has a higher weight (rule 13)`],
  },
  {
    name: 'scores-below-zero',
    find: 'Math.max(0, Math.floor(',
    replace: 'Math.max(-100, Math.floor(',
    fails: [`${scoreGroup} > scores an overcommitted resource as 0, never less (rule 12)`],
  },
  {
    name: 'scores-without-defaults',
    find: 'const request = podRequest(pod, scoringDefaults);',
    replace: 'const request = podRequest(pod);',
    fails: [
      `${scoreGroup} > treats a container with no requests as requesting 100m and 200Mi (rule 14)`,
    ],
  },
  {
    name: 'scores-the-nodes-pods-without-defaults',
    find: 'const used = requestsOn(nodeInfo, scoringDefaults);',
    replace: 'const used = requestsOn(nodeInfo);',
    fails: [
      `${scoreGroup} > treats a container with no requests as requesting 100m and 200Mi (rule 14)`,
    ],
  },
  {
    name: 'all-weights-count',
    find: 'of weightsThatCount(weights, request, capacity)',
    replace: 'of Object.entries(weights).filter(([name]) => capacity[name])',
    fails: [`${scoreGroup} > leaves out the weight of a resource that doesn't count (rule 13)`],
  },
  {
    name: 'a-node-without-the-resource-scores-zero-for-it',
    find: 'sumOfWeights === 0 ? 0 : Math.floor(points / sumOfWeights)',
    replace:
      'sumOfWeights === 0 ? 0 : Math.floor(points / Object.keys(weights).reduce((sum, name) => sum + (capacity[name] || name === "cpu" ? (weights[name] ?? 0) : 0), 0))',
    fails: [`${scoreGroup} > leaves out the weight of a resource that doesn't count (rule 13)`],
  },
  {
    name: 'scores-without-pods-that-are-being-deleted',
    find: 'requestsOn(nodeInfo, scoringDefaults)',
    replace:
      'requestsOn({ ...nodeInfo, pods: nodeInfo.pods.filter((each) => !each.metadata?.deletionTimestamp) }, scoringDefaults)',
    fails: [`${scoreGroup} > counts a Pod on the node that is being deleted (rules 4 and 12)`],
  },
  {
    name: 'scores-by-all-that-the-node-has',
    find: '    const capacity = capacityOf(nodeInfo);\n    const used',
    replace:
      '    const capacity = { ...capacityOf(nodeInfo), ...toAmounts(nodeInfo.node.status?.capacity ?? {}) };\n    const used',
    fails: [
      `${scoreGroup} > uses the node's allocatable resources as its capacity (rules 5 and 12)`,
    ],
  },
  {
    name: 'takes-the-policy-of-the-pod-for-that-of-a-container',
    find: "if (container.restartPolicy === 'Always') running = inUse;",
    replace:
      "if ((container.restartPolicy ?? pod.spec?.restartPolicy) === 'Always') running = inUse;",
    fails: [
      'Init containers and overhead > treats an init container as a sidecar only if its restartPolicy is Always (rule 10)',
    ],
  },
  {
    name: 'fills-allocatable-up-from-the-capacity',
    find: 'toAmounts(node.status?.allocatable ?? {})',
    replace: 'toAmounts({ ...node.status?.capacity, ...node.status?.allocatable })',
    fails: ["Insufficient resources > treats a resource that the node doesn't list as 0 (rule 5)"],
  },
  {
    name: 'forgets-who-uses-the-gpus',
    find: 'row.requested > row.capacity - row.used',
    replace: "row.requested > row.capacity - (row.resource.includes('/') ? 0 : row.used)",
    fails: [
      "Insufficient resources > reports a resource when the node's Pods leave too little for the new one (rules 1 and 4)",
    ],
  },
  {
    name: 'remembers-requests-by-the-name-of-the-pod',
    find: '    for (const [name, amount] of Object.entries(podRequest(pod, ifMissing)))\n      sum[name] = (sum[name] ?? 0) + amount;\n  return sum;\n}\n',
    replace:
      "    for (const [name, amount] of Object.entries(remembered(pod, ifMissing)))\n      sum[name] = (sum[name] ?? 0) + amount;\n  return sum;\n}\n\nconst requests = new Map<string, Amounts>();\n\nfunction remembered(pod: Pod, ifMissing?: ResourceList): Amounts {\n  const name = pod.metadata?.name;\n  if (!name) return podRequest(pod, ifMissing);\n  const key = name + (ifMissing ? ' in the score' : '');\n  if (!requests.has(key)) requests.set(key, podRequest(pod, ifMissing));\n  return requests.get(key)!;\n}\n",
    fails: [
      'Insufficient resources > uses the new requests of a Pod recreated with the same name (rule 4)',
    ],
  },
  {
    name: 'skips-init-containers-that-have-ended',
    find: 'for (const container of initContainers) {',
    replace:
      'for (const container of initContainers) { if (pod.status?.initContainerStatuses?.some((s) => s.name === container.name && s.state?.terminated)) continue;',
    fails: [
      "Init containers and overhead > counts every stage, whatever the Pod's purpose or progress (rules 9 and 10)",
    ],
  },
  {
    name: 'skips-containers-that-have-ended',
    find: 'for (const container of containers)',
    replace:
      'for (const container of containers.filter((c) => !pod.status?.containerStatuses?.some((s) => s.name === c.name && s.state?.terminated)))',
    fails: [
      "Init containers and overhead > counts every stage, whatever the Pod's purpose or progress (rules 9 and 10)",
    ],
  },
  {
    name: 'a-job-has-no-sidecars',
    find: "container.restartPolicy === 'Always'",
    replace: "container.restartPolicy === 'Always' && pod.spec?.restartPolicy !== 'Never'",
    fails: [
      "Init containers and overhead > counts every stage, whatever the Pod's purpose or progress (rules 9 and 10)",
    ],
  },
  {
    name: 'takes-the-limit-of-a-gpu',
    find: 'running = add(running, requestsOf(container, ifMissing));',
    replace:
      "running = add(running, { ...Object.fromEntries(Object.entries(container.resources?.limits ?? {}).filter(([n]) => n.includes('/'))), ...requestsOf(container, ifMissing) });",
    fails: ['What a Pod requests > ignores limits (rule 6)'],
  },
  {
    name: 'takes-the-limits-of-init-containers',
    find: 'const inUse = add(running, requestsOf(container, ifMissing));',
    replace:
      'const inUse = add(running, { ...container.resources?.limits, ...requestsOf(container, ifMissing) });',
    fails: [
      'Init containers and overhead > ignores the names and limits of init containers (rules 6 and 10)',
    ],
  },
  {
    name: 'the-overhead-has-only-cpu-and-memory',
    find: 'running), overhead)',
    replace:
      "running), Object.fromEntries(Object.entries(overhead).filter(([n]) => n === 'cpu' || n === 'memory')))",
    fails: ['Init containers and overhead > accepts any resource in the overhead (rule 11)'],
  },
  {
    name: 'pods-of-daemon-sets-take-no-room',
    find: '  for (const pod of pods)\n',
    replace:
      "for (const pod of pods.filter((p) => p.metadata?.ownerReferences?.[0]?.kind !== 'DaemonSet'))\n",
    fails: ['Insufficient resources > treats every kind of Pod the same (rules 1, 2 and 4)'],
  },
  {
    name: 'pods-from-files-take-no-room',
    find: '  for (const pod of pods)\n',
    replace:
      "for (const pod of pods.filter((p) => !p.metadata?.annotations?.['kubernetes.io/config.mirror']))\n",
    fails: ['Insufficient resources > treats every kind of Pod the same (rules 1, 2 and 4)'],
  },
  {
    name: 'pods-of-kube-system-take-no-room',
    find: '  for (const pod of pods)\n',
    replace: "for (const pod of pods.filter((p) => p.metadata?.namespace !== 'kube-system'))\n",
    fails: ['Insufficient resources > treats every kind of Pod the same (rules 1, 2 and 4)'],
  },
  {
    name: 'less-important-pods-take-no-room',
    find: 'const used = requestsOn(nodeInfo);',
    replace:
      'const used = requestsOn({ ...nodeInfo, pods: nodeInfo.pods.filter((p) => (p.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0)) });',
    fails: ['Insufficient resources > treats every kind of Pod the same (rules 1, 2 and 4)'],
  },
  {
    name: 'pods-in-the-network-of-the-node-need-no-place',
    find: 'used: nodeInfo.pods.length,',
    replace: 'used: nodeInfo.pods.filter((p) => !p.spec?.hostNetwork).length,',
    fails: ['Insufficient resources > treats every kind of Pod the same (rules 1, 2 and 4)'],
  },
  {
    name: 'no-node-has-more-than-110-places',
    find: 'capacity: capacityOf(nodeInfo).pods ?? 0,',
    replace: 'capacity: Math.min(110, capacityOf(nodeInfo).pods ?? 0),',
    fails: [
      'Insufficient resources > counts every Pod on a large node, down to the byte (rules 2 and 4)',
    ],
  },
  {
    name: 'counts-only-100-pods',
    find: '  for (const pod of pods)\n',
    replace: 'for (const pod of pods.slice(0, 100))\n',
    fails: [
      'Insufficient resources > counts every Pod on a large node, down to the byte (rules 2 and 4)',
    ],
  },
  {
    name: 'sums-lose-their-last-digits',
    find: 'sum[name] = (sum[name] ?? 0) + amount;',
    replace: 'sum[name] = Math.fround((sum[name] ?? 0) + amount);',
    fails: [
      'Insufficient resources > counts every Pod on a large node, down to the byte (rules 2 and 4)',
    ],
  },
  {
    name: 'a-critical-pod-always-fits',
    find: '  const used = requestsOn(nodeInfo);',
    replace: 'if ((pod.spec?.priority ?? 0) >= 2e9) return []; const used = requestsOn(nodeInfo);',
    fails: ['Insufficient resources > treats every kind of Pod the same (rules 1, 2 and 4)'],
  },
  {
    name: 'sorts-init-containers-by-name',
    find: 'for (const container of initContainers) {',
    replace:
      'for (const container of [...initContainers].sort((a, b) => a.name.localeCompare(b.name))) {',
    fails: [
      'Init containers and overhead > ignores the names and limits of init containers (rules 6 and 10)',
    ],
  },
  {
    name: 'counts-only-5-containers',
    find: 'for (const container of containers)',
    replace: 'for (const container of containers.slice(0, 5))',
    fails: ['What a Pod requests > counts every container in a Pod that has many (rule 6)'],
  },
  {
    name: 'scores-only-100-nodes',
    find: 'return nodeInfos.map((nodeInfo) => {',
    replace: 'return nodeInfos.map((nodeInfo, i) => { if (i >= 100) return 0;',
    fails: ['Score > scores every node in a large cluster (rule 13)'],
  },
  {
    name: 'remembers-what-a-node-has-by-its-uid',
    find: '  return toAmounts(node.status?.allocatable ?? {});\n}\n',
    replace:
      '  const has = toAmounts(node.status?.allocatable ?? {});\n  return node.metadata?.uid ? (known[node.metadata.uid] ??= has) : has;\n}\n\nconst known: Record<string, Amounts> = {};\n',
    fails: ["Insufficient resources > notices when a node's allocatable resources change (rule 5)"],
  },
  {
    name: 'remembers-a-request-whatever-if-missing-is',
    find: '  return toAmounts(add(larger(peak, running), overhead));\n}\n',
    replace:
      '  if (!known.has(pod)) known.set(pod, toAmounts(add(larger(peak, running), overhead)));\n  return known.get(pod)!;\n}\n\nconst known = new WeakMap<Pod, Amounts>();\n',
    fails: ['What a Pod requests > handles the same Pod both with and without ifMissing (rule 8)'],
  },
];
