import { describe, expect, it } from 'vitest';
import { play, SimulationHarness } from './testing/simulation-harness.ts';

const harness = new SimulationHarness();

async function changesAfter(...choices: string[]): Promise<string[]> {
  const narration = await play(await harness.open('proxy/network-policy'), 1, ...choices);
  return narration.filter((sentence) => sentence.startsWith('Now '));
}

describe('the NetworkPolicy simulation matches its lesson', () => {
  it('one combined peer allows only the backup, while two separate peers also allow the chat', async () => {
    expect(await changesAfter('db-from-web', 'backup-and', 'backup-or')).toEqual([
      'Now blocked: from ops/backup, ops/chat, kube-system/dns and internet to shop/db.',
      'Now allowed: from ops/backup to shop/db.',
      'Now allowed: from ops/chat to shop/db.',
    ]);
  });

  it('an egress policy blocks DNS until a rule allows it', async () => {
    expect(await changesAfter('web-to-db', 'web-to-dns')).toEqual([
      'Now blocked: from shop/web to ops/backup, ops/chat, kube-system/dns and internet.',
      'Now allowed: from shop/web to kube-system/dns.',
    ]);
  });
});
