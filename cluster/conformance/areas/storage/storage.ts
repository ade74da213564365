import type { ConformanceArea } from '../../conformance-check.ts';
import { requireIsolation } from '../../host-requirements.ts';
import { immutableChecks } from './immutable-objects.ts';
import { persistentVolumeChecks } from './persistent-volumes.ts';
import { storageObjectChecks } from './storage-objects.ts';
import { projectedCombinedCheck } from './volumes/all-sources.ts';
import { emptyDirChecks } from './volumes/empty-dirs.ts';
import { volumeUpdateChecks } from './volumes/follow-volumes.ts';
import { manyVolumeChecks } from './volumes/many-volumes.ts';
import { downwardApiVolumeChecks } from './volumes/own-fields.ts';
import { volumeReadChecks } from './volumes/read-volumes.ts';
import { subPathChecks } from './volumes/sub-paths.ts';

export const storage: ConformanceArea = {
  name: 'sig-storage',
  checks: [
    ...requireIsolation(volumeReadChecks),
    ...requireIsolation(volumeUpdateChecks),
    ...immutableChecks,
    ...requireIsolation(downwardApiVolumeChecks),
    ...requireIsolation(emptyDirChecks),
    ...requireIsolation(subPathChecks),
    ...requireIsolation([projectedCombinedCheck]),
    ...manyVolumeChecks,
    ...persistentVolumeChecks,
    ...storageObjectChecks,
  ],
  leftOut: [],
};
