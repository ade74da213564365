import type { ConformanceArea } from '../../conformance-check.ts';
import { requireIsolation } from '../../host-requirements.ts';
import { immutableChecks } from './immutable-objects.ts';
import { persistentVolumeChecks } from './persistent-volumes.ts';
import { storageObjectChecks } from './storage-objects.ts';
import { downwardApiVolumeChecks } from './volumes/downward-api-volumes.ts';
import { emptyDirChecks } from './volumes/empty-dirs.ts';
import { manyVolumeChecks } from './volumes/many-volumes.ts';
import { projectedCombinedCheck } from './volumes/projected-combined.ts';
import { volumeReadChecks } from './volumes/read-volumes.ts';
import { subPathChecks } from './volumes/sub-paths.ts';
import { volumeUpdateChecks } from './volumes/volume-updates.ts';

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
