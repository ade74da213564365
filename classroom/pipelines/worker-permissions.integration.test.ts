import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { getSandboxReport } from '../../grader/sandbox/strength.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';

/**
 * Runs a command as a container would: with its own /proc, as user 1000, with no capabilities and
 * no way to gain any. With `maskProc`, part of /proc is masked, as container runtimes do by
 * default.
 */
function runAsInContainer(maskProc: boolean, command: readonly string[]) {
  const script = [
    'mount --make-rprivate /',
    'umount --recursive /proc',
    'mount -t proc proc /proc',
    ...(maskProc ? ['mount --bind /dev/null /proc/interrupts'] : []),
    'exec setpriv --reuid 1000 --regid 1000 --clear-groups --bounding-set=-all --inh-caps=-all --no-new-privs "$@"',
  ].join('\n');
  const namespaces = ['--mount', '--pid', '--fork', '--kill-child', '--net', '--ipc', '--uts'];
  return spawnSync('unshare', [...namespaces, 'sh', '-ec', script, 'sh', ...command], {
    encoding: 'utf8',
    env: { PATH: process.env.PATH, HOME: '/tmp' },
    cwd: '/tmp',
    timeout: 60_000,
  });
}

const course = [process.execPath, builtFile('course.js')];
const { status, stderr } = runAsInContainer(false, [...course, '--version']);
const canRun = status === 0 && getSandboxReport().strength === 'bubblewrap';
if (!canRun) reportSkipped(`the worker permission tests need root and bubblewrap: ${stderr}`);

// Shows why kubernetes.yaml sets `procMount: Unmasked` and compose.yaml sets
// `systempaths=unconfined`.
it.runIf(canRun).each([
  { proc: 'unmasked', maskProc: false, expected: 'in the "bubblewrap" sandbox' },
  { proc: 'partly masked', maskProc: true, expected: "Can't mount proc" },
])('when /proc is $proc, doctor reports: $expected', ({ maskProc, expected }) => {
  expect(runAsInContainer(maskProc, [...course, 'doctor']).stdout).toContain(expected);
});
