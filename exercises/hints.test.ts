import { expect, it } from 'vitest';
import { parseHints } from './hints.ts';

const text = `## Replay

1. Which rule is this about?
2. Where is the past?
   It is two lines:

   \`\`\`ts
   for (const change of log) {
     send(change);
   }
   \`\`\`
3. Send it first.

## Live

1. a
2. b
3. c
`;

it('parses one ladder per group and preserves the indentation of code', () => {
  const [replay, live] = parseHints(text, 'hints.md');
  expect(replay!.group).toBe('Replay');
  expect(replay!.levels).toHaveLength(3);
  expect(replay!.levels[1]).toBe(
    'Where is the past?\nIt is two lines:\n\n```ts\nfor (const change of log) {\n  send(change);\n}\n```',
  );
  expect(live).toEqual({ group: 'Live', levels: ['a', 'b', 'c'] });
});

it('rejects a group with too few hints and suggests a fix', () => {
  expect(() => parseHints('## Live\n\n1. a\n', 'hints.md')).toThrow(
    'hints.md: "## Live" has 1 hint. Fix: write 3 to 5 numbered items.',
  );
});
