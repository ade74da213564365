import { generateKeyPairSync } from 'node:crypto';
import type { PrivateJwk } from 'course/kit';
import { describeComputer } from '../daemon/describe-computer.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';

/** The token of the client, who can do anything. No server listens through which others could use it. */
export const adminToken = 'tourist';

/** A new cluster of three nodes. */
export function beginDiagnosis(now: number): LiveClusterOptions {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return {
    now,
    nodes: 3,
    seed: 1,
    saved: { snapshot: [], log: [] },
    runtimeStates: {},
    rebooted: false,
    machine: describeComputer(),
    access: {
      tokens: { [adminToken]: { name: 'tourist', groups: ['system:masters'] } },
      authorities: [],
      tokenKey: privateKey.export({ format: 'jwk' }) as unknown as PrivateJwk,
    },
  };
}
