// `bin/commands/class/team-stories.integration.test.ts` runs the same stories through the real commands.

import { it } from 'vitest';
import { FakeClass, rulesWithDeadline } from '../../testing/fake-class.ts';
import { createFakeTeams, type FakeFile } from '../../testing/fake-teams.ts';
import { formatGrades, playStory, type StoryWeek } from './testing/play-story.ts';
import { stories } from './testing/stories.ts';

/** Gives a fake class a roster's file, and the copies of it that a week saves. */
class FakeWeek implements StoryWeek {
  #week!: FakeClass;
  #file = '';
  #saved = '';
  #previous = '';
  readonly #download = new Map<string, FakeFile>();

  setRoster(roster: string): void {
    this.#file = roster;
  }

  async upload(file: FakeFile): Promise<void> {
    this.#download.set(file.name, file);
  }

  async grade(answers: readonly string[]): Promise<boolean> {
    const rules = { ...rulesWithDeadline, attempts: 'best' } as const;
    this.#week ??= await FakeClass.open(this.#file, [], rules);
    this.#saved ||= this.#file;
    if (answers.includes('roster=saved')) this.#file = this.#saved;
    if (answers.includes('roster=previous')) this.#file = this.#previous;
    const regrouped = createFakeTeams(this.#file).listRegrouped(createFakeTeams(this.#saved));
    if (regrouped.size > 0 && !answers.some((one) => one.startsWith('roster='))) return false;
    if (regrouped.size > 0) this.#previous = this.#saved;
    this.#saved = this.#file;
    await this.#week.regrade(this.#file, [...this.#download.values()], answers);
    return true;
  }

  override(name: string, points: number | null): Promise<void> {
    return this.#week.override(name, points);
  }

  extend(name: string, days: number | null): Promise<unknown> {
    return this.#week.extend(name, days);
  }

  async readGrades(): Promise<string> {
    return formatGrades((await this.#week.gradebook()).rows);
  }
}

for (const [title, story] of Object.entries(stories))
  it(`gives the right grades if ${title}`, () => playStory(new FakeWeek(), story));
