import { components } from '../../content/index.ts';
import type { Built, Figures, FileFigures } from './built.ts';
import { builtWords as words } from './wording.ts';

/** The page of what was built, for a README at the top of the workspace. `figures` has each own part. */
export function builtMarkdown({ own, references }: Built, figures: Figures): string {
  const files = own.map(({ id }) => figures[id]!);
  const table = [
    '| Component | What it does | My file | Passed |',
    '|---|---|---|---|',
    ...own.map((exercise) => tableRow(exercise, figures[exercise.id]!)),
  ];
  const blocks = [
    `# ${words.pageTitle}`,
    words.written('I', own.length, files),
    table.join('\n'),
    [...(references > 0 ? [words.references(references)] : []), words.frame].join(' '),
    words.runIt,
    '```sh\nnpx course cluster up\nnpx course cluster shell\n```',
  ];
  return `${blocks.join('\n\n')}\n`;
}

function tableRow({ component, does, file }: Built['own'][number], figures: FileFigures) {
  const home = components.find(({ id }) => id === component)?.title ?? component;
  const cells = [
    home,
    does ?? '',
    `[${file}](${file}), ${words.lines(figures)}`,
    words.tests(figures),
  ];
  return `| ${cells.join(' | ')} |`;
}
