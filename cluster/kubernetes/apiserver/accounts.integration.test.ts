import { fromBase64, utf8 } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestApi } from '../testing/test-api.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const parts = await loadReferences();
let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  test.advance(1);
});

const type = 'kubernetes.io/service-account-token';
const annotations = { 'kubernetes.io/service-account.name': 'robot' };

it("populates a ServiceAccount's token Secret with a token that authenticates", () => {
  test.you.create('serviceaccounts', { metadata: { name: 'robot' } });
  test.you.create('secrets', { metadata: { name: 'robot-token', annotations }, type });
  test.advance(1);
  const { data = {} } = test.you.get('secrets', 'default', 'robot-token');
  const read = (key: string) => utf8(fromBase64(data[key]!));
  expect([read('namespace'), read('ca.crt')]).toEqual(['default', testAccess.serverAuthority]);
  const user = test.cluster.apiserver.auth.authenticate({
    headers: { authorization: [`Bearer ${read('token')}`] },
  });
  expect(user.name).toBe('system:serviceaccount:default:robot');
});

it("deletes a token Secret whose ServiceAccount doesn't exist", () => {
  test.you.create('secrets', { metadata: { name: 'robot-token', annotations }, type });
  test.advance(1);
  expect(() => test.you.get('secrets', 'default', 'robot-token')).toThrow('not found');
});

it("rejects a Pod whose ServiceAccount doesn't exist", () => {
  const create = () =>
    api.request('POST', '/api/v1/namespaces/default/pods', {
      metadata: { name: 'web' },
      spec: { serviceAccountName: 'robot', containers: [{ name: 'web', image: 'web' }] },
    });
  expect(create().message).toBe(
    'pods "web" is forbidden: error looking up service account default/robot: serviceaccount "robot" not found',
  );
  test.you.create('serviceaccounts', { metadata: { name: 'robot' } });
  test.advance(1);
  expect(create().code).toBe(201);
});
