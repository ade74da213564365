import { expect } from 'vitest';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import type { FakeFile } from '../../../testing/fake-teams.ts';

/** What a story does to a week. It has a fake one for speed, and one that runs the real commands. */
export interface StoryWeek {
  /** Edits the roster's file. See `parseTeams`. */
  setRoster(roster: string): void;
  /** Adds a file to the download, or replaces it. A name without `.zip` is a git repository. */
  upload(file: FakeFile): Promise<void>;
  /** Returns false if it stops to ask which roster applies. */
  grade(answers: readonly string[]): Promise<boolean>;
  override(name: string, points: number | null): Promise<unknown>;
  extend(name: string, days: number | null): Promise<unknown>;
  /** See `formatGrades`. */
  readGrades(): Promise<string>;
}

/** Lists the points in alphabetical order of the students, with `?` for a grade that waits. */
export function formatGrades(rows: readonly GradebookRow[]): string {
  return rows
    .filter(({ learner }) => learner.inRoster)
    .toSorted((a, b) => a.learner.name.localeCompare(b.learner.name, 'en'))
    .map(({ undecided, total }) => (undecided ? '?' : total))
    .join(' ');
}

/**
 * Runs a story's steps, which are separated by semicolons or line breaks:
 *
 *     roster Red: ada ben, cy        edits the roster
 *     upload ada 10 2 days late      adds `ada.zip`, which earns 10 before the penalty
 *     upload Red 10 signed ada, ben  with these names in its hand-in.txt
 *     upload ben 10 copy             with the same code as every other `copy`
 *     push Red 10                    commits to the team's repository
 *     grade ada.zip=ada,ben          grades with these answers, and must not ask about the roster
 *     confirm current                grades, must ask about the roster, and gets this answer
 *     override ada --team 7          also `none`
 *     extend Red 3                   in days
 *     expect 10 ? 0                  checks the grades
 */
export async function playStory(week: StoryWeek, story: string): Promise<void> {
  const steps = story.split(/[;\n]/).flatMap((step) => step.trim() || []);
  for (const [index, step] of steps.entries()) {
    const [verb, ...words] = step.split(' ');
    const text = words.join(' ');
    const where = `step ${index + 1}, after "${steps[index - 1]}"`;
    if (verb === 'roster') week.setRoster(text);
    else if (verb === 'upload') await week.upload(parseUpload(text, '.zip'));
    else if (verb === 'push') await week.upload(parseUpload(text, ''));
    else if (verb === 'grade') expect(await week.grade(splitAnswers(text)), where).toBe(true);
    else if (verb === 'confirm') {
      expect(await week.grade([]), `${where}, asks about the roster`).toBe(false);
      expect(await week.grade([`roster=${text}`]), where).toBe(true);
    } else if (verb === 'override' || verb === 'extend') {
      const value = words.pop();
      await week[verb](words.join(' '), value === 'none' ? null : Number(value));
    } else if (verb === 'expect') expect(await week.readGrades(), where).toBe(text);
    else throw new Error(`A story has the unknown step "${step}".`);
  }
}

function parseUpload(text: string, extension: string): FakeFile {
  const pattern = /^(\S+) (\d+)( copy)?(?: (\d+) days late)?(?: signed (.*))?$/;
  const [, name, points, copy, daysLate = 0, signed] = pattern.exec(text)!;
  return {
    name: name + extension,
    key: text,
    points: Number(points),
    daysLate: Number(daysLate),
    ...(copy && { code: 'copy' }),
    ...(signed && { signed }),
  };
}

/** An upload without files has a space in its name, as in `Red (no files)=saved`. */
function splitAnswers(text: string): string[] {
  return text.match(/\S[^=]*=\S+/g) ?? [];
}
