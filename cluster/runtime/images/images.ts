import { apiClientImages } from './api-client-images.ts';
import { bignumPatch } from './bignum-patch.ts';
import { bitnamiImages } from './bitnami.ts';
import { databases } from './databases.ts';
import { demoImages } from './demo-images.ts';
import { exerciseImages } from './exercise-images.ts';
import type { Image, ImageProgram } from './image.ts';
import { versionsUpTo } from './tags.ts';
import { webServers } from './web-servers.ts';

/**
 * All built-in images. The cluster never pulls real images, so each entry `runs` a substitute under
 * well-known names: a built-in web server (`site`), a built-in tool (a string), or a command on the
 * host (`entrypoint` and `args`).
 */
export const images: readonly Image[] = [
  {
    names: ['web', 'hello'],
    description: "A web server that responds with its Pod's name, on ports 80 and 8080.",
    runs: { site: 'course' },
  },
  ...webServers,
  ...bitnamiImages,
  {
    names: ['echoserver', 'echo-server', 'goproxy'],
    description: 'Echoes the request, on port 8080.',
    runs: { site: 'echo', ports: [8080] },
  },
  {
    names: ['ealen/echo-server'],
    description: 'Echoes the request, on port 80.',
    runs: { site: 'echo', ports: [80], portSettings: ['PORT'] },
  },
  {
    names: ['hello-app'],
    commands: ['hello-app'],
    description: 'Responds with a greeting and its version, on port 8080.',
    runs: { site: 'hello', ports: [8080] },
  },
  {
    names: ['node-hello'],
    description: 'Responds with "Hello Kubernetes!" on port 8080.',
    runs: { site: 'pages', pages: 'Hello Kubernetes!', ports: [8080] },
  },
  {
    names: ['hello-go-gke'],
    description: 'The backend from the frontend and backend tutorial, on port 80.',
    runs: { site: 'pages', pages: '{"message":"Hello"}\n', ports: [80] },
  },
  {
    names: ['hello-frontend'],
    description: 'The frontend from the same tutorial, on port 80.',
    runs: { site: 'front', ports: [80] },
  },
  {
    names: ['serve_hostname'],
    description: "Responds with just its Pod's name, on port 9376.",
    runs: { site: 'hostname', ports: [9376] },
  },
  {
    names: ['kubernetes-bootcamp'],
    description: 'Reports which Pod it runs in, on port 8080.',
    runs: { site: 'bootcamp', ports: [8080] },
    hasTag: (tag) => ['v1', 'v2', 'latest'].includes(tag),
  },
  {
    names: ['hpa-example'],
    description: 'Spends 20 ms of work on each response, on port 80.',
    runs: { site: 'working', ports: [80] },
  },
  {
    names: ['orders-db'],
    description: 'A simulated database that is slow during a request for /backup, on port 8080.',
    runs: { site: 'ordersDb', ports: [8080] },
  },
  {
    names: ['gb-frontend'],
    description: "The guestbook tutorial's web page, on port 80. It needs redis.",
    runs: { site: 'guestbook', ports: [80] },
  },
  {
    names: ['agnhost'],
    description:
      'The helper used in the Kubernetes documentation: netexec, liveness, serve-hostname and more.',
    runs: 'agnhost',
    hasTag: versionsUpTo([2, 99]),
  },
  {
    names: ['stress'],
    description: 'Uses as much CPU and memory as its arguments specify.',
    runs: 'stress',
  },
  {
    names: [
      ...['busybox', 'busyboxplus', 'alpine', 'debian', 'ubuntu', 'bash'],
      ...['fedora', 'centos', 'rockylinux', 'amazonlinux'],
    ],
    description: "A shell with this computer's tools, read-only.",
    runs: { entrypoint: [], args: ['sh'] },
    isShellOnly: true,
    // BusyBox's wget tries once, whereas GNU's tries twenty times.
    files: { '/etc/wgetrc': 'tries = 1\n' },
  },
  ...exerciseImages,
  ...demoImages,
  {
    names: ['curl'],
    description: 'Runs curl, or another program that you name.',
    runs: {
      // As in the real image, arguments that don't start with a command are passed to curl.
      entrypoint: [
        'sh',
        '-c',
        'command -v -- "$1" >/dev/null || set -- curl "$@"; exec "$@"',
        'sh',
      ],
      args: ['curl', '--help'],
    },
  },
  {
    names: ['perl'],
    description: "This computer's perl.",
    runs: {
      entrypoint: [],
      args: ['perl', '-de0'],
      needs: { program: 'perl', package: 'perl' },
    },
    files: { '/etc/perl/bignum.pm': bignumPatch },
  },
  {
    names: ['python'],
    description: "This computer's python3.",
    runs: {
      entrypoint: [],
      args: ['python3'],
      needs: { program: 'python3', package: 'python3' },
    },
    scripts: { python: 'exec python3 "$@"' },
  },
  ...databases,
  ...apiClientImages,
  {
    names: ['nonewprivs'],
    description: 'Prints the user it runs as.',
    runs: shell('echo "Effective uid: $(id -u)"'),
  },
  {
    names: ['pause'],
    description: 'Does nothing until it is stopped.',
    runs: shell('trap "exit 0" TERM INT; while :; do sleep 3600 & wait; done'),
  },
  {
    names: ['fluentd'],
    description: "Reads its node's logs from /var/log/pods and discards them.",
    runs: shell(
      'trap "exit 0" TERM INT; echo "I read the logs in /var/log/pods."; while :; do cat "$POD_FILES"/var/log/pods/*/*/*.log > /dev/null 2>&1; sleep 30 & wait; done',
    ),
  },
  {
    names: ['crash'],
    description: 'Exits with code 1 after a second.',
    runs: shell('echo "I will crash in a second."; sleep 1; echo "I crash." >&2; exit 1'),
  },
  {
    names: ['hang'],
    description: 'Ignores SIGTERM, so it only stops when it is killed.',
    runs: shell(
      'trap "echo I ignore SIGTERM." TERM; echo "I hang."; while :; do sleep 3600 & wait; done',
    ),
  },
];

function shell(script: string): ImageProgram {
  return { entrypoint: ['sh', '-c', script], args: [] };
}
