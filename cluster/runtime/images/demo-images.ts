import type { Image } from './images.ts';

/** Small programs with which books, courses and demonstrations begin. */
export const demoImages: readonly Image[] = [
  {
    names: ['hello-world'],
    says: 'Says hello and ends.',
    runs: {
      entrypoint: [
        'echo',
        '\nHello from Docker!\nThis message comes from a small program of the course. It has said all, so it ends.\n',
      ],
      args: [],
    },
  },
  {
    names: ['kuard', 'kuard-amd64'],
    says: 'The program of "Kubernetes: Up and Running", on port 8080: /healthy and /ready.',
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
    says: 'The program of "Kubernetes in Action", on port 8080.',
    runs: { site: 'pages', pages: "You've hit $(HOSTNAME)\n", ports: [8080] },
  },
  {
    names: ['kiada'],
    says: 'The program of its second edition, on port 8080.',
    runs: {
      site: 'pages',
      pages: 'Kiada version $(TAG). Request processed by "$(HOSTNAME)".\n',
      ports: [8080],
    },
  },
  {
    names: ['k8sbook', 'getting-started-k8s'],
    says: 'The page of "The Kubernetes Book", on port 8080.',
    runs: {
      site: 'pages',
      pages: '<!doctype html>\n<title>K8s rocks!</title>\n<h1>Kubernetes Rocks!</h1>\n',
      ports: [8080],
    },
  },
  {
    names: ['podinfo'],
    says: 'Tells about its Pod, on port 9898: /, /version, /healthz and /readyz.',
    runs: {
      site: 'pages',
      pages: {
        '/': '{\n  "hostname": "$(HOSTNAME)",\n  "version": "$(TAG)",\n  "message": "greetings from podinfo v$(TAG)"\n}\n',
        '/version': '{\n  "version": "$(TAG)"\n}\n',
        '/healthz': '{\n  "status": "OK"\n}\n',
        '/readyz': '{\n  "status": "OK"\n}\n',
      },
      ports: [9898],
    },
  },
  {
    names: ['hello-kubernetes'],
    says: 'A page with the name of its Pod, on port 8080.',
    runs: {
      site: 'pages',
      pages:
        '<!doctype html>\n<title>Hello Kubernetes!</title>\n<h1>Hello world!</h1>\n<p>pod: $(HOSTNAME)</p>\n',
      ports: [8080],
    },
  },
];
