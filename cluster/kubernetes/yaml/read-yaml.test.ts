import { describe, expect, it } from 'vitest';
import { yaml } from './read-yaml.ts';

describe('the YAML reader', () => {
  it('parses scalars as Go does', () => {
    const { value } = yaml.read('a: yes\nb: 0644\nc: 12:30\nd: 2026-12-21\ne: "* *"\n');
    expect(value).toEqual({ a: true, b: 420, c: '12:30', d: '2026-12-21', e: '* *' });
  });

  it('reports the line of a duplicate key', () => {
    const { value, duplicateKeys } = yaml.read('\nspec:\n  foo: a\n  bar: b\n  foo: c\n');
    expect(duplicateKeys).toEqual(['line 5: key "foo" already set in map']);
    expect(value).toEqual({ spec: { foo: 'c', bar: 'b' } });
  });

  it('reports the line of a syntax error', () => {
    expect(() => yaml.read('a: 1\nb: [\n')).toThrow(/^yaml: line \d: /);
  });

  it('rejects aliases that expand exponentially', () => {
    const lists = Array.from({ length: 12 }, (_, i) => {
      const entries = Array.from({ length: 9 }, () => (i === 0 ? 'x' : `*a${i - 1}`));
      return `a${i}: &a${i} [${entries.join(', ')}]`;
    });
    expect(() => yaml.read(lists.join('\n'))).toThrow(/alias/i);
  });
});
