import type { Stored } from 'course/kit';
import { parse } from 'yaml';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import type { Decisions } from '../engine/decisions.ts';
import { listResources } from '../engine/dynamic-objects.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';

export const stallsUrl = '/apis/florist.example/v1/namespaces/florist/stalls';
const stallNames = ['roses', 'tulips'];
const password = btoa('forget-me-not');
/** The owner's uid in objects.yaml. The learner may have edited the cluster's copy. */
const staleUid = '5d1c7e0a-83b4-4f6e-9a27-c40e6b19f352';

/** Restores the backup once, so that the garbage collector's first verdict is recorded. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  for (const name of stallNames) {
    const body = { apiVersion: 'florist.example/v1', kind: 'Stall', metadata: { name } };
    // A new kind takes a moment to be served.
    const create = async (): Promise<boolean> =>
      Boolean(await cluster.request({ method: 'POST', url: stallsUrl, body }));
    if (!(await cluster.waitFor(create)))
      throw new Error(t('{url} is missing', { url: stallsUrl }));
  }
  const backup = await cluster.get('configmaps', 'backup');
  await cluster.create('secrets', parse(backup!.data!.secret!));
  await cluster.waitFor(async () => !(await cluster.get('secrets', 'supplier')));
};

/** The Secret must outlive either Stall, but not both. */
export const check: GoalRules['check'] = async (cluster) => {
  const stalls = (await cluster.listAt(stallsUrl))
    .map(({ metadata }) => metadata)
    .filter(({ name }) => stallNames.includes(name));
  if (stalls.length < stallNames.length)
    return suggestRestart(cluster, t('One of the Stalls is gone.'));
  const secret = await cluster.get('secrets', 'supplier');
  if (!secret) return t('There is no Secret `supplier`.');
  if (!(await survives(cluster, secret, []))) return t('The Secret `supplier` is being deleted.');
  if (secret.data?.password !== password)
    return t("The Secret doesn't have the backup's password.");
  for (const { name, uid } of stalls)
    if (!(await survives(cluster, secret, [uid])))
      return t('Deleting only the Stall `{name}` would delete the Secret too.', { name });
  const uids = stalls.map(({ uid }) => uid);
  if (secret.metadata.finalizers?.length || (await survives(cluster, secret, uids)))
    return t("The Secret stays, but it isn't set up to go away with the last Stall.");
  // Let the garbage collector see the Secret before the recording ends.
  await cluster.connection.pause();
  return undefined;
};

export const decisions: Decisions<Call<[uid: string]>> = {
  exercise: 'controllers/garbage-collector',
  listens: ['GarbageCollector.sync'],
  // A call that writes nothing mentions only a uid.
  about: '',
  async summarize(calls, cluster) {
    const secret = await cluster.get('secrets', 'supplier');
    const roses = await cluster.request<Stored>({ method: 'GET', url: `${stallsUrl}/roses` });
    const deleted = calls.find(({ wrote }) =>
      wrote.some(({ verb, key }) => verb === 'delete' && key === 'florist/supplier'),
    );
    const kept = calls.findLast(({ args: [uid] }) => uid === secret?.metadata.uid);
    return [
      deleted && {
        asked: `sync("${deleted.args[0]}")`,
        answered: t('deletes the Secret supplier'),
        meaning: t(
          "The argument is the Secret's own uid. The backup gave its owner's uid as `{staleUid}`, but `roses` now has `{uid}`. Your `ownerState` reported the owner as absent, so your `#judge` deleted the Secret.",
          { staleUid, uid: roses!.metadata.uid },
        ),
      },
      kept && {
        asked: `sync("${kept.args[0]}")`,
        answered: t('keeps the Secret supplier'),
        meaning: t(
          'The Secret that you restored got a new uid of its own. This time, your `ownerState` found an owner whose uid matched the reference.',
        ),
      },
    ];
  },
};

/** Predicts whether the garbage collector would keep an object once these uids are deleted. */
async function survives(
  cluster: GoalCluster,
  { metadata }: Stored,
  deleted: readonly string[],
  visited: readonly string[] = [],
): Promise<boolean> {
  if (metadata.deletionTimestamp || deleted.includes(metadata.uid)) return false;
  if (!metadata.ownerReferences?.length || visited.includes(metadata.uid)) return true;
  const resources = await listResources(cluster);
  for (const { apiVersion, kind, name, uid } of metadata.ownerReferences) {
    const resource = resources.find((each) => each.apiVersion === apiVersion && each.kind === kind);
    // An owner of an unknown kind can't be looked up, so it never counts as gone.
    if (!resource) return true;
    const url = resourceUrl(resource, cluster.namespace, encodeURIComponent(name));
    const owner = await cluster.request<Stored>({ method: 'GET', url });
    if (owner?.metadata.uid !== uid) continue;
    if (await survives(cluster, owner, deleted, [...visited, metadata.uid])) return true;
  }
  return false;
}
