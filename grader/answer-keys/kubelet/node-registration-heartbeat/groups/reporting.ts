import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { start, type World } from '../world.ts';
import { down, world } from './set-up.ts';

/** The group of this part. */
export function reportingGroup(): void {
  describe('Reporting', () => {
    whatTests();
    whenTests();
    refusalTests();
  });
}

function whatTests(): void {
  it('registers, inspects the machine and writes the status (rules 9 and 10)', () => {
    const w = world();
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(w.writes()).toEqual(['create nodes', 'updateStatus nodes']);
    expect(w.looks, 'The number of calls to machine').toBe(1);
    expect(w.status()).toMatchObject({
      capacity: { cpu: '4', memory: '8Gi' },
      addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
    });
    expect(w.conditions()).toEqual({
      MemoryPressure: 'False',
      DiskPressure: 'False',
      PIDPressure: 'False',
      Ready: 'True',
    });
  });

  it('keeps what others wrote, but drops old addresses (rule 10)', () => {
    const w = world({ registerNode: false }).place({
      metadata: { name: 'n1' },
      status: {
        phase: 'Running',
        addresses: [{ type: 'InternalIP', address: '10.0.0.9' }],
        conditions: [{ type: 'NetworkUnavailable', status: 'False' }],
      },
    });
    w.machine = { ...w.machine, addresses: [] };
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(w.status().phase, 'status.phase').toBe('Running');
    expect(w.status().addresses ?? [], 'The machine has no address now').toEqual([]);
    expect(w.conditions()).toMatchObject({ NetworkUnavailable: 'False', Ready: 'True' });
  });

  it('remembers a pressure between calls (rules 3 and 9)', () => {
    const w = world();
    const roomy = w.machine;
    const tight = { ...roomy, available: { 'memory.available': '50Mi' } };
    const underPressure = [0, 10, 20, 309, 310].filter((seconds) => {
      w.waitUntil(seconds);
      w.machine = seconds === 10 ? tight : roomy;
      w.heartbeat.syncStatus();
      return w.conditions().MemoryPressure === 'True';
    });
    expect(
      underPressure,
      'The seconds at which MemoryPressure is True; memory is low at second 10',
    ).toEqual([10, 20, 309]);
    const condition = w.status().conditions?.find(({ type }) => type === 'MemoryPressure');
    expect(condition?.lastTransitionTime, 'lastTransitionTime of MemoryPressure').toBe(
      formatTime(start + 310_000),
    );
  });

  it('remembers a pressure even if reporting it failed (rule 9)', () => {
    const w = world({ registerNode: false }).place();
    const roomy = w.machine;
    w.machine = { ...roomy, available: { 'memory.available': '50Mi' } };
    w.unreadable.set('nodes', down);
    expect(w.heartbeat.syncStatus(), 'Memory is low, and every read fails').toBe(false);
    w.unreadable.clear();
    w.machine = roomy;
    w.wait(10);
    expect(w.heartbeat.syncStatus(), '10 s later, everything has recovered').toBe(true);
    expect(w.conditions().MemoryPressure, 'The status of MemoryPressure').toBe('True');
  });

  it('reports no pressure when there are no thresholds (rule 9)', () => {
    const w = world({ reservations: {} });
    w.machine = { ...w.machine, available: { 'memory.available': '0' } };
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(w.conditions().MemoryPressure, 'The status of MemoryPressure').toBe('False');
  });
}

/** Those of the seconds at which the status was written. */
function findWrites(w: World, seconds: readonly number[], before?: (second: number) => void) {
  return seconds.filter((second) => {
    w.waitUntil(second);
    before?.(second);
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    return w.writes().includes('updateStatus nodes');
  });
}

function whenTests(): void {
  it('writes nothing for five minutes if nothing changes (rule 10)', () => {
    const written = findWrites(world(), [0, 10, 299, 300, 310, 600]);
    expect(written, 'The seconds at which the status was written').toEqual([0, 300, 600]);
  });

  it('writes on the first call after a restart, even if nothing changed (rule 10)', () => {
    const before = world();
    before.heartbeat.syncStatus();
    const w = world({ registerNode: false });
    w.place({ metadata: { name: 'n1' }, status: before.status() });
    const written = findWrites(w, [10, 20, 309, 310]);
    expect(written, 'The seconds at which the status was written; restarted at 10').toEqual([
      10, 310,
    ]);
  });

  it('writes a change immediately and restarts the five minutes (rule 10)', () => {
    const w = world();
    const written = findWrites(w, [0, 190, 200, 400, 699, 700], (second) => {
      if (second === 200) w.machine = { ...w.machine, errors: ['no runtime'] };
      if (second === 400) w.machine = { ...w.machine, errors: ['no network'] };
    });
    const message =
      'The seconds at which the status was written; an error at 200, a different one at 400';
    expect(written, message).toEqual([0, 200, 400, 700]);
  });

  it('corrects a status that another client changed (rule 10)', () => {
    const w = world();
    const written = findWrites(w, [0, 10, 20, 30], (second) => {
      if (second !== 20) return;
      const conditions = w
        .status()
        .conditions?.map((each) => (each.type === 'Ready' ? { ...each, status: 'Unknown' } : each));
      const status = { ...w.status(), conditions: conditions ?? [] };
      w.cluster.server.updateStatus('nodes', { metadata: { name: 'n1' }, status });
    });
    expect(written, 'The seconds at which the status was written; changed at 20').toEqual([0, 20]);
    expect(w.conditions().Ready, 'The status of Ready').toBe('True');
  });

  it('corrects addresses that another client changed (rule 10)', () => {
    const w = world();
    const written = findWrites(w, [0, 10, 20], (second) => {
      if (second !== 10) return;
      const addresses = [{ type: 'InternalIP', address: '10.9.9.9' }];
      const status = { ...w.status(), addresses };
      w.cluster.server.updateStatus('nodes', { metadata: { name: 'n1' }, status });
    });
    expect(written, 'The seconds at which the status was written; changed at 10').toEqual([0, 10]);
    expect(w.status().addresses).toEqual([{ type: 'InternalIP', address: '10.0.0.1' }]);
  });

  it("doesn't count a rejected write as the last write (rule 10)", () => {
    const w = world({ registerNode: false }).place();
    w.heartbeat.syncStatus();
    w.wait(300);
    w.cluster.fail({ verb: 'updateStatus', resource: 'nodes', error: down });
    w.heartbeat.syncStatus();
    w.cluster.heal();
    w.writes();
    w.wait(10);
    w.heartbeat.syncStatus();
    expect(w.writes(), '10 s after five rejected writes').toEqual(['updateStatus nodes']);
  });
}

function refusalTests(): void {
  it("rereads after a conflict and keeps the other client's change (rules 10 and 11)", () => {
    const w = world({ registerNode: false }).place();
    const theirs = { metadata: { name: 'n1' }, status: { phase: 'Theirs' } };
    w.afterRead.set('nodes', () => w.cluster.server.updateStatus('nodes', theirs));
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(w.writes()).toEqual(['updateStatus nodes, rejected with 409', 'updateStatus nodes']);
    expect(w.status().phase, 'status.phase').toBe('Theirs');
    expect(w.looks, 'The number of calls to machine').toBe(1);
  });

  it('gives up after five rejected writes (rule 11)', () => {
    const w = world({ registerNode: false }).place();
    w.cluster.fail({ verb: 'updateStatus', resource: 'nodes', error: down });
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(false);
    expect(w.requests()).toEqual({
      reads: Array(5).fill('get nodes'),
      writes: Array(5).fill('updateStatus nodes, rejected with 500'),
    });
    w.cluster.heal();
    for (const nth of [1, 2, 3, 4])
      w.cluster.fail({ verb: 'updateStatus', resource: 'nodes', nth, error: down });
    expect(w.heartbeat.syncStatus(), 'The fifth attempt succeeds').toBe(true);
  });

  it('gives up after five rejected reads (rule 11)', () => {
    const w = world({ registerNode: false }).place();
    w.unreadable.set('nodes', down);
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(false);
    expect(w.requests()).toEqual({ reads: Array(5).fill('get nodes'), writes: [] });
  });

  it('tries five times to read a deleted Node, and never recreates it (rules 8 and 11)', () => {
    const w = world();
    w.heartbeat.syncStatus();
    w.cluster.server.delete('nodes', '', 'n1');
    w.requests();
    for (const call of ['The first call', 'The second call']) {
      expect(w.heartbeat.syncStatus(), call).toBe(false);
      expect(w.requests(), call).toEqual({ reads: Array(5).fill('get nodes'), writes: [] });
    }
  });

  it('sends nothing more if registration fails (rule 9)', () => {
    const w = world();
    w.cluster.fail({ verb: 'create', resource: 'nodes', error: down });
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(false);
    expect(w.requests()).toEqual({ reads: [], writes: ['create nodes, rejected with 500'] });
    expect(w.looks, 'The number of calls to machine').toBe(0);
    w.cluster.heal();
    expect(w.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
  });
}
