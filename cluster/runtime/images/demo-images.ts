import type { Image } from './image.ts';

/** The command that the probes in podinfo's chart run. */
const podcli = `case "$1 $2" in
  'check http') curl -fsS -o /dev/null "$3";;
  'check tcp') nc -z "\${3%:*}" "\${3##*:}";;
  *) echo 'This simplified podcli only supports "check http URL" and "check tcp HOST:PORT".' >&2; false;;
esac || exit 1
echo 'check succeed'`;

/** Demo apps that books, courses and talks commonly start with. */
export const demoImages: readonly Image[] = [
  {
    names: ['hello-world'],
    description: 'Prints a greeting and exits.',
    runs: {
      entrypoint: [
        'echo',
        '\nHello from Docker!\nThis message comes from a small program included with the course, which now exits.\n',
      ],
      args: [],
    },
  },
  {
    names: ['kuard', 'kuard-amd64'],
    commands: ['kuard'],
    description:
      'The demo app from "Kubernetes: Up and Running", on port 8080: /healthy and /ready.',
    runs: {
      site: 'pages',
      pages: {
        '/': '<!doctype html>\n<title>KUAR Demo</title>\n<h1>KUAR Demo $(TAG)</h1>\n<p>Hostname: $(HOSTNAME)</p>\n',
        '/healthy': 'ok',
        '/ready': 'ok',
      },
      ports: [8080],
    },
  },
  {
    names: ['kubia'],
    description: 'The demo app from "Kubernetes in Action", on port 8080.',
    runs: { site: 'pages', pages: "You've hit $(HOSTNAME)\n", ports: [8080] },
  },
  {
    names: ['kiada'],
    description: 'The demo app from its second edition, on port 8080.',
    runs: {
      site: 'pages',
      pages: 'Kiada version $(TAG). Request processed by "$(HOSTNAME)".\n',
      ports: [8080],
    },
  },
  {
    names: ['k8sbook', 'getting-started-k8s'],
    description: 'The demo page from "The Kubernetes Book", on port 8080.',
    runs: {
      site: 'pages',
      pages: '<!doctype html>\n<title>K8s rocks!</title>\n<h1>Kubernetes Rocks!</h1>\n',
      ports: [8080],
    },
  },
  {
    names: ['podinfo'],
    description:
      'Serves details about its Pod on port 9898: /, /version, /healthz, /readyz, /env and more.',
    runs: { site: 'podinfo', ports: [9898], portSettings: ['port', 'port-metrics'] },
    commands: ['podinfo'],
    scripts: { podcli },
  },
  {
    names: ['hello-kubernetes'],
    description: "Serves a page with its Pod's name on port 8080.",
    runs: {
      site: 'pages',
      pages:
        '<!doctype html>\n<title>Hello Kubernetes!</title>\n<h1>Hello world!</h1>\n<p>pod: $(HOSTNAME)</p>\n',
      ports: [8080],
    },
  },
];
