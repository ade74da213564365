// The rules of the brief. They look only at the objects of the cluster.
import {
  type ConfigMap,
  type Container,
  type Deployment,
  deepEqual,
  keyOf,
  matchesLabelSelector,
  type Service,
  type Stored,
  type Website,
  websiteDirectory,
  websiteLabel,
} from 'course/kit';
import {
  type Attempt,
  type ChildResource,
  childResources,
  entryKey,
  nameObject,
  readyOf,
  websites,
} from '#small-cluster';
import type { Breach, World } from './world.ts';

/** The finalizer of another controller. */
export const otherFinalizer = 'backup.example/keep';

const kinds = { configmaps: 'ConfigMap', deployments: 'Deployment', services: 'Service' } as const;
const folder = '/usr/share/nginx/html';

type Site = Stored<Website>;
type Breaches = Generator<Breach>;

/** The first of the rules up to `lastRule` that does not hold in a cluster at rest. */
export function judgeState(world: World, lastRule: number): Breach | undefined {
  const breach = [...findBreaches(world)].find(({ rule }) => rule <= lastRule);
  return breach && { ...breach, atRest: true };
}

/** The message for the breach of a shortest story. Such a story needs all that happens in it, so its trouble is the cause. */
export function tellBreach({ breach, trouble, needsRepair }: World): string {
  const { rule, text, atRest } = breach!;
  if (atRest && trouble) return `Rule 11: ${text} Rule ${rule} must also hold if ${trouble}.`;
  if (atRest && needsRepair && rule <= 3)
    return `Rule 6: ${text} Rule ${rule} must hold again after a user's change.`;
  return `Rule ${rule}: ${text}`;
}

/** What must hold at every moment. */
export function judgeWrite(world: World, { before, after }: Attempt): Breach | undefined {
  const [breach] = before ? judgeChange(world, before, after) : findTwins(world, after);
  return breach;
}

function* findBreaches(world: World): Breaches {
  const sites = world.all(websites);
  for (const site of sites) {
    if (site.metadata.deletionTimestamp) yield* judgeDeleted(site);
    else if (!isExcused(world, site)) yield* judgeSite(world, site);
  }
  yield* findLeftovers(world, sites);
}

function* compare(rule: number, what: string, found: unknown, wanted: unknown): Breaches {
  if (found === wanted) return;
  const is = found === undefined ? 'missing' : JSON.stringify(found);
  yield { rule, text: `${what} is ${is}, but it should be ${JSON.stringify(wanted)}.` };
}

function isBlocked(world: World, { metadata }: Site): boolean {
  return [...world.strangers.values()].includes(keyOf({ metadata }));
}

/** Rule 10: an operator can wait for a name, if it says so. */
function isExcused(world: World, site: Site): boolean {
  const ready = readyOf(site);
  const waits = ready?.status === 'False' && ready.observedGeneration === site.metadata.generation;
  return waits && isBlocked(world, site);
}

function* judgeSite(world: World, site: Site): Breaches {
  for (const resource of childResources) {
    const { length } = world.children(resource, site.metadata);
    if (length === 1) continue;
    const has = `${nameObject(site)} has ${length || 'no'} ${kinds[resource]}${length ? 's' : ''} with its label`;
    if (length > 0 || !isBlocked(world, site)) yield { rule: 1, text: `${has}.` };
    else yield { rule: 10, text: `${has}, and it doesn't report Ready as False.` };
    return;
  }
  const child = <R extends ChildResource>(resource: R) =>
    world.children(resource, site.metadata)[0]!;
  const [page, deployment, service] = [
    child('configmaps'),
    child('deployments'),
    child('services'),
  ] as const;
  const url = `http://${service.metadata.name}.${site.metadata.namespace}`;
  const key = entryKey(site.metadata);
  yield* compare(2, `index.html in ${nameObject(page)}`, page.data?.['index.html'], site.spec.html);
  yield* judgeDeployment(site, deployment, page.metadata.name);
  yield* judgeService(world, service, deployment);
  yield* compare(3, `The key ${key} in the directory`, world.directory()?.data?.[key], url);
  yield* compare(4, `status.url of ${nameObject(site)}`, site.status?.url, url);
  yield* judgeCondition(site, deployment);
}

function containerOf({ spec }: Deployment): Container {
  return spec!.template.spec!.containers[0]!;
}

function mountedName(deployment: Deployment): string | undefined {
  const { volumeMounts = [] } = containerOf(deployment);
  const mount = volumeMounts.find(({ mountPath }) => mountPath.replace(/\/$/, '') === folder);
  const volume = deployment.spec?.template.spec?.volumes?.find(({ name }) => name === mount?.name);
  return volume?.configMap?.name;
}

function* judgeDeployment(site: Site, deployment: Stored<Deployment>, page: string): Breaches {
  const what = nameObject(deployment);
  const { image } = containerOf(deployment);
  yield* compare(2, `spec.replicas of ${what}`, deployment.spec?.replicas, site.spec.replicas);
  yield* compare(2, `The image of ${what}`, image, site.spec.image);
  yield* compare(2, `The ConfigMap at ${folder} in ${what}`, mountedName(deployment), page);
}

function* judgeService(world: World, service: Stored<Service>, own: Stored<Deployment>): Breaches {
  const what = nameObject(service);
  const { selector: matchLabels = {}, ports = [] } = service.spec ?? {};
  for (const deployment of world.api.list('deployments', service.metadata.namespace).items) {
    const labels = deployment.spec?.template.metadata?.labels;
    const selects =
      Object.keys(matchLabels).length > 0 && matchesLabelSelector({ matchLabels }, labels);
    if (selects === (deployment.metadata.uid === own.metadata.uid)) continue;
    const does = selects ? 'selects' : "doesn't select";
    yield { rule: 2, text: `${what} ${does} the Pods of ${nameObject(deployment)}.` };
  }
  const { targetPort: target, protocol } = ports.find(({ port }) => port === 80) ?? {};
  const named = containerOf(own).ports?.find(({ name }) => name && name === target);
  yield* compare(2, `The target of port 80 in ${what}`, named?.containerPort ?? target, 80);
  yield* compare(2, `The protocol of port 80 in ${what}`, protocol, 'TCP');
}

function* judgeCondition(site: Site, deployment: Stored<Deployment>): Breaches {
  const all = site.status?.conditions?.filter(({ type }) => type === 'Ready') ?? [];
  const [ready] = all;
  const what = `The Ready condition of ${nameObject(site)}`;
  yield* compare(4, `The number of Ready conditions on ${nameObject(site)}`, all.length, 1);
  if (!ready) return;
  const { generation } = site.metadata;
  yield* compare(
    4,
    `observedGeneration in the Ready condition of ${nameObject(site)}`,
    ready.observedGeneration,
    generation,
  );
  for (const field of ['reason', 'lastTransitionTime'] as const)
    if (!ready[field]) yield { rule: 4, text: `${what} has no ${field}.` };
  yield* compare(5, what, ready.status, tellUnready(site, deployment) ? 'False' : 'True');
}

/** Why the Deployment has not rolled out the image and the replicas of the Website. Undefined if it has. */
function tellUnready({ spec }: Site, deployment: Stored<Deployment>): string | undefined {
  const { metadata, status = {} } = deployment;
  const what = nameObject(deployment);
  const { image } = containerOf(deployment);
  if (image !== spec.image) return `${what} has image ${image}, not ${spec.image}.`;
  if (status.observedGeneration !== metadata.generation)
    return `${what} has generation ${metadata.generation}, but its status.observedGeneration is ${status.observedGeneration ?? 'missing'}.`;
  const counts = ['replicas', 'updatedReplicas', 'availableReplicas'] as const;
  const wrong = counts.find((count) => (status[count] ?? 0) !== spec.replicas);
  return wrong && `status.${wrong} of ${what} is ${status[wrong] ?? 0}, not ${spec.replicas}.`;
}

function* judgeDeleted(site: Site): Breaches {
  const { finalizers = [] } = site.metadata;
  if (finalizers.includes(otherFinalizer)) return;
  const text = `${nameObject(site)} was deleted, but the finalizer ${finalizers[0]} still holds it.`;
  yield { rule: 8, text };
}

function* findLeftovers(world: World, sites: readonly Site[]): Breaches {
  const keys = sites.map(({ metadata }) => entryKey(metadata));
  for (const object of childResources.flatMap((resource): Stored[] => world.all(resource))) {
    if (world.isStrangers(object) || keyOf(object) === keyOf({ metadata: websiteDirectory }))
      continue;
    const { namespace, labels } = object.metadata;
    const name = labels?.[websiteLabel];
    if (!name) yield { rule: 1, text: `${nameObject(object)} has no label ${websiteLabel}.` };
    else if (!keys.includes(entryKey({ namespace, name })))
      yield { rule: 8, text: `${nameObject(object)} was left behind.` };
  }
  for (const key of Object.keys(world.directory()?.data ?? {}))
    if (!keys.includes(key) && !world.notes.has(key))
      yield { rule: 8, text: `The key ${key} was left behind in the directory.` };
}

/** A second ConfigMap can be a design: one for each version of the page. */
function* findTwins(world: World, made: Stored | undefined): Breaches {
  const name = made?.metadata.labels?.[websiteLabel];
  if (!made || !name || world.hasDeleted || made.kind === 'ConfigMap') return;
  const site = { namespace: made.metadata.namespace, name };
  const all = world.children(made.kind === 'Service' ? 'services' : 'deployments', site);
  if (all.filter(({ metadata }) => !metadata.deletionTimestamp).length > 1)
    yield { rule: 1, text: `Website ${keyOf({ metadata: site })} now has two ${made.kind}s.` };
}

function* judgeChange(world: World, before: Stored, after: Stored | undefined): Breaches {
  if (deepEqual(before, after)) return;
  const what = nameObject(before);
  if (world.isStrangers(before)) yield { rule: 9, text: `${what} belongs to someone else.` };
  if (keyOf(before) === keyOf({ metadata: websiteDirectory })) yield* findLostNotes(world);
  if (before.kind !== 'Website') return;
  const [old, site] = [before as Site, after as Site | undefined];
  const isHeld = (it?: Site) => it?.metadata.finalizers?.includes(otherFinalizer);
  if (isHeld(old) && !isHeld(site))
    yield { rule: 9, text: `${what} has lost the finalizer ${otherFinalizer}.` };
  if (!old.metadata.deletionTimestamp && (!site || site.metadata.deletionTimestamp))
    yield { rule: 9, text: `Only a user may delete ${what}.` };
  if (site && !deepEqual(old.spec, site.spec))
    yield { rule: 9, text: `The operator overwrote the spec of ${what}.` };
  if (!site || deepEqual(readyOf(old), readyOf(site))) return;
  if (!world.trouble) yield* judgeTime(world, old, site);
  if (!world.wasAmbushed) yield* judgeClaim(world, site);
}

/** A key that the operator's cache does not show yet was written behind its back. */
function* findLostNotes(world: World): Breaches {
  const { namespace, name } = websiteDirectory;
  const cache = world.process?.caches.configmaps;
  const cached = cache?.get(namespace, name) as ConfigMap | undefined;
  for (const [key, note] of world.notes) {
    const found = world.directory()?.data?.[key];
    const what = `The key ${key} in the directory`;
    if (found || !cache || cached?.data?.[key]) yield* compare(9, what, found, note);
    else
      yield {
        rule: 11,
        text: `${what} was lost. Someone wrote it between your read and your write.`,
      };
  }
}

function* judgeTime(world: World, old: Site, site: Site): Breaches {
  const [before, ready] = [readyOf(old), readyOf(site)];
  if (!ready) return;
  const what = `The Ready condition of ${nameObject(site)}`;
  const isNew = before?.status !== ready.status;
  const isNow = Math.abs(Date.parse(ready.lastTransitionTime) - world.clock.now()) < 1000;
  if (isNew && !isNow)
    yield {
      rule: 4,
      text: `${what} became ${ready.status}, but lastTransitionTime isn't the clock's current time.`,
    };
  if (!isNew && before.lastTransitionTime !== ready.lastTransitionTime)
    yield {
      rule: 4,
      text: `${what} is still ${ready.status}, but it has a new lastTransitionTime.`,
    };
}

function* judgeClaim(world: World, site: Site): Breaches {
  const ready = readyOf(site);
  if (ready?.status !== 'True' || ready.observedGeneration !== site.metadata.generation) return;
  const doubts = world
    .children('deployments', site.metadata)
    .map((deployment) => tellUnready(site, deployment) ?? tellOldPage(world, site, deployment));
  if (doubts.includes(undefined)) return;
  const why = doubts[0] ?? 'It has no Deployment.';
  yield { rule: 5, text: `${nameObject(site)} reports Ready as True too early. ${why}` };
}

/** Rule 5 lets an operator believe its cache of ConfigMaps. */
function tellOldPage(world: World, site: Site, deployment: Stored<Deployment>): string | undefined {
  const name = mountedName(deployment) ?? '';
  const page = world.children('configmaps', site.metadata).find((it) => it.metadata.name === name);
  if (world.lagging.has('configmaps') || page?.data?.['index.html'] === site.spec.html)
    return undefined;
  return `${nameObject(deployment)} doesn't mount this spec's html yet.`;
}
