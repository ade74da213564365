import { apiResources, conflict, forbidden } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createWorld, etcdDownError } from './harness.ts';

/** Tests `register`. */
export function testRegistering(): void {
  describe('Registering', defineTests);
}

function defineTests(): void {
  it('creates the Node from parts.node (rule 6)', () => {
    const world = createWorld();
    expect(world.heartbeat.register(), 'What register returns').toBe(true);
    expect(world.writes()).toEqual(['create nodes']);
    expect(world.node()).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux' } },
      spec: { taints: [{ key: 'new' }] },
    });
  });

  it('does nothing more once the node is registered (rule 8)', () => {
    const world = createWorld();
    expect([world.heartbeat.register(), world.heartbeat.register()]).toEqual([true, true]);
    expect(world.requests()).toEqual({ reads: [], writes: ['create nodes'] });
  });

  it('corrects an existing Node and keeps what others wrote (rule 6)', () => {
    const metadata = { name: 'n1', labels: { 'kubernetes.io/os': 'x', team: 'a' } };
    const world = createWorld().placeNode({
      metadata,
      spec: { taints: [{ key: 'old', effect: 'NoExecute' }] },
    });
    expect(world.heartbeat.register(), 'What register returns').toBe(true);
    expect(world.writes()).toEqual(['create nodes, rejected with 409', 'update nodes']);
    expect(world.node()).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux', team: 'a' } },
      spec: { taints: [{ key: 'old', effect: 'NoExecute' }] },
    });
  });

  it("doesn't update a Node that is already correct (rule 6)", () => {
    const world = createWorld().placeNode({
      metadata: { name: 'n1', labels: { 'kubernetes.io/os': 'linux' } },
    });
    expect(world.heartbeat.register(), 'What register returns').toBe(true);
    expect(world.writes()).toEqual(['create nodes, rejected with 409']);
  });

  it('returns false if the create is rejected, and starts over on the next call (rule 7)', () => {
    for (const createError of [forbidden, conflict]) {
      const world = createWorld();
      const error = createError(apiResources.nodes, 'n1', 'no');
      world.cluster.fail({ verb: 'create', resource: 'nodes', nth: 1, error });
      const first = { register: world.heartbeat.register(), reads: world.reads() };
      expect(first, `create is rejected: ${error.reason}`).toEqual({ register: false, reads: [] });
      expect(world.heartbeat.register(), 'The next call').toBe(true);
      expect(world.writes()).toEqual([`create nodes, rejected with ${error.code}`, 'create nodes']);
    }
  });

  it("returns false if the existing Node can't be read or updated (rule 7)", () => {
    const world = createWorld().placeNode();
    world.cluster.fail({ verb: 'update', resource: 'nodes', nth: 1, error: etcdDownError });
    expect(world.heartbeat.register(), 'update is rejected').toBe(false);
    world.readErrors.set('nodes', etcdDownError);
    expect(world.heartbeat.register(), 'get is rejected').toBe(false);
    world.readErrors.clear();
    expect(world.heartbeat.register(), 'Nothing is rejected').toBe(true);
    expect(world.node().metadata.labels).toEqual({ 'kubernetes.io/os': 'linux' });
  });

  it("doesn't overwrite another client's concurrent change (rule 7)", () => {
    const world = createWorld().placeNode();
    const metadata = { name: 'n1', labels: { team: 'a' } };
    world.afterRead.set('nodes', () => world.cluster.server.update('nodes', { metadata }));
    expect([world.heartbeat.register(), world.heartbeat.register()]).toEqual([false, true]);
    expect(world.node().metadata.labels).toEqual({ team: 'a', 'kubernetes.io/os': 'linux' });
  });

  it('sends no request with --register-node=false (rule 8)', () => {
    const world = createWorld({ registerNode: false });
    expect(world.heartbeat.register(), 'What register returns').toBe(true);
    expect(world.requests()).toEqual({ reads: [], writes: [] });
  });

  it("doesn't recreate a Node that is deleted later (rule 8)", () => {
    const world = createWorld();
    world.heartbeat.register();
    world.cluster.server.delete('nodes', '', 'n1');
    world.requests();
    expect([world.heartbeat.register(), world.heartbeat.register()]).toEqual([true, true]);
    expect(world.requests()).toEqual({ reads: [], writes: [] });
  });
}
