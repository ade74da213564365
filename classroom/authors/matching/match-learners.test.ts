import { describe, expect, it } from 'vitest';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import type { SubmissionEntry } from '../../uploads/unpacking/entry.ts';
import { groupSubmissions } from '../../uploads/unpacking/submission.ts';
import { matchLearners } from './match-learners.ts';

/**
 * Matches entries with these names against a roster. `*.zip` is an archive, `week-1-*` a GitHub
 * Classroom clone, and anything else a folder.
 */
function match(names: readonly string[], ...roster: string[]) {
  const entries = names.map((name): SubmissionEntry => {
    const stem = name.replace(/\.zip$/, '');
    const kind = stem !== name ? 'zip' : name.startsWith('week-1-') ? 'clone' : 'folder';
    return { name, stem, path: `/nowhere/${name}`, kind, modifiedMs: 0 };
  });
  const learners = roster.length > 0 ? parseRoster(roster.join('\n'), 'roster.csv') : null;
  return matchLearners(
    groupSubmissions(labelEntries(entries, { dir: '/nowhere', timeZone: null })),
    learners,
  );
}

/** Maps each student's id to their entries. Possible matches are prefixed with `?`. */
function summarize(...args: Parameters<typeof match>) {
  return Object.fromEntries(
    match(...args).map(({ person, submissions, possibleMatches, inRoster }) => [
      `${inRoster ? '' : 'unknown '}${person.id}`,
      [
        ...submissions.flatMap(({ names }) => names),
        ...possibleMatches.map((text) => `? ${text}`),
      ].join(', '),
    ]),
  );
}

describe('id comparison', () => {
  it.each([
    ['00123', '123'],
    ['123', '00123'],
    ['José', 'josé'.normalize('NFD')],
    ['JOSE', 'josé'],
    ['Işık', 'ISIK'],
    ['Michał', 'michal'],
    ['Søren Weiß', 'soren weiss'],
    ['ann.example@school.edu', 'ann.example'],
    ['12345', 'Example Ann (12345)'],
    ['ann', 'ann.zip'],
  ])('matches the roster id %s to the entry %s', (id, entry) => {
    expect(summarize([entry], 'id', id)).toEqual({ [id]: entry });
  });

  it('prefers an exact id to a similar one', () => {
    expect(summarize(['123', '0123'], 'id', '0123', '123')).toEqual({ '0123': '0123', 123: '123' });
  });

  it('matches names in any word order', () => {
    const roster = ['id,name', '1,Ann Marie Example', '2,"Müller, Jo"'];
    expect(
      summarize(['exampleannmarie_77_901_a.zip', 'Jo Müller_78_assignsubmission_file_'], ...roster),
    ).toEqual({
      1: 'exampleannmarie_77_901_a.zip',
      2: 'Jo Müller_78_assignsubmission_file_',
    });
  });
});

describe('when a match is uncertain', () => {
  it('assigns nothing when two students have the same name', () => {
    const summary = summarize(['doejo_77_901_a.zip'], 'id,name', '1,Jo Doe', '2,Jo Doe');
    expect(summary[1]).toMatch(/^\? .*could be from Jo Doe \(1\) or Jo Doe \(2\)/);
    expect(summary[2]).toBe(summary[1]);
    expect(summary['unknown 77']).toContain('doejo_77_901_a.zip');
  });

  it('assigns nothing when two entries have the same name', () => {
    const summary = summarize(['doejo_77_901_a.zip', 'doejo_78_902_a.zip'], 'id,name', '1,Jo Doe');
    expect(summary[1]).toMatch(/^\? .*one of several that match Jo Doe/);
  });

  it("doesn't match on a first name alone", () => {
    expect(summarize(['ann'], 'id,name', '1,Ann Example')).toEqual({
      1: '',
      'unknown ann': 'ann',
    });
  });

  it('only suggests a student whose name is very similar', () => {
    const summary = summarize(['Ann Exampel_7_assignsubmission_file_'], 'id,name', '1,Ann Example');
    expect(summary[1]).toContain('the names are very similar');
  });

  it('uses the roster\'s "entry" column to decide', () => {
    const entries = ['doejo_77_901_a.zip', 'doejo_78_902_a.zip'];
    const roster = ['id,name,entry', '1,Jo Doe,doejo_77_901_a.zip', '2,Jo Doe,78'];
    expect(summarize(entries, ...roster)).toEqual({ 1: entries[0], 2: entries[1] });
  });
});

it('treats a number that a teacher put before the file name as a student id', () => {
  const names = ['1001_7_901_work.zip', '1002_8_902_work.zip'];
  expect(summarize(names, 'id,name', '1001,Ann Example', '1002,Ben Muster')).toEqual({
    1001: names[0],
    1002: names[1],
  });
});

describe("a platform's internal id", () => {
  const roster = ['id,name', '1001,Ann Example', '1002,Ben Muster'];

  it.each([
    ['Zed Dropout_1002_assignsubmission_file_', 'Participant 1002'],
    ['dropoutzed_1002_901_a.zip', '1002 (dropoutzed_1002_901_a.zip)'],
    [
      '1002-81001 - Zed Dropout - Nov 29, 2026 1117 PM',
      '1002 (1002-81001 - Zed Dropout - Nov 29, 2026 1117 PM)',
    ],
    ['submission_1002', 'submission_1002'],
    ['Dropout_Zed_zdropout_1002', 'zdropout'],
  ])("isn't mistaken for a student id: %s", (entry, unknownId) => {
    expect(summarize([entry], ...roster)).toEqual({
      1001: '',
      1002: '',
      [`unknown ${unknownId}`]: entry,
    });
  });

  it.each([
    ['Zed_1002_assignsubmission_file_', 'Identifier,ID number', 'Participant 1002,77', '9,1002'],
    [
      'dropoutzed_1002_901_a.zip',
      'Student,ID,SIS User ID,Section',
      'Zed,1002,77,A',
      'Ben,9,1002,A',
    ],
    ['dropout_1002_901_a.zip', 'Canvas ID,number', '1002,77', '9,1002'],
  ])(
    'matches when the roster comes from the same platform: %s, %s',
    (entry, header, ownRow, otherRow) => {
      const [first, second] = match([entry], header, ownRow, otherRow);
      expect([first!.submissions.length, second!.submissions.length]).toEqual([1, 0]);
    },
  );

  it('prompts a question when the roster has only ids', () => {
    const summary = summarize(['dropoutzed_1002_901_a.zip'], 'id', '1002');
    expect(summary[1002]).toContain('name their column "Canvas ID"');
  });

  it("doesn't match a student when it belongs to a group", () => {
    const groups = [
      'Identifier,Full name,Group',
      'Participant 17,Ann Example,',
      'Participant 18,Ben Muster,Red',
    ];
    expect(summarize(['Red_17_assignsubmission_file_'], ...groups)).toEqual({
      17: '',
      18: 'Red_17_assignsubmission_file_',
    });
  });
});

describe('contradictory clues', () => {
  it.each([
    ['a number and an unknown name', 'Zed Dropout (1002)', ['1002']],
    ["a number and another student's name", 'Ann Example 1002', ['1001', '1002']],
    ["a login that is another student's name", 'max', ['1001', '1002']],
    ["a login that is another student's address", 'ben', ['1001', '1002']],
    ["a login that is another student's first name", 'ann', ['1001', '1003']],
  ])('leave the entry unassigned for %s: %s', (_, entry, candidates) => {
    const roster = [
      'id,name,login,email',
      '1001,Ann Example,max,ben@x.org',
      '1002,Ben Max,ben,b@x.org',
      '1003,Cy Doe,ann,c@x.org',
    ];
    const learners = match([entry], ...roster);
    expect(learners.flatMap(({ inRoster, submissions }) => (inRoster ? submissions : []))).toEqual(
      [],
    );
    expect(
      learners
        .filter(({ inRoster, possibleMatches }) => inRoster && possibleMatches.length > 0)
        .map(({ person }) => person.id),
    ).toEqual(candidates);
  });

  it("aren't reported for a nickname, another script or the assignment's title", () => {
    const roster = ['id,name', '1001,William Gates', '1002,王伟', '1003,Ann Lee'];
    const entries = ['Bill Gates 1001 taints', 'Wang Wei 1002 taints', 'taints 1003'];
    expect(summarize(entries, ...roster)).toEqual({
      1001: entries[0],
      1002: entries[1],
      1003: entries[2],
    });
  });
});

it('assumes that GitHub usernames start at the same position in every entry', () => {
  const roster = ['id,github', '1,example', '2,ann-max', '3,ann-ben'];
  const summary = summarize(['week-1-ann-example', 'week-1-ann-max', 'week-1-ann-ben'], ...roster);
  expect(summary).toMatchObject({ 1: '', 2: 'week-1-ann-max', 3: 'week-1-ann-ben' });
});

it("doesn't reuse a roster id for an unknown owner, even if that student has another entry", () => {
  const summary = summarize(['ann', 'ann-2'], 'id,entry', 'ann,ann-2');
  expect(summary).toMatchObject({ ann: 'ann-2' });
  expect(Object.keys(summary)).toEqual(['ann', 'unknown ann (ann)']);
});

it("matches a group's name to all its members, and a member's name to that member", () => {
  const roster = ['id,name,group', '1,Ann Example,Group A', '2,Ben Muster,Group A', '3,Cy Doe,'];
  const entries = ['Group A_17_assignsubmission_file_', '2', '3'];
  expect(summarize(entries, ...roster)).toEqual({
    1: 'Group A_17_assignsubmission_file_',
    2: 'Group A_17_assignsubmission_file_, 2',
    3: '3',
  });
});

it('finds the username after an assignment name that contains hyphens', () => {
  const roster = ['id,github', '1,ann-example', '2,example'];
  expect(summarize(['week-1-ann-example', 'week-1-example'], ...roster)).toEqual({
    1: 'week-1-ann-example',
    2: 'week-1-example',
  });
});

it.each([
  ['their name', 'week-1-ada-abel'],
  ['their name and id', 'week-1-ada-abel-1001'],
])("matches a repository by %s, whatever a classmate's is called", (_, name) => {
  const roster = ['id,name', '1001,Ada Abel', 'bb21,Ben Brandt'];
  for (const other of ['week-1-ben-brandt', 'week-1-bb21'])
    expect(summarize([name, other], ...roster)).toEqual({ 1001: name, bb21: other });
});
