import { generateKeyPairSync } from 'node:crypto';
import type { PrivateJwk } from 'course/kit';
import { describeHost } from '../daemon/describe-host.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';

/**
 * The admin token of the diagnosis client. A fixed value is safe because this cluster doesn't
 * listen on any port.
 */
export const adminToken = 'tourist';

/** Returns the options for the fresh three-node cluster that a diagnosis runs against. */
export function createDiagnosisClusterOptions(now: number): LiveClusterOptions {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return {
    now,
    nodes: 3,
    seed: 1,
    saved: { snapshot: [], log: [] },
    runtimeStates: {},
    rebooted: false,
    machine: describeHost(),
    access: {
      tokens: { [adminToken]: { name: 'tourist', groups: ['system:masters'] } },
      authorities: [],
      tokenKey: privateKey.export({ format: 'jwk' }) as unknown as PrivateJwk,
    },
  };
}
