import { type Behavior, debug, exec, sh, until } from '../behavior.ts';

const server = { name: 'server', image: 'plain:1', command: ['httpd', '-f', '-p', '8080'] };

/** Leaves a process whose parent has exited, and then kills it. */
const killOrphan = `orphan=$(sleep 600 >/dev/null & echo $!); kill -9 $orphan`;

/** Which processes a container sees, and what's special about the first. */
export const processBehaviors: readonly Behavior[] = [
  {
    title: 'the entrypoint is PID 1',
    main: { command: sh('echo $$ $PPID') },
    expected: '1 0 [0]',
  },
  {
    title: 'the entrypoint is PID 1 in a terminal too',
    main: { tty: true, stdin: true, command: sh('test $$ = 1 && echo yes || echo no') },
    expected: 'yes [0]',
    difference: { answer: 'no [0]', limit: "With `tty: true`, the entrypoint isn't PID 1" },
  },
  {
    title: 'the entrypoint leads its process group and its session',
    main: { command: ['cut', '-d ', '-f5,6', '/proc/self/stat'] },
    expected: '1 1 [0]',
  },
  {
    title: 'a container sees only its own processes',
    main: { command: sh('echo /proc/[0-9]*') },
    expected: '/proc/1 [0]',
  },
  {
    title: "PID 1 can't be killed from inside",
    main: { command: sh('kill -9 $$; echo survived') },
    expected: 'survived [0]',
  },
  {
    title: "an orphan stays a zombie if PID 1 doesn't reap it",
    main: { command: ['sleep', '600'] },
    observe: exec(
      `${killOrphan}; ${until('! grep -q "^State:.[RSD]" /proc/$orphan/status')}
      grep ^State /proc/$orphan/status`,
    ),
    expected: 'State: Z (zombie) [0]',
  },
  {
    title: "a Pod's containers don't see each other's processes",
    main: { command: sh(`${until('nc 127.0.0.1 8080 </dev/null 2>&-')}; pidof httpd`) },
    pod: { containers: [server] },
    expected: '[1]',
  },
  {
    title: 'with shareProcessNamespace, containers can signal each other',
    main: { command: sh(`${until('killall -q httpd')}; ${until('! pidof httpd >/dev/null')}`) },
    pod: {
      shareProcessNamespace: true,
      containers: [server],
    },
    expected: '[0]',
  },
  {
    title: "with shareProcessNamespace, containers can read each other's files",
    main: { command: sh(until('cat /proc/$(pidof httpd)/root/tmp/note 2>/dev/null')) },
    pod: {
      shareProcessNamespace: true,
      containers: [{ ...server, command: sh('echo hello >/tmp/note; exec /bin/httpd -f -p 8080') }],
    },
    expected: 'hello [0]',
  },
  {
    title: 'with shareProcessNamespace, PID 1 is pause',
    main: { command: ['cat', '/proc/1/comm'] },
    pod: { shareProcessNamespace: true },
    expected: 'pause [0]',
  },
  {
    title: 'with shareProcessNamespace, orphans are reaped',
    main: { command: ['sleep', '600'] },
    pod: { shareProcessNamespace: true },
    observe: exec(`${killOrphan}; ${until('[ ! -e /proc/$orphan ]')}`),
    expected: '[0]',
  },
  {
    title: "a debug container sees its target's processes",
    main: { command: ['sleep', '600'] },
    observe: debug(`${until('grep -q sleep /proc/1/comm')}; xargs -0 </proc/1/cmdline`),
    expected: 'sleep 600 [0]',
  },
  {
    title: "a debug container can read its target's files",
    main: { command: sh('echo hello >/tmp/new; mv /tmp/new /tmp/note; exec sleep 600') },
    observe: debug(until('cat /proc/1/root/tmp/note 2>/dev/null')),
    expected: 'hello [0]',
  },
  {
    title: 'memory that processes share counts once',
    main: {
      resources: { limits: { memory: '128Mi' } },
      // The last sleep gives a runtime that polls the time to get this wrong.
      command: sh(`shared=$(yes | head -c 12000000)
        for i in $(seq 16); do (/bin/sleep 600; :) & done; sleep 2; echo survived`),
    },
    expected: 'survived [0]',
  },
  {
    title: 'a container that exceeds its memory limit is killed',
    main: {
      resources: { limits: { memory: '32Mi' } },
      command: sh('leak=$(yes | head -c 48000000); /bin/sleep 600; echo survived'),
    },
    expected: '[137]',
  },
];
