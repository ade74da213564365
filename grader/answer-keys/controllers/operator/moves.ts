// What people and bad luck do to a world. A move that is impossible does nothing, so each part of a story is a story too.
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
  type Mishap,
  nameObject,
  type SiteName,
  websites,
} from '#small-cluster';
import { otherFinalizer } from './rules.ts';
import type { Delay, World } from './world.ts';

/** It tells what it does. Afterwards, all work until they rest. */
export type Move = (world: World) => void;

export const blog: SiteName = { namespace: 'shop', name: 'blog' };
/** Its name begins like that of `blog`. */
export const blogArchive: SiteName = { namespace: 'shop', name: 'blog-archive' };
export const otherBlog: SiteName = { namespace: 'school', name: 'blog' };

const titleOf = (site: SiteName) => `Website ${keyOf({ metadata: site })}`;
const tellFields = (fields: object) =>
  Object.entries(fields)
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`)
    .join(', ');

function merge(world: World, resource: ChildResource | typeof websites, it: Stored, patch: object) {
  const { namespace = '', name } = it.metadata;
  world.api.patch(resource, namespace, name, { type: 'merge', patch });
}

export function create(site = blog, wishes: Partial<WebsiteSpec> = {}): Move {
  return (world) => {
    if (world.find(websites, site)) return;
    const html = `<h1>${site.name} of the ${site.namespace}</h1>`;
    const spec = { html, replicas: 2, image: 'nginx:1.27', ...wishes };
    const told = tellFields({ replicas: spec.replicas, ...wishes });
    world.tell(`A user creates ${titleOf(site)} with ${told}.`);
    world.api.create(websites, { metadata: site, spec });
  };
}

export function change(spec: Partial<WebsiteSpec>, site = blog): Move {
  return (world) => {
    const found = world.find(websites, site);
    if (!found) return;
    world.tell(`A user changes ${titleOf(site)} to ${tellFields(spec)}.`);
    world.needsRepair = true;
    merge(world, websites, found, { spec });
  };
}

export function remove(site = blog): Move {
  return (world) => {
    if (!world.find(websites, site)) return;
    world.tell(`A user deletes ${titleOf(site)}.`);
    world.hasDeleted = true;
    world.api.delete(websites, site.namespace!, site.name);
  };
}

/** Another controller adds its finalizer to `blog`. */
export const hold: Move = (world) => {
  const site = world.find(websites, blog);
  const { finalizers = [], deletionTimestamp } = site?.metadata ?? {};
  if (!site || deletionTimestamp || finalizers.includes(otherFinalizer)) return;
  world.tell(`A backup tool adds its finalizer to ${titleOf(blog)}.`);
  merge(world, websites, site, { metadata: { finalizers: [...finalizers, otherFinalizer] } });
};

export const release: Move = (world) => {
  const site = world.find(websites, blog);
  if (!site?.metadata.finalizers?.includes(otherFinalizer)) return;
  world.tell(`The backup tool removes its finalizer from ${titleOf(blog)}.`);
  const finalizers = site.metadata.finalizers.filter((each) => each !== otherFinalizer);
  merge(world, websites, site, { metadata: { finalizers } });
};

/** A user's change of a child. */
export type Edit = Move & { readonly resource: ChildResource };

/** Changes a child of `blog`. `how` is told after "A user". */
function edit<R extends ChildResource>(
  resource: R,
  how: string,
  spoil: (child: ReturnType<typeof childOf<R>> & object) => void,
): Edit {
  const move: Move = (world) => {
    const child = childOf(world, resource);
    if (!child || (child as { immutable?: boolean }).immutable) return;
    world.tell(`A user ${how} ${nameObject(child)}.`);
    world.needsRepair = true;
    spoil(child);
    world.api.update(resource, child);
  };
  return Object.assign(move, { resource });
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

/** Changes that are easy to overlook in a comparison. */
export const smallEdits: readonly Edit[] = [
  edit('services', 'changes the port of', ({ spec }) => {
    spec!.ports![0]!.port = 8080;
  }),
  edit('services', 'removes the selector from', ({ spec }) => {
    delete spec!.selector;
  }),
];

export const moveMount = edit('deployments', 'changes the mountPath in', ({ spec }) => {
  for (const mount of spec!.template.spec!.containers[0]!.volumeMounts ?? [])
    mount.mountPath += '-old';
});

export const mountOther = edit('deployments', 'mounts another ConfigMap in', ({ spec }) => {
  for (const { configMap } of spec!.template.spec!.volumes ?? [])
    if (configMap) configMap.name = 'other';
});

export const switchToUdp = edit('services', 'sets the protocol to UDP in', ({ spec }) => {
  spec!.ports![0]!.protocol = 'UDP';
});

export function removeChild(resource: ChildResource): Move {
  return (world) => {
    const child = childOf(world, resource);
    if (!child) return;
    world.tell(`A user deletes ${nameObject(child)}.`);
    world.needsRepair = true;
    world.api.delete(resource, blog.namespace!, child.metadata.name);
  };
}

export const spoilEntry: Move = (world) => {
  const directory = world.directory();
  if (!directory?.data?.['shop.blog']) return;
  world.tell('A user changes the key shop.blog in the directory.');
  world.needsRepair = true;
  merge(world, 'configmaps', directory, { data: { 'shop.blog': 'http://wrong' } });
};

export const removeDirectory: Move = (world) => {
  if (!world.directory()) return;
  world.tell('A user deletes the directory.');
  world.needsRepair = true;
  world.notes.clear();
  world.api.delete('configmaps', websiteDirectory.namespace, websiteDirectory.name);
};

export const addNote: Move = (world) => {
  const key = `note-${world.notes.size + 1}`;
  const data = { [key]: 'Ask the web team.' };
  const directory = world.directory();
  world.tell(`A user adds the key ${key} to the directory.`);
  world.notes.set(key, data[key]!);
  if (directory) merge(world, 'configmaps', directory, { data });
  else world.api.create('configmaps', { metadata: websiteDirectory, data });
};

/** Each write that is based on an earlier reading now has a conflict. */
export const touchAll: Move = (world) => {
  const metadata = { annotations: { 'audit.example/seen': String(world.server.revision) } };
  world.tell(`A tool annotates ${titleOf(blog)} and its children.`);
  for (const resource of [websites, ...childResources] as const) {
    const it = resource === websites ? world.find(websites, blog) : childOf(world, resource);
    if (it) merge(world, resource, it, { metadata });
  }
  addNote(world);
};

const labels = { team: 'billing' };
const strangersObjects = {
  configmaps: { data: { 'index.html': 'Invoices' } },
  deployments: {
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'redis:7' }] } },
    },
  },
  services: { spec: { selector: labels, ports: [{ port: 6379 }] } },
};

/** A stranger takes the name of the child of `blog`, or else the name `blog`. */
export function takeName(resource: ChildResource): Move {
  return (world) => {
    const { namespace, name } = childOf(world, resource)?.metadata ?? blog;
    removeChild(resource)(world);
    if (world.find(resource, { namespace, name })) return;
    const metadata = { namespace, name, labels };
    const made = world.api.create(resource, { ...strangersObjects[resource], metadata });
    world.strangers.set(made.metadata.uid, keyOf({ metadata: blog }));
    world.tell(`Another user creates ${nameObject(made)} without your label.`);
  };
}

export const strangersLeave: Move = (world) => {
  for (const resource of childResources)
    for (const object of world.all(resource).filter((each) => world.isStrangers(each))) {
      world.tell(`The other user deletes ${nameObject(object)}.`);
      world.api.delete(resource, object.metadata.namespace!, object.metadata.name);
    }
  world.strangers.clear();
};

export const stop: Move = (world) => {
  if (world.process) world.tell('The operator is stopped.');
  world.stop();
};

export const start: Move = (world) => {
  if (world.process) return;
  world.tell('The operator starts again.');
  world.start();
};

export function lag(...names: readonly CacheName[]): Move {
  return (world) => {
    world.tell(`From now on, these caches receive no updates: ${names.join(', ')}.`);
    world.trouble = 'a cache lags';
    for (const name of names) world.lagging.add(name);
  };
}

export const catchUp: Move = (world) => {
  if (world.lagging.size > 0) world.tell('The caches catch up.');
  world.lagging.clear();
};

/** What was on its way is lost, so a deletion arrives as a tombstone. */
export function listAgain(...names: readonly CacheName[]): Move {
  return (world) => {
    world.tell(`These caches are refilled from a fresh list: ${names.join(', ')}.`);
    for (const name of names) {
      if (world.lagging.delete(name)) world.trouble = 'a cache misses a change or a deletion';
      world.process?.caches[name].relist();
    }
  };
}

export function delay(what: Delay): Move {
  return (world) => {
    world.tell(what === 'pods' ? "From now on, new Pods don't start." : `The ${what} pauses.`);
    world.delays.add(what);
  };
}

export const endDelays: Move = (world) => {
  for (const what of world.delays)
    world.tell(what === 'pods' ? 'New Pods start again.' : `The ${what} resumes.`);
  world.delays.clear();
};

const troubles: Readonly<Record<Mishap, string>> = {
  refused: 'a write fails',
  lost: 'the response to a write is lost',
  crash: 'the operator crashes',
};

/**
 * Something happens at the operator's write with this number, counted from now: a mishap, or a move just before it.
 * With a resource, only the writes to it are counted.
 */
export function atWrite(writes: number, what: Mishap | Move, resource?: OperatorResource): Move {
  return (world) => {
    const strike = () => {
      world.trouble = typeof what === 'string' ? troubles[what] : 'others write just before you';
      return typeof what === 'string' ? what : void what(world);
    };
    world.ambush = { writes, resource, strike };
  };
}

/** The same happens at each of the next writes. */
export function atWrites(count: number, what: Mishap | Move): Move {
  return (world) => {
    atWrite(1, what)(world);
    world.ambush = { ...world.ambush!, more: count - 1 };
  };
}

/** Rule 7: time, a new list and a restart are no reasons to write. */
export const stayQuiet: Move = (world) => {
  if (!world.isFair || world.strangers.size > 0) return;
  const { writes } = world;
  const hour: Move = () => {
    world.tell('Nothing changes for an hour.');
    world.clock.advance(3_600_000);
  };
  for (const move of [hour, listAgain(...cacheNames), stop, start]) {
    move(world);
    world.settle();
    if (world.writes === writes) continue;
    world.breach ??= {
      rule: 7,
      text: 'Everything was already correct, but the operator sent a write.',
    };
    return;
  }
};
