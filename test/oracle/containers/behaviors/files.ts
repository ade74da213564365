import { attempt, type Behavior, sh } from '../behavior.ts';

/** The files that a runtime adds to the image's. */
export const fileBehaviors: readonly Behavior[] = [
  {
    title: 'the default devices exist',
    main: {
      command: sh(
        'cd /dev; for f in null zero full random urandom tty ptmx; do test -c $f || echo no $f; done',
      ),
    },
    expected: '[0]',
  },
  {
    title: '/dev links to the open files',
    main: { command: sh('for f in fd stdin stdout stderr; do readlink /dev/$f; done') },
    expected: '/proc/self/fd /proc/self/fd/0 /proc/self/fd/1 /proc/self/fd/2 [0]',
  },
  {
    title: "a user other than root can open the container's log by name",
    main: { image: 'app:1', command: sh('echo one >/dev/stdout; echo two >>/proc/self/fd/1') },
    expected: 'one two [0]',
  },
  {
    title: 'a child process can write to the log through /proc/1/fd/2',
    main: { command: sh('(exec >/dev/null 2>&1; echo hello >/proc/1/fd/2); exit') },
    expected: 'hello [0]',
  },
  {
    title: '/dev/shm holds 64 MiB',
    main: { command: sh(`df -k /dev/shm | awk 'END { print $2 }'`) },
    expected: '65536 [0]',
  },
  {
    title: "a Pod's containers share /dev/shm, but not /tmp",
    main: { command: sh('find /dev/shm /tmp -type f') },
    pod: {
      initContainers: [
        { name: 'writer', image: 'plain:1', command: ['touch', '/dev/shm/note', '/tmp/note'] },
      ],
    },
    expected: '/dev/shm/note [0]',
  },
  {
    title: '/proc/sys is read-only',
    // The Pod has its own copy of this setting, so a runtime that allows this harms nothing.
    main: { command: sh(attempt('echo 4096 >/proc/sys/kernel/shmmni')) },
    expected: 'denied [0]',
  },
  {
    title: "the host's details in /proc are masked",
    main: { command: ['stat', '-c', '%F', '/proc/timer_list'] },
    expected: 'character special file [0]',
    difference: { answer: 'regular empty file [0]', limit: 'nothing in `/proc` is masked' },
  },
  {
    title: '/sys describes the CPUs',
    main: { command: sh(attempt('cat /sys/devices/system/cpu/online >/dev/null')) },
    expected: 'allowed [0]',
    difference: { answer: 'denied [0]', limit: '`/sys` is empty' },
  },
  {
    title: '/etc/hosts is writable',
    main: { command: sh('echo 127.0.0.9 a.test >>/etc/hosts; grep a.test /etc/hosts') },
    expected: '127.0.0.9 a.test [0]',
  },
  {
    title: "an image's VOLUME exists",
    main: { image: 'volume:1', command: sh(attempt('touch /data/x')) },
    expected: 'allowed [0]',
  },
  {
    title: 'a read-only root leaves volumes and /dev/shm writable',
    main: {
      securityContext: { readOnlyRootFilesystem: true },
      volumeMounts: [{ name: 'cache', mountPath: '/cache' }],
      command: sh(`for dir in /tmp /cache /dev/shm; do ${attempt('touch $dir/x')}; done`),
    },
    pod: { volumes: [{ name: 'cache', emptyDir: {} }] },
    expected: 'denied allowed allowed [0]',
  },
  {
    title: "a read-only root leaves an image's VOLUME writable",
    main: {
      image: 'volume:1',
      securityContext: { readOnlyRootFilesystem: true },
      command: sh(attempt('touch /data/x')),
    },
    expected: 'allowed [0]',
  },
];
