import type { PodSpec, Volume } from 'course/kit';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, runPod } from '../../../pods.ts';

/** Where the volume under test is mounted. */
export const testMountPath = '/etc/test-volume';

/**
 * Runs `agnhost mounttest` with these flags in a Pod that mounts the volume, and returns its
 * output.
 */
export function runMountTest(
  cluster: ConformanceClient,
  volume: Partial<Volume>,
  flags: readonly string[],
  spec: Partial<PodSpec> = {},
): Promise<string> {
  const args = ['mounttest', ...flags.map((flag) => `--${flag}`)];
  const volumeMounts = [{ name: 'tested', mountPath: testMountPath }];
  const container = { image: agnhost, args, volumeMounts };
  const volumes = [{ name: 'tested', ...volume }];
  return runPod(cluster, makePod('reader', container, { volumes, ...spec }));
}

/** Asserts that the log contains each of these lines. */
export function expectLines(
  cluster: ConformanceClient,
  log: string,
  lines: readonly string[],
): void {
  const logLines = log.split('\n');
  cluster.expect(
    lines.filter((line) => logLines.includes(line)),
    lines,
  );
}
