import type { ReleaseObject } from 'course/kit';
import { ClusterApi, type ClusterConnection } from './cluster/cluster-api.ts';
import { KnownKinds } from './cluster/known-kinds.ts';
import { HelmError } from './helm-error.ts';
import { type ObjectOutcome, PlanWorker } from './releases/carry-out.ts';
import { readInstalled } from './releases/manifest.ts';
import type { ReleaseName } from './releases/ownership.ts';
import { ReleaseStore } from './releases/release-store.ts';

/** Deletes the objects of a release, and what Helm knows of it. Rejects with HelmError. */
export async function uninstallRelease(
  connection: ClusterConnection,
  release: ReleaseName,
): Promise<readonly ObjectOutcome[]> {
  const { name, namespace } = release;
  const api = new ClusterApi(connection);
  const store = new ReleaseStore(api, namespace);
  const revisions = await store.list(name);
  if (revisions.length === 0)
    throw new HelmError(
      `There is no release "${name}" in the "${namespace}" namespace.`,
      'To list all releases, run: npx course cluster get secrets -A -l owner=helm',
    );
  const kinds = await KnownKinds.ask(api);
  const installed = readInstalled(revisions, kinds);
  const plan = await api.ask({ about: 'upgrade', installed, wanted: [] });
  const worker = new PlanWorker(api, kinds, release);
  // What was created last is deleted first.
  await worker.carryOut({ ...plan, deleted: plan.deleted.toReversed() });
  await store.delete(revisions);
  const isIn = (objects: readonly ReleaseObject[], { kind, metadata }: ReleaseObject) =>
    objects.some((each) => each.kind === kind && each.metadata.name === metadata.name);
  const kept = installed.filter((object) => !isIn(plan.deleted, object));
  const tell = ({ kind = '', metadata: { name: own = '' } }: ReleaseObject): ObjectOutcome => ({
    did: 'kept',
    kind,
    name: own,
  });
  return [...worker.outcomes, ...kept.map(tell)];
}
