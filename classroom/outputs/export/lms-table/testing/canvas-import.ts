import { parse } from 'csv-parse/sync';

/**
 * The result of a simulated Canvas import. `scores` is keyed by assignment, then by Canvas user ID.
 */
export interface CanvasImport {
  readonly scores: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** The maximum points of the assignments that Canvas would create. */
  readonly newAssignments: Readonly<Record<string, string>>;
}

const studentColumns =
  /^(?:Student|LastName|FirstName|ID|SIS User ID|SIS Login ID|Integration ID|Root Account|Section)$/;
const computed = /(?:Current|Final|Override) (?:Score|Points|Grade)/;

/**
 * Simulates a Canvas gradebook import. Throws if Canvas would reject the file.
 * Upstream: lib/gradebook_importer.rb.
 */
export function importIntoCanvas(
  data: string | Uint8Array,
  /** The users who can't be graded, because the work is anonymous or not assigned to them. */
  ungradable: readonly string[] = [],
): CanvasImport {
  const text = new TextDecoder('utf-8', { fatal: true }).decode(Buffer.from(data));
  const rows: string[][] = parse(text, {
    bom: true,
    delimiter: chooseSeparator(text),
    skip_records_with_empty_values: true,
  });
  const [header, ...lines] = rows as [string[], ...string[][]];
  const nameColumnCount = header[0] === 'LastName' && header[1] === 'FirstName' ? 2 : 1;
  const isHeader =
    header[0]!.includes(nameColumnCount === 2 ? 'LastName' : 'Student') &&
    header[nameColumnCount] === 'ID';
  if (!isHeader || !header.includes('Section')) throw new Error('Invalid header row');
  const assignments = header.filter((name) => !studentColumns.test(name) && !computed.test(name));
  const points = lines.find(([first]) => first!.includes('Points Possible'));
  const students = lines.filter(
    (line) =>
      line !== points &&
      !ungradable.includes(line[nameColumnCount]!) &&
      !line.every((cell) => /^\s*(?:muted|manual posting.*)?\s*$/i.test(cell)),
  );
  const listScores = (name: string) =>
    students.map((line) => [line[nameColumnCount], normalizeNumber(line[header.indexOf(name)]!)]);
  return {
    scores: Object.fromEntries(
      assignments.map((name) => [name, Object.fromEntries(listScores(name))]),
    ),
    newAssignments: Object.fromEntries(
      assignments
        .filter((name) => !/ \(\d+\)$/.test(name))
        .map((name) => [name, normalizeNumber(points?.[header.indexOf(name)] ?? '')]),
    ),
  };
}

/** Picks the separator that splits the first three lines consistently, and into more fields. */
function chooseSeparator(text: string): string {
  const lines = text.split(/\r?\n/).slice(0, 3).join('\n');
  const [semicolons, commas] = [';', ','].map((delimiter) => {
    try {
      return (parse(lines, { delimiter, bom: true }) as string[][])[0]!.length;
    } catch {
      return 0;
    }
  });
  return semicolons! > commas! ? ';' : ',';
}

/** Normalizes a number, treating the last `.` or `,` as the decimal separator. */
function normalizeNumber(cell: string): string {
  if (!/^-?[0-9.,]+%?$/.test(cell)) return cell.trim();
  const parts = cell.split(/[,.]/);
  const last = parts.pop()!;
  return parts.length === 0 ? last : `${parts.join('')}.${last}`;
}
