import { expect, it } from 'vitest';
import { parseRoster } from './roster.ts';

const parseGroup = (cell: string) => parseRoster(`id,Group\n1001,"${cell}"\n1002,Red`, 'a.csv')[0]!;

it.each([
  'Member of more than one group, so unable to make submissions.',
  'Not a member of any group, so unable to make submissions.',
  'Default group',
  'Standard-Gruppe',
  'Standaard groep',
  'Kein Mitglied einer Gruppe. Die Abgabe von Aufgaben ist nicht möglich.',
  'Membre de plusieurs groupes ; impossible donc de remettre un travail.',
  'Miembro de más de un grupo, por lo que no puede añadir entregas.',
  'Não é membro de nenhum grupo portanto impedido de fazer envios.',
  'Группа по умолчанию',
  '您同时属于多个小组的成员，因此无法提交作业。',
  'デフォルトグループ',
])('leaves the team open for "%s"', (cell) => {
  expect(parseGroup(cell)).toMatchObject({ group: '', unknownTeam: { teams: [] } });
});

it.each(['Default', 'Default group 2', 'Standard Deviants'])('takes "%s" for a team', (cell) => {
  expect(parseGroup(cell).group).toBe(cell);
});
