import type { Goal } from '../cluster/index.ts';
import { moreTitle } from './lesson.ts';
import { phrase, type Wording } from './wording.ts';

/** What a lesson says about a goal. */
export type LessonGoal = Pick<Goal, 'name' | 'title' | 'level' | 'lesson'>;

/** The Markdown of a lesson with a section for the goals that name it. It comes before More, which is folded. */
export function addGoals(
  body: string,
  id: string,
  goals: readonly LessonGoal[],
  wording?: Wording,
): string {
  const items = goals
    .filter(({ lesson }) => lesson === id)
    .map(
      ({ name, title, level }) =>
        `${title} (${level}):\n\n\`\`\`sh\nnpx course cluster goal ${name}\n\`\`\``,
    );
  if (items.length === 0) return body;
  const section = [
    `## ${phrase('Practice on a cluster', wording)}`,
    phrase(
      'Goals let you use what you learned here to fix or build something. Start your cluster first with `npx course cluster up`.',
      wording,
    ),
    ...items,
  ].join('\n\n');
  const more = body.indexOf(`\n## ${moreTitle}\n`);
  const at = more < 0 ? body.length : more;
  return `${body.slice(0, at)}\n${section}\n${body.slice(at)}`;
}
