import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { StaleError } from '../../exercises/index.ts';
import { checkMessages, findMissingMessages } from './check-messages.ts';

function createCourse(json: string) {
  const root = mkdtempSync(join(tmpdir(), 'course-messages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = {
    'lessons/wording.de.yaml': '',
    'libraries/narration/pods.ts': "msg('open')",
    'any-layer/index.ts': `split('x'); t(\n'It\\'s "{name}"');\nplural("a Pod", "{count} Pods", n);`,
    'any-layer/view.test.ts': "t('only in a test')",
    'exercises/index.ts': '',
    'exercises/etcd/lease/exercise.json': '{ "points": { "Expiry": 100 } }',
    'locales/de/a.json': '\uFEFF{ "open": "öffnen" }\r\n',
    'locales/de/b.json': json,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

it('accepts a partial translation, and lists what it lacks', () => {
  const root = createCourse('{ "{count} Pods": { "one": "ein Pod", "other": "{count} Pods" } }');
  expect(checkMessages(root)).toEqual([]);
  expect(findMissingMessages(root, 'de')).toEqual(['It\'s "{name}"', 'step::Expiry']);
});

it.each([
  ['{ "close": "schließen" }', `"close" isn't in the code`],
  ['{ "open": "offen" }', 'is also in a.json'],
  ['{ "{count} Pods": "Pods" }', 'lacks {count}'],
  ['{ "step::Expiry": "Ablauf {zeit}" }', 'unknown placeholder {zeit}'],
  ['{ "{count} Pods": { "one": "ein Pod" } }', 'plural forms'],
  ['{ "open": ', 'b.json'],
])('rejects %s', (json, problem) => {
  expect(checkMessages(createCourse(json)).map(({ message }) => message)).toEqual([
    expect.stringContaining(problem),
  ]);
});

it('treats a message whose English has changed as stale', () => {
  expect(checkMessages(createCourse('{ "opne": "öffnen" }'))).toEqual([expect.any(StaleError)]);
});
