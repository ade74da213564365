import { isCanvasGradebook } from '../tables/canvas-gradebook.ts';
import { kindOfColumn } from '../tables/column-kinds.ts';
import { readParticipant } from './roster-cells.ts';

/** A platform that has names of its own for learners. */
export type Platform = 'Canvas' | 'Moodle' | 'Brightspace' | 'Gradescope' | 'GitHub';

/** What a platform calls a learner. A student number, or another platform's, can be the same by accident. */
export interface Account {
  readonly platform: Platform;
  readonly name: string;
}

/** What platforms call the learner in a row of a roster, as far as its columns say whose the names are. */
export function listAccounts(header: readonly string[], cells: readonly string[]): Account[] {
  const isCanvas = isCanvasGradebook(header);
  return cells.flatMap((text, index) => {
    const participant = readParticipant(text);
    if (participant !== undefined) return [{ platform: 'Moodle', name: participant }];
    const name = header[index]!;
    const platform = isCanvas && name === 'ID' ? 'Canvas' : platformOf(name);
    return platform && text ? [{ platform, name: text }] : [];
  });
}

/** The platform that a column names: `Canvas ID`, `Moodle user ID`, `GitHub username`. */
function platformOf(column: string): Platform | undefined {
  if (kindOfColumn(column) === 'github') return 'GitHub';
  const [, name] = /^(\w+?)[ _]?(?:user[ _]?)?id$/i.exec(column.trim()) ?? [];
  return (['Canvas', 'Moodle', 'Brightspace'] as const).find(
    (platform) => platform.toLowerCase() === name?.toLowerCase(),
  );
}
