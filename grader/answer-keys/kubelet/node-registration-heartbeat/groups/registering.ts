import { apiResources, conflict, forbidden } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { down, world } from './set-up.ts';

/** The group of this part. */
export function registeringGroup(): void {
  describe('Registering', registeringTests);
}

function registeringTests(): void {
  it('creates the Node from parts.node (rule 6)', () => {
    const w = world();
    expect(w.heartbeat.register(), 'What register returns').toBe(true);
    expect(w.writes()).toEqual(['create nodes']);
    expect(w.node()).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux' } },
      spec: { taints: [{ key: 'new' }] },
    });
  });

  it('does nothing more once the node is registered (rule 8)', () => {
    const w = world();
    expect([w.heartbeat.register(), w.heartbeat.register()]).toEqual([true, true]);
    expect(w.requests()).toEqual({ reads: [], writes: ['create nodes'] });
  });

  it('corrects an existing Node and keeps what others wrote (rule 6)', () => {
    const metadata = { name: 'n1', labels: { 'kubernetes.io/os': 'x', team: 'a' } };
    const w = world().place({ metadata, spec: { taints: [{ key: 'old', effect: 'NoExecute' }] } });
    expect(w.heartbeat.register(), 'What register returns').toBe(true);
    expect(w.writes()).toEqual(['create nodes, rejected with 409', 'update nodes']);
    expect(w.node()).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux', team: 'a' } },
      spec: { taints: [{ key: 'old', effect: 'NoExecute' }] },
    });
  });

  it("doesn't update a Node that is already correct (rule 6)", () => {
    const w = world().place({ metadata: { name: 'n1', labels: { 'kubernetes.io/os': 'linux' } } });
    expect(w.heartbeat.register(), 'What register returns').toBe(true);
    expect(w.writes()).toEqual(['create nodes, rejected with 409']);
  });

  it('returns false if the create is rejected, and starts over on the next call (rule 7)', () => {
    for (const refuse of [forbidden, conflict]) {
      const w = world();
      const error = refuse(apiResources.nodes, 'n1', 'no');
      w.cluster.fail({ verb: 'create', resource: 'nodes', nth: 1, error });
      const first = { register: w.heartbeat.register(), reads: w.reads() };
      expect(first, `create is rejected: ${error.reason}`).toEqual({ register: false, reads: [] });
      expect(w.heartbeat.register(), 'The next call').toBe(true);
      expect(w.writes()).toEqual([`create nodes, rejected with ${error.code}`, 'create nodes']);
    }
  });

  it("returns false if the existing Node can't be read or updated (rule 7)", () => {
    const w = world().place();
    w.cluster.fail({ verb: 'update', resource: 'nodes', nth: 1, error: down });
    expect(w.heartbeat.register(), 'update is rejected').toBe(false);
    w.unreadable.set('nodes', down);
    expect(w.heartbeat.register(), 'get is rejected').toBe(false);
    w.unreadable.clear();
    expect(w.heartbeat.register(), 'Nothing is rejected').toBe(true);
    expect(w.node().metadata.labels).toEqual({ 'kubernetes.io/os': 'linux' });
  });

  it("doesn't overwrite another client's concurrent change (rule 7)", () => {
    const w = world().place();
    const metadata = { name: 'n1', labels: { team: 'a' } };
    w.afterRead.set('nodes', () => w.cluster.server.update('nodes', { metadata }));
    expect([w.heartbeat.register(), w.heartbeat.register()]).toEqual([false, true]);
    expect(w.node().metadata.labels).toEqual({ team: 'a', 'kubernetes.io/os': 'linux' });
  });

  it('sends no request with --register-node=false (rule 8)', () => {
    const w = world({ registerNode: false });
    expect(w.heartbeat.register(), 'What register returns').toBe(true);
    expect(w.requests()).toEqual({ reads: [], writes: [] });
  });

  it("doesn't recreate a Node that is deleted later (rule 8)", () => {
    const w = world();
    w.heartbeat.register();
    w.cluster.server.delete('nodes', '', 'n1');
    w.requests();
    expect([w.heartbeat.register(), w.heartbeat.register()]).toEqual([true, true]);
    expect(w.requests()).toEqual({ reads: [], writes: [] });
  });
}
