/**
 * Maps the former titles of test groups to their current titles, by exercise. Former titles survive
 * in saved progress, stored results, teachers' marks, old stubs and schools' own suites, so never
 * remove an entry.
 */
export const renamedGroups: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'addons/cluster-dns': {
    'Other names': 'Aliases and Pod names',
  },
  'addons/horizontal-pod-autoscaler': {
    'Missing numbers': 'Missing metrics',
    'The window': 'Stabilization window',
  },
  'addons/ingress-router': {
    'From the request to the Service': 'Routing a request',
  },
  'apiserver/admission': {
    'One after the other': 'Mutating plugins',
    'Asked again': 'Reinvocation',
    Checks: 'Validating plugins',
    'No answer, and dry runs': 'Failure policy and dry runs',
  },
  'apiserver/authentication': {
    'A chain': 'Authenticator chain',
    'The door': 'Anonymous or 401',
    'All together': 'Putting it together',
  },
  'apiserver/flow-control': {
    Refusals: 'Queue limits',
    'Fair to flows': 'Fairness between flows',
    'Fair to levels': 'Fairness between levels',
    'A bad day': 'Edge cases and cleanup',
  },
  'controllers/daemonset': {
    'Two questions': 'Node eligibility',
    'One too many': 'Surplus Pods',
    'The way to the node': 'Pinning to a node',
    'A new version': 'Rolling updates',
  },
  'controllers/deployment-rollout': {
    'Fence posts': 'Surge and unavailability',
    'The new one grows': 'Scaling up',
    'The old ones shrink': 'Scaling down',
    Rolling: 'Rolling update',
  },
  'controllers/garbage-collector': {
    Neighbours: 'Neighbors',
  },
  'controllers/informer-workqueue': {
    'A new list': 'Relisting',
    'One at a time': 'Work queue',
    'One item of work': 'Processing keys',
  },
  'controllers/job': {
    Waiting: 'Back-off',
    'The end': 'Completion and failure',
    'Notes first': 'Write order',
  },
  'controllers/node-lifecycle': {
    Rate: 'Rate limiting',
  },
  'controllers/operator': {
    'A Website runs': 'Running a Website',
    Strangers: 'Objects owned by others',
    'A bad day': 'Fault tolerance',
  },
  'controllers/pv-binder': {
    'Large enough': 'Claim requirements',
    'Two writes': 'Binding',
  },
  'controllers/replicaset': {
    'Which Pods count': 'Active Pods',
    'Creating once': 'Expectations',
    'Who goes first': 'Deletion order',
    'Waking up': 'Event handlers',
  },
  'controllers/statefulset': {
    'One ordinal': 'What an ordinal needs',
    'A new template': 'Rolling updates',
  },
  'etcd/lease': {
    'Running out': 'Expiring',
  },
  'etcd/raft-log-replication': {
    'A majority': 'The majority index',
  },
  'etcd/txn-cas-cad': {
    'Compare and swap, compare and delete': 'Conditional writes',
    'Read, change, write': 'Read-modify-write',
    'The queue for a lock': 'Acquiring a lock',
    'Held, lost, given up': 'Using and releasing a lock',
  },
  'etcd/watch': {
    'Watching what comes': 'Watching new changes',
    'The end of a watcher': 'Canceling and compaction',
  },
  'kubelet/image-store': {
    'One file system': 'Merging layers',
    'A full disk': 'Garbage collection',
  },
  'kubelet/node-registration-heartbeat': {
    'Has it changed': 'Detecting changes',
  },
  'kubelet/pod-phase-and-conditions': {
    'When it ends': 'Stopped containers',
    'Before it starts': 'Init containers',
    'The next status': 'Status updates',
  },
  'kubelet/probe-worker': {
    'In a row': 'Thresholds',
    'When to ask': 'When to probe',
    'The life of a container': 'Container lifecycle',
  },
  'proxy/endpointslice-controller': {
    'Which Pods': 'Listed Pods',
    'Pods that stay': 'Existing Pods',
  },
  'proxy/service-proxy': {
    'Which endpoints': 'Usable endpoints',
    'One endpoint': 'DNAT to an endpoint',
    'One of several': 'Load balancing',
    'From outside': 'External traffic',
    'Only on this node': 'Preserving the client IP',
  },
  'scheduler/node-resources-fit': {
    'What does not fit': 'Insufficient resources',
  },
  'scheduler/pod-affinity-and-spread': {
    'What counts': 'What to count',
  },
  'scheduler/preemption': {
    'May it preempt?': 'Eligibility',
    'The node where it hurts least': 'Choosing the node',
  },
  'scheduler/scheduling-cycle': {
    'Refused bindings': 'Rejected bindings',
  },
};

/**
 * Returns the current title of a test group. Former titles match case-insensitively, because users
 * also type them.
 */
export function resolveGroup(exercise: string, title: string): string {
  const typed = title.trim().toLowerCase();
  const renamed = Object.entries(renamedGroups[exercise] ?? {});
  return renamed.find(([former]) => former.toLowerCase() === typed)?.[1] ?? title;
}

/** Returns copies of tests, points or marks with their group titles brought up to date. */
export function resolveGroups<Item extends { readonly group: string }>(
  exercise: string,
  items: readonly Item[],
): Item[] {
  return items.map((item) => ({ ...item, group: resolveGroup(exercise, item.group) }));
}

/** Returns a copy of a table keyed by group title, with its keys brought up to date. */
export function resolveGroupKeys<Value>(
  exercise: string,
  table: Readonly<Record<string, Value>>,
): Record<string, Value> {
  return Object.fromEntries(
    Object.entries(table).map(([group, value]) => [resolveGroup(exercise, group), value]),
  );
}
