// Decides which files make up a final project. Its solution is a whole directory, in any language,
// and its entry is the script that starts it. Paths are relative and use `/`.

/** The project's directory in a workspace. */
export const projectDir = 'concierge';
export const projectEntry: string = `${projectDir}/run`;

/** Installed packages, build output, and hidden directories such as `.venv` and `.git`. */
const generatedName =
  /^(?:\.[^.].*\/|(?:node_modules|venv|vendor|target|__pycache__|__MACOSX)\/?)$/;
const systemFile = /^(?:\.DS_Store|\._.*|\.git|\.venv|thumbs\.db|desktop\.ini)$/i;
/** The course writes these, and `REPORT.md` changes with every check. */
const courseFile =
  /(?:^|\/)concierge\/(?:README\.md|REPORT\.md|(?:crd|rbac)\.yaml|hand-in.*\.zip)$/;
/** Lists of packages, settings and notes. */
const supportFile = /(?:^|\/)\.[^/]*$|\.(?:json|lock|md|mod|sum|toml|txt|ya?ml)$/i;

/**
 * Says whether a path is part of a project, is in one but never handed in, or lies outside. The
 * path of a directory must end in a slash.
 */
export function classifyProjectPath(path: string): 'work' | 'omitted' | 'outside' {
  const names = path.split(/(?<=\/)/).filter((name) => name !== './');
  if (!names.slice(0, -1).includes(`${projectDir}/`)) return 'outside';
  const isOmitted =
    names.some((name) => generatedName.test(name) || systemFile.test(name)) ||
    courseFile.test(path);
  return isOmitted ? 'omitted' : 'work';
}

/** Returns whether a path is the script that starts a project. */
export function isProjectEntry(path: string): boolean {
  return `/${path}`.endsWith(`/${projectEntry}`);
}

/** Returns whether a file in a project may be a program, apart from the script that starts it. */
export function isProjectCode(path: string): boolean {
  return classifyProjectPath(path) === 'work' && !isProjectEntry(path) && !supportFile.test(path);
}
