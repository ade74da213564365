import { posix } from 'node:path';
import {
  classifyProjectPath,
  hashSolution,
  isProjectEntry,
  type SourceTree,
} from '../../../../grader/index.ts';
import { isUntouchedProject } from '../project-files.ts';

/** The final projects in a submission. It only has any if the project is assigned. */
interface ProjectMatches {
  /** The `run` script of each different project. Any that has work hides an untouched one. */
  readonly entries: readonly string[];
  readonly isUntouched: boolean;
  /** Maps the path of every file in a project to its `run` script. */
  readonly owners: ReadonlyMap<string, string>;
  /** The files that were collected for a project, but have no `run` script above them. */
  readonly strays: readonly string[];
}

/** Finds the projects among a submission's paths. One that's inside another is just part of it. */
export function matchProjects(
  paths: readonly string[],
  readText: (path: string) => string,
  tree: SourceTree,
): ProjectMatches {
  const owners = new Map<string, string>();
  const scripts = paths.filter(isProjectEntry).sort((a, b) => a.length - b.length);
  for (const script of scripts) {
    const inside = paths.filter((path) => path.startsWith(`${posix.dirname(script)}/`));
    for (const path of inside) owners.getOrInsert(path, script);
  }
  const all = [...new Set(owners.values())];
  const started = all.filter(
    (script) => !isUntouchedProject(readText(script), tree.readSolution(script).keys()),
  );
  const byHash = Map.groupBy(started, (script) => hashSolution(tree, script));
  const isUntouched = all.length > 0 && started.length === 0;
  return {
    entries: isUntouched ? all.slice(0, 1) : Array.from(byHash.values(), ([first]) => first!),
    isUntouched,
    owners,
    // A TypeScript file may be an exercise, in a workspace that happens to have the project's name.
    strays: paths.filter(
      (path) => !owners.has(path) && !path.endsWith('.ts') && classifyProjectPath(path) === 'work',
    ),
  };
}
