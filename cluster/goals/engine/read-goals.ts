import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import {
  AuthorError,
  coursePath,
  parseContentJson,
  parseHints,
  readTranslation,
} from '../../../exercises/index.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { domainsOf, type Exam } from './domains.ts';
import { type Goal, type GoalStage, goalNeeds } from './goal.ts';

const domainSchema = (exam: Exam) =>
  v.optional(v.picklist(domainsOf(exam).map(({ name }) => name)));

const GoalMetadataSchema = v.strictObject({
  /** The position in the list. Values leave gaps so that new goals can be inserted. */
  order: v.number(),
  kind: v.optional(v.picklist(['repair', 'build', 'outage']), 'repair'),
  level: v.picklist(['easy', 'medium', 'hard']),
  exercises: v.pipe(v.array(v.string()), v.minLength(1)),
  lesson: v.string(),
  stageLessons: v.optional(v.array(v.string())),
  /** Only for the goal of a custom exercise's milestone. */
  checkpoint: v.exactOptional(v.boolean()),
  topics: v.optional(v.array(v.string())),
  cka: domainSchema('cka'),
  ckad: domainSchema('ckad'),
  needs: v.optional(v.array(v.picklist(goalNeeds))),
  throwaway: v.optional(v.boolean()),
  namespace: v.optional(v.string()),
  source: v.optional(v.pipe(v.string(), v.url())),
});

/**
 * Reads all goals under the course's `root` directory, sorted from easy to hard. A goal that
 * isn't available in `language` stays English. Throws AuthorError.
 */
export function readGoals(root: string, language?: string): Goal[] {
  const dir = join(root, 'cluster', 'goals');
  return readdirSync(dir)
    .filter((name) => existsSync(join(dir, name, 'goal.json')))
    .map((name) => readGoal(root, name, language))
    .sort((a, b) => a.order - b.order);
}

function readGoal(root: string, name: string, language?: string): Goal {
  const dir = join(root, 'cluster', 'goals', name);
  const metadataPath = join(dir, 'goal.json');
  const markdownPath = join(dir, 'goal.md');
  const { text, path, isStale } = readTranslation(markdownPath, language);
  const { stages, ...texts } = parseGoalMarkdown(text, path);
  const resolvePaths = (markdown: string): string =>
    markdown.replace(/\{course\}([^\s`]+)/g, (_, file) => quoteShellArg(join(root, file)));
  const [first, ...laterStages] = stages.map(({ task, hints }, index): GoalStage => {
    const objectsPath = join(dir, index === 0 ? 'objects.yaml' : `objects-${index + 1}.yaml`);
    return {
      task: resolvePaths(task),
      hints: hints.map(resolvePaths),
      objects: existsSync(objectsPath) ? readFileSync(objectsPath, 'utf8') : '',
    };
  });
  const json = readFileSync(metadataPath, 'utf8');
  const metadata = parseContentJson(GoalMetadataSchema, json, metadataPath);
  if (metadata.stageLessons && metadata.stageLessons.length !== stages.length)
    throw new AuthorError(
      metadataPath,
      'stageLessons',
      `has a length of ${metadata.stageLessons.length}`,
      `list one lesson for each stage in goal.md, which has ${stages.length}`,
    );
  return {
    name,
    checkpoint: [...coursePath.core, ...coursePath.later].some(({ goal }) => goal === name),
    ...metadata,
    ...texts,
    ...first!,
    ...(laterStages.length > 0 && { laterStages }),
    hasWorkloads: /Deployment|StatefulSet|DaemonSet/.test(first!.task + first!.objects),
    isTranslated: path !== markdownPath,
    isStale,
  };
}

/**
 * Parses a goal.md: the title and task, a numbered list under `## Hints`, and `## What happened`.
 * Each later stage has a task under `## Stage N`, and hints of its own.
 */
function parseGoalMarkdown(text: string, path: string) {
  const [, title = '', body = '', explanation = ''] =
    /^# ([^\n]+)\n(.+)\n## What happened\n(.+)$/s.exec(text) ?? [];
  const stages = body.split(/^## Stage \d+\n/m).map((section) => {
    const [, task, hintsSection] = /^(.+)\n(## Hints\n.+)$/s.exec(section) ?? [];
    if (!task || !hintsSection)
      throw new AuthorError(
        path,
        '',
        "isn't in the expected format",
        'use the headings "# Title", "## Hints" and "## What happened"',
      );
    return { task: task.trim(), hints: parseHints(hintsSection, path)[0]!.levels };
  });
  return { title, stages, explanation: explanation.trim() };
}
