import { publicFiles, secretFiles } from '../../exercises/index.ts';

interface NewExercise {
  readonly id: string;
  readonly lesson: string;
  readonly title: string;
  readonly order: number;
}

/** A file to write. Its path is relative to the course root. */
export interface NewFile {
  readonly path: string;
  readonly text: string;
}

/**
 * Returns the template files for a new exercise with one group and one test, in the form that
 * `author check` requires.
 */
export function newExerciseFiles({ id, lesson, title, order }: NewExercise): NewFile[] {
  const [component] = id.split('/');
  const publicFile = (name: string, text: string) => ({
    path: `exercises/${id}/${name}`,
    text: `${text}\n`,
  });
  const secretFile = (name: string, text: string) => ({
    path: `grader/answer-keys/${id}/${name}`,
    text: `${text}\n`,
  });
  const metadata = {
    id,
    component,
    title,
    does: 'In one sentence, say what the finished code does in a cluster.',
    lesson,
    order,
    difficulty: 'medium',
    minutes: 5,
    needs: [],
    points: { Greeting: 100 },
  };
  return [
    publicFile(publicFiles.metadata, JSON.stringify(metadata, null, 2)),
    publicFile(publicFiles.brief, brief(title)),
    publicFile(publicFiles.hints, hints),
    publicFile(publicFiles.stub, stub),
    secretFile(secretFiles.suite, suite(id)),
    secretFile(secretFiles.reference, reference),
    secretFile(secretFiles.mutants, mutants),
    secretFile(secretFiles.interview, interview),
  ];
}

const brief = (title: string) => `# ${title}

In two sentences, say what to build and the one idea that it teaches.

**Greeting** (step 1: \`greet\`)

\`\`\`ts
greet('etcd')   // 'hello, etcd'
\`\`\`

1. Use the name exactly as written.

## Out of scope

What the learner doesn't need to implement.

## Upstream source

Link to the upstream file that implements this, pinned to a tag.`;

const hints = `## Greeting

1. Which rule in the brief covers this?
2. Where does the name go?
3. Return \`hello, \${name}\`.`;

const stub = `import { NotImplemented } from 'course/kit';

/** Returns a greeting. Describe the shapes, units and errors of the arguments and the result here. */
export function greet(name: string): string {
  // TODO step 1, Greeting (rule 1).
  throw new NotImplemented('step 1: greet');
}`;

const suite = (id: string) => `// @seed 1
import { describe, expect, it } from 'vitest';
import { greet } from '#exercise/${id}';

describe('Greeting', () => {
  it('uses the name exactly as written', () => {
    expect(greet('etcd')).toBe('hello, etcd');
  });
});`;

const reference = `/** Returns a greeting. */
export function greet(name: string): string {
  return \`hello, \${name}\`;
}`;

const mutants = `import type { Mutant } from '../../../author/mutant.ts';

export const mutants: Mutant[] = [
  {
    name: 'shouts-the-name',
    find: 'hello, \${name}',
    replace: 'hello, \${name.toUpperCase()}',
    fails: ['Greeting > uses the name exactly as written'],
  },
];`;

const question = (key: string, prompt: string) => `${key}:
  question: ${prompt}
  answer: Write a model answer of two to four sentences.
  guide:
    full: Say what earns 2 points.
    partial: Say what earns 1 point.
    none: Describe the typical wrong answer.
  followUp:
    question: Change the situation, so that reciting the model answer doesn't help.
    answer: Give its one definite answer.`;

const interview = [
  question('design', 'Ask why the real component works this way.'),
  question('failure', 'Ask what would go wrong in a cluster without some part of their code.'),
  question('change', "Ask how they'd change their code for a small new requirement."),
].join('\n');
