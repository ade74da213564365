import { type Behavior, sh, until } from '../behavior.ts';

/** Makes the kubelet stop a container that has created /tmp/ready. Deleting its Pod would lose the log. */
const livenessProbe = {
  exec: { command: ['test', '!', '-e', '/tmp/ready'] },
  periodSeconds: 1,
  timeoutSeconds: 60,
  failureThreshold: 1,
};

const sleep = { livenessProbe, command: sh('touch /tmp/ready; exec sleep 600') };

/** Describes a container that runs some code when it gets a signal. */
function handle(signal: string, code: string) {
  return {
    livenessProbe,
    command: sh(`trap '${code}' ${signal}; touch /tmp/ready; ${until('false')}`),
  };
}

const volumeMounts = [{ name: 'shared', mountPath: '/shared' }];

/** Leaves a daemon that holds a pipe open. Reading the pipe ends when the daemon does. */
const daemonStarter = {
  name: 'starter',
  image: 'plain:1',
  volumeMounts,
  command: sh(`mkfifo /shared/pipe; exec 3<>/shared/pipe
    setsid sh -c 'touch /tmp/started; exec sleep 600' >/dev/null 2>&1 &
    ${until('[ -e /tmp/started ]')}`),
};
const waitForDaemon = {
  volumeMounts,
  command: sh('exec 3<>/shared/pipe </shared/pipe 3>&-; cat; echo gone'),
};
const daemonPod = { initContainers: [daemonStarter], volumes: [{ name: 'shared', emptyDir: {} }] };

/** How a container and its processes end. */
export const stopBehaviors: readonly Behavior[] = [
  {
    title: 'a container can handle SIGTERM',
    main: handle('TERM', 'echo stopping; exit 3'),
    expected: 'stopping [3]',
  },
  {
    title: 'a container with tty can handle SIGTERM',
    main: { ...handle('TERM', 'echo stopping; exit 3'), tty: true, stdin: true },
    expected: 'stopping [3]',
  },
  {
    title: 'with shareProcessNamespace, a container with tty can handle SIGTERM',
    main: { ...handle('TERM', 'echo stopping; exit 3'), tty: true, stdin: true },
    pod: { shareProcessNamespace: true },
    expected: 'stopping [3]',
  },
  {
    title: 'PID 1 ignores SIGTERM without a handler, and is killed',
    main: sleep,
    pod: { terminationGracePeriodSeconds: 1 },
    expected: '[137]',
  },
  {
    title: 'with shareProcessNamespace, SIGTERM needs no handler',
    main: sleep,
    pod: { shareProcessNamespace: true },
    expected: '[143]',
  },
  {
    title: "SIGTERM doesn't reach the entrypoint's children",
    main: {
      livenessProbe,
      command: sh(`sh -c 'trap "echo child" TERM; touch /tmp/ready; ${until('false')}'; exit`),
    },
    pod: { terminationGracePeriodSeconds: 1 },
    expected: '[137]',
  },
  {
    title: "a container gets its image's STOPSIGNAL",
    main: { ...handle('USR1', 'echo stopping; exit 4'), image: 'app:1' },
    expected: 'stopping [4]',
  },
  {
    title: 'a STOPSIGNAL can be SIGRTMIN+3',
    main: { ...handle('37', 'echo stopping; exit 5'), image: 'systemd-signal:1' },
    expected: 'stopping [5]',
  },
  {
    title: 'a preStop hook runs before the signal',
    main: {
      ...handle('TERM', 'cat /tmp/note; exit'),
      lifecycle: { preStop: { exec: { command: sh('echo drained >/tmp/note') } } },
    },
    expected: 'drained [0]',
  },
  {
    title: 'a daemon ends with its container',
    main: waitForDaemon,
    pod: daemonPod,
    expected: 'gone [0]',
  },
  {
    title: 'with shareProcessNamespace, a daemon still ends with its container',
    main: waitForDaemon,
    pod: { ...daemonPod, shareProcessNamespace: true },
    expected: 'gone [0]',
  },
];
