import { type Behavior, readFailure, sh } from '../behavior.ts';

/** What a container's program starts with, and how it fails to start. */
export const startBehaviors: readonly Behavior[] = [
  {
    title: 'a container reports its output and its exit code',
    main: { command: sh('echo bye >/dev/stderr; exit 42') },
    expected: 'bye [42]',
  },
  {
    title: 'stdin is empty',
    main: { command: sh('cat; cat /dev/stdin; echo end') },
    expected: 'end [0]',
  },
  {
    title: 'only the standard streams are open',
    // The fourth is the directory that `ls` is reading.
    main: { command: ['ls', '/proc/self/fd'] },
    expected: '0 1 2 3 [0]',
  },
  {
    title: 'no signal is blocked or ignored',
    main: { command: ['grep', '-E', '^Sig(Blk|Ign)', '/proc/self/status'] },
    expected: 'SigBlk: 0000000000000000 SigIgn: 0000000000000000 [0]',
  },
  {
    title: 'the umask is 022',
    main: { command: sh('umask') },
    expected: '0022 [0]',
  },
  {
    title: "the image's user, variables and directory apply",
    main: { image: 'app:1', command: sh('echo $(id -u) $HOME $GREETING $PWD') },
    expected: '1000 /home/app hi /work [0]',
  },
  {
    title: "a container's variables override the image's",
    main: {
      image: 'app:1',
      env: [{ name: 'GREETING', value: 'hello' }],
      command: sh('echo $GREETING'),
    },
    expected: 'hello [0]',
  },
  {
    title: "the environment has none of the runtime's variables",
    main: {
      command: sh('tr "\\0" "\\n" </proc/$$/environ | cut -d= -f1 | grep -v ^KUBERNETES_ | sort'),
    },
    pod: { enableServiceLinks: false },
    expected: 'HOME HOSTNAME PATH [0]',
    difference: { answer: 'HOME HOSTNAME PATH PWD [0]', limit: '`PWD` is always set' },
  },
  {
    title: 'the hostname is the same everywhere',
    main: { command: sh('hostname; cat /etc/hostname; echo $HOSTNAME') },
    pod: { hostname: 'till' },
    expected: 'till till till [0]',
  },
  {
    title: 'a missing working directory is created',
    main: { workingDir: '/new/place', command: ['pwd'] },
    expected: '/new/place [0]',
  },
  {
    title: 'a container with tty has a terminal',
    main: { tty: true, stdin: true, command: sh('test -t 0 && test -t 1 && echo yes >/dev/tty') },
    expected: 'yes [0]',
  },
  {
    title: 'an entrypoint can retry by running itself again',
    main: { command: ['retry', '0'] },
    expected: 'connected [0]',
  },
  {
    title: 'a missing program is a start error',
    main: { command: ['/bin/missing'] },
    observe: readFailure,
    expected: 'StartError: no such file or directory',
  },
  {
    title: 'a command outside the PATH is a start error',
    main: { command: ['missing'] },
    observe: readFailure,
    expected: 'StartError: not found in $PATH',
  },
  {
    title: 'a file without execute permission is a start error',
    main: { command: ['/bin/not-executable'] },
    observe: readFailure,
    expected: 'StartError: permission denied',
  },
  {
    title: 'a directory as the command is a start error',
    main: { command: ['/etc'] },
    observe: readFailure,
    expected: 'StartError: permission denied',
  },
  // runc has already reported the container as started when the kernel rejects these three.
  {
    title: 'a program for another CPU fails',
    main: { command: ['/bin/other-cpu'] },
    observe: readFailure,
    expected: 'Error: exec format error',
  },
  {
    title: 'a script without a shebang fails',
    main: { command: ['/bin/no-shebang'] },
    observe: readFailure,
    expected: 'Error: exec format error',
  },
  {
    title: 'a script whose interpreter is missing fails',
    main: { command: ['/bin/no-interpreter'] },
    observe: readFailure,
    expected: 'Error: no such file or directory',
  },
];
