import { isCanvasGradebook } from '../tables/canvas-gradebook.ts';
import { getColumnKind } from '../tables/column-kinds.ts';
import { parseParticipantNumber } from './roster-cells.ts';

/** The platforms that assign their own ids to students. */
export const platforms = ['Canvas', 'Moodle', 'Brightspace', 'Gradescope', 'GitHub'] as const;
export type Platform = (typeof platforms)[number];

/**
 * A student's id on one platform. It may coincide with a student number or with an id on another
 * platform.
 */
export interface Account {
  readonly platform: Platform;
  readonly name: string;
}

/** Returns the account in one cell of a roster row, if the cell's platform can be identified. */
export function parseAccount(
  header: readonly string[],
  column: number,
  text: string,
): Account | undefined {
  const participant = parseParticipantNumber(text);
  if (participant !== undefined) return { platform: 'Moodle', name: participant };
  const name = header[column]!;
  const platform = name === 'ID' && isCanvasGradebook(header) ? 'Canvas' : getColumnPlatform(name);
  return platform && text ? { platform, name: text } : undefined;
}

/**
 * Returns the platform named in a header such as `Canvas ID`, `Moodle user ID` or
 * `GitHub username`.
 */
function getColumnPlatform(column: string): Platform | undefined {
  if (getColumnKind(column) === 'github') return 'GitHub';
  const [, name] = /^(\w+?)[ _]?(?:user[ _]?)?id$/i.exec(column.trim()) ?? [];
  return (['Canvas', 'Moodle', 'Brightspace'] as const).find(
    (platform) => platform.toLowerCase() === name?.toLowerCase(),
  );
}
