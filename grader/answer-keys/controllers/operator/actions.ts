// The user actions and failures that make up test scenarios for the learner's Website operator.
// Each Website has three children (a ConfigMap with its page, a Deployment and a Service) and an
// entry in the directory, a shared ConfigMap of Website URLs.
//
// An action that isn't possible does nothing, so any subset of a scenario is also a valid scenario.
import {
  keyOf,
  type OperatorResource,
  type Stored,
  type WebsiteSpec,
  websiteDirectory,
} from 'course/kit';
import {
  type CacheName,
  type ChildResource,
  cacheNames,
  childResources,
  formatObject,
  type SiteName,
  type WriteFault,
  websites,
} from '#small-cluster';
import { otherFinalizer } from './rules.ts';
import type { Delay, World } from './world.ts';

/**
 * One step of a scenario, which logs what it does. After each step, the controllers run until they
 * settle.
 */
export type Action = (world: World) => void;

export const blog: SiteName = { namespace: 'shop', name: 'blog' };
/** A Website whose name starts with `blog`, to catch prefix matching. */
export const blogArchive: SiteName = { namespace: 'shop', name: 'blog-archive' };
export const otherBlog: SiteName = { namespace: 'school', name: 'blog' };

const titleOf = (site: SiteName) => `Website ${keyOf({ metadata: site })}`;
const formatFields = (fields: object) =>
  Object.entries(fields)
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`)
    .join(', ');

function merge(
  world: World,
  resource: ChildResource | typeof websites,
  object: Stored,
  patch: object,
) {
  const { namespace = '', name } = object.metadata;
  world.api.patch(resource, namespace, name, { type: 'merge', patch });
}

export function create(site = blog, overrides: Partial<WebsiteSpec> = {}): Action {
  return (world) => {
    if (world.find(websites, site)) return;
    const html = `<h1>${site.name} of the ${site.namespace}</h1>`;
    const spec = { html, replicas: 2, image: 'nginx:1.27', ...overrides };
    const fieldsText = formatFields({ replicas: spec.replicas, ...overrides });
    world.addToLog(`A user creates ${titleOf(site)} with ${fieldsText}.`);
    world.api.create(websites, { metadata: site, spec });
  };
}

export function change(spec: Partial<WebsiteSpec>, site = blog): Action {
  return (world) => {
    const website = world.find(websites, site);
    if (!website) return;
    world.addToLog(`A user changes ${titleOf(site)} to ${formatFields(spec)}.`);
    world.needsRepair = true;
    merge(world, websites, website, { spec });
  };
}

export function remove(site = blog): Action {
  return (world) => {
    if (!world.find(websites, site)) return;
    world.addToLog(`A user deletes ${titleOf(site)}.`);
    world.hasDeleted = true;
    world.api.delete(websites, site.namespace!, site.name);
  };
}

/** Adds another controller's finalizer to `blog`. */
export const addOtherFinalizer: Action = (world) => {
  const site = world.find(websites, blog);
  const { finalizers = [], deletionTimestamp } = site?.metadata ?? {};
  if (!site || deletionTimestamp || finalizers.includes(otherFinalizer)) return;
  world.addToLog(`A backup tool adds its finalizer to ${titleOf(blog)}.`);
  merge(world, websites, site, { metadata: { finalizers: [...finalizers, otherFinalizer] } });
};

/** Gives `blog` an owner, of a kind that this cluster's garbage collector leaves alone. */
export const addOwner: Action = (world) => {
  const site = world.find(websites, blog);
  if (!site) return;
  world.addToLog(`A user makes a Shop the owner of ${titleOf(blog)}.`);
  const owner = { apiVersion: 'shops.example/v1', kind: 'Shop', name: 'downtown', uid: 'shop-1' };
  merge(world, websites, site, { metadata: { ownerReferences: [owner] } });
};

export const removeOtherFinalizer: Action = (world) => {
  const site = world.find(websites, blog);
  if (!site?.metadata.finalizers?.includes(otherFinalizer)) return;
  world.addToLog(`The backup tool removes its finalizer from ${titleOf(blog)}.`);
  const finalizers = site.metadata.finalizers.filter((each) => each !== otherFinalizer);
  merge(world, websites, site, { metadata: { finalizers } });
};

/** A user's edit to one of a Website's child objects. */
export type Edit = Action & { readonly resource: ChildResource };

/** Returns an action that edits a child of `blog`. `verbPhrase` is logged after "A user". */
function edit<R extends ChildResource>(
  resource: R,
  verbPhrase: string,
  mutate: (child: ReturnType<typeof childOf<R>> & object) => void,
): Edit {
  const action: Action = (world) => {
    const child = childOf(world, resource);
    if (!child || (child as { immutable?: boolean }).immutable) return;
    world.addToLog(`A user ${verbPhrase} ${formatObject(child)}.`);
    world.needsRepair = true;
    mutate(child);
    world.api.update(resource, child);
  };
  return Object.assign(action, { resource });
}

function childOf<R extends ChildResource>(world: World, resource: R) {
  return world.children(resource, blog).at(0);
}

export const edits: readonly Edit[] = [
  edit('deployments', 'sets replicas to 7 in', ({ spec }) => {
    spec!.replicas = 7;
  }),
  edit('deployments', 'changes the image of', ({ spec }) => {
    spec!.template.spec!.containers[0]!.image = 'httpd:2.4';
  }),
  edit('deployments', 'removes the volumeMounts from', ({ spec }) => {
    delete spec!.template.spec!.containers[0]!.volumeMounts;
  }),
  edit('configmaps', 'edits the page in', (page) => {
    page.data = { 'index.html': 'Closed' };
  }),
  edit('configmaps', 'removes all data from', (page) => {
    page.data = {};
  }),
  edit('services', 'changes the targetPort of', ({ spec }) => {
    spec!.ports![0]!.targetPort = 8080;
  }),
  edit('services', 'adds a label to the selector of', ({ spec }) => {
    spec!.selector = { ...spec!.selector, track: 'canary' };
  }),
];

/** Edits that a comparison can easily miss. */
export const subtleEdits: readonly Edit[] = [
  edit('services', 'changes the port of', ({ spec }) => {
    spec!.ports![0]!.port = 8080;
  }),
  edit('services', 'removes the selector from', ({ spec }) => {
    delete spec!.selector;
  }),
];

export const changeMountPath = edit('deployments', 'changes the mountPath in', ({ spec }) => {
  for (const mount of spec!.template.spec!.containers[0]!.volumeMounts ?? [])
    mount.mountPath += '-old';
});

export const mountOtherConfigMap = edit(
  'deployments',
  'mounts another ConfigMap in',
  ({ spec }) => {
    for (const { configMap } of spec!.template.spec!.volumes ?? [])
      if (configMap) configMap.name = 'other';
  },
);

export const switchToUdp = edit('services', 'sets the protocol to UDP in', ({ spec }) => {
  spec!.ports![0]!.protocol = 'UDP';
});

export function removeChild(resource: ChildResource): Action {
  return (world) => {
    const child = childOf(world, resource);
    if (!child) return;
    world.addToLog(`A user deletes ${formatObject(child)}.`);
    world.needsRepair = true;
    world.api.delete(resource, blog.namespace!, child.metadata.name);
  };
}

export const corruptEntry: Action = (world) => {
  const directory = world.directory();
  if (!directory?.data?.['shop.blog']) return;
  world.addToLog('A user changes the key shop.blog in the directory.');
  world.needsRepair = true;
  merge(world, 'configmaps', directory, { data: { 'shop.blog': 'http://wrong' } });
};

export const removeDirectory: Action = (world) => {
  if (!world.directory()) return;
  world.addToLog('A user deletes the directory.');
  world.needsRepair = true;
  world.userKeys.clear();
  world.api.delete('configmaps', websiteDirectory.namespace, websiteDirectory.name);
};

export const addUserKey: Action = (world) => {
  const key = `note-${world.userKeys.size + 1}`;
  const data = { [key]: 'Ask the web team.' };
  const directory = world.directory();
  world.addToLog(`A user adds the key ${key} to the directory.`);
  world.userKeys.set(key, data[key]!);
  if (directory) merge(world, 'configmaps', directory, { data });
  else world.api.create('configmaps', { metadata: websiteDirectory, data });
};

/**
 * Updates `blog`, its children and the directory, so that any write based on an earlier read
 * conflicts.
 */
export const touchAll: Action = (world) => {
  const metadata = { annotations: { 'audit.example/seen': String(world.server.revision) } };
  world.addToLog(`A tool annotates ${titleOf(blog)} and its children.`);
  for (const resource of [websites, ...childResources] as const) {
    const object = resource === websites ? world.find(websites, blog) : childOf(world, resource);
    if (object) merge(world, resource, object, { metadata });
  }
  addUserKey(world);
};

const labels = { team: 'billing' };
const foreignObjects = {
  configmaps: { data: { 'index.html': 'Invoices' } },
  deployments: {
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'redis:7' }] } },
    },
  },
  services: { spec: { selector: labels, ports: [{ port: 6379 }] } },
};

/**
 * Creates another user's object under the name of `blog`'s child, or under the name `blog` if there
 * is no child yet.
 */
export function takeName(resource: ChildResource): Action {
  return (world) => {
    const { namespace, name } = childOf(world, resource)?.metadata ?? blog;
    removeChild(resource)(world);
    if (world.find(resource, { namespace, name })) return;
    const metadata = { namespace, name, labels };
    const created = world.api.create(resource, { ...foreignObjects[resource], metadata });
    world.foreignObjects.set(created.metadata.uid, keyOf({ metadata: blog }));
    world.addToLog(`Another user creates ${formatObject(created)} without your label.`);
  };
}

export const removeForeignObjects: Action = (world) => {
  for (const resource of childResources)
    for (const object of world.all(resource).filter((each) => world.isForeign(each))) {
      world.addToLog(`The other user deletes ${formatObject(object)}.`);
      world.api.delete(resource, object.metadata.namespace!, object.metadata.name);
    }
  world.foreignObjects.clear();
};

export const stop: Action = (world) => {
  if (world.process) world.addToLog('The operator is stopped.');
  world.stop();
};

export const start: Action = (world) => {
  if (world.process) return;
  world.addToLog('The operator starts again.');
  world.start();
};

export function lag(...names: readonly CacheName[]): Action {
  return (world) => {
    world.addToLog(`From now on, these caches receive no updates: ${names.join(', ')}.`);
    world.fault = 'a cache lags';
    for (const name of names) world.lagging.add(name);
  };
}

export const catchUp: Action = (world) => {
  if (world.lagging.size > 0) world.addToLog('The caches catch up.');
  world.lagging.clear();
};

/** Relists these caches. Pending events are lost, so a deletion arrives as a tombstone. */
export function relist(...names: readonly CacheName[]): Action {
  return (world) => {
    world.addToLog(`These caches are refilled from a fresh list: ${names.join(', ')}.`);
    for (const name of names) {
      if (world.lagging.delete(name)) world.fault = 'a cache misses a change or a deletion';
      world.process?.caches[name].relist();
    }
  };
}

export function delay(component: Delay): Action {
  return (world) => {
    world.addToLog(
      component === 'pods' ? "From now on, new Pods don't start." : `The ${component} pauses.`,
    );
    world.delays.add(component);
  };
}

export const endDelays: Action = (world) => {
  for (const component of world.delays)
    world.addToLog(component === 'pods' ? 'New Pods start again.' : `The ${component} resumes.`);
  world.delays.clear();
};

const faultDescriptions: Readonly<Record<WriteFault, string>> = {
  refused: 'a write fails',
  lost: 'the response to a write is lost',
  crash: 'the operator crashes',
};

/**
 * Injects a failure into the operator's nth write from now, or runs an action just before that
 * write. If `resource` is set, only writes to it are counted.
 */
export function atWrite(
  writes: number,
  fault: WriteFault | Action,
  resource?: OperatorResource,
): Action {
  return (world) => {
    const trigger = () => {
      world.fault =
        typeof fault === 'string' ? faultDescriptions[fault] : 'others write just before you';
      if (typeof fault === 'string') return fault;
      world.addToLog("  The operator sends a write, which hasn't arrived yet.");
      return void fault(world);
    };
    world.pendingFault = { writes, resource, trigger };
  };
}

/** Like `atWrite`, but for each of the next `count` writes. */
export function atWrites(count: number, fault: WriteFault | Action): Action {
  return (world) => {
    atWrite(1, fault)(world);
    world.pendingFault = { ...world.pendingFault!, more: count - 1 };
  };
}

/**
 * Checks that an operator with nothing to fix stays idle (rule 7 of the exercise's brief): the
 * passage of time, a relist and a restart must not cause any writes.
 */
export const expectNoWrites: Action = (world) => {
  if (!world.canConverge || world.foreignObjects.size > 0) return;
  // Minimizing can remove every earlier action. The operator hasn't had its first sync then, and
  // may still create the directory.
  if (world.log.length === 0) return;
  const { writes } = world;
  const waitAnHour: Action = () => {
    world.addToLog('Nothing changes for an hour.');
    world.clock.advance(3_600_000);
  };
  for (const action of [waitAnHour, relist(...cacheNames), stop, start]) {
    action(world);
    const { length } = world.log;
    world.settle();
    if (world.writes === writes) continue;
    const write = world.log.slice(length).find((line) => line.startsWith('  The operator'));
    world.violation ??= {
      rule: 7,
      text: `Everything was already correct, so no write was needed. ${write?.trim() ?? 'The operator sent one.'}`,
    };
    return;
  }
};
