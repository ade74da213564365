import { Assistant } from './assistant.ts';
import type { Week } from './school.ts';
import type { Student } from './teams.ts';
import { draftTeamMark, listWork } from './true-grades.ts';
import { listExtensions, listMarks } from './true-marks.ts';
import type { Condition, TermEvent, Turn } from './turn.ts';

export const hasTeammate: Condition = (week, student) => week.getTeam(student).length > 1;
const hasOutsider: Condition = (week, student) => listOutsiders(week, student).length > 0;
const hasTeamMark: Condition = (week, student) => week.marks.listHeld(student).length > 0;
const isUploader: Condition = (week, student) => !!week.findUpload(student);
/** Other events need the student with the doctor's note, and a few classmates. */
const canDrop: Condition = (week, student) => !student.hasDoctorsNote && week.students.length > 3;

/** The ways to edit the teams of a student who has a teammate. */
const edits = {
  join({ week, student, pick }) {
    week.move([pick(listOutsiders(week, student))], week.teams.get(student));
  },
  leave: ({ week, student }) => week.move([student], undefined),
  swap({ week, student, pick }) {
    week.swap(student, pick(listOutsiders(week, student)));
  },
  rename({ week, student }) {
    week.teams.get(student)!.name = week.createTeam().name;
  },
  split({ week, student }) {
    const others = week.getTeam(student).filter((one) => one !== student);
    week.move([student, ...others.slice(2)], week.createTeam());
  },
  combine({ week, student, pick }) {
    const outsiders = listOutsiders(week, student);
    const marked = outsiders.filter((one) => hasTeamMark(week, one));
    const other = pick(marked.length > 0 ? marked : outsiders);
    week.move(week.getTeam(other), week.teams.get(student));
  },
} satisfies Record<string, (turn: Turn) => void>;

const canEdit = [hasTeammate, hasOutsider];

/** The events that change who works with whom. */
export const teamEvents = {
  'form a team': {
    needs: [(week, student) => !hasTeammate(week, student), hasOutsider],
    play: (turn) => changeTeams(turn, formTeam),
  },
  'join a team': { needs: canEdit, play: (turn) => changeTeams(turn, edits.join) },
  'leave a team': { needs: [hasTeammate], play: (turn) => changeTeams(turn, edits.leave) },
  'leave a marked team': {
    needs: [hasTeammate, hasTeamMark],
    play: (turn) => changeTeams(turn, edits.leave),
  },
  'swap teams': { needs: canEdit, play: (turn) => changeTeams(turn, edits.swap) },
  'rename a team': { needs: [hasTeammate], play: (turn) => changeTeams(turn, edits.rename) },
  'split a team': { needs: [hasTeammate], play: (turn) => changeTeams(turn, edits.split) },
  'combine teams': { needs: canEdit, play: (turn) => changeTeams(turn, edits.combine) },
  'drop the class': { needs: [canDrop], play: dropClass },
  "a team's uploader drops the class": {
    needs: [canDrop, hasTeammate, isUploader],
    play: dropClass,
  },
  'keep the saved teams': {
    needs: canEdit,
    async play(turn) {
      const restore = turn.week.saveTeams();
      const wasAsked = await proposeTeams(turn, editAnyhow);
      if (wasAsked) restore();
      // Without a question, the edit may have applied already.
      if (!wasAsked) return turn.teacher.applyRoster(turn.week);
      await turn.teacher.grade(turn.week, '--answer', 'roster=saved');
      await turn.teacher.checkExport(turn.week);
    },
  },
  'go back to the previous teams': {
    needs: canEdit,
    async play(turn) {
      const restore = turn.week.saveTeams();
      // A new name alone isn't a change that the teacher is offered to take back.
      const regroupings = [edits.join, edits.leave, edits.swap, edits.split, edits.combine];
      await changeTeams(turn, turn.pick(regroupings));
      restore();
      await turn.teacher.grade(turn.week, '--answer', 'roster=previous');
      await turn.teacher.checkExport(turn.week);
    },
  },
  'the assistant marks a team that has changed': { needs: canEdit, play: markOldTeam },
} satisfies Record<string, TermEvent>;

function listOutsiders(week: Week, student: Student): Student[] {
  return week.students.filter((one) => !week.getTeam(student).includes(one));
}

function formTeam({ week, student, pick }: Turn) {
  const outsiders = listOutsiders(week, student);
  const singles = outsiders.filter((one) => !hasTeammate(week, one));
  week.move([student, pick(singles.length > 0 ? singles : outsiders)], week.createTeam());
}

function editAnyhow(turn: Turn) {
  turn.pick(Object.values(edits))(turn);
}

/** Edits the roster and grades. Returns whether the teacher was asked before the edit applied. */
async function proposeTeams(turn: Turn, edit: (turn: Turn) => void) {
  const { teacher, week } = turn;
  // Any other change to the roster could raise a question of its own.
  await teacher.applyRoster(week);
  const before = week.students.map((student) => describeHoldings(week, student));
  edit(turn);
  const affected = week.students.filter((one, at) => describeHoldings(week, one) !== before[at]);
  week.writeRoster();
  teacher.computer.log.push(`Teams: ${week.formatTeams()}`);
  await teacher.expectTeamQuestion(week, affected);
  return affected.length > 0;
}

async function changeTeams(turn: Turn, edit: (turn: Turn) => void) {
  const { teacher, week } = turn;
  const wasAsked = await proposeTeams(turn, edit);
  // An edit to a shared roster may be meant for another week, so it doesn't apply by itself.
  if (wasAsked || week.school.sharesRoster) await teacher.applyRoster(week);
  await teacher.checkExport(week);
}

function describeHoldings(week: Week, student: Student): string {
  const work = listWork(week, student).map(({ serial }) => serial);
  return JSON.stringify([work, listMarks(week, student), listExtensions(week, student)]);
}

async function dropClass({ teacher, weeks, week, student }: Turn) {
  for (const each of weeks) await teacher.catchUp(each);
  week.school.students.splice(week.school.students.indexOf(student), 1);
  teacher.hasCorrectedRoster = true;
  for (const each of weeks) {
    await teacher.applyRoster(each);
    await teacher.checkExport(each);
  }
}

/** The teacher may mark the same team, and changes the teams while the assistant has a copy. */
async function markOldTeam(turn: Turn) {
  const { teacher, assistants, week, student, pick } = turn;
  await assistants.get(week)?.merge(pick(['mine', 'theirs']));
  await teacher.applyRoster(week);
  const assistant = new Assistant(teacher, week);
  const grant = draftTeamMark(week, student, pick([40, 70]));
  if (pick([true, false, false])) await teacher.markTeam(week, student, 60);
  await changeTeams(turn, editAnyhow);
  await assistant.markTeam(student, grant);
  await assistant.merge(pick(['mine', 'theirs']));
  assistants.set(week, assistant);
  await teacher.checkExport(week);
}
