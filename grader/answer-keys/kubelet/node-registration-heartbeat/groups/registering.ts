import { apiResources, conflict, forbidden } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { down, world } from './set-up.ts';

/** The group of this part. */
export function registeringGroup(): void {
  describe('Registering', registeringTests);
}

function registeringTests(): void {
  it('creates the Node as it describes itself (rule 6)', () => {
    const w = world();
    expect(w.heartbeat.register(), 'What register gives').toBe(true);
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

  it('corrects a Node that exists, and leaves what others wrote (rule 6)', () => {
    const metadata = { name: 'n1', labels: { 'kubernetes.io/os': 'x', team: 'a' } };
    const w = world().place({ metadata, spec: { taints: [{ key: 'old', effect: 'NoExecute' }] } });
    expect(w.heartbeat.register(), 'What register gives').toBe(true);
    expect(w.writes()).toEqual(['create nodes, refused with 409', 'update nodes']);
    expect(w.node()).toMatchObject({
      metadata: { labels: { 'kubernetes.io/os': 'linux', team: 'a' } },
      spec: { taints: [{ key: 'old', effect: 'NoExecute' }] },
    });
  });

  it('does not write a Node that is right (rule 6)', () => {
    const w = world().place({ metadata: { name: 'n1', labels: { 'kubernetes.io/os': 'linux' } } });
    expect(w.heartbeat.register(), 'What register gives').toBe(true);
    expect(w.writes()).toEqual(['create nodes, refused with 409']);
  });

  it('gives false if create is refused, and begins again at the next call (rule 7)', () => {
    for (const refuse of [forbidden, conflict]) {
      const w = world();
      const error = refuse(apiResources.nodes, 'n1', 'no');
      w.cluster.fail({ verb: 'create', resource: 'nodes', nth: 1, error });
      const first = { register: w.heartbeat.register(), reads: w.reads() };
      expect(first, `create is refused: ${error.reason}`).toEqual({ register: false, reads: [] });
      expect(w.heartbeat.register(), 'The next call').toBe(true);
      expect(w.writes()).toEqual([`create nodes, refused with ${error.code}`, 'create nodes']);
    }
  });

  it('gives false if the existing Node cannot be read or updated (rule 7)', () => {
    const w = world().place();
    w.cluster.fail({ verb: 'update', resource: 'nodes', nth: 1, error: down });
    expect(w.heartbeat.register(), 'update is refused').toBe(false);
    w.unreadable.set('nodes', down);
    expect(w.heartbeat.register(), 'get is refused').toBe(false);
    w.unreadable.clear();
    expect(w.heartbeat.register(), 'Nothing is refused').toBe(true);
    expect(w.node().metadata.labels).toEqual({ 'kubernetes.io/os': 'linux' });
  });

  it('does not write over another client that was faster (rule 7)', () => {
    const w = world().place();
    const metadata = { name: 'n1', labels: { team: 'a' } };
    w.afterRead.set('nodes', () => w.cluster.server.update('nodes', { metadata }));
    expect([w.heartbeat.register(), w.heartbeat.register()]).toEqual([false, true]);
    expect(w.node().metadata.labels).toEqual({ team: 'a', 'kubernetes.io/os': 'linux' });
  });

  it('with --register-node=false it sends no request (rule 8)', () => {
    const w = world({ registerNode: false });
    expect(w.heartbeat.register(), 'What register gives').toBe(true);
    expect(w.requests()).toEqual({ reads: [], writes: [] });
  });

  it('does not create a Node again that was deleted later (rule 8)', () => {
    const w = world();
    w.heartbeat.register();
    w.cluster.server.delete('nodes', '', 'n1');
    w.requests();
    expect([w.heartbeat.register(), w.heartbeat.register()]).toEqual([true, true]);
    expect(w.requests()).toEqual({ reads: [], writes: [] });
  });
}
