import { describe, expect, it } from 'vitest';
import { parseRoster } from '../assignment/roster.ts';
import { labelEntries } from '../intake/downloads/label-entries.ts';
import type { ClassEntry } from '../intake/entry.ts';
import { groupHandIns } from '../intake/hand-in.ts';
import { seatLearners } from './seat-learners.ts';

/** Seats learners with entries of these names: archives, clones for GitHub Classroom, else folders. */
function seat(names: readonly string[], ...roster: string[]) {
  const entries = names.map((name): ClassEntry => {
    const stem = name.replace(/\.zip$/, '');
    const kind = stem !== name ? 'zip' : name.startsWith('week-1-') ? 'clone' : 'folder';
    return { name, stem, path: `/nowhere/${name}`, kind, modifiedMs: 0 };
  });
  const learners = roster.length > 0 ? parseRoster(roster.join('\n'), 'roster.csv') : null;
  return seatLearners(
    groupHandIns(labelEntries(entries, { dir: '/nowhere', timeZone: null })),
    learners,
  );
}

/** Learner -> their entries; `?` before those that may be theirs. */
function summarize(...args: Parameters<typeof seat>) {
  return Object.fromEntries(
    seat(...args).map(({ person, handIns, perhaps, inRoster }) => [
      `${inRoster ? '' : 'stranger '}${person.id}`,
      [...handIns.flatMap(({ names }) => names), ...perhaps.map((text) => `? ${text}`)].join(', '),
    ]),
  );
}

describe('ids are compared as people mean them', () => {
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
  ])('%s in the roster is the entry %s', (id, entry) => {
    expect(summarize([entry], 'id', id)).toEqual({ [id]: entry });
  });

  it('but an exact id is surer than one like it', () => {
    expect(summarize(['123', '0123'], 'id', '0123', '123')).toEqual({ '0123': '0123', 123: '123' });
  });

  it('and names in any order', () => {
    const roster = ['id,name', '1,Ann Marie Example', '2,"Müller, Jo"'];
    expect(
      summarize(['exampleannmarie_77_901_a.zip', 'Jo Müller_78_assignsubmission_file_'], ...roster),
    ).toEqual({
      1: 'exampleannmarie_77_901_a.zip',
      2: 'Jo Müller_78_assignsubmission_file_',
    });
  });
});

describe('a doubtful match is never taken', () => {
  it('of two learners with one name', () => {
    const found = summarize(['doejo_77_901_a.zip'], 'id,name', '1,Jo Doe', '2,Jo Doe');
    expect(found[1]).toMatch(/^\? .*could be from Jo Doe \(1\) or Jo Doe \(2\)/);
    expect(found[2]).toBe(found[1]);
    expect(found['stranger 77']).toContain('doejo_77_901_a.zip');
  });

  it('of two entries for one name', () => {
    const found = summarize(['doejo_77_901_a.zip', 'doejo_78_902_a.zip'], 'id,name', '1,Jo Doe');
    expect(found[1]).toMatch(/^\? .*one of several that match Jo Doe/);
  });

  it('when there is only a first name', () => {
    expect(summarize(['ann'], 'id,name', '1,Ann Example')).toEqual({
      1: '',
      'stranger ann': 'ann',
    });
  });

  it('when a name is only much like one', () => {
    const found = summarize(['Ann Exampel_7_assignsubmission_file_'], 'id,name', '1,Ann Example');
    expect(found[1]).toContain('the names are very similar');
  });

  it('and the column "entry" settles it', () => {
    const entries = ['doejo_77_901_a.zip', 'doejo_78_902_a.zip'];
    const roster = ['id,name,entry', '1,Jo Doe,doejo_77_901_a.zip', '2,Jo Doe,78'];
    expect(summarize(entries, ...roster)).toEqual({ 1: entries[0], 2: entries[1] });
  });
});

it('takes numbers that a teacher put first for those of students', () => {
  const names = ['1001_7_901_work.zip', '1002_8_902_work.zip'];
  expect(summarize(names, 'id,name', '1001,Ann Example', '1002,Ben Muster')).toEqual({
    1001: names[0],
    1002: names[1],
  });
});

describe('a number that a platform gives to an entry', () => {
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
  ])('is no student number: %s', (entry, stranger) => {
    expect(summarize([entry], ...roster)).toEqual({
      1001: '',
      1002: '',
      [`stranger ${stranger}`]: entry,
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
  ])('is one in a table of the same platform: %s, %s', (entry, header, his, other) => {
    const [first, second] = seat([entry], header, his, other);
    expect([first!.handIns.length, second!.handIns.length]).toEqual([1, 0]);
  });

  it('is asked about where the roster has nothing but ids', () => {
    const found = summarize(['dropoutzed_1002_901_a.zip'], 'id', '1002');
    expect(found[1002]).toContain('name their column "Canvas ID"');
  });

  it("of a group's is no learner's", () => {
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

describe('clues that contradict each other give the work to nobody', () => {
  it.each([
    ['a number and a name that nobody has', 'Zed Dropout (1002)', ['1002']],
    ["a number and another learner's name", 'Ann Example 1002', ['1001', '1002']],
    ["a login that is another learner's name", 'max', ['1001', '1002']],
    ["a login that is another one's address", 'ben', ['1001', '1002']],
    ["a login that is another one's first name", 'ann', ['1001', '1003']],
  ])('%s: %s', (_, entry, doubted) => {
    const roster = [
      'id,name,login,email',
      '1001,Ann Example,max,ben@x.org',
      '1002,Ben Max,ben,b@x.org',
      '1003,Cy Doe,ann,c@x.org',
    ];
    const seats = seat([entry], ...roster);
    expect(seats.flatMap(({ inRoster, handIns }) => (inRoster ? handIns : []))).toEqual([]);
    expect(
      seats
        .filter(({ inRoster, perhaps }) => inRoster && perhaps.length > 0)
        .map(({ person }) => person.id),
    ).toEqual(doubted);
  });

  it('but a short name, another alphabet and the title of the assignment contradict nothing', () => {
    const roster = ['id,name', '1001,William Gates', '1002,王伟', '1003,Ann Lee'];
    const entries = ['Bill Gates 1001 taints', 'Wang Wei 1002 taints', 'taints 1003'];
    expect(summarize(entries, ...roster)).toEqual({
      1001: entries[0],
      1002: entries[1],
      1003: entries[2],
    });
  });
});

it("GitHub's user names begin at the same place in all entries", () => {
  const roster = ['id,github', '1,example', '2,ann-max', '3,ann-ben'];
  const found = summarize(['week-1-ann-example', 'week-1-ann-max', 'week-1-ann-ben'], ...roster);
  expect(found).toMatchObject({ 1: '', 2: 'week-1-ann-max', 3: 'week-1-ann-ben' });
});

it('gives an id of the roster to nobody else, also when the roster names another entry', () => {
  const found = summarize(['ann', 'ann-2'], 'id,entry', 'ann,ann-2');
  expect(found).toMatchObject({ ann: 'ann-2' });
  expect(Object.keys(found)).toEqual(['ann', 'stranger ann (ann)']);
});

it('shares what members of a group handed in, and what bears its name', () => {
  const roster = ['id,name,group', '1,Ann Example,Group A', '2,Ben Muster,Group A', '3,Cy Doe,'];
  const entries = ['Group A_17_assignsubmission_file_', '2', '3'];
  expect(summarize(entries, ...roster)).toEqual({
    1: 'Group A_17_assignsubmission_file_, 2',
    2: 'Group A_17_assignsubmission_file_, 2',
    3: '3',
  });
});

it('finds the user name behind an assignment with hyphens', () => {
  const roster = ['id,github', '1,ann-example', '2,example'];
  expect(summarize(['week-1-ann-example', 'week-1-example'], ...roster)).toEqual({
    1: 'week-1-ann-example',
    2: 'week-1-example',
  });
});
