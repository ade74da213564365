import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  type ApiRequest,
  NoConsentError,
  RequestFilter,
} from '../../cluster/join/request-filter.ts';
import { callsForPod } from '../../cluster/join/testing/scheduler-calls.ts';
import { findMissingProgram, KubeApiserver } from '../oracle/kube-apiserver.ts';
import type { Server } from '../oracle/server.ts';

const missing = findMissingProgram();
if (missing) console.error(`\n*** SKIPPED: the fence meets no apiserver, because ${missing} ***\n`);

describe.skipIf(missing)('the requests of the fence, on a real apiserver', () => {
  const home = '/api/v1/namespaces/course';
  let apiserver: KubeApiserver;
  let server: Server;

  async function send({ method, path, contentType = 'application/json', body }: ApiRequest) {
    const headers = { 'content-type': contentType };
    const sent = { method, url: path, headers, body: body ? JSON.stringify(body) : '' };
    const answer = await server.send(sent);
    return { code: answer.code, object: JSON.parse(answer.body) };
  }

  async function read(path: string) {
    const { code, object } = await send({ method: 'GET', path });
    return code === 404 ? undefined : object;
  }

  const create = (path: string, body: object) => send({ method: 'POST', path, body });
  const remove = (url: string) => server.send({ method: 'DELETE', url, headers: {}, body: '' });
  const fence = new RequestFilter({ namespace: 'course', read, now: Date.now });
  const pass = async (call: unknown) => send(await fence.admit(call));

  async function createPod(name: string) {
    const spec = { schedulerName: 'course-scheduler', containers: [{ name: 'a', image: 'a' }] };
    const { object } = await create(`${home}/pods`, { metadata: { name }, spec });
    return callsForPod(name, object.metadata.uid);
  }

  beforeAll(async () => {
    apiserver = new KubeApiserver();
    server = await apiserver.start();
    const labels = { 'course/join': 'allowed' };
    await create('/api/v1/namespaces', { metadata: { name: 'course', labels } });
    await create(`${home}/serviceaccounts`, { metadata: { name: 'default' } });
    await create('/api/v1/nodes', { metadata: { name: 'node-a' } });
  });
  afterAll(() => apiserver.close());

  it.each(['web', `${'a'.repeat(199)}.${'b'.repeat(53)}`])('mark and bind Pod %#', async (name) => {
    const { updateStatus, createEvent, bind } = await createPod(name);
    const { object: marked } = await pass(updateStatus);
    expect(marked.status).toMatchObject({ phase: 'Pending', ...updateStatus.body.status });
    const { object: event } = await pass(createEvent);
    expect(event).toMatchObject({ count: 1, message: 'no room', type: 'Warning' });
    expect((await pass(bind)).code).toBe(201);
    expect((await read(`${home}/pods/${name}`)).spec.nodeName).toBe('node-a');
    expect((await pass(createEvent)).code).toBe(201);
  });

  it('change no Pod that was replaced after the check', async () => {
    const { updateStatus, bind } = await createPod('replaced');
    const late = [await fence.admit(updateStatus), await fence.admit(bind)];
    await remove(`${home}/pods/replaced`);
    await createPod('replaced');
    const before = await read(`${home}/pods/replaced`);
    for (const request of late) expect((await send(request)).code).toBeGreaterThanOrEqual(409);
    expect(await read(`${home}/pods/replaced`)).toEqual(before);
  });

  it('mark no Pod that was bound after the check', async () => {
    const { updateStatus, bind } = await createPod('fast');
    const late = await fence.admit(updateStatus);
    await pass(bind);
    expect((await send(late)).code).toBe(409);
  });

  it('end when the namespace is deleted', async () => {
    const { bind } = await createPod('last');
    await remove(home);
    await expect(fence.admit(bind)).rejects.toThrow(NoConsentError);
  });
});
