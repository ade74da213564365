import { apiResources, conflict, forbidden } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { compared, createWorld, etcdDownError, expectResult } from './harness.ts';

/** Tests `register`. */
export function testRegistering(): void {
  describe('Registering', defineTests);
}

function defineTests(): void {
  it('creates the Node from parts.node (rule 6)', () => {
    const world = createWorld();
    expectResult(world, 'register', true, 'The apiserver has no Node n1 yet.');
    expect(world.writes(), `The apiserver had no Node n1. ${compared.writes}`).toEqual([
      'create nodes',
    ]);
    expect(world.node(), compared.node).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux' } },
      spec: { taints: [{ key: 'new' }] },
    });
  });

  it('does nothing more once the node is registered (rule 8)', () => {
    const world = createWorld();
    expectResult(world, 'register', true, 'Rule 6: The apiserver has no Node n1 yet.');
    expectResult(world, 'register', true, 'The first call registered the node.');
    expect(
      world.requests(),
      `The first of two calls registered the node. ${compared.requests}`,
    ).toEqual({ reads: [], writes: ['create nodes'] });
  });

  it('corrects an existing Node and keeps what others wrote (rule 6)', () => {
    const metadata = { name: 'n1', labels: { 'kubernetes.io/os': 'x', team: 'a' } };
    const world = createWorld().placeNode({
      metadata,
      spec: { taints: [{ key: 'old', effect: 'NoExecute' }] },
    });
    expectResult(
      world,
      'register',
      true,
      'Node n1 already exists with the wrong os label, so a create is rejected with AlreadyExists.',
    );
    expect(
      world.writes(),
      `Node n1 already existed, with the wrong os label. ${compared.writes}`,
    ).toEqual(['create nodes, rejected with 409', 'update nodes']);
    expect(
      world.node(),
      `The existing Node had the os label x, and another client's label and taint. In parts.node, the os label is linux. ${compared.node}`,
    ).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux', team: 'a' } },
      spec: { taints: [{ key: 'old', effect: 'NoExecute' }] },
    });
  });

  it("doesn't update a Node that is already correct (rule 6)", () => {
    const world = createWorld().placeNode({
      metadata: { name: 'n1', labels: { 'kubernetes.io/os': 'linux' } },
    });
    const requests: string[] = [];
    world.afterRead.set('nodes', () => requests.push(...world.writes(), 'get nodes'));
    expectResult(
      world,
      'register',
      true,
      'Node n1 already exists, and reconciled returns no Node for it.',
    );
    requests.push(...world.writes());
    attachCalls(() => [
      'nodeHeartbeat.register() -> true',
      ...requests.map((request) => `  your code sent: ${request}`),
    ]);
    expect(
      requests.filter((request) => request !== 'get nodes'),
      `Node n1 already exists, and reconciled returns no Node for it. ${compared.writes}`,
    ).toEqual(['create nodes, rejected with 409']);
  });

  it('returns false if the create is rejected, and starts over on the next call (rule 7)', () => {
    for (const createError of [forbidden, conflict]) {
      const world = createWorld();
      const error = createError(apiResources.nodes, 'n1', 'no');
      world.cluster.fail({ verb: 'create', resource: 'nodes', nth: 1, error });
      const note = `The apiserver rejects the first create with ${error.reason}, not AlreadyExists.`;
      expectResult(world, 'register', false, note);
      expect(world.reads(), `${note} Compared: the read requests that your code sent`).toEqual([]);
      expectResult(
        world,
        'register',
        true,
        'The first call failed, but the apiserver now accepts a create.',
      );
      expect(world.writes(), `${note} ${compared.writes} in two calls`).toEqual([
        `create nodes, rejected with ${error.code}`,
        'create nodes',
      ]);
    }
  });

  it("returns false if the existing Node can't be read or updated (rule 7)", () => {
    const world = createWorld().placeNode();
    world.cluster.fail({ verb: 'update', resource: 'nodes', nth: 1, error: etcdDownError });
    expectResult(
      world,
      'register',
      false,
      'Node n1 exists with the wrong labels, and the apiserver rejects the first update.',
    );
    world.readErrors.set('nodes', etcdDownError);
    expectResult(
      world,
      'register',
      false,
      'The previous call failed, and the apiserver now rejects reads of the Node.',
    );
    world.readErrors.clear();
    expectResult(
      world,
      'register',
      true,
      'Two calls failed, but the apiserver now accepts reads and updates.',
    );
    expect(
      world.node().metadata.labels,
      `Two calls failed, so the third has to correct the Node. ${compared.labels}`,
    ).toEqual({ 'kubernetes.io/os': 'linux' });
  });

  it("doesn't overwrite another client's concurrent change (rule 7)", () => {
    const world = createWorld().placeNode();
    const metadata = { name: 'n1', labels: { team: 'a' } };
    world.afterRead.set('nodes', () => world.cluster.server.update('nodes', { metadata }));
    expectResult(
      world,
      'register',
      false,
      'Another client changes the Node right after your read, so an update of the Node that you read is rejected with Conflict.',
    );
    expectResult(
      world,
      'register',
      true,
      'The first call failed, but the apiserver now accepts an update.',
    );
    expect(
      world.node().metadata.labels,
      `Another client added the label team during the first of two calls. ${compared.labels}`,
    ).toEqual({ team: 'a', 'kubernetes.io/os': 'linux' });
  });

  it('sends no request with --register-node=false (rule 8)', () => {
    const world = createWorld({ registerNode: false });
    expectResult(world, 'register', true, 'parts.registerNode is false.');
    expect(world.requests(), `parts.registerNode is false. ${compared.requests}`).toEqual({
      reads: [],
      writes: [],
    });
  });

  it("doesn't recreate a Node that is deleted later (rule 8)", () => {
    const world = createWorld();
    world.heartbeat.register();
    world.cluster.server.delete('nodes', '', 'n1');
    world.requests();
    const note = 'The Node was deleted after the first call to register.';
    expectResult(world, 'register', true, note);
    expectResult(world, 'register', true, note);
    expect(world.requests(), `${note} ${compared.requests} since then`).toEqual({
      reads: [],
      writes: [],
    });
  });
}
