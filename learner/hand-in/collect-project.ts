import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  isBinary,
  isUntouchedProject,
  maxProjectFileBytes,
  maxProjectFiles,
  validatePath,
} from '../../classroom/index.ts';
import { classifyProjectPath, projectDir, projectEntry } from '../../grader/index.ts';
import { t } from '../../text/messages.ts';

/** What `hand-in` finds in the final project's directory. Paths are relative to the workspace. */
export interface ProjectContents {
  readonly isStarted: boolean;
  readonly files: readonly string[];
  /** Installed packages, hidden directories and the course's own files. */
  readonly omitted: readonly string[];
  /** Files that may be the learner's work, but that a class doesn't accept. */
  readonly rejected: readonly { readonly path: string; readonly describe: () => string }[];
}

/** Sorts the files of the final project in a workspace into those to hand in and the rest. */
export function collectProject(workspace: string): ProjectContents {
  const files: string[] = [];
  const omitted: string[] = [];
  const rejected: ProjectContents['rejected'][number][] = [];
  const dirs = existsSync(join(workspace, projectDir, '/')) ? [`${projectDir}/`] : [];
  // The loop also visits the directories that it adds, so the deepest files are the first to go.
  for (const dir of dirs) {
    for (const entry of readdirSync(join(workspace, dir), { withFileTypes: true })) {
      const path = `${dir}${entry.name}${entry.isDirectory() ? '/' : ''}`;
      if (classifyProjectPath(path) === 'omitted') omitted.push(path);
      else if (entry.isDirectory()) dirs.push(path);
      else {
        const describe = findProblem(workspace, path, files.length);
        if (describe) rejected.push({ path, describe });
        else files.push(path);
      }
    }
  }
  const found = [...files, ...rejected.map(({ path }) => path)];
  const isStarted = files.includes(projectEntry)
    ? !isUntouchedProject(readFileSync(join(workspace, projectEntry), 'utf8'), found)
    : found.length > 0;
  return { isStarted, files, omitted, rejected };
}

/** The reason is a function, because it's needed both in English and in the learner's language. */
function findProblem(workspace: string, path: string, count: number): (() => string) | null {
  const stats = lstatSync(join(workspace, path));
  if (!stats.isFile()) return () => t("it's a link or a special file");
  if (validatePath(path) !== null) return () => t('its path is too long or has unusual characters');
  if (stats.size > maxProjectFileBytes)
    return () =>
      t("it's {size} bytes, over the limit of {limit}", {
        size: stats.size,
        limit: maxProjectFileBytes,
      });
  if (isBinary(readFileSync(join(workspace, path))))
    return () => t("it's a binary file, or text that isn't saved as UTF-8");
  if (count < maxProjectFiles) return null;
  return () => t('a project can have at most {limit} files', { limit: maxProjectFiles });
}

const maxListed = 10;

/** Says what the archive lacks of a project, and what to do about it. Returns a list of lines. */
export function describeLeftOut({ files, omitted, rejected }: ProjectContents): string[] {
  const lines: string[] = [];
  if (omitted.length > 0) {
    lines.push(
      t("Left out, as installed packages, build output or the course's own files:"),
      ...listSome(omitted),
    );
  }
  if (rejected.length > 0) {
    lines.push(
      t("Warning: these files can't be handed in, so your project has to run without them:"),
      ...listSome(rejected.map(({ path, describe }) => `${path}: ${describe()}`)),
      t('If it needs one, hand in its source code instead, and have `run` build it.'),
    );
  }
  if (!files.includes(projectEntry)) {
    lines.push(
      t("Warning: your project can't be started without the script {file}.", {
        file: projectEntry,
      }),
    );
  }
  return lines;
}

function listSome(items: readonly string[]): string[] {
  const more = items.length - maxListed;
  const rest = more > 0 ? [t('and {count} more', { count: more })] : [];
  return [...items.slice(0, maxListed), ...rest].map((item) => `  ${item}`);
}
