import { describe, expect, it } from 'vitest';
import { FakeClass } from '../../testing/fake-class.ts';
import type { FakeUpload } from '../../testing/fake-teams.ts';

const roster = 'Red: ada ben, Blue: cy dee';
const split = 'Red: ada, Green: ben, Blue: cy dee';

/** Lists the students who have a value, with `?` after those whose grade waits. */
function listIds(values: Record<string, unknown>): string {
  return Object.entries(values)
    .map(([id, value]) => (value === 'held' ? `${id}?` : id))
    .sort()
    .join(' ');
}

async function markRed(uploads: readonly FakeUpload[]): Promise<FakeClass> {
  const week = await FakeClass.open(roster, uploads);
  await week.override('Red', 7);
  return week;
}

async function expectUndo(week: FakeClass): Promise<void> {
  await week.regrade(roster, undefined, ['roster=previous']);
  expect(await week.readPoints(), 'after roster=previous').toEqual({ ada: 7, ben: 7 });
}

describe("a team's points", () => {
  it.each<[string, FakeUpload[], string, string]>([
    ['go to a student who joins', ['Red.zip'], 'Red: ada ben cy, Blue: dee', 'ada ben cy'],
    ["don't go with a student who leaves", ['Red.zip'], 'Red: ada, Blue: ben cy dee', 'ada'],
    ['stay if the team is renamed', ['ben.zip'], 'Pink: ada ben, Red: cy dee', 'ada ben'],
    ['stay with the name until there is work', [], 'Red: ada cy, Blue: ben dee', 'ada cy'],
    ['stay if a team without work is renamed', [], 'Pink: ben ada, Blue: cy dee', 'ada ben'],
  ])('%s', async (_, uploads, changed, expected) => {
    const week = await markRed(uploads);
    await week.regrade(changed);
    expect(listIds(await week.readPoints())).toBe(expected);
    await expectUndo(week);
  });

  it.each<[string, FakeUpload[], string, held: string, byRoster: string]>([
    ['its uploader leaves for a new team', ['ben.zip'], split, 'ada? ben?', 'ben'],
    ['the upload that counted leaves', ['ada.zip', 'ben.zip'], split, 'ada? ben?', 'ben'],
    ['it is dissolved', ['ben.zip'], 'ada ben cy dee', 'ada? ben?', 'ben'],
    [
      'its uploader joins another team',
      ['ben.zip'],
      'Red: ada, Blue: ben cy dee',
      'ada? ben? cy? dee?',
      'ben cy dee',
    ],
    [
      'it has no work, and swaps names with another',
      [],
      'Blue: ada ben, Red: cy dee',
      'ada? ben? cy? dee?',
      'cy dee',
    ],
    ['it has no work, and is gone', [], 'A: ada cy, B: ben dee', 'ada? ben? cy?', 'ada cy'],
  ])('wait for an answer if %s', async (_, uploads, changed, held, byRoster) => {
    const answers = { roster: byRoster, saved: 'ada ben' };
    for (const [source, expected] of Object.entries(answers)) {
      const week = await markRed(uploads);
      await week.regrade(changed);
      await week.answer();
      expect(listIds(await week.readPoints())).toBe(held);
      await week.answer(`authors=${source}`);
      await week.answer();
      expect(listIds(await week.readPoints()), source).toBe(expected);
      await expectUndo(week);
    }
  });

  it.each<[string, FakeUpload[], string]>([
    ['stay with a file that is renamed', [{ name: 'ben-final.zip', key: 'ben.zip' }], 'ben'],
    ['stay with a file that is edited', [{ name: 'ben.zip', key: 'edited' }], 'ben'],
    ["don't follow a copy of the file", ['ben.zip', { name: 'cy.zip', key: 'ben.zip' }], 'ben'],
    ["don't follow a teammate's copy", [{ name: 'ada.zip', key: 'ben.zip' }], 'ben'],
    ["don't follow a later upload", ['ben.zip', 'ada.zip'], 'ben'],
    ['stay with a file that is gone from the download', ['cy.zip'], 'ben'],
  ])("%s, when the team splits afterward and the roster's right", async (_, uploads, expected) => {
    const week = await markRed(['ben.zip']);
    await week.regrade(roster, uploads);
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
    await week.regrade(split, uploads, ['authors=roster']);
    expect(listIds(await week.readPoints())).toBe(expected);
  });

  it("don't go to another team's member who is named on the entry", async () => {
    const week = await markRed(['ada+cy.zip']);
    expect(listIds(await week.readPoints())).toBe('ada ben? dee?');
    await week.answer('authors=named');
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
  });

  it('go with the attempt that the teacher chose', async () => {
    const week = await FakeClass.open(roster, ['ben.zip', 'ada.zip', 'ada-2.zip']);
    const choice = { learner: 'ada', about: 'attempt', value: 1, reason: '' } as const;
    await week.store.data.adjustments.append('decisions', choice);
    await week.override('Red', 7);
    await week.regrade(split, undefined, ['authors=roster']);
    expect(await week.readPoints()).toEqual({ ben: 7 });
  });

  it('cover work that arrives after they were given, and are asked about with it', async () => {
    const week = await markRed([]);
    await week.upload('ben.zip', 'cy.zip');
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
    await week.regrade(split);
    expect(await week.readAuthors()).toEqual([
      'Red (no files): ada ben?',
      'ben.zip: ada ben?',
      'cy.zip: cy dee',
    ]);
  });

  it.each<[string, FakeUpload]>([
    ['the same', 'cy.zip'],
    ['a new', { name: 'cy-final.zip', key: 'cy.zip' }],
  ])("don't leave with work that a newcomer brought along under %s name", async (_, upload) => {
    const week = await markRed(['cy.zip']);
    await week.regrade('Red: ada ben cy, Blue: dee', [upload]);
    await week.regrade(roster);
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
  });
});

describe("a team's extension", () => {
  it.each<[string, FakeUpload[], FakeUpload[]]>([
    ['the only upload', ['ben.zip'], []],
    ['one of two uploads', ['ada.zip', 'ben.zip'], []],
    ['a later upload', [], ['ben.zip', 'cy.zip']],
  ])('waits for an answer when the sender of %s leaves', async (_, uploads, later) => {
    const week = await FakeClass.open(roster, uploads);
    await week.extend('Red', 2);
    await week.upload(...later);
    await week.regrade(split);
    expect(await week.readAuthors()).toContain('Red (no files): ada ben?');
    await week.answer('authors=saved');
    expect(await week.readExtensions()).toEqual({ ada: '2d', ben: '2d' });
  });

  it.each([
    ['Red', { ada: '2d' }],
    ['ada --team', { ada: '2d' }],
    ['ben --team', { ben: '2d' }],
  ])('for %s stays with that name if the team splits without any work', async (name, expected) => {
    const week = await FakeClass.open(roster);
    await week.extend(name, 2);
    await week.regrade(split, [], ['authors=roster']);
    expect(await week.readExtensions()).toEqual(expected);
  });
});

it("gives a newcomer the team's comment and extension, and takes them from a leaver", async () => {
  const week = await FakeClass.open(roster, ['Red.zip']);
  await week.comment('Red', 'Well done');
  await week.extend('Red', 2);
  await week.regrade('Red: ada cy, Blue: ben dee');
  expect(await week.readComments()).toEqual({ ada: 'Well done', cy: 'Well done' });
  expect(await week.readExtensions()).toEqual({ ada: '2d', cy: '2d' });
});

it('lets students keep their own points, comment and extension wherever they go', async () => {
  const week = await FakeClass.open(roster, ['ada.zip']);
  await week.override('ada', 9);
  await week.comment('ada', 'Well done');
  await week.extend('ada', 2);
  await week.regrade('Red: ben, Blue: ada cy dee', undefined, ['authors=roster']);
  expect(await week.readPoints()).toEqual({ ada: 9 });
  expect(await week.readComments()).toEqual({ ada: 'Well done' });
  expect(await week.readExtensions()).toEqual({ ada: '2d' });
});

describe('the authors of a new upload', () => {
  const signed = (name: string, names: string): FakeUpload => ({ name, signed: names });

  it.each<[string, string, FakeUpload, string]>([
    ["are its sender's team", roster, 'ada.zip', 'ada ben'],
    ['are the team that it is named after', roster, 'Blue.zip', 'cy dee'],
    ['are its sender, without a team', 'ada ben', 'ada.zip', 'ada'],
    ['are those in its name, without teams', 'ada ben cy', 'ada+ben.zip', 'ada ben'],
    ['are a team that its name lists', roster, 'ada+ben.zip', 'ada ben'],
    ["aren't changed by one name", roster, signed('ada.zip', 'dee'), 'ada ben'],
    ['are a team that signed it', roster, signed('ada.zip', 'ben, ada'), 'ada ben'],
    ['are open if others signed it', roster, signed('ada.zip', 'ada, dee'), 'ada?'],
    [
      'are open if it has a partner without teams',
      'ada ben',
      signed('ada.zip', 'ada, ben'),
      'ada?',
    ],
    ['are open if its name lists two teams', roster, 'ada+cy.zip', 'ada cy?'],
    ['are open if it has a guest', 'ada, Red: ben cy', 'ada+ben.zip', 'ada ben?'],
  ])('%s', async (_, teams, upload, expected) => {
    const [record] = await (await FakeClass.open(teams, [upload])).readAuthors();
    expect(record!.split(': ')[1]).toBe(expected);
  });

  it("don't include a partner's partner", async () => {
    const week = await FakeClass.open('ada ben cy', ['ada+ben.zip', 'ben+cy.zip']);
    expect(await week.readAuthors()).toEqual(['ada+ben.zip: ada ben', 'ben+cy.zip: ben cy']);
  });
});

describe("the authors of Red's upload, after its name has stopped matching Ada and Ben", () => {
  it.each([
    ['ada.zip', 'its uploader drops the class', 'Red: ben, Blue: cy dee', 'ada ben'],
    ['ada.zip', 'she is replaced', 'Red: ben cy, Blue: dee', 'ada ben cy'],
    ['ada.zip', 'she drops, and the team is renamed', 'Pink: ben, Blue: cy dee', 'ada ben'],
    ['ada.zip', 'she drops, and Ben has no team', 'ben, Blue: cy dee', 'ada ben'],
    ['ada.zip', 'she drops, and Ben joins another team', 'Blue: ben cy dee', 'ada ben?'],
    ['Red.zip', 'the team is renamed', 'Pink: ada ben, Blue: cy dee', 'ada ben'],
    ['Red.zip', 'it has a new name and a new member', 'Pink: ada ben cy, Blue: dee', 'ada ben?'],
    ['Red.zip', 'another team has taken its name', 'Pink: ada ben, Red: cy dee', 'ada ben?'],
    ['Red.zip', 'its members have joined another team', 'Blue: ada ben cy, Red: dee', 'ada ben?'],
    ['Red.zip', 'it has split, and its name is gone', 'A: ada, B: ben, Blue: cy dee', 'ada ben?'],
    ['Red.zip', 'its members have no team', 'ada ben, Blue: cy dee', 'ada ben'],
    ['Red.zip', 'its members have left the class to others', 'Red: cy, dee', 'cy'],
  ])('%s, if %s', async (name, _, changed, expected) => {
    const week = await FakeClass.open(roster, [name]);
    await week.regrade(changed);
    await week.answer();
    expect(await week.readAuthors()).toEqual([`${name}: ${expected}`]);
  });

  it('never gives it to everyone without a team', async () => {
    const week = await FakeClass.open('ada ben cy dee', ['ada+ben.zip']);
    await week.regrade('ben cy dee');
    const { rows } = await week.gradebook();
    expect(rows.map(({ cells }) => cells[0]!.attempts)).toEqual([1, 0, 0]);
  });
});

describe('an answer', () => {
  async function answerForAda(): Promise<FakeClass> {
    const week = await FakeClass.open(roster, [{ name: 'ada.zip', signed: 'ada, dee' }]);
    await week.answer('ada.zip=named');
    return week;
  }

  it("covers the sender's later uploads only if they list the same names", async () => {
    const week = await answerForAda();
    await week.upload({ name: 'ada-2.zip', signed: 'ada, dee' }, 'ada-3.zip');
    expect((await week.readAuthors()).slice(1)).toEqual([
      'ada-2.zip: ada dee',
      'ada-3.zip: ada dee?',
    ]);
  });

  it("raises a question about a coauthor's upload, whom the roster has elsewhere", async () => {
    const week = await answerForAda();
    await week.upload('dee.zip');
    expect((await week.readAuthors()).slice(1)).toEqual(['dee.zip: ada dee?']);
  });

  it('raises none about later uploads if it agrees with the roster', async () => {
    const week = await FakeClass.open(roster, [{ name: 'ada.zip', signed: 'ada, dee' }]);
    await week.answer('ada.zip=Red');
    await week.upload('ada-2.zip', 'ben.zip');
    expect((await week.readAuthors()).slice(1)).toEqual(['ada-2.zip: ada ben', 'ben.zip: ada ben']);
  });

  it('for a file name leaves alone the upload that the file has replaced', async () => {
    const week = await FakeClass.open(roster, ['ada.zip']);
    await week.upload({ name: 'ada.zip', key: 'second' });
    await week.answer('ada.zip=cy,dee');
    expect(await week.readAuthors()).toEqual(['ada.zip: ada ben', 'ada.zip: cy dee']);
  });

  it("doesn't cover one that names other authors, or a teammate's", async () => {
    const week = await answerForAda();
    await week.upload({ name: 'ada-2.zip', signed: 'ada, ben' }, 'ben.zip');
    expect((await week.readAuthors()).slice(1)).toEqual([
      'ada-2.zip: ada dee?',
      'ben.zip: ada ben',
    ]);
  });

  it("isn't overruled by a corrected roster", async () => {
    const week = await answerForAda();
    await week.regrade('Red: ada ben cy, Blue: dee');
    expect(await week.readAuthors()).toEqual(['ada.zip: ada dee?']);
  });
});

it("doesn't let a corrected roster overrule the names on an upload", async () => {
  const week = await FakeClass.open(roster, [{ name: 'ada.zip', signed: 'ada, ben' }]);
  await week.regrade('Red: ada ben cy, Blue: dee');
  expect(await week.readAuthors()).toEqual(['ada.zip: ada ben?']);
});
