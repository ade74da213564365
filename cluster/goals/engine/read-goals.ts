import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { AuthorError, parseContentJson, parseHints } from '../../../exercises/index.ts';
import { domainsOf, type Exam } from './domains.ts';
import { type Goal, goalNeeds } from './goal.ts';

const domainSchema = (exam: Exam) =>
  v.optional(v.picklist(domainsOf(exam).map(({ name }) => name)));

const FactsSchema = v.strictObject({
  /** Its place in the list, with room between two goals for a new one. */
  order: v.number(),
  kind: v.optional(v.picklist(['repair', 'build']), 'repair'),
  level: v.picklist(['easy', 'medium', 'hard']),
  exercises: v.pipe(v.array(v.string()), v.minLength(1)),
  lesson: v.string(),
  cka: domainSchema('cka'),
  ckad: domainSchema('ckad'),
  needs: v.optional(v.array(v.picklist(goalNeeds))),
  throwaway: v.optional(v.boolean()),
  source: v.optional(v.pipe(v.string(), v.url())),
});

/** Reads every goal below `root` (the course's own folder), from easy to hard. Throws AuthorError. */
export function readGoals(root: string): Goal[] {
  const dir = join(root, 'cluster', 'goals');
  return readdirSync(dir)
    .filter((name) => existsSync(join(dir, name, 'goal.json')))
    .map((name) => readGoal(join(dir, name), name))
    .sort((one, other) => one.order - other.order);
}

function readGoal(dir: string, name: string): Goal {
  const [facts, words, objects] = ['goal.json', 'goal.md', 'objects.yaml'].map((file) =>
    join(dir, file),
  ) as [string, string, string];
  return {
    name,
    ...parseContentJson(FactsSchema, readFileSync(facts, 'utf8'), facts),
    ...parseWords(readFileSync(words, 'utf8'), words),
    objects: existsSync(objects) ? readFileSync(objects, 'utf8') : '',
  };
}

/** The text of a goal.md: its title and task, `## Hints` with a numbered list, and `## What happened`. */
function parseWords(text: string, path: string) {
  const parts = /^# ([^\n]+)\n(.+)\n(## Hints\n.+)\n## What happened\n(.+)$/s.exec(text);
  if (!parts)
    throw new AuthorError(
      path,
      '',
      "isn't in the expected format",
      'use the headings "# Title", "## Hints" and "## What happened"',
    );
  const [, title = '', task = '', ladder = '', explanation = ''] = parts;
  const [{ rungs: hints } = { rungs: [] }] = parseHints(ladder, path);
  return { title, task: task.trim(), hints, explanation: explanation.trim() };
}
