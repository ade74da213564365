import { expect, it } from 'vitest';
import { getSandboxConfig } from './sandbox-config.ts';

it('truncates a long Pod name to a valid hostname', () => {
  const hostnameOf = (name: string) => getSandboxConfig({ metadata: { name } }).hostname;
  expect(hostnameOf('web')).toBe('web');
  expect(hostnameOf(`${'a'.repeat(62)}-7d4f-x2`)).toBe('a'.repeat(62));
});
