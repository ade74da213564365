import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';

/** A file that passes just the steps before `nextStep`, and what its scene shows going wrong. */
interface FirstSteps {
  readonly id: string;
  readonly nextStep: number;
  readonly source: string;
  readonly symptom: string;
}

/** Returns an exercise's stub with each text replaced. */
function editStub(id: string, edits: Readonly<Record<string, string>>): string {
  let text = readFileSync(join(courseRoot, 'exercises', id, 'stub.ts'), 'utf8');
  for (const [find, code] of Object.entries(edits)) {
    if (!text.includes(find)) throw new Error(`The stub of ${id} has no ${find}`);
    text = text.replace(find, () => code);
  }
  return text;
}

function gap(name: string): string {
  return `throw new NotImplemented('${name}');`;
}

function firstSteps(
  id: string,
  nextStep: number,
  symptom: string,
  edits: Readonly<Record<string, string>>,
): FirstSteps {
  return { id, nextStep, symptom, source: editStub(id, edits) };
}

/** The moment in each core exercise when learners see their own code go wrong. */
export const firstStepFiles: readonly FirstSteps[] = [
  firstSteps(
    'scheduler/node-resources-fit',
    2,
    'The scene expected the Pod pair to wait, but it overfills node-3: 5 of 4 CPUs.',
    {
      [gap('step 1: insufficientResources')]: `const capacity = capacityOf(nodeInfo).pods ?? 0;
  const slots = { resource: 'pods', reason: 'Too many pods', requested: 1, used: nodeInfo.pods.length, capacity };
  return [slots, ...rows].filter((row) => row.requested > 0 && row.requested > row.capacity - row.used);`,
    },
  ),
  firstSteps(
    'controllers/replicaset',
    4,
    'The scene expected 3 Pods to be created, but your controller created 6.',
    {
      [gap('step 1: isActive')]:
        `return !['Succeeded', 'Failed'].includes(pod.status?.phase ?? '') && !pod.metadata?.deletionTimestamp;`,
      [gap('step 2: claimOf')]: `const owner = controllerOf(pod);
  const isSelected = matchesLabelSelector(replicaSet.spec?.selector, pod.metadata.labels);
  if (!isActive(pod) || (owner && owner.uid !== replicaSet.metadata.uid)) return 'leave';
  if (owner) return isSelected ? 'count' : 'release';
  return isSelected ? 'adopt' : 'leave';`,
      '// TODO step 3, Creating (rules 5 to 7): create the missing Pods.': `const missing = (replicaSet.spec?.replicas ?? 1) - pods.length;
    if (missing > 0) return this.#control.create(replicaSet, Math.min(missing, this.#given.burstReplicas)).error;`,
    },
  ),
  firstSteps(
    'kubelet/compute-pod-actions',
    2,
    'The scene expected "stop app, start app" for Pod web (app runs an old image), but your function returned "do nothing".',
    {
      [gap('step 1: compare')]: `if (!run || run.state === 'Created') return { name, start: true };
  if (run.state !== 'Exited') return { name, keep: true };
  return { name, start: restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && run.exitCode !== 0) };`,
      '// TODO step 1, Containers (rule 4).':
        'if (!changes.some((each) => each.start || each.keep)) return endPod(attempt);',
    },
  ),
  firstSteps(
    'etcd/mvcc-store',
    2,
    'The scene expected old values to stay readable, but for color, the result is "2: green" instead of "2: blue".',
    {
      [gap('step 1: put')]: `if (key === '') throw new EtcdError('EmptyKey');
    const old = this.#at(key, this.#revision);
    const revision = this.#nextRevision();
    const counts = { createRevision: old?.createRevision ?? revision, version: (old?.version ?? 0) + 1 };
    this.#history.push({ key, value, modRevision: revision, lease: options.lease ?? 0, ...counts });
    return options.prevKv && old ? { revision, prevKv: old } : { revision };`,
      [gap('step 1: #at')]: 'return this.#history.findLast((each) => each.key === key);',
    },
  ),
  firstSteps(
    'etcd/watch',
    2,
    'The scene expected every change to the key a from revision 3 on, but "3: a=w" is missing.',
    {
      '  constructor(':
        '  #all: { key: string; options: WatchOptions; seen: number }[] = [];\n  constructor(',
      [gap('step 1: watch')]:
        'return this.#all.push({ key, options, seen: this.#history.revision });',
      [gap('step 1: drain')]: `const watcher = this.#all[watchId - 1];
    if (!watcher) return [];
    const { revision } = this.#history;
    const events = this.#history.changes(watcher.seen + 1).filter(({ kv }) => isInRange(kv.key, watcher.key, watcher.options.rangeEnd));
    watcher.seen = revision;
    return events.length > 0 ? [{ watchId, revision, events }] : [];`,
    },
  ),
  firstSteps(
    'apiserver/registry',
    3,
    'The scene expected a controller\'s status report to leave the spec alone, but the result is "replicas 1" instead of "replicas 3".',
    {
      [gap('step 1: get')]:
        `const [kv] = this.#options.store.range(keyPrefix(this.#strategy.resource, namespace) + name).kvs;
    if (!kv) throw notFound(this.#strategy.resource, name);
    return decode(kv);`,
      [gap('step 1: #write')]:
        `const key = keyPrefix(this.#strategy.resource, object.metadata?.namespace) + object.metadata?.name;
    const compare = [{ key, target: 'mod', result: '=', than: revision }] as const;
    const done = this.#options.store.txn({ compare, success: [operationFor(key, object)], failure: [] });
    return done.succeeded ? decode({ value: encode(object), modRevision: done.revision }) : undefined;`,
      [gap('step 2: #change')]: `const stored = this.get(target.namespace, target.name);
    const isStale = (['uid', 'resourceVersion'] as const).some((field) => target[field] && target[field] !== stored.metadata[field]);
    if (isStale) throw conflict(this.#strategy.resource, target.name);
    const wanted = next(stored);
    if (deepEqual(wanted, stored)) return stored;
    return this.#write(wanted, Number(stored.metadata.resourceVersion)) ?? this.#change(target, next);`,
    },
  ),
  firstSteps(
    'controllers/informer-workqueue',
    3,
    'The scene expected a cache that matches the apiserver, where web-3 was deleted, but your cache still has web-3 v1.',
    {
      [gap('step 1: #fill')]: `for (const object of objects) {
      this.#cache.set(keyOf(object), object);
      for (const handler of this.#handlers) handler.onAdd?.(object, true);
    }`,
      [gap('step 1: addEventHandler')]:
        `for (const object of this.list()) handler.onAdd?.(object, true);
    this.#handlers.push(handler);`,
      [gap('step 2: #apply')]: `const { type, object } = event;
    const before = this.#cache.get(keyOf(object));
    if (type === 'DELETED') this.#cache.delete(keyOf(object));
    else this.#cache.set(keyOf(object), object);
    for (const handler of this.#handlers) {
      if (type !== 'DELETED' && before) handler.onUpdate?.(before, object);
      else if (type !== 'DELETED') handler.onAdd?.(object, false);
      else if (before) handler.onDelete?.(object);
    }`,
    },
  ),
  firstSteps(
    'proxy/service-proxy',
    6,
    "The scene expected the Pod to see an external client's address, 203.0.113.7, but your rules replace it with the node's, 192.168.0.1.",
    {
      [gap('step 1: usableEndpoints')]: `const ready = endpoints.filter((each) => each.ready);
  return ready.length > 0 ? ready : endpoints.filter((each) => each.serving && each.terminating);`,
      [gap('step 2: endpointRules')]: `const chain = chainName('SEP', port, endpoint.address);
  const remember = port.affinitySeconds ? \`-m recent --name \${chain} --set\` : '';
  return [
    \`-A \${chain} -s \${endpoint.address.split(':')[0]} -j KUBE-MARK-MASQ\`,
    \`-A \${chain} \${remember} -p \${port.protocol} -j DNAT --to-destination \${endpoint.address}\`,
  ];`,
      [gap('step 3: balancingRules')]:
        `const targets = endpoints.map(({ address }) => chainName('SEP', port, address));
  const seen = \`--rcheck --seconds \${port.affinitySeconds} --reap\`;
  return [
    ...(port.affinitySeconds ? targets : []).map((target) => \`-A \${chain} -m recent --name \${target} \${seen} -j \${target}\`),
    ...targets.map((target, i) => \`-A \${chain} -m statistic --mode random --probability \${1 / (targets.length - i)} -j \${target}\`),
  ];`,
      [gap('step 4: clusterIPRules')]: `const isLocal = port.internalPolicy === 'Local';
  const rule = \`-A KUBE-SERVICES -d \${port.clusterIP} -p \${port.protocol} --dport \${port.port}\`;
  if ((isLocal ? usable.local : usable.cluster).length === 0)
    return { nat: [], filter: [\`\${rule} -j \${usable.cluster.length > 0 ? 'DROP' : 'REJECT'}\`] };
  const chain = chainName(isLocal ? 'SVL' : 'SVC', port);
  return { nat: [\`\${rule} ! -s \${node.clusterCIDR} -j KUBE-MARK-MASQ\`, \`\${rule} -j \${chain}\`], filter: [] };`,
      [gap('step 5: externalRules')]: `const destinations = externalDestinations(port);
  if (destinations.length === 0 || usable.cluster.length === 0)
    return { nat: [], filter: destinations.map(({ match }) => \`-A KUBE-EXTERNAL-SERVICES \${match} -j REJECT\`) };
  const external = chainName('EXT', port);
  const jumps = destinations.map(({ chain, match }) => \`-A \${chain} \${match} -j \${external}\`);
  return { nat: [...jumps, \`-A \${external} -j KUBE-MARK-MASQ\`, \`-A \${external} -j \${chainName('SVC', port)}\`], filter: [] };`,
    },
  ),
];
