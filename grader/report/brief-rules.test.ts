import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { publicFiles, readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { formatRuleNumbers, getGroupRules, parseRules } from './brief-rules.ts';

const brief = [
  '**Reading** (`range`)\n\n1. One [[lease]].\n2. **Two** is `2 ** 1 ** 1`:\n   - a part\n   1. not a rule\n',
  '**Writing**\n\n3. Three.\n\n## Out of scope\n\n1. Not a rule.\n',
].join('\n');

it("strips a rule's markup and assigns it to the heading above it", () => {
  expect(parseRules(brief)).toEqual([
    { number: 1, text: 'One lease.', groups: ['Reading'] },
    { number: 2, text: 'Two is `2 ** 1 ** 1`:\n- a part\n1. not a rule', groups: ['Reading'] },
    { number: 3, text: 'Three.', groups: ['Writing'] },
  ]);
});

it("shares a step's rules among its groups", () => {
  const rules = parseRules(brief, [{ number: 1, title: 'Reading', groups: ['Ranges', 'Limits'] }]);
  expect(formatRuleNumbers(getGroupRules('Limits', rules))).toBe('rules 1 and 2');
  expect(formatRuleNumbers(getGroupRules('Writing', rules))).toBe('rule 3');
  expect(formatRuleNumbers(rules)).toBe('rules 1 to 3');
});

it('every brief numbers its rules consecutively under known headings', () => {
  // The warm-up is short, so its rules are a single list.
  const exercises = readCatalog(courseRoot).filter(({ component }) => component !== 'start');
  for (const { id, dir, ...exercise } of exercises) {
    const text = readFileSync(join(dir, publicFiles.brief), 'utf8');
    const rules = parseRules(text);
    expect(rules.length, id).toBe(text.match(/^\d+\. /gm)?.length);
    const knownHeadings = [
      ...Object.keys(exercise.points),
      ...getExerciseSteps(exercise).map(({ title }) => title),
    ];
    expect(knownHeadings, id).toEqual(expect.arrayContaining(rules.map(({ groups }) => groups[0])));
  }
});
