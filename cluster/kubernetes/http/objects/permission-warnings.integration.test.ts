import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { LoadedImages } from '../../node/images/loaded-images.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { ApiFrontend } from '../api-frontend.ts';

const parts = await loadReferences();
const pods = '/api/v1/namespaces/default/pods';

/** Returns a function that sends a request and returns its warnings. `user` loads `nginx:mine`. */
function connect(user?: string) {
  const loadedImages = new LoadedImages(() => undefined);
  const image = { name: 'nginx:mine', id: 'id', digest: 'digest', layers: [], hidesSupplied: true };
  if (user !== undefined) loadedImages.names = [{ ...image, user }];
  const { apiserver } = new TestCluster(parts, testAccess).cluster;
  const front = new ApiFrontend(apiserver, { onRequest() {}, loadedImages });
  return (method: string, url: string, body: object) => {
    const type = method === 'PATCH' ? 'merge-patch+json' : 'json';
    const headers = { authorization: ['Bearer you'], 'content-type': [`application/${type}`] };
    const response = front.handle({ method, url, headers, body: JSON.stringify(body) });
    expect(response.status, response.body).toBeLessThan(300);
    return String(response.headers.warning ?? '');
  };
}

function pod(image: string, securityContext: object, fields = {}, mountPaths: string[] = []) {
  const volumeMounts = mountPaths.map((mountPath) => ({ name: 'scratch', mountPath }));
  const containers = [{ name: 'app', image, securityContext, volumeMounts, ...fields }];
  const volumes = [{ name: 'scratch', emptyDir: {} }];
  return { metadata: { name: 'app' }, spec: { containers, volumes } };
}

const user = { runAsUser: 1000 };
const readOnly = { readOnlyRootFilesystem: true };
const drop = (names: string[], add: string[] = []) => ({ capabilities: { drop: names, add } });

describe('a supplied image', () => {
  it.each([
    [pod('nginx', user), 'writes to /var/cache/nginx and /run, but user 1000 may not'],
    [pod('docker.io/library/nginx:1.27', readOnly), 'the root filesystem is read-only'],
    [pod('nginx', readOnly, {}, ['/var/cache/nginx/']), 'writes to /run, but'],
    [pod('nginx', user, { command: ['nginx', '-g', 'daemon off;'] }), 'writes to'],
    [pod('nginx', user, {}, ['/etc/nginx/conf.d']), 'writes to'],
    [pod('nginx', drop(['ALL'])), 'needs CHOWN, SETGID, SETUID to'],
    [pod('nginx', drop(['ALL'], ['CHOWN'])), 'needs SETGID, SETUID to'],
    [pod('nginx', drop(['chown'])), 'needs CHOWN to'],
    [pod('nginxinc/nginx-unprivileged', readOnly), 'writes to /tmp'],
    [pod('httpd:2.4', user), 'writes to /usr/local/apache2/logs'],
    [pod('postgres:17', readOnly), 'writes to /run/postgresql'],
    [pod('mariadb', drop(['ALL'])), 'needs SETGID, SETUID to'],
  ])('causes a warning if the real one would fail (%#)', (object, warning) => {
    expect(connect()('POST', pods, object)).toContain(warning);
  });

  it.each([
    pod('nginx', { runAsUser: 0 }),
    pod('nginx', { ...user, ...readOnly, ...drop(['ALL']) }, {}, ['/var/cache', '/var/run']),
    pod('nginx', user, {}, ['/etc/nginx/nginx.conf']),
    pod('nginx', user, { command: ['sleep', '60'] }),
    pod('nginx', drop(['NET_RAW'])),
    pod('nginx', drop(['ALL'], ['CHOWN', 'SETGID', 'SETUID', 'NET_BIND_SERVICE'])),
    pod('nginx', { capabilities: null }, { volumeMounts: null, args: null }),
    pod('nginxinc/nginx-unprivileged', { ...user, ...drop(['ALL']) }),
    pod('bitnami/nginx', { ...user, ...drop(['ALL']) }),
    pod('cgr.dev/chainguard/nginx', user),
    pod('postgres:17', { runAsUser: 999, ...drop(['ALL']) }),
    pod('web:1', { ...user, ...readOnly, ...drop(['ALL']) }),
  ])("causes no warning if the real one would work, or if we can't tell (%#)", (object) => {
    expect(connect()('POST', pods, object)).toBe('');
  });

  it("goes by the Pod's user, and warns only once", () => {
    const send = connect();
    const { metadata, spec } = pod('nginx', {});
    const object = { metadata, spec: { ...spec, securityContext: user } };
    expect(send('POST', pods, object)).toContain('user 1000 may not');
    expect(send('PATCH', `${pods}/app`, { metadata: { labels: { a: 'b' } } })).toBe('');
  });

  it('causes no warning if a loaded image keeps it from running', () => {
    expect(connect('')('POST', pods, pod('nginx:1.27', user))).toBe('');
  });
});

it.each([
  ['', 1000, /user 1000, but its image's user is root.*permission denied/],
  ['root:root', 1000, /its image's user is root/],
  ['101:101', 1000, /its image's user is 101\./],
  ['1000:0', 1000, /^$/],
  ['101', 0, /^$/],
  ['101', undefined, /^$/],
  ['app', 1000, /^$/],
])('compares the USER %j of a loaded image with runAsUser %s', (imageUser, runAsUser, warning) => {
  expect(connect(imageUser)('POST', pods, pod('nginx:mine', { runAsUser }))).toMatch(warning);
});
