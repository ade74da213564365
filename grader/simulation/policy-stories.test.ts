import { describe, expect, it } from 'vitest';
import { play, Stage } from './testing/stage.ts';

const stage = new Stage();

async function changesAfter(...choices: string[]): Promise<string[]> {
  const told = await play(await stage.open('proxy/network-policy'), 1, ...choices);
  return told.filter((sentence) => sentence.startsWith('Now '));
}

describe('the simulation of network policies shows what its lesson says', () => {
  it('one peer lets the backup in, and two peers let the chat in, too', async () => {
    expect(await changesAfter('db-from-web', 'backup-and', 'backup-or')).toEqual([
      'Now blocked: from ops/backup, ops/chat, kube-system/dns and internet to shop/db.',
      'Now allowed: from ops/backup to shop/db.',
      'Now allowed: from ops/chat to shop/db.',
    ]);
  });

  it('a policy for egress cuts off DNS until a rule allows it', async () => {
    expect(await changesAfter('web-to-db', 'web-to-dns')).toEqual([
      'Now blocked: from shop/web to ops/backup, ops/chat, kube-system/dns and internet.',
      'Now allowed: from shop/web to kube-system/dns.',
    ]);
  });
});
