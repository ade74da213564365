import { expect, it } from 'vitest';
import { readWishes } from './sandbox-wishes.ts';

it('the name of a Pod is cut to what a computer can have as its name', () => {
  const hostnameOf = (name: string) => readWishes({ metadata: { name } }).hostname;
  expect(hostnameOf('web')).toBe('web');
  expect(hostnameOf(`${'a'.repeat(62)}-7d4f-x2`)).toBe('a'.repeat(62));
});
