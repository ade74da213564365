import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { getSandboxReport } from '../../grader/sandbox/strength.ts';

/**
 * Starts a command as a container does: with a /proc of its own, as user 1000 without any capability, and without a way to new
 * ones. Where `hides` is true, a part of /proc is hidden, as container runtimes do it unless told otherwise.
 */
function runAsInContainer(hides: boolean, command: readonly string[]) {
  const script = [
    'mount --make-rprivate /',
    'umount --recursive /proc',
    'mount -t proc proc /proc',
    ...(hides ? ['mount --bind /dev/null /proc/interrupts'] : []),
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
const canTry = status === 0 && getSandboxReport().strength === 'bubblewrap';
if (!canTry)
  console.error(
    `\n*** SKIPPED: the rights of a worker need root and bubblewrap here: ${stderr} ***\n`,
  );

// `procMount: Unmasked` in kubernetes.yaml, `systempaths=unconfined` in compose.yaml.
it.runIf(canTry).each([
  { proc: 'whole', hides: false, box: 'in the "bubblewrap" sandbox' },
  { proc: 'partly hidden', hides: true, box: "Can't mount proc" },
])('where /proc is $proc, doctor says: $box', ({ hides, box }) => {
  expect(runAsInContainer(hides, [...course, 'doctor']).stdout).toContain(box);
});
