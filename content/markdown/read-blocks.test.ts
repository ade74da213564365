import { describe, expect, it } from 'vitest';
import { AuthorError } from '../../exercises/validate-content.ts';
import { parseGlossary } from '../glossary.ts';
import { readBlocks } from './read-blocks.ts';

const glossary = parseGlossary('lease: A time limit.', 'glossary.en.yaml');
const read = (body: string) => readBlocks(body, glossary, 'en.md');
const writeFence = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\`\n`;
const question = (id: string) =>
  `- id: ${id}\n  question: Why?\n  choices:\n    - {text: So, why: No.}\n    - {text: "Not so", why: Yes., correct: true}`;

describe('readBlocks', () => {
  it('splits a lesson at each diagram, quiz and simulation', () => {
    const body = [
      'Before.\n\n- a [[lease]]\n\n',
      writeFence('diagram', 'alt: A box.\n\n+--+\n|  |  \n+--+\n'),
      writeFence('quiz', question('why')),
      'Between.\n\n',
      writeFence('go', 'x := 1'),
      '\n',
      writeFence('simulation', 'etcd/raft'),
    ].join('');
    expect(read(body)).toMatchObject([
      { type: 'markdown', text: 'Before.\n\n- a [[lease]]' },
      { type: 'diagram', alt: 'A box.', lines: ['+--+', '|  |', '+--+'] },
      {
        type: 'quiz',
        questions: [
          {
            id: 'why',
            question: 'Why?',
            choices: [
              { text: 'So', correct: false, why: 'No.' },
              { text: 'Not so', correct: true, why: 'Yes.' },
            ],
          },
        ],
      },
      { type: 'markdown', text: 'Between.\n\n```go\nx := 1\n```' },
      { type: 'simulation', name: 'etcd/raft' },
    ]);
  });

  it('parses a try fence into commands and their output', () => {
    const text = '$ kubectl get pods\nweb-…   1/1\n$ kubectl delete pod web';
    expect(read(writeFence('try', text))).toEqual([
      {
        type: 'try',
        steps: [
          { command: 'kubectl get pods', shows: ['web-…   1/1'] },
          { command: 'kubectl delete pod web', shows: [] },
        ],
      },
    ]);
  });

  it('tokenizes glossary terms, except in code', () => {
    const [block] = read('A [[lease]] is not `[[code]]`.');
    expect(JSON.stringify(block)).toContain('{"type":"term","raw":"[[lease]]","text":"lease"}');
  });

  it('accepts a diagram of 76 columns, counting wide characters as two', () => {
    expect(read(writeFence('diagram', `alt: A.\n\n${'─'.repeat(76)}`))).toHaveLength(1);
    expect(read(writeFence('diagram', `alt: A.\n\n${'集'.repeat(38)}`))).toHaveLength(1);
  });
});

describe('authoring errors', () => {
  const choices = (text: string) =>
    writeFence('quiz', question('why').replace(/ {4}- [\s\S]*/, text));
  const cases: [string, string, RegExp][] = [
    [
      'a diagram that is too wide',
      writeFence('diagram', `alt: A.\n\n\n${'集'.repeat(38)}-`),
      /diagram 1, line 2 is 77 columns wide. Fix: keep it within 76 columns/,
    ],
    [
      'a diagram without a description',
      writeFence('diagram', '+--+'),
      /diagram 1 does not start with a description for screen readers/,
    ],
    [
      'a diagram without a drawing',
      writeFence('diagram', 'alt: A.\n\n'),
      /write `alt: \.\.\.` on its first line, then a blank line, then the drawing/,
    ],
    [
      'a quiz in the More section',
      `## More\n\nText.\n\n${writeFence('quiz', question('a'))}`,
      /"## More" has a quiz below it/,
    ],
    [
      'a command that is not allowed',
      writeFence('try', '$ rm -r my-cluster'),
      /try 1 has the command "rm -r my-cluster".*begin each command with kubectl/,
    ],
    [
      'output without a command',
      writeFence('try', 'NAME READY'),
      /try 1 begins with "NAME READY".*write a command after `\$ `/,
    ],
    ['a diagram with tabs', writeFence('diagram', 'alt: A.\n\n\t|'), /line 1 contains a tab/],
    [
      'a choice without an explanation',
      choices('    - {text: So, correct: true}\n    - {text: a, why: b}'),
      /quiz 1, question 1, choices\.0\.why/,
    ],
    [
      'a question without a correct choice',
      choices('    - {text: a, why: b}\n    - {text: c, why: d}'),
      /quiz 1, question 1 \("why"\) has no correct choice/,
    ],
    [
      'a question with two correct choices',
      choices('    - {text: a, why: b, correct: true}\n    - {text: c, why: d, correct: true}'),
      /has 2 correct choices. Fix: mark exactly one/,
    ],
    [
      'a mutant in a question without a bug',
      choices('    - {text: a, why: b, correct: true, mutant: m}\n    - {text: c, why: d}'),
      /names a `mutant`, but has no `bug`/,
    ],
    [
      'a bug whose choices name no mutants',
      writeFence('quiz', `${question('why')}\n  bug: {exercise: etcd/watch, output: ERROR}`),
      /has a choice without a `mutant`/,
    ],
    [
      'a question with only one choice',
      choices('    - {text: a, why: b, correct: true}'),
      /question 1, choices.*provide at least two choices/,
    ],
    [
      'a question without an ID',
      writeFence('quiz', question('why').replace('id: why\n  ', '')),
      /quiz 1, question 1, id/,
    ],
    [
      'a malformed question ID',
      writeFence('quiz', question('Why not')),
      /lowercase words joined by hyphens/,
    ],
    ['an empty quiz', writeFence('quiz', ''), /quiz 1 is not a list of questions/],
    [
      'a quiz with invalid YAML',
      writeFence('quiz', '- id: a: b'),
      /quiz 1 is not valid YAML: .* line 1/,
    ],
    [
      'an invalid second quiz, naming it by number',
      writeFence('quiz', question('a')) + writeFence('quiz', question('B')),
      /quiz 2, question 1/,
    ],
    [
      'a duplicate question ID',
      writeFence('quiz', question('a')) + writeFence('quiz', question('a')),
      /question "a" appears twice/,
    ],
    [
      'an unknown term in a quiz',
      writeFence('quiz', question('a').replace('Why?', 'Why [[watch]]?')),
      /\[\[watch\]\] is not in the glossary/,
    ],
    [
      'an unknown term',
      'A [[leese]].',
      /\[\[leese\]\] is not in the glossary\. Fix: .*\[\[lease\]\]/,
    ],
    ['an unknown term in a table', '| a |\n|---|\n| [[b]] |', /\[\[b\]\] is not in the glossary/],
    [
      'a malformed simulation ID',
      writeFence('simulation', 'Raft Election'),
      /simulation 1 is "Raft Election"/,
    ],
    [
      'a diagram inside a list',
      `- a\n\n  ${writeFence('diagram', 'alt: A.').replaceAll('\n', '\n  ')}`,
      /is a diagram inside a list or a quote/,
    ],
    ['a top-level heading', '# Title\n', /"# Title" is a top-level heading/],
    ['a code block without a language', '```\nx\n```', /the code block "x" has no language/],
    [
      'HTML',
      'Path /registry/<namespace>/pods.',
      /"<namespace>" is HTML, which a terminal can't render/,
    ],
    [
      'an unknown callout type',
      '> [!DANGER]\n> Hot.',
      /\[!DANGER\] is not a known callout. Fix: use one of \[!NOTE\]/,
    ],
  ];
  it.each(cases)('rejects %s', (_, body, message) => {
    expect(() => read(body)).toThrow(AuthorError);
    expect(() => read(body)).toThrow(message);
  });

  it('accepts comments, indented code, and < and > in code', () => {
    expect(
      read('<!-- later -->\n\nIf `a<b>` then\n\n    <code>\n\n> [!HISTORY]\n> Once.\n'),
    ).toHaveLength(1);
  });
});
