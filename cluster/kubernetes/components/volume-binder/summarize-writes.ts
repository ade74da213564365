import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import type { Write, WriteSummary } from '#kubernetes-logic';
import { t } from '../../../../text/messages.ts';

/** Summarizes a write that creates, reserves, releases or deletes a PersistentVolume. */
export function summarizeVolumeWrite({
  key: subject,
  before,
  after,
}: Write): WriteSummary | undefined {
  const old = before as PersistentVolume | undefined;
  const volume = after as PersistentVolume | undefined;
  if (!volume) return { subject, label: 'delete volumes', one: t('deletes the volume {subject}') };
  const { claimRef } = volume.spec ?? {};
  if (!old) return { subject, label: 'create volumes', one: t('creates the volume {subject}') };
  if (claimRef?.uid && claimRef.uid !== old.spec?.claimRef?.uid)
    return {
      subject,
      label: 'reserve volumes',
      one: t('reserves the volume {subject} for the claim {claim}', {
        claim: String(claimRef.name),
      }),
    };
  if (volume.status?.phase === 'Released' && old.status?.phase !== 'Released')
    return {
      subject,
      label: 'status volumes',
      one: t('reports that the claim for the volume {subject} is gone'),
    };
  return undefined;
}

/** Summarizes a write that binds a PersistentVolumeClaim. */
export function summarizeClaimWrite({ before, after }: Write): WriteSummary | undefined {
  const old = before as PersistentVolumeClaim | undefined;
  const claim = after as PersistentVolumeClaim | undefined;
  const { volumeName } = claim?.spec ?? {};
  if (!claim || !volumeName || volumeName === old?.spec?.volumeName) return undefined;
  return {
    subject: claim.metadata?.name ?? '',
    label: 'bind claims',
    one: t('binds the claim {subject} to the volume {volumeName}', { volumeName }),
  };
}
