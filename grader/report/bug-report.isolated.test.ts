import { expect, it, vi } from 'vitest';

it.each([
  ['', 'Please report it.'],
  ['git+https://example.com/a/b.git', 'Please report it. https://example.com/a/b/issues'],
])('asks for a bug report when the repository is "%s"', async (url, expected) => {
  vi.resetModules();
  vi.doMock('../../package.json', () => ({ repository: { url } }));
  const { withIssuesUrl } = await import('./bug-report.ts');
  expect(withIssuesUrl('Please report it.')).toBe(expected);
});
