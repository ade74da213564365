import { expect, it } from 'vitest';
import { joinWithAnd, plural, t, withMessages } from './messages.ts';

const polish = {
  language: 'pl',
  messages: {
    'key::watch': 'oglądaj',
    '{others} and {last}': '{others} i {last}',
    '{count} files': { one: '{count} plik', few: '{count} pliki', other: '{count} plików' },
  },
};
const countFiles = () => [1, 2, 5].map((count) => plural('one file', '{count} files', count));

it('uses English without a catalog', () => {
  expect([t('key::watch'), ...countFiles()]).toEqual(['watch', 'one file', '2 files', '5 files']);
});

it("follows the language's plural rules", () => {
  expect(withMessages(polish, countFiles)).toEqual(['1 plik', '2 pliki', '5 plików']);
});

it('falls back to English for each missing message', () => {
  withMessages(polish, () => {
    expect(['key::watch', 'watch', 'constructor'].map((id) => t(id))).toEqual([
      'oglądaj',
      'watch',
      'constructor',
    ]);
    expect(joinWithAnd(['a', 'b', 'c'])).toBe('a, b i c');
  });
});

it('hides the context of a plural', () => {
  expect(plural('{count} Pod', 'map::{count} Pods', 2)).toBe('2 Pods');
});

it('inserts values literally', () => {
  expect(t('{a} {b} {c}', { a: '{b} $&', b: 0 })).toBe('{b} $& 0 {c}');
});

it('restores the language after an error', () => {
  expect(() => withMessages(polish, () => JSON.parse(''))).toThrow();
  expect(t('key::watch')).toBe('watch');
});
