import { parse } from 'csv-parse/sync';

/** What Canvas would store: by assignment, the score of each learner, by Canvas' own ID. */
export interface CanvasImport {
  readonly scores: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Points of assignments that Canvas makes anew. */
  readonly newAssignments: Readonly<Record<string, string>>;
}

const studentColumns =
  /^(?:Student|LastName|FirstName|ID|SIS User ID|SIS Login ID|Integration ID|Root Account|Section)$/;
const computed = /(?:Current|Final|Override) (?:Score|Points|Grade)/;

/** Reads a gradebook by the rules of Canvas' lib/gradebook_importer.rb. Throws where Canvas refuses it. */
export function importIntoCanvas(data: string | Uint8Array): CanvasImport {
  const text = Buffer.from(data).toString('utf8');
  const rows: string[][] = parse(text, {
    bom: true,
    delimiter: chooseSeparator(text),
    skip_records_with_empty_values: true,
  });
  const [header, ...lines] = rows as [string[], ...string[][]];
  const names = header[0] === 'LastName' && header[1] === 'FirstName' ? 2 : 1;
  const isHeader =
    header[0]!.includes(names === 2 ? 'LastName' : 'Student') && header[names] === 'ID';
  if (!isHeader || !header.includes('Section')) throw new Error('Invalid header row');
  const assignments = header.filter((name) => !studentColumns.test(name) && !computed.test(name));
  const points = lines.find(([first]) => first!.includes('Points Possible'));
  const students = lines.filter(
    (line) =>
      line !== points && !line.every((cell) => /^\s*(?:muted|manual posting.*)?\s*$/i.test(cell)),
  );
  const scoresOf = (name: string) =>
    students.map((line) => [line[names], plainNumber(line[header.indexOf(name)]!)]);
  return {
    scores: Object.fromEntries(
      assignments.map((name) => [name, Object.fromEntries(scoresOf(name))]),
    ),
    newAssignments: Object.fromEntries(
      assignments
        .filter((name) => !/ \(\d+\)$/.test(name))
        .map((name) => [name, plainNumber(points?.[header.indexOf(name)] ?? '')]),
    ),
  };
}

/** The one that gives the first three lines the same number of fields, and more of them. */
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

/** Whatever stands between digits is taken for the decimal sign. */
function plainNumber(cell: string): string {
  if (!/^-?[0-9.,]+%?$/.test(cell)) return cell.trim();
  const parts = cell.split(/[,.]/);
  const last = parts.pop()!;
  return parts.length === 0 ? last : `${parts.join('')}.${last}`;
}
