import type { NftOperation } from 'course/kit';
import { expect, it } from 'vitest';
import { renderOperation, renderTransaction } from './render.ts';

it.each<NftOperation>([
  { op: 'add rule', chain: 'drop', rule: { action: { type: 'vmap', map: 'ips' } } },
  { op: 'add rule', chain: 'drop', rule: { action: { type: 'goto', chain: 'ips' } } },
  {
    op: 'add element',
    map: 'drop',
    key: { ip: '10.96.0.20', protocol: 'tcp', port: 80 },
    goto: 'ips',
  },
])('escapes names for nft, but not for people: %j', (operation) => {
  expect(renderTransaction([operation])).toMatch(/drop_ .*ips_/);
  expect(renderOperation(operation)).toMatch(/drop .*ips\b/);
});
