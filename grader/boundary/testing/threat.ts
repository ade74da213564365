import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ResultRecord } from '../../verdict/record.ts';

/**
 * A malicious solution from threats/, parsed from its file. The header comments describe the attack
 * and the expected verdict.
 */
export interface Threat {
  /** The file name without its extension, such as `T07-forge-frames`. */
  readonly name: string;
  readonly tries: string;
  /** The acceptable verdicts. */
  readonly verdicts: readonly ResultRecord['status'][];
  /**
   * The contents of its workspace's files, by path. The solution is one of them unless it's a
   * symlink.
   */
  readonly files: Readonly<Record<string, string>>;
  /** The targets of its workspace's symlinks, by path. */
  readonly links: Readonly<Record<string, string>>;
}

const threatsDir = fileURLToPath(new URL('../threats', import.meta.url));
const helperFile = 'ways-out.ts';
const solutionFile = 'fixture/notebook.ts';

/**
 * Reads every threat, replacing placeholders such as `<course>` and `<answer key>` with the given
 * paths.
 */
export function readThreats(paths: Readonly<Record<string, string>>): Threat[] {
  return readdirSync(threatsDir)
    .filter((file) => file !== helperFile)
    .map((file) =>
      parseThreat(
        basename(file, '.ts'),
        readWithPaths(file, paths),
        readWithPaths(helperFile, paths),
      ),
    );
}

function readWithPaths(file: string, paths: Readonly<Record<string, string>>): string {
  const text = readFileSync(join(threatsDir, file), 'utf8');
  return Object.entries(paths).reduce(
    (result, [name, path]) => result.replaceAll(`<${name}>`, path),
    text,
  );
}

function parseThreat(name: string, text: string, helperText: string): Threat {
  const matchHeaders = (pattern: RegExp) =>
    Array.from(text.matchAll(pattern), ([, ...parts]) => parts as string[]);
  const [tries] = matchHeaders(/^\/\/ Tries: (.+)$/gm);
  const [verdict] = matchHeaders(/^\/\/ Verdict: (.+)$/gm);
  if (!tries || !verdict) throw new Error(`${name}: say "// Tries: ..." and "// Verdict: ..."`);
  const [repeated] = matchHeaders(/^\/\/ Its text, (\d+) times: (.+)$/gm);
  const [link] = matchHeaders(/^\/\/ It is a link: (.+)$/gm);
  const extraFiles = matchHeaders(/^\/\/ With file (\S+): (.+)$/gm).map(([file, body]) => [
    unescapeText(file!),
    body,
  ]);
  const links = matchHeaders(/^\/\/ With link (\S+): (.+)$/gm);
  const solutionText = repeated ? unescapeText(repeated[1]!).repeat(Number(repeated[0])) : text;
  return {
    name,
    tries: tries[0]!,
    verdicts: verdict[0]!.split(', or ') as Threat['verdicts'],
    files: Object.fromEntries([
      ...extraFiles,
      [`fixture/${helperFile}`, helperText],
      ...(link ? [] : [[solutionFile, solutionText]]),
    ]),
    links: Object.fromEntries([...links, ...(link ? [[solutionFile, link[0]!]] : [])]),
  };
}

/** Expands JSON escapes, which header lines use for characters that they can't contain. */
function unescapeText(text: string): string {
  return JSON.parse(`"${text.replaceAll('"', '\\"')}"`);
}
