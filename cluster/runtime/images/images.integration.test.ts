import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { findByImageName, originalImages } from '../../kubernetes/objects/original-images.ts';
import { bignumPatch } from './bignum-patch.ts';
import { containerCommand } from './container-command.ts';
import { expandVariables } from './expand-variables.ts';
import { explainMissingImage, findImage } from './find-image.ts';
import { hasProgram } from './has-program.ts';
import { imageFiles, wrapperFolder } from './image-files.ts';
import { images } from './images.ts';
import { listServedPorts } from './served-ports.ts';

it('finds an image by its base name, ignoring the registry, tag and digest', () => {
  expect(findImage('registry.k8s.io/echoserver:1.10')).toBe(findImage('echoserver'));
  expect(findImage('localhost:5000/nginx@sha256:abc')).toBe(findImage('nginx'));
  expect(findImage('nginx-ingress')).toBeUndefined();
});

// A substitute never quite matches its original, and each difference misleads someone. To run
// another image, users load the real one with `course cluster load`.
it('the list of supplied images is closed: new images are loaded, not imitated', () => {
  const substitutes = `
    agnhost alpine amazonlinux apache bash bitnami/apache bitnami/nginx busybox busyboxplus
    centos ch03-sleep chainguard/nginx curl debian dnsutils ealen/echo-server echo-server
    echoserver fedora fluentd gb-frontend gb-redis-follower getting-started-k8s goproxy
    hello-app hello-frontend hello-go-gke hello-kubernetes hello-world hpa-example http-echo
    httpd jessie-dnsutils k8sbook kiada kitten kuard kuard-amd64 kubectl kubernetes-bootcamp
    kubia mariadb mysql nautilus netshoot network-multitool nginx nginx-slim nginx-unprivileged
    nginxhttps node node-hello nodejs-hello-world nonewprivs pause perl podinfo postgres python
    redis rockylinux serve_hostname simpleapp stress ubuntu valkey webapp-color whoami`;
  const courseImages = `
    course-bot course-cashier course-clerk course-crowd course-desk course-guests
    course-importer course-surveyor course-tea course-toys crash hang hello orders-db web`;
  const names = images.flatMap((image) => image.names).sort();
  const hasOriginal = (name: string) => findByImageName(originalImages, name) !== undefined;
  expect(names.filter(hasOriginal)).toEqual(substitutes.trim().split(/\s+/));
  expect(names.filter((name) => !hasOriginal(name))).toEqual(courseImages.trim().split(/\s+/));
});

it('every original has a substitute', () => {
  expect(originalImages.flatMap(({ names }) => names).filter((name) => !findImage(name))).toEqual(
    [],
  );
});

it.each([
  'monopole/hello:1',
  'ghcr.io/me/web:1',
  'localhost:5000/web',
  'localhost/web',
  'acme/crash',
  'registry.example.com/shop/orders-db',
])("doesn't take %s for the course's image of that name", (reference) => {
  expect(findImage(reference)).toBeUndefined();
});

it.each([
  ['docker.io/library/web:2', 'web'],
  ['docker.io/web', 'web'],
  ['nginxdemos/hello', 'hello'],
  ['harbor.example.com/dockerhub/nginx:1.27', 'nginx'],
  ['ada/kubia', 'kubia'],
])('runs %s as %s', (reference, name) => {
  expect(findImage(reference)?.names).toContain(name);
});

it('command replaces the entrypoint and arguments, while args replaces only the arguments', () => {
  const busybox = findImage('busybox')!;
  const run = (container: object) =>
    containerCommand({ name: 'app', ...container }, busybox, [], { WHO: 'you' });
  expect(run({})).toEqual(['sh']);
  expect(run({ args: ['echo', '$(WHO)'] })).toEqual(['echo', 'you']);
  expect(run({ command: ['cat'], args: ['-n'] })).toEqual(['cat', '-n']);
  expect(run({ command: ['cat'] })).toEqual(['cat']);
});

it('args run as a command instead of the web server, unless they start with a flag', () => {
  const run = (...args: string[]) =>
    containerCommand({ name: 'app', args }, findImage('nginx')!, ['serve'], {});
  expect([run(), run('env'), run('-v')]).toEqual([['serve'], ['env'], ['serve', '-v']]);
  const stress = { name: 'app', args: ['sh', '-c', 'stress --cpu 1'] };
  expect(containerCommand(stress, findImage('stress')!, ['use'], {})).toEqual(stress.args);
});

it('expands variables only once and treats $$ as an escaped dollar sign', () => {
  const env = { A: '$(B)', B: 'b' };
  expect(expandVariables('$(A) $(B) $(C) $$(B) $B 5$', env)).toBe('$(B) b $(C) $(B) $B 5$');
});

it.each([
  ['web', {}, [80, 8080]],
  ['web', { ports: [{ containerPort: 81 }, { containerPort: 53, protocol: 'UDP' }] }, [81]],
  ['nginx:1.27', { ports: [{ containerPort: 8080 }] }, [80]],
  ['agnhost:2.53', { command: ['/agnhost', 'netexec', '--http-port=8081'] }, [8081]],
  ['agnhost:2.53', { args: ['liveness'] }, [8080]],
  ['busybox', { ports: [{ containerPort: 9000 }] }, [9000]],
  ['redis', {}, [6379]],
  ['http-echo', { args: ['-text=hi'] }, [5678]],
  ['http-echo', { args: ['-text=hi', '-listen=:8080'] }, [8080]],
  ['whoami', { command: ['/whoami', '--port=82'] }, [82]],
  ['bitnami/nginx', {}, [8080]],
  ['ealen/echo-server', {}, [80]],
  ['jmalloc/echo-server', {}, [8080]],
  ['whoami', { args: ['--port', '81'] }, [81]],
])('%s with %o listens on %o', (image, container, ports) => {
  expect(listServedPorts({ name: 'app', image, ...container })).toEqual(ports);
});

it.each([
  ['nginx:1.161', 'not found'],
  ['nginx:1.91', 'not found'],
  ['nginx:latest', undefined],
  [`nginx@sha256:${'4c'.repeat(32)}`, undefined],
  ['nginx:1.14.2', undefined],
  ['nginx:1.27-alpine', undefined],
  ['httpd:2.4.53-alpine', undefined],
  ['busybox:1.28', undefined],
  ['registry.k8s.io/e2e-test-images/agnhost:2.53', undefined],
  ['jocatalin/kubernetes-bootcamp:v10', 'not found'],
  ['perl:5.34.0', undefined],
  ['web:v99', undefined],
  ['no-such-image', 'there is no image "no-such-image"'],
])('reports whether %s is available, and why not', (reference, expectedReason) => {
  const message = explainMissingImage(reference, () => true);
  if (expectedReason === undefined) expect(message).toBeUndefined();
  else expect(message).toContain(expectedReason);
});

it("names the package to install when the host lacks an image's program", () => {
  expect(explainMissingImage('redis:7', () => false)).toContain('sudo apt install redis-server');
  expect(explainMissingImage('redis:7', () => true)).toBeUndefined();
});

it('the python image provides `python` as an alias for python3', () => {
  expect(imageFiles(findImage('python:3.12')!, [])).toEqual([
    { path: `${wrapperFolder}/python`, text: '#!/bin/sh\nexec python3 "$@"\n', mode: 0o755 },
  ]);
});

if (!hasProgram('perl')) reportSkipped('the perl image, because perl is not installed');

it.skipIf(!hasProgram('perl'))('perl computes more than 1000 digits of pi on any version', () => {
  const folder = createTempDir('perl-');
  writeFileSync(join(folder, 'bignum.pm'), bignumPatch.replace('/etc/perl', folder));
  const args = [`-I${folder}`, '-Mbignum=bpi', '-e', 'print length bpi(1001)'];
  expect(execFileSync('perl', args, { encoding: 'utf8' })).toBe('1002');
});

it('rejects a volume mount that only the real Bitnami image would read', () => {
  const volumeMounts = [{ name: 'settings', mountPath: '/opt/bitnami/app/conf' }];
  const explain = (image: string) => explainMissingImage(image, () => true, { volumeMounts });
  expect(explain('bitnami/fluentd')).toContain('it needs /opt/bitnami/app/conf');
  expect([explain('bitnami/nginx'), explain('busybox')]).toEqual([undefined, undefined]);
});

it.each([
  ['text-dev', 'Hello from the DEV Namespace!'],
  ['text-prod', 'Hello from the PROD Namespace!'],
  ['shield-ingress', 'Agents of S.H.I.E.L.D'],
  ['hydra-ingress', 'Agents of Hydra'],
  ['1.0', 'Version: 1.0'],
  ['2.0', 'Version: 2.0'],
])('serves its own page for k8sbook:%s', (tag, text) => {
  const { pages } = findImage('nigelpoulton/k8sbook')!.runs as {
    pages(tag: string, container?: object): string;
  };
  expect(pages(tag)).toContain(text);
  expect(pages(tag)).toContain('Hostname: $(HOSTNAME)');
});
