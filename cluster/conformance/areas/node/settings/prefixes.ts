import type { EnvFromSource } from 'course/kit';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, runPod } from '../../../pods.ts';

/** Prefixes that a shell wouldn't accept in a variable name. */
const prefixes = ['1-', '$_-', 'ABC_.'];

/** Verifies that a container sees an `envFrom` source's `NAME=value` entry under each prefix. */
export async function verifyPrefixes(
  cluster: ConformanceClient,
  source: EnvFromSource,
  entry: string,
): Promise<void> {
  const envFrom = prefixes.map((prefix) => ({ prefix, ...source }));
  const log = await runPod(cluster, makePod('reader', { command: ['env'], envFrom }));
  for (const prefix of prefixes) cluster.expect(log.split('\n').includes(prefix + entry), true);
}
