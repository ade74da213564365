import { components } from '../../content/index.ts';
import type { BuiltSummary, FileStats, StatsByExercise } from './built.ts';
import { builtWords as words } from './wording.ts';

/**
 * Formats the "what I built" page as Markdown, for a README in the workspace root. `stats` must
 * have an entry for every passed exercise.
 */
export function formatBuiltMarkdown(
  { passed, referenceCount }: BuiltSummary,
  stats: StatsByExercise,
): string {
  const files = passed.map(({ id }) => stats[id]!);
  const table = [
    '| Component | What it does | My file | Passed |',
    '|---|---|---|---|',
    ...passed.map((exercise) => formatTableRow(exercise, stats[exercise.id]!)),
  ];
  const blocks = [
    `# ${words.pageTitle}`,
    words.written('I', passed.length, files),
    table.join('\n'),
    [
      ...(referenceCount > 0 ? [words.references(referenceCount)] : []),
      words.providedByCourse,
    ].join(' '),
    words.howToRun,
    '```sh\nnpx course cluster up\nnpx course cluster shell\n```',
  ];
  return `${blocks.join('\n\n')}\n`;
}

function formatTableRow(
  { component, does, file }: BuiltSummary['passed'][number],
  stats: FileStats,
) {
  const componentTitle = components.find(({ id }) => id === component)?.title ?? component;
  const cells = [
    componentTitle,
    does ?? '',
    `[${file}](${file}), ${words.lines(stats)}`,
    words.tests(stats),
  ];
  return `| ${cells.join(' | ')} |`;
}
