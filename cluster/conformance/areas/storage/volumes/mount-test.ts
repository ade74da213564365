import type { PodSpec, Volume } from 'course/kit';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, runPod } from '../../../pods.ts';

/** Where the volume is in the container that looks at it. */
export const place = '/etc/test-volume';

/** Starts a Pod that looks at a volume, and gives what it tells. The flags are those of `agnhost mounttest`. */
export function lookInto(
  cluster: ConformanceClient,
  volume: Partial<Volume>,
  flags: readonly string[],
  spec: Partial<PodSpec> = {},
): Promise<string> {
  const args = ['mounttest', ...flags.map((flag) => `--${flag}`)];
  const volumeMounts = [{ name: 'tested', mountPath: place }];
  const container = { image: agnhost, args, volumeMounts };
  const volumes = [{ name: 'tested', ...volume }];
  return runPod(cluster, makePod('reader', container, { volumes, ...spec }));
}

/** Says that each of these lines was told. */
export function expectLines(
  cluster: ConformanceClient,
  log: string,
  lines: readonly string[],
): void {
  const told = log.split('\n');
  cluster.expect(
    lines.filter((line) => told.includes(line)),
    lines,
  );
}
