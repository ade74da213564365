import { expect, it } from 'vitest';
import { hashContainer } from './container-hash.ts';

const web = { name: 'app', image: 'web:1' };

it('changes when the name or the image changes', () => {
  expect(hashContainer(web)).toMatch(/^[0-9a-f]{8}$/);
  expect(hashContainer({ ...web, image: 'web:2' })).not.toBe(hashContainer(web));
  expect(hashContainer({ ...web, name: 'log' })).not.toBe(hashContainer(web));
});

it('ignores resources, which can change while a container runs', () => {
  const larger = { ...web, resources: { limits: { cpu: '2' } } };
  expect(hashContainer(larger)).toBe(hashContainer(web));
});
