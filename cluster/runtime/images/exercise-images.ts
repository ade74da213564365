import type { Image } from './image.ts';

/** Images used by popular exercise collections, such as those for the CKA and CKAD exams. */
export const exerciseImages: readonly Image[] = [
  {
    names: ['simpleapp'],
    description: "Responds with a greeting and its Pod's name, on port 8080.",
    runs: {
      site: 'pages',
      pages: 'Hello world from $(HOSTNAME) and version 2.0\n',
      ports: [8080],
    },
  },
  {
    names: ['nodejs-hello-world'],
    description: 'Responds with "Hello World" on port 3000.',
    runs: {
      site: 'pages',
      pages: 'Hello World\n',
      ports: [3000],
      greeting: 'Magic happens on port 3000',
    },
  },
  {
    names: ['http-echo'],
    description: 'Responds with its -text argument on port 5678.',
    runs: { site: 'httpEcho', ports: [5678], portSettings: ['listen'] },
    commands: ['http-echo'],
  },
  {
    names: ['whoami'],
    description: "Responds with its Pod's name and address and the request, on port 80.",
    runs: { site: 'whoami', ports: [80], portSettings: ['port'] },
    commands: ['whoami'],
  },
  {
    names: ['webapp-color'],
    description: 'Serves a page in the color set by APP_COLOR or --color, on port 8080.',
    runs: { site: 'color', ports: [8080] },
  },
  {
    names: ['netshoot', 'network-multitool', 'dnsutils', 'jessie-dnsutils', 'ch03-sleep'],
    description: "A shell with this computer's network tools.",
    runs: { entrypoint: [], args: ['sh', '-c', 'while :; do sleep 3600; done'] },
  },
  {
    names: ['node'],
    description: "This computer's node.",
    runs: { entrypoint: [], args: ['node'] },
  },
  {
    names: ['kubectl'],
    description: "This computer's kubectl, authenticated as its Pod's ServiceAccount.",
    runs: {
      entrypoint: ['kubectl'],
      args: ['--help'],
      needs: { program: 'kubectl', package: 'kubernetes-client', brew: 'kubernetes-cli' },
    },
  },
];
