import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';

/** Summarizes a write that creates, reserves, releases or deletes a PersistentVolume. */
export function summarizeVolumeWrite({
  key: subject,
  before,
  after,
}: Write): WriteSummary | undefined {
  const [old, volume] = [
    before as PersistentVolume | undefined,
    after as PersistentVolume | undefined,
  ];
  if (!volume) return { subject, label: 'delete volumes', one: 'deletes the volume %' };
  const { claimRef } = volume.spec ?? {};
  if (!old) return { subject, label: 'create volumes', one: 'creates the volume %' };
  if (claimRef?.uid && claimRef.uid !== old.spec?.claimRef?.uid)
    return {
      subject,
      label: 'reserve volumes',
      one: `reserves the volume % for the claim ${claimRef.name}`,
    };
  if (volume.status?.phase === 'Released' && old.status?.phase !== 'Released')
    return {
      subject,
      label: 'status volumes',
      one: 'reports that the claim for the volume % is gone',
    };
  return undefined;
}

/** Summarizes a write that binds a PersistentVolumeClaim. */
export function summarizeClaimWrite({ before, after }: Write): WriteSummary | undefined {
  const [old, claim] = [
    before as PersistentVolumeClaim | undefined,
    after as PersistentVolumeClaim | undefined,
  ];
  const { volumeName } = claim?.spec ?? {};
  if (!claim || !volumeName || volumeName === old?.spec?.volumeName) return undefined;
  return {
    subject: claim.metadata?.name ?? '',
    label: 'bind claims',
    one: `binds the claim % to the volume ${volumeName}`,
  };
}
