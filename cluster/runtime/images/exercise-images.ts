import type { Image } from './image.ts';

/** Images used by popular exercise collections, such as those for the CKA and CKAD exams. */
export const exerciseImages: readonly Image[] = [
  {
    names: ['simpleapp'],
    runs: {
      site: 'pages',
      pages: 'Hello world from $(HOSTNAME) and version 2.0\n',
      ports: [8080],
    },
  },
  {
    names: ['nodejs-hello-world'],
    runs: {
      site: 'pages',
      pages: 'Hello World\n',
      ports: [3000],
      greeting: 'Magic happens on port 3000',
    },
  },
  {
    names: ['http-echo'],
    runs: { site: 'httpEcho', ports: [5678], portSettings: ['listen'] },
    commands: ['http-echo'],
  },
  {
    names: ['whoami'],
    runs: { site: 'whoami', ports: [80], portSettings: ['port'] },
    commands: ['whoami'],
  },
  {
    names: ['webapp-color'],
    runs: { site: 'color', ports: [8080] },
  },
  {
    names: ['netshoot', 'network-multitool', 'dnsutils', 'jessie-dnsutils', 'ch03-sleep'],
    runs: { entrypoint: [], args: ['sh', '-c', 'while :; do sleep 3600; done'] },
  },
  {
    names: ['node'],
    runs: { entrypoint: [], args: ['node'] },
  },
  {
    names: ['kubectl'],
    // It authenticates as its Pod's ServiceAccount.
    runs: {
      entrypoint: ['kubectl'],
      args: ['--help'],
      needs: { program: 'kubectl', package: 'kubernetes-client', brew: 'kubernetes-cli' },
    },
  },
];
