import {
  attempt,
  type Behavior,
  exec,
  execInTerminal,
  readExitAfterExec,
  sh,
  until,
} from '../behavior.ts';

const idle = { command: ['sleep', '600'] };

/** Starts a job that outlives the script, and that only finishes once the script has exited. */
const startJob = `(${until('[ ! -e /proc/$$ ]')}; sleep 0.5; touch /tmp/done) >/dev/null 2>&1 &`;
const waitForJob = `${until('[ -e /tmp/done ]')}; echo done`;

/** What `kubectl exec` and hooks can do in a running container. */
export const execBehaviors: readonly Behavior[] = [
  {
    title: "exec has the container's user, variables and directory",
    main: { ...idle, image: 'app:1' },
    observe: exec('echo $(id -u) $HOME $GREETING $PWD'),
    expected: '1000 /home/app hi /work [0]',
  },
  {
    title: 'exec is root even if the entrypoint switched users',
    main: { command: sh('exec switch-user') },
    observe: exec('id -u'),
    expected: '0 [0]',
  },
  {
    title: "exec can use su to become the entrypoint's user",
    main: { command: ['switch-user'] },
    observe: exec('su - app -c "echo \\$HOME"'),
    expected: '/home/app [0]',
  },
  {
    title: 'exec reports a signal as an exit code',
    main: idle,
    observe: exec('kill -9 $$'),
    expected: '[137]',
  },
  {
    title: 'exec can open /dev/stdin and /dev/stdout',
    main: idle,
    observe: exec('cat /dev/stdin >/dev/stdout', 'input\n'),
    expected: 'input [0]',
  },
  {
    title: 'exec has only the standard streams open',
    main: idle,
    // The fourth is the directory that `ls` is reading.
    observe: exec('ls /proc/self/fd | wc -l'),
    expected: '4 [0]',
    difference: { answer: '5 [0]', limit: 'inherits a descriptor for its own user namespace' },
  },
  {
    title: 'exec sees only the entrypoint and itself',
    main: idle,
    observe: exec('set -- /proc/[0-9]*; echo $#'),
    expected: '2 [0]',
  },
  {
    title: "exec can read the entrypoint's variables",
    main: { image: 'app:1', command: sh('touch /tmp/ready; exec sleep 600') },
    observe: exec(`${until('[ -e /tmp/ready ]')}; grep -o GREETING=hi /proc/1/environ`),
    expected: 'GREETING=hi [0]',
  },
  {
    title: "exec can write to the container's log",
    main: { command: sh(until('[ -e /tmp/done ]')) },
    observe: readExitAfterExec('echo hello >/proc/1/fd/1; touch /tmp/done'),
    expected: 'hello [0]',
  },
  {
    title: 'exec can signal the entrypoint',
    main: { command: sh(`trap 'echo reload; exit' HUP; touch /tmp/ready; ${until('false')}`) },
    observe: readExitAfterExec(`${until('[ -e /tmp/ready ]')}; kill -HUP 1`),
    expected: 'reload [0]',
  },
  {
    title: 'a background job outlives its exec',
    main: { command: sh(waitForJob) },
    observe: readExitAfterExec(startJob),
    expected: 'done [0]',
  },
  {
    title: 'a background job outlives its postStart hook',
    main: {
      command: sh(waitForJob),
      lifecycle: { postStart: { exec: { command: sh(startJob) } } },
    },
    expected: 'done [0]',
  },
  {
    title: 'exec is killed when its container exits',
    main: { command: sh(until('[ -e /tmp/done ]')) },
    observe: exec('touch /tmp/done; exec sleep 600'),
    expected: '[137]',
  },
  {
    title: 'exec in a terminal reports its exit code',
    main: idle,
    observe: execInTerminal('test -t 0 && echo yes >/dev/tty; exit 5'),
    expected: 'yes [5]',
  },
  {
    title: 'exec in a terminal can handle Ctrl+C',
    main: idle,
    observe: execInTerminal(`trap 'seen=1' INT; echo ready; ${until('[ "$seen" ]')}; echo handled`),
    expected: 'ready handled [0]',
    difference: { answer: 'ready handled [130]', limit: "exits with 130 if you've pressed Ctrl+C" },
  },
  {
    title: "exec in a terminal can open the container's log",
    main: idle,
    observe: execInTerminal(attempt('echo hello >/proc/1/fd/1')),
    expected: 'allowed [0]',
    difference: { answer: 'denied [0]', limit: "can't open `/proc/1/fd/1`" },
  },
];
