import { apiClientImages } from './api-client-images.ts';
import { bignumPatch } from './bignum-patch.ts';
import { bitnamiImages } from './bitnami.ts';
import { databases } from './databases.ts';
import { demoImages } from './demo-images.ts';
import { exerciseImages } from './exercise-images.ts';
import type { Image, ImageProgram } from './image.ts';
import { versionsUpTo } from './tags.ts';
import { toysImage } from './toys-image.ts';
import { webServers } from './web-servers.ts';

/**
 * All built-in images. The cluster never pulls real images, so each entry `runs` a substitute under
 * well-known names: a built-in web server (`site`), a built-in tool (a string), or a command on the
 * host (`entrypoint` and `args`).
 */
export const images: readonly Image[] = [
  {
    names: ['web', 'hello'],
    // Responds with its Pod's name.
    runs: { site: 'course' },
  },
  ...webServers,
  ...bitnamiImages,
  {
    names: ['echoserver', 'echo-server', 'goproxy'],
    runs: { site: 'echo', ports: [8080] },
  },
  {
    names: ['ealen/echo-server'],
    runs: { site: 'echo', ports: [80], portSettings: ['PORT'] },
  },
  {
    names: ['hello-app'],
    commands: ['hello-app'],
    runs: { site: 'hello', ports: [8080] },
  },
  {
    names: ['node-hello'],
    runs: { site: 'pages', pages: 'Hello Kubernetes!', ports: [8080] },
  },
  {
    names: ['hello-go-gke'],
    // The backend from the frontend and backend tutorial.
    runs: { site: 'pages', pages: '{"message":"Hello"}\n', ports: [80] },
  },
  {
    names: ['hello-frontend'],
    // The frontend from the same tutorial.
    runs: { site: 'front', ports: [80] },
  },
  {
    names: ['serve_hostname'],
    runs: { site: 'hostname', ports: [9376] },
  },
  {
    names: ['kubernetes-bootcamp'],
    runs: { site: 'bootcamp', ports: [8080] },
    hasTag: (tag) => ['v1', 'v2', 'latest'].includes(tag),
  },
  {
    names: ['hpa-example'],
    runs: { site: 'working', ports: [80] },
  },
  {
    names: ['orders-db'],
    // A simulated database that is slow during a request for /backup.
    runs: { site: 'ordersDb', ports: [8080] },
  },
  {
    names: ['gb-frontend'],
    // The guestbook tutorial's web page. It needs redis.
    runs: { site: 'guestbook', ports: [80] },
  },
  {
    names: ['agnhost'],
    // The helper used in the Kubernetes documentation.
    runs: 'agnhost',
    hasTag: versionsUpTo([2, 99]),
  },
  {
    names: ['stress'],
    runs: 'stress',
  },
  {
    names: [
      ...['busybox', 'busyboxplus', 'alpine', 'debian', 'ubuntu', 'bash'],
      ...['fedora', 'centos', 'rockylinux', 'amazonlinux'],
    ],
    runs: { entrypoint: [], args: ['sh'] },
    isShellOnly: true,
    // BusyBox's wget tries once, whereas GNU's tries twenty times.
    files: { '/etc/wgetrc': 'tries = 1\n' },
  },
  ...exerciseImages,
  ...demoImages,
  {
    names: ['curl'],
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
    runs: {
      entrypoint: [],
      args: ['perl', '-de0'],
      needs: { program: 'perl', package: 'perl' },
    },
    files: { '/etc/perl/bignum.pm': bignumPatch },
  },
  {
    names: ['python'],
    runs: {
      entrypoint: [],
      args: ['python3'],
      needs: { program: 'python3', package: 'python3' },
    },
    scripts: { python: 'exec python3 "$@"' },
  },
  ...databases,
  ...apiClientImages,
  toysImage,
  {
    names: ['nonewprivs'],
    runs: shell('echo "Effective uid: $(id -u)"'),
  },
  {
    names: ['pause'],
    runs: shell('trap "exit 0" TERM INT; while :; do sleep 3600 & wait; done'),
  },
  {
    names: ['fluentd'],
    runs: shell(
      'trap "exit 0" TERM INT; echo "I read the logs in /var/log/pods."; while :; do cat "$POD_FILES"/var/log/pods/*/*/*.log > /dev/null 2>&1; sleep 30 & wait; done',
    ),
  },
  {
    names: ['crash'],
    runs: shell('echo "I will crash in a second."; sleep 1; echo "I crash." >&2; exit 1'),
  },
  {
    names: ['hang'],
    runs: shell(
      'trap "echo I ignore SIGTERM." TERM; echo "I hang."; while :; do sleep 3600 & wait; done',
    ),
  },
];

function shell(script: string): ImageProgram {
  return { entrypoint: ['sh', '-c', script], args: [] };
}
