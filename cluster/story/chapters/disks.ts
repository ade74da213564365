import type { PersistentVolume } from 'course/kit';
import { msg, t } from '#simulation';
import type { Chapter } from './chapter.ts';

const accessModes = ['ReadWriteOnce'];

export const disks: Chapter = {
  title: msg('A claim finds its disk'),
  start({ you }) {
    for (const size of ['20Gi', '1Gi', '5Gi']) you.create('persistentvolumes', createVolume(size));
    const resources = { requests: { storage: '3Gi' } };
    you.create('persistentvolumeclaims', {
      metadata: { name: 'data' },
      spec: { accessModes, resources },
    });
    return [
      t(
        'You add three disks to the cluster: 20Gi, 1Gi and 5Gi. Then you create a claim named data that requests 3Gi.',
      ),
    ];
  },
  describePending({ you }) {
    const { spec, status } = you.get('persistentvolumeclaims', 'default', 'data');
    if (status?.phase !== 'Bound') return t("the data claim isn't Bound");
    return spec?.volumeName === 'disk-5gi'
      ? undefined
      : t('the claim is bound to {volume}', { volume: String(spec?.volumeName) });
  },
  summarize: () => [
    t(
      'The claim is bound to the smallest disk that is large enough. Pods can now store data on it.',
    ),
  ],
  timeoutSeconds: 60,
};

function createVolume(size: string): PersistentVolume {
  const source = { hostPath: { path: '/data' } };
  return {
    metadata: { name: `disk-${size.toLowerCase()}` },
    spec: { accessModes, capacity: { storage: size }, ...source },
  };
}
