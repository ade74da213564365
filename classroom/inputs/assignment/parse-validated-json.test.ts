import { expect, it } from 'vitest';
import type { Exercise } from '../../../exercises/catalog.ts';
import type { ClassInputError } from '../common/class-input-error.ts';
import { parseAssignment } from './assignment.ts';

const catalog = [{ id: 'etcd/watch', points: { A: 100 } }] as unknown as Exercise[];

function getErrorText(text: string): string {
  try {
    parseAssignment(text, 'a.json', catalog);
    return '';
  } catch (error) {
    const { message, fix } = error as ClassInputError;
    return `${message} ${fix}`;
  }
}

it.each([
  ['{"exercices": []}', 'exercices is not a known field. Did you mean "exercises"?'],
  ['{"deadline": "x"}', 'deadline is not a known field. Valid fields: title, exercises,'],
  [
    '{"late": {"percentperday": 1}}',
    'late.percentperday is not a known field. Did you mean "percentPerDay"?',
  ],
  ['{"late": {}}', 'late.percentPerDay is missing. Set it to a number from 0 to 100'],
  ['{"late": {"percentPerDay": "10%"}}', 'is "10%". Use a number from 0 to 100, without quotes.'],
  [
    '{"late": 10}',
    'late is 10. Use an object in { } with these fields: percentPerDay, graceMinutes',
  ],
  ['{"attempts": "first"}', 'attempts is "first". Use "last" or "best".'],
  ['{"title": ""}', 'title is "". Use a non-empty string in double quotes.'],
  ['{"excused": "ada"}', 'excused is "ada". Use a list in [ ] where each entry is a string'],
  ['{"excused": ["ada", 7]}', 'entry 2 of excused is 7. Use a string in double quotes.'],
  [
    '{"exercises": {"etcd/watch": "10"}}',
    'exercises.etcd/watch is "10". Use a number of 0 or more',
  ],
  ['{"exercises": {"etcd/watch": -1}}', 'exercises.etcd/watch is -1. Use a number of 0 or more'],
  ['{"exercises": ["etcd/watch", 5]}', 'entry 2 of exercises is 5. Use a string'],
  ['{"exercises": ["watch"]}', 'no exercise "watch". Did you mean "etcd/watch"?'],
  ['["etcd/watch"]', 'the whole file is ["etcd/watch"]. Use an object in { }'],
  ['{"late": [10]}', 'late is [10]. Use an object in { }'],
  ['{\n"title": “A”,\n"due": "x"\n}', 'on or just before line 2: "title": “A”,'],
  ['{\n"title": "A"\n"due": "x"\n}', 'on or just before line 3: "due": "x"'],
  ['', 'The file is empty.'],
])('reports the invalid value and the fix for %j', (text, expected) => {
  expect(getErrorText(text)).toContain(expected);
});
