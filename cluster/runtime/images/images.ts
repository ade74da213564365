import { bignumPatch } from './bignum-patch.ts';
import { bitnamiImages } from './bitnami.ts';
import { databases } from './databases.ts';
import { demoImages } from './demo-images.ts';
import { exerciseImages } from './exercise-images.ts';
import type { Image, ImageProgram } from './image.ts';
import { versionsUpTo } from './tags.ts';
import { webServers } from './web-servers.ts';

/** The supplied images. */
export const images: readonly Image[] = [
  {
    names: ['web', 'hello'],
    says: "A web server that responds with its Pod's name, on ports 80 and 8080.",
    runs: { site: 'course' },
  },
  ...webServers,
  ...bitnamiImages,
  {
    names: ['echoserver', 'echo-server', 'goproxy'],
    says: 'Echoes the request, on port 8080.',
    runs: { site: 'echo', ports: [8080] },
  },
  {
    names: ['ealen/echo-server'],
    says: 'Echoes the request, on port 80.',
    runs: { site: 'echo', ports: [80], portSettings: ['PORT'] },
  },
  {
    names: ['hello-app'],
    commands: ['hello-app'],
    says: 'Responds with a greeting and its version, on port 8080.',
    runs: { site: 'hello', ports: [8080] },
  },
  {
    names: ['node-hello'],
    says: 'Responds with "Hello Kubernetes!" on port 8080.',
    runs: { site: 'pages', pages: 'Hello Kubernetes!', ports: [8080] },
  },
  {
    names: ['hello-go-gke'],
    says: 'The backend from the frontend and backend tutorial, on port 80.',
    runs: { site: 'pages', pages: '{"message":"Hello"}\n', ports: [80] },
  },
  {
    names: ['hello-frontend'],
    says: 'The frontend from the same tutorial, on port 80.',
    runs: { site: 'front', ports: [80] },
  },
  {
    names: ['serve_hostname'],
    says: "Responds with just its Pod's name, on port 9376.",
    runs: { site: 'hostname', ports: [9376] },
  },
  {
    names: ['kubernetes-bootcamp'],
    says: 'Reports which Pod it runs in, on port 8080.',
    runs: { site: 'bootcamp', ports: [8080] },
    hasTag: (tag) => ['v1', 'v2', 'latest'].includes(tag),
  },
  {
    names: ['hpa-example'],
    says: 'Spends 20 ms of work on each response, on port 80.',
    runs: { site: 'working', ports: [80] },
  },
  {
    names: ['gb-frontend'],
    says: "The guestbook tutorial's web page, on port 80. It needs redis.",
    runs: { site: 'guestbook', ports: [80] },
  },
  {
    names: ['agnhost'],
    says: 'The helper used in the Kubernetes documentation: netexec, liveness, serve-hostname and more.',
    runs: 'agnhost',
    hasTag: versionsUpTo([2, 99]),
  },
  {
    names: ['stress'],
    says: 'Uses as much CPU and memory as its arguments specify.',
    runs: 'stress',
  },
  {
    names: [
      ...['busybox', 'busyboxplus', 'alpine', 'debian', 'ubuntu', 'bash'],
      ...['fedora', 'centos', 'rockylinux', 'amazonlinux'],
    ],
    says: "A shell with this computer's tools, read-only.",
    runs: { entrypoint: [], args: ['sh'] },
    isPlain: true,
    // That of busybox asks once, and GNU's twenty times.
    files: { '/etc/wgetrc': 'tries = 1\n' },
  },
  ...exerciseImages,
  ...demoImages,
  {
    names: ['curl'],
    says: 'Runs curl, or another program that you name.',
    runs: {
      // As the real one does it: what is no program is for curl.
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
    says: "This computer's perl.",
    runs: {
      entrypoint: [],
      args: ['perl', '-de0'],
      needs: { program: 'perl', package: 'perl' },
    },
    files: { '/etc/perl/bignum.pm': bignumPatch },
  },
  {
    names: ['python'],
    says: "This computer's python3.",
    runs: {
      entrypoint: [],
      args: ['python3'],
      needs: { program: 'python3', package: 'python3' },
    },
    programs: { python: 'python3' },
  },
  ...databases,
  {
    names: ['nonewprivs'],
    says: 'Prints the user it runs as.',
    runs: shell('echo "Effective uid: $(id -u)"'),
  },
  {
    names: ['pause'],
    says: 'Does nothing until it is stopped.',
    runs: shell('trap "exit 0" TERM INT; while :; do sleep 3600 & wait; done'),
  },
  {
    names: ['fluentd'],
    says: "Reads its node's logs from /var/log/pods and discards them.",
    runs: shell(
      'trap "exit 0" TERM INT; echo "I read the logs in /var/log/pods."; while :; do cat "$POD_FILES"/var/log/pods/*/*/*.log > /dev/null 2>&1; sleep 30 & wait; done',
    ),
  },
  {
    names: ['crash'],
    says: 'Exits with code 1 after a second.',
    runs: shell('echo "I will crash in a second."; sleep 1; echo "I crash." >&2; exit 1'),
  },
  {
    names: ['hang'],
    says: 'Ignores SIGTERM, so it only stops when it is killed.',
    runs: shell(
      'trap "echo I ignore SIGTERM." TERM; echo "I hang."; while :; do sleep 3600 & wait; done',
    ),
  },
];

function shell(script: string): ImageProgram {
  return { entrypoint: ['sh', '-c', script], args: [] };
}
