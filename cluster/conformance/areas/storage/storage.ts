import type { ConformanceArea } from '../../conformance-check.ts';
import { requireIsolation } from '../../host-requirements.ts';
import { immutableChecks } from './immutable-objects.ts';
import { persistentVolumeChecks } from './persistent-volumes.ts';
import { storageObjectChecks } from './storage-objects.ts';
import { allSourcesCheck } from './volumes/all-sources.ts';
import { emptyDirChecks } from './volumes/empty-dirs.ts';
import { followChecks } from './volumes/follow-volumes.ts';
import { manyVolumeChecks } from './volumes/many-volumes.ts';
import { ownFieldChecks } from './volumes/own-fields.ts';
import { readChecks } from './volumes/read-volumes.ts';
import { subPathChecks } from './volumes/sub-paths.ts';

export const storage: ConformanceArea = {
  name: 'sig-storage',
  checks: [
    ...requireIsolation(readChecks),
    ...requireIsolation(followChecks),
    ...immutableChecks,
    ...requireIsolation(ownFieldChecks),
    ...requireIsolation(emptyDirChecks),
    ...requireIsolation(subPathChecks),
    ...requireIsolation([allSourcesCheck]),
    ...manyVolumeChecks,
    ...persistentVolumeChecks,
    ...storageObjectChecks,
  ],
  leftOut: [],
};
