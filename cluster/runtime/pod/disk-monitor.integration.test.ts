import { execFile, spawnSync } from 'node:child_process';
import { chmodSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
// Imported so that the build is up to date.
import '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { findIsolation } from '../isolation/find-isolation.ts';
import { describeBothModes } from '../testing/isolation-modes.ts';
import type { DiskReport, ScriptedPod } from '../testing/run-pods-in-turn.ts';

/** The program looks for the course root above itself. */
const program = join(courseRoot, 'tmp', `run-pods-in-turn-${process.pid}.mjs`);
beforeAll(() =>
  build({
    entryPoints: [join(import.meta.dirname, '..', 'testing', 'run-pods-in-turn.ts')],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile: program,
    logLevel: 'warning',
    alias: { 'course/kit': join(courseRoot, 'libraries', 'kit', 'index.ts') },
  }),
);
afterAll(() => rmSync(program, { force: true }));

const canMount = spawnSync('unshare', ['--mount', 'true']).status === 0;
if (!canMount) reportSkipped('Pods on a small disk, which only root can mount.');

/** Runs the Pods on a disk of their own, which by default is low on space from the start. */
async function runOnDisk(isolated: boolean, pods: ScriptedPod[], sizeMiB = 400, evictions = '{}') {
  const folder = createTempDir('small-disk-');
  chmodSync(folder, 0o755);
  const script = `mount -n -t tmpfs -o size=${sizeMiB}m small "$TMPDIR" &&
    printf %s "$EVICTIONS" > "$TMPDIR/evictions.json" && exec "$@"`;
  const command = [process.execPath, program, String(isolated), JSON.stringify(pods)];
  const { stdout } = await promisify(execFile)(
    'unshare',
    ['--mount', 'sh', '-c', script, 'sh', ...command],
    { env: { ...process.env, TMPDIR: folder, EVICTIONS: evictions } },
  );
  return JSON.parse(stdout) as DiskReport;
}

/** Writes 10 MiB at a time, to the given redirection. */
const write = (times: number, target: string) =>
  `for i in $(seq ${times}); do head -c 10485760 /dev/zero ${target}; sleep 0.05; done`;
const evicted = expect.stringMatching(
  /^The node was low on resource: ephemeral-storage\. Threshold quantity: 500Mi, available: \d+Ki\. $/,
);

describe.skipIf(!canMount)('on a small disk', () => {
  describeBothModes((isolated) => {
    it('evicts only the Pod that fills a volume, keeps its files and holds its replacement', async () => {
      const writer = { script: write(35, '> data/part-$i') };
      const { outcomes, volumeFiles } = await runOnDisk(isolated, [
        { script: 'while :; do echo line >> data/log; sleep 0.1; done', isBackground: true },
        writer,
        writer,
        { script: `test -s data/part-1 && ${write(3, '>> data/part-1')}` },
      ]);
      expect(outcomes).toEqual(['running', evicted, expect.stringContaining('DiskPressure'), 0]);
      expect(volumeFiles).toContain('part-10');
    });

    it('still holds the replacement after a restart', async () => {
      const writer = { script: write(35, '> data/part-$i') };
      const { outcomes } = await runOnDisk(isolated, [writer, { ...writer, isAfterRestart: true }]);
      expect(outcomes).toEqual([evicted, expect.stringContaining('DiskPressure')]);
    });

    it('holds the replacement of a Pod that 0.14.0 evicted', async () => {
      const evictions = JSON.stringify({ '["app","busybox",["sh","-c","true"],null]': 10485760 });
      const pods = [{ script: 'true' }, { script: 'exit 0' }];
      const { outcomes } = await runOnDisk(isolated, pods, 400, evictions);
      expect(outcomes).toEqual([expect.stringContaining('DiskPressure'), 0]);
    });

    it('starts the replacement once the files are deleted, even if space is still low', async () => {
      const writer = { script: `test -e data/stop || ${write(35, '> data/part-$i')}` };
      const cleaner = { script: 'rm data/part-*; touch data/stop' };
      const { outcomes } = await runOnDisk(isolated, [writer, cleaner, writer]);
      expect(outcomes).toEqual([evicted, 0, 0]);
    });

    it('counts a deleted file that is still open', async () => {
      const script = `exec 3> data/file; rm data/file; ${write(35, '>&3')}`;
      expect((await runOnDisk(isolated, [{ script }])).outcomes).toEqual([evicted]);
    });

    it('spares a Pod that stopped growing before the disk ran low', async () => {
      const { outcomes } = await runOnDisk(
        isolated,
        [
          { script: `${write(11, '>> data/big')}; touch data/done; sleep 600`, isBackground: true },
          { script: `until test -e data/done; do sleep 0.1; done; ${write(8, '>> data/more')}` },
        ],
        640,
      );
      expect(outcomes).toEqual(['running', 0]);
    });
  });

  it.each([
    { folder: 'tmp', isolated: false },
    { folder: 'scratch', isolated: false },
    ...(findIsolation().isAvailable ? [{ folder: 'scratch', isolated: true }] : []),
  ])(
    'evicts a Pod that fills its own $folder, and frees the space (isolated: $isolated)',
    async ({ folder, isolated }) => {
      const { outcomes } = await runOnDisk(
        isolated,
        [
          { script: write(22, `> ${folder}/part-$i`) },
          {
            script:
              'until test "$(df -Pm data | awk \'END { print $3 }\')" -lt 20; do sleep 0.1; done',
          },
        ],
        250,
      );
      expect(outcomes).toEqual([evicted, 0]);
    },
  );
});
