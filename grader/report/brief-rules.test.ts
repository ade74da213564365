import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { publicFiles, readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import { stepsOf } from '../verdict/rules/steps.ts';
import { nameRules, readRules, rulesOfGroup } from './brief-rules.ts';

const brief = [
  '**Reading** (`range`)\n\n1. One [[lease]].\n2. **Two** is `2 ** 1 ** 1`:\n   - a part\n   1. not a rule\n',
  '**Writing**\n\n3. Three.\n\n## Out of scope\n\n1. Not a rule.\n',
].join('\n');

it('a rule has its text without markup, and belongs to the title above it', () => {
  expect(readRules(brief)).toEqual([
    { number: 1, text: 'One lease.', groups: ['Reading'] },
    { number: 2, text: 'Two is `2 ** 1 ** 1`:\n- a part\n1. not a rule', groups: ['Reading'] },
    { number: 3, text: 'Three.', groups: ['Writing'] },
  ]);
});

it('the groups of a step share its rules', () => {
  const rules = readRules(brief, [{ number: 1, title: 'Reading', groups: ['Ranges', 'Limits'] }]);
  expect(nameRules(rulesOfGroup('Limits', rules))).toBe('rules 1 and 2');
  expect(nameRules(rulesOfGroup('Writing', rules))).toBe('rule 3');
  expect(nameRules(rules)).toBe('rules 1 to 3');
});

it('every exercise’s brief tells its rules group by group, without a gap', () => {
  // The warm-up is short: its rules stand in one list.
  const exercises = readCatalog(courseRoot).filter(({ component }) => component !== 'start');
  for (const { id, dir, ...exercise } of exercises) {
    const text = readFileSync(join(dir, publicFiles.brief), 'utf8');
    const rules = readRules(text);
    expect(rules.length, id).toBe(text.match(/^\d+\. /gm)?.length);
    const known = [...Object.keys(exercise.points), ...stepsOf(exercise).map(({ title }) => title)];
    expect(known, id).toEqual(expect.arrayContaining(rules.map(({ groups }) => groups[0])));
  }
});
