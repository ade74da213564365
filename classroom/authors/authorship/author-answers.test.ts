import { describe, expect, it } from 'vitest';
import { FakeClass } from '../../testing/fake-class.ts';
import { createFakeRoster } from '../../testing/fake-teams.ts';
import { pickAuthorAnswers } from './author-answers.ts';

const roster = 'Red: ada ben, Blue: cy dee, eve';
const disputed = { name: 'ada.zip', signed: 'ada, eve' };

it.each([
  ['named', 'ada eve'],
  ['roster', 'ada ben'],
  ['Blue', 'cy dee'],
  ['Blue (team)', 'cy dee'],
  ['ada', 'ada'],
  ['ben, dee,', 'ben dee'],
  ['ada,ada,ben', 'ada ben'],
])('reads the answer "%s"', async (answer, expected) => {
  const week = await FakeClass.open(roster, [disputed]);
  await week.answer(`ada.zip=${answer}`);
  expect(await week.readAuthors()).toEqual([`ada.zip: ${expected}`]);
});

it('lets the answer for one upload beat the one for all, which skips settled uploads', async () => {
  const others = [{ name: 'ben.zip', signed: 'ben, eve' }, 'cy.zip'];
  const week = await FakeClass.open(roster, [disputed, ...others]);
  await week.answer('cy.zip=cy,eve');
  await week.answer('ada.zip=named', 'authors=roster');
  expect(await week.readAuthors()).toEqual([
    'ada.zip: ada eve',
    'ben.zip: ada ben',
    'cy.zip: cy eve',
  ]);
});

it('leaves an upload open if the answer for all has no authors for it', async () => {
  const week = await FakeClass.open(roster, [disputed]);
  await week.answer('authors=saved');
  expect(await week.readAuthors()).toEqual(['ada.zip: ada?']);
});

describe('two uploads with one name', () => {
  async function resubmitAfterMove(): Promise<FakeClass> {
    const week = await FakeClass.open(roster, ['ada.zip']);
    await week.regrade('Red: ben, Blue: ada cy dee, eve', [{ name: 'ada.zip', key: 'second' }]);
    return week;
  }

  it('are numbered in the question, and can get different answers', async () => {
    const week = await resubmitAfterMove();
    const [question] = (await week.gradebook()).questions;
    expect(question!.remedy).toMatch(/'ada.zip#1=saved'.*'ada.zip#2=Blue \(team\)'/s);
    await week.answer('ada.zip#1=saved', 'ada.zip#2=Blue');
    expect(await week.readAuthors()).toEqual(['ada.zip: ada ben', 'ada.zip: ada cy dee']);
  });

  it("don't both change if only one is still open", async () => {
    const week = await resubmitAfterMove();
    await week.answer('ada.zip#1=saved');
    await week.answer('ada.zip=Blue');
    expect(await week.readAuthors()).toEqual(['ada.zip: ada ben', 'ada.zip: ada cy dee']);
  });
});

it.each([
  ['ada.zip', 'ben', true],
  ['ada.zip', 'ignore', false],
  ['cy.zip', 'ben', false],
  ['cy.zip', 'ben,dee', true],
  ['cy.zip#1', 'ben', true],
  ['authors', 'named', true],
  ['authors', 'team', false],
])('says whether %s=%s is about authors', async (subject, answer, expected) => {
  const week = await FakeClass.open(roster, [disputed, 'cy.zip']);
  const uploads = await week.store.data.facts.get('authors');
  const picked = pickAuthorAnswers([[subject, answer]], uploads, createFakeRoster(roster));
  expect(picked).toEqual(expected ? [[subject, answer]] : []);
});
