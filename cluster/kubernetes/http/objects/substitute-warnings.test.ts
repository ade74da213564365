import type { Container } from 'course/kit';
import { expect, it } from 'vitest';
import { getSubstituteWarnings } from './substitute-warnings.ts';

const pod = (image: string, fields: Partial<Container> = {}) => ({
  spec: { containers: [{ name: 'app', image, ...fields }] },
});
const warningsOf = (object: object, before?: object) =>
  getSubstituteWarnings('pods', { ...object }, before && { ...before }, () => false);
const env = (name: string, value: string) => ({ env: [{ name, value }] });
const mount = (mountPath: string) => ({ volumeMounts: [{ name: 'files', mountPath }] });

it.each<[string, Partial<Container>, string]>([
  ['luksa/kubia:v3', {}, 'the tag v3'],
  ['python:2.7', {}, 'the tag 2.7'],
  [
    'gcr.io/kuar-demo/kuard-amd64:blue',
    { command: ['/kuard'], args: ['--keygen-enable', '--keygen-num-to-gen=10'] },
    '--keygen-enable, --keygen-num-to-gen',
  ],
  ['luksa/kiada:0.4', { args: ['--listen-port', '9090'] }, '--listen-port'],
  ['hashicorp/http-echo', { args: ['-text=hi', '-status-code=500'] }, '-status-code'],
  ['polinux/stress', { command: ['stress'], args: ['--cpu', '1', '--hdd', '1'] }, '--hdd'],
  ['agnhost:2.53', { args: ['netexec', '--delay-shutdown=5'] }, '--delay-shutdown'],
  ['httpd:2.4', { command: ['httpd-foreground', '-f', '/my.conf'] }, '-f'],
  ['httpd:2.4', mount('/usr/local/apache2/conf'), 'the volume at /usr/local/apache2/conf'],
  ['paulbouwer/hello-kubernetes:1.10', env('MESSAGE', 'hi'), 'the variable MESSAGE'],
  ['gcr.io/google-samples/hello-app:2.0', env('PORT', '50000'), 'the variable PORT'],
])('says what the substitute for %s ignores in %j', (image, fields, ignored) => {
  expect(warningsOf(pod(image, fields))).toEqual([
    `this cluster runs a substitute for "${image}" that ignores ${ignored}. To load the real image, run \`npx course cluster load ${image}\``,
  ]);
});

it.each(['acme/stress', 'ghcr.io/me/nginx:1', 'crccheck/hello-world', 'kindest/node', 'me/redis'])(
  'warns that %s only shares its name with a supplied image',
  (image) => {
    expect(warningsOf(pod(image))).toEqual([expect.stringMatching(`name alone.*load ${image}`)]);
  },
);

it.each<[string, Partial<Container>]>([
  ['nginx:1.27', { command: ['nginx', '-g', 'daemon off;'], ...env('NGINX_PORT', '81') }],
  ['nginx:1.27', { command: ['curl', 'nginx', '-s'] }],
  ['busybox:1.36', { command: ['ls'], args: ['-l'] }],
  ['curlimages/curl', { args: ['-s', 'web'] }],
  ['web:2', { args: ['--verbose'] }],
  ['luksa/kubia', {}],
  ['agnhost:2.53', { command: ['/agnhost', 'mounttest', '--file_mode=/a'] }],
  ['podinfo', { command: ['./podinfo', '--port=80', '--random-error=false'] }],
  ['hello-app:2.0', env('PORT', '8080')],
  ['http-echo', { args: ['-text=$(ECHO_TEXT)'], ...env('ECHO_TEXT', 'hi') }],
  ['httpd:2.4', mount('/usr/local/apache2/htdocs')],
  ['localhost:5000/nginx', {}],
  ['public.ecr.aws/docker/library/redis:7', {}],
  ['registry.aliyuncs.com/google_containers/pause:3.10', {}],
  ['docker.io/bitnamilegacy/nginx', {}],
  ['no-such-image', { args: ['--flag'] }],
])('says nothing about %s with %j', (image, fields) => {
  expect(warningsOf(pod(image, fields))).toEqual([]);
});

it('warns about an edit only if it adds something', () => {
  expect(warningsOf(pod('luksa/kubia:v3'), pod('luksa/kubia:v1'))).toHaveLength(1);
  expect(warningsOf(pod('luksa/kubia:v3', env('A', 'b')), pod('luksa/kubia:v3'))).toEqual([]);
});

it.each(['luksa/kubia:v3', 'acme/stress'])('says nothing once %s is loaded', (image) => {
  expect(getSubstituteWarnings('pods', pod(image), undefined, (each) => each === image)).toEqual(
    [],
  );
});
