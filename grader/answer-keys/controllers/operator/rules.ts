// Checks the learner's Website operator against the numbered rules in the exercise's brief. Each
// Website needs three children (a ConfigMap with its page, a Deployment and a Service), an entry in
// the directory (a shared ConfigMap of URLs) and an accurate status.
//
// `checkWrite` checks each write as it happens, and `checkSettledState` checks the cluster once all
// controllers are idle. Both report only the first violation.
import {
  type ConfigMap,
  type Container,
  type Deployment,
  deepEqual,
  formatTime,
  keyOf,
  matchesLabelSelector,
  type Service,
  type Stored,
  type Website,
  websiteDirectory,
  websiteLabel,
} from 'course/kit';
import {
  type ChildResource,
  childResources,
  entryKey,
  formatObject,
  getReadyCondition,
  type WriteAttempt,
  websites,
} from '#small-cluster';
import type { Violation, World } from './world.ts';

/** A finalizer that belongs to another controller. */
export const otherFinalizer = 'backup.example/keep';

const kinds = { configmaps: 'ConfigMap', deployments: 'Deployment', services: 'Service' } as const;
const htmlDirectory = '/usr/share/nginx/html';

type Site = Stored<Website>;
type Violations = Generator<Violation>;

/** Returns the first violation of a rule up to `lastRule` in a cluster that has settled. */
export function checkSettledState(world: World, lastRule: number): Violation | undefined {
  const violation = [...findViolations(world)].find(({ rule }) => rule <= lastRule);
  return violation && { ...violation, isSettled: true };
}

/**
 * Describes the violation in a minimized scenario. Every step of such a scenario is needed, so its
 * injected fault must be the cause.
 */
export function describeViolation({ violation, fault, faultedWrite, needsRepair }: World): string {
  const { rule, text, isSettled } = violation!;
  if (isSettled && fault) {
    const cause = faultedWrite ? `${fault} (at: ${faultedWrite})` : fault;
    // Cleanup depends on the order of writes, and quoting rule 11 would leave no room to show them.
    return rule === 8
      ? `Rule 8: ${text} Rule 11 requires the cleanup even if ${cause}.`
      : `Rule 11: ${text} Rule ${rule} must also hold if ${cause}.`;
  }
  if (isSettled && needsRepair && rule <= 3)
    return `Rule 6: ${text} Rule ${rule} must hold again after a user's change.`;
  return `Rule ${rule}: ${text}`;
}

/** Checks one write against the rules that must hold at all times. */
export function checkWrite(world: World, { before, after }: WriteAttempt): Violation | undefined {
  const [violation] = before ? checkChange(world, before, after) : findDuplicates(world, after);
  return violation;
}

function* findViolations(world: World): Violations {
  const sites = world.all(websites);
  for (const site of sites) {
    if (site.metadata.deletionTimestamp) yield* checkDeleted(site);
    else if (!isWaitingForName(world, site)) yield* checkSite(world, site);
  }
  yield* findLeftovers(world, sites);
}

/** Yields a violation of `rule` if the values differ. */
function* compare(rule: number, subject: string, actual: unknown, expected: unknown): Violations {
  if (actual === expected) return;
  const actualText = actual === undefined ? 'missing' : JSON.stringify(actual);
  yield {
    rule,
    text: `${subject} is ${actualText}, but it should be ${JSON.stringify(expected)}.`,
  };
}

function isBlocked(world: World, { metadata }: Site): boolean {
  return [...world.foreignObjects.values()].includes(keyOf({ metadata }));
}

/** Rule 10 lets an operator wait for a name that's taken, as long as it reports Ready as False. */
function isWaitingForName(world: World, site: Site): boolean {
  const ready = getReadyCondition(site);
  const reportsNotReady =
    ready?.status === 'False' && ready.observedGeneration === site.metadata.generation;
  return reportsNotReady && isBlocked(world, site);
}

function* checkSite(world: World, site: Site): Violations {
  for (const resource of childResources) {
    const { length } = world.children(resource, site.metadata);
    if (length === 1) continue;
    const summary = `${formatObject(site)} has ${length || 'no'} ${kinds[resource]}${length ? 's' : ''} with its label`;
    if (length > 0 || !isBlocked(world, site)) yield { rule: 1, text: `${summary}.` };
    else yield { rule: 10, text: `${summary}, and it doesn't report Ready as False.` };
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
  yield* compare(
    2,
    `The key index.html in ${formatObject(page)}`,
    page.data?.['index.html'],
    site.spec.html,
  );
  yield* checkDeployment(site, deployment, page.metadata.name);
  yield* checkService(world, service, deployment);
  yield* compare(3, `The key ${key} in the directory`, world.directory()?.data?.[key], url);
  yield* compare(4, `The status.url of ${formatObject(site)}`, site.status?.url, url);
  yield* checkReadyCondition(site, deployment);
}

function containerOf({ spec }: Deployment): Container {
  return spec!.template.spec!.containers[0]!;
}

function mountedName(deployment: Deployment): string | undefined {
  const { volumeMounts = [] } = containerOf(deployment);
  const mount = volumeMounts.find(
    ({ mountPath }) => mountPath.replace(/\/$/, '') === htmlDirectory,
  );
  const volume = deployment.spec?.template.spec?.volumes?.find(({ name }) => name === mount?.name);
  return volume?.configMap?.name;
}

function* checkDeployment(site: Site, deployment: Stored<Deployment>, page: string): Violations {
  const subject = formatObject(deployment);
  const { image } = containerOf(deployment);
  yield* compare(
    2,
    `The spec.replicas of ${subject}`,
    deployment.spec?.replicas,
    site.spec.replicas,
  );
  yield* compare(2, `The image of ${subject}`, image, site.spec.image);
  yield* compare(
    2,
    `The ConfigMap at ${htmlDirectory} in ${subject}`,
    mountedName(deployment),
    page,
  );
}

function* checkService(
  world: World,
  service: Stored<Service>,
  ownDeployment: Stored<Deployment>,
): Violations {
  const subject = formatObject(service);
  const { selector: matchLabels = {}, ports = [] } = service.spec ?? {};
  for (const deployment of world.api.list('deployments', service.metadata.namespace).items) {
    const labels = deployment.spec?.template.metadata?.labels;
    const selects =
      Object.keys(matchLabels).length > 0 && matchesLabelSelector({ matchLabels }, labels);
    if (selects === (deployment.metadata.uid === ownDeployment.metadata.uid)) continue;
    const verb = selects ? 'selects' : "doesn't select";
    yield {
      rule: 2,
      text: `${subject} ${verb} the Pods of ${formatObject(deployment)}. Its selector is ${JSON.stringify(matchLabels)}, and their labels are ${JSON.stringify(labels)}.`,
    };
  }
  const { targetPort: target, protocol } = ports.find(({ port }) => port === 80) ?? {};
  const named = containerOf(ownDeployment).ports?.find(({ name }) => name && name === target);
  yield* compare(2, `The target of port 80 in ${subject}`, named?.containerPort ?? target, 80);
  yield* compare(2, `The protocol of port 80 in ${subject}`, protocol, 'TCP');
}

function* checkReadyCondition(site: Site, deployment: Stored<Deployment>): Violations {
  const readyConditions = site.status?.conditions?.filter(({ type }) => type === 'Ready') ?? [];
  const [ready] = readyConditions;
  const subject = `The Ready condition of ${formatObject(site)}`;
  yield* compare(
    4,
    `The number of Ready conditions on ${formatObject(site)}`,
    readyConditions.length,
    1,
  );
  if (!ready) return;
  const { generation } = site.metadata;
  yield* compare(
    4,
    `The observedGeneration in the Ready condition of ${formatObject(site)}`,
    ready.observedGeneration,
    generation,
  );
  for (const field of ['reason', 'lastTransitionTime'] as const)
    if (!ready[field]) yield { rule: 4, text: `${subject} has no ${field}.` };
  const problem = describeIncompleteRollout(site, deployment);
  for (const { rule, text } of compare(5, subject, ready.status, problem ? 'False' : 'True'))
    yield { rule, text: `${text} ${problem ?? describeRollout(deployment)}` };
}

function describeRollout({ spec, status }: Stored<Deployment>): string {
  return spec?.replicas === 0
    ? `Its Deployment has rolled out 0 replicas. Counts of 0 are omitted, so its status is ${JSON.stringify(status)}.`
    : 'Its Deployment has rolled out.';
}

/**
 * Returns why the Deployment hasn't rolled out the Website's image and replicas, or undefined if it
 * has.
 */
function describeIncompleteRollout(
  { spec }: Site,
  deployment: Stored<Deployment>,
): string | undefined {
  const { metadata, status = {} } = deployment;
  const subject = formatObject(deployment);
  const { image } = containerOf(deployment);
  if (image !== spec.image) return `${subject} has image ${image}, not ${spec.image}.`;
  if (status.observedGeneration !== metadata.generation)
    return `${subject} has generation ${metadata.generation}, but its status.observedGeneration is ${status.observedGeneration ?? 'missing'}.`;
  const counts = ['replicas', 'updatedReplicas', 'availableReplicas'] as const;
  const mismatch = counts.find((count) => (status[count] ?? 0) !== spec.replicas);
  return (
    mismatch &&
    `The status.${mismatch} of ${subject} is ${status[mismatch] ?? 0}, not ${spec.replicas}.`
  );
}

function* checkDeleted(site: Site): Violations {
  const { finalizers = [] } = site.metadata;
  if (finalizers.includes(otherFinalizer)) return;
  const text = `${formatObject(site)} was deleted, but the finalizer ${finalizers[0]} still holds it.`;
  yield { rule: 8, text };
}

function* findLeftovers(world: World, sites: readonly Site[]): Violations {
  const keys = sites.map(({ metadata }) => entryKey(metadata));
  for (const object of childResources.flatMap((resource): Stored[] => world.all(resource))) {
    if (world.isForeign(object) || keyOf(object) === keyOf({ metadata: websiteDirectory }))
      continue;
    const { namespace, labels } = object.metadata;
    const name = labels?.[websiteLabel];
    if (!name) yield { rule: 1, text: `${formatObject(object)} has no label ${websiteLabel}.` };
    else if (!keys.includes(entryKey({ namespace, name })))
      yield {
        rule: 8,
        text: `${formatObject(object)} was left behind, although there's no Website ${namespace}/${name}.`,
      };
  }
  for (const key of Object.keys(world.directory()?.data ?? {}))
    if (!keys.includes(key) && !world.userKeys.has(key))
      yield {
        rule: 8,
        text: `The operator added the key ${key} to the directory, and it's still there, although no Website has that key.`,
      };
}

/**
 * Describes a duplicate Deployment or Service as a violation. A second ConfigMap may be deliberate:
 * one per version of the page.
 */
function* findDuplicates(world: World, created: Stored | undefined): Violations {
  const name = created?.metadata.labels?.[websiteLabel];
  if (!created || !name || world.hasDeleted || created.kind === 'ConfigMap') return;
  const site = { namespace: created.metadata.namespace, name };
  const siblings = world.children(created.kind === 'Service' ? 'services' : 'deployments', site);
  if (siblings.filter(({ metadata }) => !metadata.deletionTimestamp).length > 1)
    yield { rule: 1, text: `Website ${keyOf({ metadata: site })} now has two ${created.kind}s.` };
}

/** Checks an update or deletion by the operator. */
function* checkChange(world: World, before: Stored, after: Stored | undefined): Violations {
  if (deepEqual(before, after)) return;
  const subject = formatObject(before);
  if (world.isForeign(before))
    yield {
      rule: 9,
      text: `The operator ${after ? 'changed' : 'deleted'} ${subject}, which belongs to someone else.`,
    };
  if (keyOf(before) === keyOf({ metadata: websiteDirectory })) yield* findLostUserKeys(world);
  if (before.kind !== 'Website') return;
  const [old, site] = [before as Site, after as Site | undefined];
  const hasOtherFinalizer = (it?: Site) => it?.metadata.finalizers?.includes(otherFinalizer);
  if (hasOtherFinalizer(old) && !hasOtherFinalizer(site))
    yield {
      rule: 9,
      text: `The operator removed another program's finalizer, ${otherFinalizer}, from ${subject}.`,
    };
  if (!old.metadata.deletionTimestamp && (!site || site.metadata.deletionTimestamp))
    yield { rule: 9, text: `The operator deleted ${subject}, which only a user may do.` };
  if (site && !deepEqual(old.spec, site.spec))
    yield { rule: 9, text: `The operator overwrote the spec of ${subject}.` };
  if (site && !deepEqual(old.metadata.ownerReferences ?? [], site.metadata.ownerReferences ?? []))
    yield { rule: 9, text: `The operator changed the owner references of ${subject}.` };
  if (!site || deepEqual(getReadyCondition(old), getReadyCondition(site))) return;
  if (!world.fault) yield* checkTransitionTime(world, old, site);
  if (!world.wasFaultInjected) yield* checkPrematureReady(world, site);
}

/**
 * Checks that users' keys survive in the directory. Dropping a key is normally damage to someone
 * else's data (rule 9). If the operator's cache didn't have the key yet, it's a mishandled
 * concurrent write instead (rule 11).
 */
function* findLostUserKeys(world: World): Violations {
  const { namespace, name } = websiteDirectory;
  const cache = world.process?.caches.configmaps;
  const cached = cache?.get(namespace, name) as ConfigMap | undefined;
  for (const [key, value] of world.userKeys) {
    const actual = world.directory()?.data?.[key];
    const subject = `The key ${key} in the directory`;
    if (actual || !cache || cached?.data?.[key]) yield* compare(9, subject, actual, value);
    else
      yield {
        rule: 11,
        text: `${subject} was lost. Someone wrote it between your read and your write.`,
      };
  }
}

function* checkTransitionTime(world: World, old: Site, site: Site): Violations {
  const [before, ready] = [getReadyCondition(old), getReadyCondition(site)];
  if (!ready) return;
  const isNew = before?.status !== ready.status;
  const isNow = Math.abs(Date.parse(ready.lastTransitionTime) - world.clock.now()) < 1000;
  const problem = `The lastTransitionTime of ${formatObject(site)} is wrong.`;
  const origin =
    before && before.lastTransitionTime === ready.lastTransitionTime
      ? `still ${ready.lastTransitionTime}, from when Ready became ${before.status}`
      : ready.lastTransitionTime;
  if (isNew && !isNow)
    yield {
      rule: 4,
      text: `${problem} Ready became ${ready.status} at ${formatTime(world.clock.now())}, but lastTransitionTime is ${origin}.`,
    };
  if (!isNew && before.lastTransitionTime !== ready.lastTransitionTime)
    yield {
      rule: 4,
      text: `${problem} It changed, although Ready is still ${ready.status}.`,
    };
}

function* checkPrematureReady(world: World, site: Site): Violations {
  const ready = getReadyCondition(site);
  if (ready?.status !== 'True' || ready.observedGeneration !== site.metadata.generation) return;
  const problems = world
    .children('deployments', site.metadata)
    .map(
      (deployment) =>
        describeIncompleteRollout(site, deployment) ?? describeStalePage(world, site, deployment),
    );
  if (problems.includes(undefined)) return;
  const reason = problems[0] ?? 'It has no Deployment.';
  const lead =
    site.spec.replicas === 0 ? 'Even with zero replicas, Ready must wait for the rollout. ' : '';
  yield {
    rule: 5,
    text: `${lead}${formatObject(site)} reports Ready as True too early. ${reason}`,
  };
}

/**
 * Returns a message if the Deployment still mounts an old page. Rule 5 lets an operator trust its
 * ConfigMap cache, so this is skipped while that cache lags.
 */
function describeStalePage(
  world: World,
  site: Site,
  deployment: Stored<Deployment>,
): string | undefined {
  const name = mountedName(deployment) ?? '';
  const page = world.children('configmaps', site.metadata).find((it) => it.metadata.name === name);
  if (world.lagging.has('configmaps') || page?.data?.['index.html'] === site.spec.html)
    return undefined;
  return `${formatObject(deployment)} doesn't mount this spec's html yet.`;
}
