import { apiMachinery } from './areas/api-machinery/api-machinery.ts';
import { apps } from './areas/apps/apps.ts';
import { architecture } from './areas/architecture/architecture.ts';
import { auth } from './areas/auth/auth.ts';
import { cli } from './areas/cli/cli.ts';
import { instrumentation } from './areas/instrumentation/instrumentation.ts';
import { network } from './areas/network/network.ts';
import { node } from './areas/node/node.ts';
import { scheduling } from './areas/scheduling/scheduling.ts';
import { storage } from './areas/storage/storage.ts';
import type { ConformanceArea } from './conformance-check.ts';

/** All Kubernetes conformance tests up to v1.34, grouped by SIG. */
export const conformanceAreas: readonly ConformanceArea[] = [
  apiMachinery,
  apps,
  architecture,
  auth,
  cli,
  instrumentation,
  network,
  node,
  scheduling,
  storage,
];
