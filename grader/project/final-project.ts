import { readFileSync } from 'node:fs';
import { builtFile } from '../bundle/built-file.ts';
import { hashText } from '../bundle/hash.ts';

/** How a class grades the final project. */
export const projectGrading = {
  /** Each stage is a group with one test, which only runs if the earlier ones pass. */
  points: { 'It works': 40, 'It survives': 30, 'It shares the cluster': 30 },
  /** These come from the teacher's directory, never from a student's. */
  packageFolders: ['node_modules', '.venv'],
} as const;

export function getJudgeProgram(): string {
  return builtFile('project-judge.js');
}

let judgeHash: string | undefined;

/** Returns a hash that changes whenever the same project could get another result. */
export function getProjectHash(): string {
  judgeHash ??= hashText(
    readFileSync(getJudgeProgram(), 'utf8') + JSON.stringify(projectGrading.points),
  );
  return judgeHash;
}
