import { ApiError, apiResources } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ApiRequest, NoConsentError, RequestFilter } from './request-filter.ts';
import { callsForPod, patchEventCall } from './testing/scheduler-calls.ts';

const namespacePath = '/api/v1/namespaces/course';
const time = '1970-01-01T00:00:00Z';
const optedInNamespace = { metadata: { labels: { 'course/join': 'allowed' } } };
const web = callsForPod('web');

function makePod(name: string, spec = {}, metadata = {}, status = {}) {
  return {
    metadata: { namespace: 'course', name, uid: `uid-${name}`, resourceVersion: '7', ...metadata },
    spec: { schedulerName: 'course-scheduler', ...spec },
    status,
  };
}

function setUp() {
  const objects = new Map<string, object>([
    [namespacePath, optedInNamespace],
    ['/api/v1/nodes/node-a', {}],
    ['/api/v1/nodes/ip-1.internal', {}],
    [`${namespacePath}/pods/web`, makePod('web')],
    [`${namespacePath}/pods/theirs`, makePod('theirs', { schedulerName: 'default-scheduler' })],
    [`${namespacePath}/pods/placed`, makePod('placed', { nodeName: 'node-a' })],
    [`${namespacePath}/pods/gated`, makePod('gated', { schedulingGates: [{ name: 'wait' }] })],
    [`${namespacePath}/pods/leaving`, makePod('leaving', {}, { deletionTimestamp: time })],
    ['/api/v1/namespaces/shop/pods/web', makePod('web', {}, { namespace: 'shop' })],
  ]);
  const clock = { now: 0 };
  const readPaths: string[] = [];
  const read = async (path: string) => {
    readPaths.push(path);
    const object = objects.get(path);
    if (object instanceof Error) throw object;
    return object;
  };
  const filter = new RequestFilter({ namespace: 'course', read, now: () => clock.now });
  const codeOf = (call: unknown) =>
    filter.admit(call).then(
      () => 200,
      (error: ApiError) => error.status.code,
    );
  const put = (pod: ReturnType<typeof makePod>) =>
    objects.set(`${namespacePath}/pods/${pod.metadata.name}`, pod);
  return { filter, objects, clock, readPaths, codeOf, put };
}

const nameIn = ({ body }: ApiRequest): string => Object(body).metadata.name;

describe('reads', () => {
  it('allows only the listed verbs and resources, whatever other fields the call has', async () => {
    const { codeOf } = setUp();
    const verbs = 'get list watch create update updateStatus patch delete bind'.split(' ');
    const allowed: string[] = [];
    for (const resource of [...Object.keys(apiResources), 'pods/exec', '__proto__']) {
      for (const verb of verbs) {
        for (const call of Object.values(web)) {
          if ((await codeOf({ ...web.bind, ...call, verb, resource })) === 200)
            allowed.push(`${verb} ${resource}`);
        }
      }
    }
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
  ])('builds the path for %j', async (call, path) => {
    expect(await setUp().filter.admit(call)).toEqual({ method: 'GET', path });
  });

  it('explains a rejection without echoing free-form text', async () => {
    const { filter } = setUp();
    await expect(filter.admit({ verb: 'list', resource: 'secrets' })).rejects.toThrow(
      "Request blocked: your scheduler isn't allowed to list secrets.",
    );
    await expect(filter.admit({ verb: '\x1b[2J', resource: 'pods' })).rejects.toThrow(
      "Request blocked: your scheduler isn't allowed to make this call.",
    );
  });
});

describe('writes', () => {
  it('binds using the UID that it read itself', async () => {
    const { path, body } = await setUp().filter.admit({ ...web.bind, body: 'ip-1.internal' });
    expect(path).toBe(`${namespacePath}/pods/web/binding`);
    expect(body).toEqual({
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { namespace: 'course', name: 'web', uid: 'uid-web' },
      target: { apiVersion: 'v1', kind: 'Node', name: 'ip-1.internal' },
    });
  });

  it("rejects a binding to a node that doesn't exist", async () => {
    expect(await setUp().codeOf({ ...web.bind, body: 'node-z' })).toBe(404);
  });

  it.each([
    ['that uses another scheduler', callsForPod('theirs'), 403],
    ['in another namespace', callsForPod('web', 'uid-web', 'shop'), 403],
    ['without a namespace', callsForPod('web', 'uid-web', ''), 403],
    ['that is already bound', callsForPod('placed'), 409],
    ['with a scheduling gate', callsForPod('gated'), 409],
    ['that is being deleted', callsForPod('leaving'), 409],
    ['that is missing', callsForPod('missing'), 404],
  ])('rejects writes for a Pod %s', async (_, calls, code) => {
    const { codeOf } = setUp();
    for (const call of Object.values(calls)) expect(await codeOf(call)).toBe(code);
  });

  it("rejects writes for a new Pod that reuses an old Pod's name", async () => {
    const { filter, codeOf, put } = setUp();
    await filter.admit(web.createEvent);
    put(makePod('web', {}, { uid: 'new' }));
    for (const call of [web.updateStatus, web.createEvent]) expect(await codeOf(call)).toBe(409);
  });

  it.each(['', '.', '..', 'a/b', 'a..b', '%2e', 'a?b', 'a#', 'a\\b', 'web\n', 'a'.repeat(254)])(
    'rejects the name %j before it can reach a path',
    async (name) => {
      const { codeOf, readPaths } = setUp();
      const calls = [...Object.values(callsForPod(name)), { ...web.bind, body: name }];
      for (const call of calls) expect(await codeOf(call)).toBe(403);
      expect(readPaths).toEqual([]);
    },
  );

  it('keeps only PodScheduled from a status, and preserves its transition time', async () => {
    const { filter, put, clock } = setUp();
    const [condition] = web.updateStatus.body.status.conditions;
    const status = { phase: 'Failed', conditions: [{ type: 'Ready', status: 'True' }, condition] };
    const call = { ...web.updateStatus, body: { ...web.updateStatus.body, status } };
    const expected = {
      metadata: { uid: 'uid-web', resourceVersion: '7' },
      status: { conditions: [{ ...condition, lastTransitionTime: time }] },
    };
    expect((await filter.admit(call)).body).toEqual(expected);
    put(makePod('web', {}, {}, expected.status));
    clock.now = 60_000;
    expect((await filter.admit(call)).body).toEqual(expected);
  });

  it('rejects a PodScheduled condition that is True', async () => {
    const conditions = [{ ...web.updateStatus.body.status.conditions[0], status: 'True' }];
    const body = { ...web.updateStatus.body, status: { conditions } };
    expect(await setUp().codeOf({ ...web.updateStatus, body })).toBe(403);
  });
});

describe('events', () => {
  const eventCall = (change: object) => ({
    ...web.createEvent,
    body: { ...web.createEvent.body, ...change },
  });

  it('rejects other kinds of object and other reasons', async () => {
    const { codeOf } = setUp();
    const involvedObject = { ...web.createEvent.body.involvedObject, kind: 'Node' };
    expect(await codeOf(eventCall({ involvedObject }))).toBe(403);
    expect(await codeOf(eventCall({ reason: 'Killing' }))).toBe(403);
  });

  it('truncates the message and strips control characters', async () => {
    const { body } = await setUp().filter.admit(
      eventCall({ message: `\x1b\n${'a'.repeat(5000)}` }),
    );
    expect(body).toMatchObject({ message: `  ${'a'.repeat(1022)}` });
  });

  it('allows an event for a bound Pod only if this scheduler bound it to that node', async () => {
    const { filter, codeOf, put } = setUp();
    await filter.admit(web.bind);
    put(makePod('web', { nodeName: 'node-a' }));
    expect(await codeOf(eventCall({ reason: 'Scheduled' }))).toBe(200);
    put(makePod('web', { nodeName: 'ip-1.internal' }));
    expect(await codeOf(eventCall({ reason: 'Scheduled' }))).toBe(409);
  });

  it('rejects updates to events, even its own', async () => {
    const { filter, codeOf } = setUp();
    expect(await codeOf(patchEventCall(nameIn(await filter.admit(web.createEvent))))).toBe(403);
  });

  it.each(['createEvent', 'updateStatus'] as const)(
    'rate-limits %s calls, but still allows binding',
    async (kind) => {
      const { codeOf, clock } = setUp();
      for (let i = 0; i < 25; i++) expect(await codeOf(web[kind])).toBe(200);
      expect([await codeOf(web[kind]), await codeOf(web.bind)]).toEqual([429, 200]);
      clock.now += 10_000;
      expect([await codeOf(web[kind]), await codeOf(web[kind])]).toEqual([200, 429]);
    },
  );

  it('rate-limits writes that are spread over many Pods', async () => {
    const { codeOf, put } = setUp();
    const codes: unknown[] = [];
    for (let i = 0; i < 1100; i++) {
      put(makePod(`web-${i % 100}`));
      codes.push(await codeOf(callsForPod(`web-${i % 100}`).createEvent));
    }
    expect([codes.lastIndexOf(200), codes.indexOf(429)]).toEqual([999, 1000]);
  });
});

describe('consent', () => {
  const list = { verb: 'list', resource: 'pods' };

  it.each([
    [undefined, 'namespace'],
    [{ metadata: { ...optedInNamespace.metadata, deletionTimestamp: time } }, 'namespace'],
    [{ metadata: {} }, 'label'],
    [{ metadata: { labels: { 'course/join': 'yes' } } }, 'label'],
  ])('is missing for the namespace %j, which also blocks reads', async (namespace, lacks) => {
    const { filter, objects } = setUp();
    objects.set(namespacePath, namespace!);
    await expect(filter.admit(list)).rejects.toMatchObject({ name: 'NoConsentError', lacks });
  });

  it.each(Object.values(web))(
    "is rechecked before $verb, and can't be restored once it is withdrawn",
    async (call) => {
      const { filter, objects } = setUp();
      await filter.admit(call);
      objects.set(namespacePath, {});
      await expect(filter.admit(call)).rejects.toThrow(NoConsentError);
      objects.set(namespacePath, optedInNamespace);
      await expect(filter.admit(list)).rejects.toThrow(NoConsentError);
      await expect(filter.checkConsent()).rejects.toThrow(NoConsentError);
    },
  );

  it('blocks writes while the apiserver is unreachable, and recovers afterward', async () => {
    const { filter, objects, codeOf } = setUp();
    await filter.checkConsent();
    objects.set(namespacePath, new Error('away'));
    await expect(filter.admit(web.bind)).rejects.toThrow('away');
    objects.set(namespacePath, optedInNamespace);
    expect(await codeOf(web.bind)).toBe(200);
  });
});

describe('random calls', () => {
  const words = 'web theirs placed shop secrets nodes delete get list .. Node True'.split(' ');
  const keys = 'verb resource namespace name uid body metadata labels annotations subresource path';
  const key = fc.constantFrom(...keys.split(' '), 'kind', 'status', 'query', '$patch');
  const value = fc.oneof(fc.constantFrom(...words, 'SMUGGLED', { a: 'SMUGGLED' }), fc.jsonValue());
  const objectsIn = (node: unknown): object[] =>
    node && typeof node === 'object' ? [node, ...Object.values(node).flatMap(objectsIn)] : [];
  const changes = fc.array(fc.tuple(fc.nat(), key, value), { minLength: 1, maxLength: 4 });

  it('turns a mutated call into a rejection, a safe read or the same write as the original', async () => {
    const normalize = (request: ApiRequest) =>
      JSON.stringify(request).replace(/web\.\w{16}/, 'event');
    const outcomes = new Set<string>();
    const property = fc.property(
      fc.constantFrom(...Object.values(web)),
      changes,
      async (original, mutations) => {
        const call = structuredClone(original);
        const targets = objectsIn(call);
        for (const [index, key, value] of mutations)
          Object.assign(targets[index % targets.length]!, { [key]: value });
        const result: ApiRequest | ApiError = await setUp()
          .filter.admit(call)
          .catch((error) => error);
        outcomes.add(result instanceof Error ? 'refused' : result.method);
        if (result instanceof Error) expect(result).toBeInstanceOf(ApiError);
        else if (result.method === 'GET')
          expect(result.path).toMatch(/^\/api\/v1\/(namespaces\/\w+\/)?(pods|nodes)(\/\w+)?$/);
        else expect(normalize(result)).toBe(normalize(await setUp().filter.admit(original)));
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 3000 });
    expect([...outcomes].sort()).toEqual(['GET', 'PATCH', 'POST', 'refused']);
  });

  it('rejects arbitrary JSON', async () => {
    const { codeOf } = setUp();
    const property = fc.property(fc.jsonValue(), async (call) => (await codeOf(call)) === 403);
    await fc.assert(property, { seed: 1, numRuns: 500 });
  });
});
