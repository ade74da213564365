import type { Image } from './image.ts';

/** The command that the probes in podinfo's chart run. */
const podcli = `case "$1 $2" in
  'check http') curl -fsS -o /dev/null "$3";;
  'check tcp') nc -z "\${3%:*}" "\${3##*:}";;
  *) echo 'This simplified podcli only supports "check http URL" and "check tcp HOST:PORT".' >&2; false;;
esac || exit 1
echo 'check succeed'`;

/** The book's labs tell backends apart by their tags, such as `text-dev` and `hydra-ingress`. */
function getBookPage(tag: string): string {
  const [app, variant = 'dev'] = tag.split('-');
  if (app === 'text')
    return `Hello from the ${variant.toUpperCase()} Namespace!\nHostname: $(HOSTNAME)\n`;
  const page = (title: string, heading: string) =>
    `<!doctype html>\n<title>${title}</title>\n<h1>${heading}</h1>\n<p>Version: ${tag || 'latest'}</p>\n<p>Hostname: $(HOSTNAME)</p>\n`;
  if (app === 'shield') return page('AOS', 'Agents of S.H.I.E.L.D');
  return app === 'hydra' ? page('AOH', 'Agents of Hydra') : page('K8s rocks!', 'Kubernetes Rocks!');
}

/** Demo apps that books, courses and talks commonly start with. */
export const demoImages: readonly Image[] = [
  {
    names: ['hello-world'],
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
    // The demo app from "Kubernetes: Up and Running".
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
    // The demo app from "Kubernetes in Action".
    runs: { site: 'pages', pages: "You've hit $(HOSTNAME)\n", ports: [8080] },
  },
  {
    names: ['kiada'],
    // The demo app from its second edition.
    runs: {
      site: 'pages',
      pages: 'Kiada version $(TAG). Request processed by "$(HOSTNAME)".\n',
      ports: [8080],
    },
  },
  {
    names: ['k8sbook', 'getting-started-k8s'],
    // The demo pages from "The Kubernetes Book", one for each tag.
    runs: { site: 'pages', pages: getBookPage, ports: [8080] },
  },
  {
    names: ['podinfo'],
    runs: { site: 'podinfo', ports: [9898], portSettings: ['port', 'port-metrics'] },
    commands: ['podinfo'],
    scripts: { podcli },
  },
  {
    names: ['course-tea'],
    // The server of the `tea-room` goal. The tag `friday` is its broken release.
    runs: { site: 'tea', ports: [8080] },
  },
  {
    names: ['course-guests'],
    // Orders from the Service `tea` ten times a second, and counts the orders that are lost.
    runs: { site: 'teaGuests', ports: [8080] },
  },
  {
    names: ['hello-kubernetes'],
    runs: {
      site: 'pages',
      pages:
        '<!doctype html>\n<title>Hello Kubernetes!</title>\n<h1>Hello world!</h1>\n<p>pod: $(HOSTNAME)</p>\n',
      ports: [8080],
    },
  },
];
