import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { preparePrivateFile } from '../../inputs/common/private-files.ts';
import { assignFileNames } from '../../outputs/pages/file-names.ts';
import { hasClass } from '../../store/open-store.ts';
import type { AtRiskLearner } from './at-risk.ts';
import type { Term } from './term.ts';
import { renderTermPage } from './term-page.ts';
import type { Week } from './week.ts';

/**
 * Writes the term report to its own folder and returns its path. Throws ClassInputError if `out` is
 * a week's folder.
 */
export function writeTermPage(term: Term, atRisk: readonly AtRiskLearner[], out: string): string {
  if (hasClass(out))
    throw new ClassInputError(
      `${out} contains a graded class, and the term report would overwrite its report.`,
      'Use a separate folder for the term: --out term',
    );
  const idsOf = ({ grades }: Week) => grades?.rows.map(({ learner }) => learner.id) ?? [];
  const names = new Map(term.weeks.map((week) => [week, assignFileNames(idsOf(week))]));
  const linkTo = (week: Week, id?: string) => {
    const file = id === undefined ? 'index.html' : `feedback/${names.get(week)!.get(id)}.html`;
    return relative(out, join(week.folder, file)).split(sep).map(encodeURIComponent).join('/');
  };
  const path = join(out, 'index.html');
  mkdirSync(out, { recursive: true });
  writeFileSync(path, renderTermPage({ term, atRisk, linkTo }), { mode: preparePrivateFile(path) });
  return path;
}
