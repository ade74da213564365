import type { Pod, Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkStatefulSet } from '../engine/check-statefulset.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { checkOwnClaim, findClaimAt } from '../engine/volume-claims.ts';
import { checkPods } from '../engine/workload-pods.ts';
import { auditDisks, describeMissingRack, disks, initialRows, type Row } from './rack.ts';

/** Checks that no row is lost or duplicated, and then runs `checkRows`. */
export async function checkDisks(
  cluster: GoalCluster,
  checkRows?: (rows: readonly Row[]) => Promise<string | undefined>,
): Promise<string | undefined> {
  const rows = await auditDisks(cluster);
  if (!rows) return describeMissingRack();
  const damage = rows.map(describeDamage).find(Boolean) ?? (await findDeletedVolume(cluster));
  return damage ? suggestRestart(cluster, damage) : checkRows?.(rows);
}

/**
 * Checks that each shard is adding rows to its own, undamaged disk. `versions` has the version that
 * each must write, by ordinal.
 */
export function checkShards(
  cluster: GoalCluster,
  versions?: readonly string[],
): Promise<string | undefined> {
  return checkDisks(cluster, (rows) =>
    checkStatefulSet(cluster, 'ledger', disks.length, (pods) =>
      checkPods(
        cluster,
        pods,
        (pod) => checkOwnClaim(pod, '/data'),
        checkClaimStays,
        (pod) => checkLastRow(pod, rows, versions),
      ),
    ),
  );
}

function describeDamage({ line, number }: Row, ordinal: number): string | undefined {
  const disk = disks[ordinal]!;
  if (number > 0 && number < line)
    return t('Row {number} on `{disk}` was written twice.', { number, disk });
  if (number !== line || line < initialRows) return t('`{disk}` has lost rows.', { disk });
  return undefined;
}

/** A volume that was recreated on the same path is as good as the original. */
async function findDeletedVolume(cluster: GoalCluster): Promise<string | undefined> {
  const paths = (await cluster.list('persistentvolumes'))
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .map(({ spec }) => spec?.hostPath?.path);
  const name = disks.find((disk) => !paths.includes(`/goals/counting-house/disks/${disk}`));
  return name && t('The PersistentVolume `{name}` has been deleted.', { name });
}

async function checkClaimStays(pod: Pod, cluster: GoalCluster): Promise<string | undefined> {
  const name = findClaimAt(pod, '/data')!;
  const claim = await cluster.get('persistentvolumeclaims', name);
  return claim?.metadata.deletionTimestamp && t('The claim `{name}` is being deleted.', { name });
}

function checkLastRow(
  { metadata: { name, uid } }: Stored<Pod>,
  rows: readonly Row[],
  versions: readonly string[] | undefined,
): string | undefined {
  const ordinal = Number(name.split('-').at(-1));
  const row = rows[ordinal];
  if (row?.podUidPrefix !== uid.split('-')[0])
    return t("`{name}` is ready, but it hasn't added a row to its original disk.", { name });
  const expected = versions?.[ordinal];
  if (!expected || row?.version === expected) return undefined;
  const actual = row!.version;
  return t('`{name}` is writing `{actual}` rows instead of `{expected}`.', {
    name,
    actual,
    expected,
  });
}
