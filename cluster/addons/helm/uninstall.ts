import type { ReleaseObject } from 'course/kit';
import { ClusterApi, type ClusterConnection } from './cluster/cluster-api.ts';
import { KnownKinds } from './cluster/known-kinds.ts';
import { HelmError } from './helm-error.ts';
import { listInstalledObjects } from './releases/manifest.ts';
import type { ReleaseName } from './releases/ownership.ts';
import { type ObjectOutcome, PlanExecutor } from './releases/plan-executor.ts';
import { ReleaseStore } from './releases/release-store.ts';

/** Deletes a release's objects and its stored revisions. Rejects with HelmError. */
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
  const kinds = await KnownKinds.discover(api);
  const installed = listInstalledObjects(revisions, kinds);
  const plan = await api.callExercise({ about: 'upgrade', installed, wanted: [] });
  const executor = new PlanExecutor(api, kinds, release);
  // Delete in reverse order of creation.
  await executor.execute({ ...plan, deleted: plan.deleted.toReversed() });
  await store.delete(revisions);
  const includesObject = (objects: readonly ReleaseObject[], { kind, metadata }: ReleaseObject) =>
    objects.some((each) => each.kind === kind && each.metadata.name === metadata.name);
  const kept = installed.filter((object) => !includesObject(plan.deleted, object));
  const toKeptOutcome = ({
    kind = '',
    metadata: { name: objectName = '' },
  }: ReleaseObject): ObjectOutcome => ({
    action: 'kept',
    kind,
    name: objectName,
  });
  return [...executor.outcomes, ...kept.map(toKeptOutcome)];
}
