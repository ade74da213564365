import { readFileSync } from 'node:fs';
import { builtFile } from '../bundle/built-file.ts';
import { hashText } from '../bundle/hash.ts';

/** The goal `concierge`, as an exercise that a class can assign. */
export const finalProject = {
  id: 'concierge',
  /** Its directory in a workspace, and the one next to an assignment that has the packages. */
  folder: 'concierge',
  title: 'The final project',
  /** Each stage is a group with one test, which only runs if the earlier ones pass. */
  points: { 'It works': 40, 'It survives': 30, 'It shares the cluster': 30 },
  /** The course writes these into the directory, so they're never a student's work. */
  courseFiles: ['README.md', 'REPORT.md', 'crd.yaml', 'rbac.yaml'],
  /** These come from the teacher's directory, never from a student's. */
  packageFolders: ['node_modules', '.venv'],
} as const;

/** The hash of `run` in every release. Add to this list when that file changes. */
const starterHashes = ['c1385770514089b7'];

/** Returns whether this file is still as the course created it. `path` is within the project. */
export function isProjectStarter(path: string, content: Buffer): boolean {
  const text = content.toString().replaceAll('\r\n', '\n');
  return path === 'run' && starterHashes.includes(hashText(text));
}

export function getJudgeProgram(): string {
  return builtFile('project-judge.js');
}

let judgeHash: string | undefined;

/** Returns a hash that changes whenever the same project could get another result. */
export function getProjectHash(): string {
  judgeHash ??= hashText(
    readFileSync(getJudgeProgram(), 'utf8') + JSON.stringify(finalProject.points),
  );
  return judgeHash;
}
