import { ApiError, apiResources } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ApiRequest, Fence, NoConsentError } from './fence.ts';
import { callsAbout, countAgain } from './testing/scheduler-calls.ts';

const home = '/api/v1/namespaces/course';
const time = '1970-01-01T00:00:00Z';
const consenting = { metadata: { labels: { 'course/join': 'allowed' } } };
const web = callsAbout('web');

function makePod(name: string, spec = {}, metadata = {}, status = {}) {
  return {
    metadata: { namespace: 'course', name, uid: `uid-${name}`, resourceVersion: '7', ...metadata },
    spec: { schedulerName: 'course-scheduler', ...spec },
    status,
  };
}

function setUp() {
  const objects = new Map<string, object>([
    [home, consenting],
    ['/api/v1/nodes/node-a', {}],
    ['/api/v1/nodes/ip-1.internal', {}],
    [`${home}/pods/web`, makePod('web')],
    [`${home}/pods/theirs`, makePod('theirs', { schedulerName: 'default-scheduler' })],
    [`${home}/pods/placed`, makePod('placed', { nodeName: 'node-a' })],
    [`${home}/pods/gated`, makePod('gated', { schedulingGates: [{ name: 'wait' }] })],
    [`${home}/pods/leaving`, makePod('leaving', {}, { deletionTimestamp: time })],
    ['/api/v1/namespaces/shop/pods/web', makePod('web', {}, { namespace: 'shop' })],
  ]);
  const clock = { now: 0 };
  const asked: string[] = [];
  const read = async (path: string) => {
    asked.push(path);
    const found = objects.get(path);
    if (found instanceof Error) throw found;
    return found;
  };
  const fence = new Fence({ namespace: 'course', read, now: () => clock.now });
  const codeOf = (call: unknown) =>
    fence.admit(call).then(
      () => 200,
      (error: ApiError) => error.status.code,
    );
  const put = (pod: ReturnType<typeof makePod>) =>
    objects.set(`${home}/pods/${pod.metadata.name}`, pod);
  return { fence, objects, clock, asked, codeOf, put };
}

const nameIn = ({ body }: ApiRequest): string => Object(body).metadata.name;

describe('reading', () => {
  it('allows only these verbs on these resources, whatever else the call has', async () => {
    const { codeOf } = setUp();
    const verbs = 'get list watch create update updateStatus patch delete bind'.split(' ');
    const allowed: string[] = [];
    for (const resource of [...Object.keys(apiResources), 'pods/exec', '__proto__'])
      for (const verb of verbs)
        for (const call of Object.values(web))
          if ((await codeOf({ ...web.bind, ...call, verb, resource })) === 200)
            allowed.push(`${verb} ${resource}`);
    expect([...new Set(allowed)].sort().join(', ')).toBe(
      'bind pods, create events, list nodes, list pods, updateStatus pods, watch nodes, watch pods',
    );
  });

  it.each([
    [{ verb: 'list', resource: 'pods' }, '/api/v1/pods'],
    [{ verb: 'list', resource: 'nodes', namespace: 'x', query: { watch: 1 } }, '/api/v1/nodes'],
    [
      { verb: 'watch', resource: 'pods', query: { resourceVersion: '3&a=#' } },
      '/api/v1/pods?watch=true&resourceVersion=3%26a%3D%23',
    ],
  ])('builds the path of %j', async (call, path) => {
    expect(await setUp().fence.admit(call)).toEqual({ method: 'GET', path });
  });

  it('says what it refuses, and repeats no free text', async () => {
    const { fence } = setUp();
    await expect(fence.admit({ verb: 'list', resource: 'secrets' })).rejects.toThrow(
      "Request blocked: your scheduler isn't allowed to list secrets.",
    );
    await expect(fence.admit({ verb: '\x1b[2J', resource: 'pods' })).rejects.toThrow(
      "Request blocked: your scheduler isn't allowed to make this call.",
    );
  });
});

describe('writing', () => {
  it('binds by the uid that it has read itself', async () => {
    const { path, body } = await setUp().fence.admit({ ...web.bind, body: 'ip-1.internal' });
    expect(path).toBe(`${home}/pods/web/binding`);
    expect(body).toEqual({
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { namespace: 'course', name: 'web', uid: 'uid-web' },
      target: { apiVersion: 'v1', kind: 'Node', name: 'ip-1.internal' },
    });
  });

  it('binds to no node that is missing', async () => {
    expect(await setUp().codeOf({ ...web.bind, body: 'node-z' })).toBe(404);
  });

  it.each([
    ['of another scheduler', callsAbout('theirs'), 403],
    ['of another namespace', callsAbout('web', 'uid-web', 'shop'), 403],
    ['without a namespace', callsAbout('web', 'uid-web', ''), 403],
    ['that has a node', callsAbout('placed'), 409],
    ['with a gate', callsAbout('gated'), 409],
    ['that is being deleted', callsAbout('leaving'), 409],
    ['that is missing', callsAbout('missing'), 404],
  ])('writes nothing about a Pod %s', async (_, calls, code) => {
    const { codeOf } = setUp();
    for (const call of Object.values(calls)) expect(await codeOf(call)).toBe(code);
  });

  it('writes nothing about a new Pod that has the name of an old one', async () => {
    const { fence, codeOf, put } = setUp();
    await fence.admit(web.tell);
    put(makePod('web', {}, { uid: 'new' }));
    for (const call of [web.mark, web.tell]) expect(await codeOf(call)).toBe(409);
  });

  it.each(['', '.', '..', 'a/b', 'a..b', '%2e', 'a?b', 'a#', 'a\\b', 'web\n', 'a'.repeat(254)])(
    'puts the name %j into no path',
    async (name) => {
      const { codeOf, asked } = setUp();
      const calls = [...Object.values(callsAbout(name)), { ...web.bind, body: name }];
      for (const call of calls) expect(await codeOf(call)).toBe(403);
      expect(asked).toEqual([]);
    },
  );

  it('takes only PodScheduled from a status, and keeps the time at which it became False', async () => {
    const { fence, put, clock } = setUp();
    const [condition] = web.mark.body.status.conditions;
    const status = { phase: 'Failed', conditions: [{ type: 'Ready', status: 'True' }, condition] };
    const call = { ...web.mark, body: { ...web.mark.body, status } };
    const expected = {
      metadata: { uid: 'uid-web', resourceVersion: '7' },
      status: { conditions: [{ ...condition, lastTransitionTime: time }] },
    };
    expect((await fence.admit(call)).body).toEqual(expected);
    put(makePod('web', {}, {}, expected.status));
    clock.now = 60_000;
    expect((await fence.admit(call)).body).toEqual(expected);
  });

  it('does not let a condition say that a Pod has a node', async () => {
    const conditions = [{ ...web.mark.body.status.conditions[0], status: 'True' }];
    const body = { ...web.mark.body, status: { conditions } };
    expect(await setUp().codeOf({ ...web.mark, body })).toBe(403);
  });
});

describe('events', () => {
  const tell = (change: object) => ({ ...web.tell, body: { ...web.tell.body, ...change } });

  it('refuses other objects and other reasons', async () => {
    const { codeOf } = setUp();
    const involvedObject = { ...web.tell.body.involvedObject, kind: 'Node' };
    expect(await codeOf(tell({ involvedObject }))).toBe(403);
    expect(await codeOf(tell({ reason: 'Killing' }))).toBe(403);
  });

  it('cuts a message, and takes out control characters', async () => {
    const { body } = await setUp().fence.admit(tell({ message: `\x1b\n${'a'.repeat(5000)}` }));
    expect(body).toMatchObject({ message: `  ${'a'.repeat(1022)}` });
  });

  it('tells of a Pod on a node only if the scheduler has sent it there', async () => {
    const { fence, codeOf, put } = setUp();
    await fence.admit(web.bind);
    put(makePod('web', { nodeName: 'node-a' }));
    expect(await codeOf(tell({ reason: 'Scheduled' }))).toBe(200);
    put(makePod('web', { nodeName: 'ip-1.internal' }));
    expect(await codeOf(tell({ reason: 'Scheduled' }))).toBe(409);
  });

  it('lets no event be changed, not even its own', async () => {
    const { fence, codeOf } = setUp();
    expect(await codeOf(countAgain(nameIn(await fence.admit(web.tell))))).toBe(403);
  });

  it.each(['tell', 'mark'] as const)('stops a flood of %s, and still binds', async (kind) => {
    const { codeOf, clock } = setUp();
    for (let i = 0; i < 25; i++) expect(await codeOf(web[kind])).toBe(200);
    expect([await codeOf(web[kind]), await codeOf(web.bind)]).toEqual([429, 200]);
    clock.now += 10_000;
    expect([await codeOf(web[kind]), await codeOf(web[kind])]).toEqual([200, 429]);
  });

  it('stops a flood that is spread over many Pods', async () => {
    const { codeOf, put } = setUp();
    const codes: unknown[] = [];
    for (let i = 0; i < 1100; i++) {
      put(makePod(`web-${i % 100}`));
      codes.push(await codeOf(callsAbout(`web-${i % 100}`).tell));
    }
    expect([codes.lastIndexOf(200), codes.indexOf(429)]).toEqual([999, 1000]);
  });
});

describe('consent', () => {
  const list = { verb: 'list', resource: 'pods' };

  it.each([
    [undefined, 'namespace'],
    [{ metadata: { ...consenting.metadata, deletionTimestamp: time } }, 'namespace'],
    [{ metadata: {} }, 'label'],
    [{ metadata: { labels: { 'course/join': 'yes' } } }, 'label'],
  ])('is not given by %j, not even for reading', async (namespace, lacks) => {
    const { fence, objects } = setUp();
    objects.set(home, namespace!);
    await expect(fence.admit(list)).rejects.toMatchObject({ name: 'NoConsentError', lacks });
  });

  it.each(Object.values(web))('is read again before $verb, and its end is final', async (call) => {
    const { fence, objects } = setUp();
    await fence.admit(call);
    objects.set(home, {});
    await expect(fence.admit(call)).rejects.toThrow(NoConsentError);
    objects.set(home, consenting);
    await expect(fence.admit(list)).rejects.toThrow(NoConsentError);
    await expect(fence.checkConsent()).rejects.toThrow(NoConsentError);
  });

  it('allows no write while the apiserver is away, and goes on afterwards', async () => {
    const { fence, objects, codeOf } = setUp();
    await fence.checkConsent();
    objects.set(home, new Error('away'));
    await expect(fence.admit(web.bind)).rejects.toThrow('away');
    objects.set(home, consenting);
    expect(await codeOf(web.bind)).toBe(200);
  });
});

describe('random calls', () => {
  const words = 'web theirs placed shop secrets nodes delete get list .. Node True'.split(' ');
  const keys = 'verb resource namespace name uid body metadata labels annotations subresource path';
  const key = fc.constantFrom(...keys.split(' '), 'kind', 'status', 'query', '$patch');
  const value = fc.oneof(fc.constantFrom(...words, 'SMUGGLED', { a: 'SMUGGLED' }), fc.jsonValue());
  const objectsIn = (each: unknown): object[] =>
    each && typeof each === 'object' ? [each, ...Object.values(each).flatMap(objectsIn)] : [];
  const changes = fc.array(fc.tuple(fc.nat(), key, value), { minLength: 1, maxLength: 4 });

  it('either refuses a changed call, or builds a harmless read, or the write of the unchanged call', async () => {
    const plain = (request: ApiRequest) => JSON.stringify(request).replace(/web\.\w{16}/, 'event');
    const seen = new Set<string>();
    const property = fc.asyncProperty(
      fc.constantFrom(...Object.values(web)),
      changes,
      async (original, made) => {
        const call = structuredClone(original);
        const places = objectsIn(call);
        for (const [at, key, value] of made)
          Object.assign(places[at % places.length]!, { [key]: value });
        const answer: ApiRequest | ApiError = await setUp()
          .fence.admit(call)
          .catch((error) => error);
        seen.add(answer instanceof Error ? 'refused' : answer.method);
        if (answer instanceof Error) expect(answer).toBeInstanceOf(ApiError);
        else if (answer.method === 'GET')
          expect(answer.path).toMatch(/^\/api\/v1\/(namespaces\/\w+\/)?(pods|nodes)(\/\w+)?$/);
        else expect(plain(answer)).toBe(plain(await setUp().fence.admit(original)));
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 3000 });
    expect([...seen].sort()).toEqual(['GET', 'PATCH', 'POST', 'refused']);
  });

  it('refuses any other JSON', async () => {
    const { codeOf } = setUp();
    const property = fc.asyncProperty(fc.jsonValue(), async (call) => (await codeOf(call)) === 403);
    await fc.assert(property, { seed: 1, numRuns: 500 });
  });
});
