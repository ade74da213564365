import { describe, expect, it } from 'vitest';
import { listQuestions } from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  answerCheckpoint,
  answerQuestion,
  listCheckpointLessons,
  type Milestone,
  markLessonRead,
  noProgress,
  type Progress,
  pickRemainingQuestions,
  readCourseOutline,
} from '../../learner/index.ts';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { listReviewQuestions } from './checkpoint.ts';

const { outline } = await readCourseOutline(courseRoot);

describe.each(['en', 'zh-CN'])('in %s', (language) => {
  const lessons = getCourseLessons(language);
  const findLesson = (id: string) => lessons.find((lesson) => lesson.id === id)!;

  function pick(milestone: Milestone, progress: Progress) {
    const reviewed = listCheckpointLessons(outline, progress, milestone).map(findLesson);
    return pickRemainingQuestions(listReviewQuestions(reviewed), progress, milestone);
  }

  it.each([true, false])('every checkpoint has three new questions (read all: %s)', (hasRead) => {
    const seen = new Set(lessons.flatMap(listQuestions).map(({ question }) => question));
    const read = hasRead ? lessons : [];
    let progress = read.reduce((before, { id }) => markLessonRead(before, id, 1), noProgress);
    for (const milestone of outline.milestones) {
      const questions = pick(milestone, progress);
      expect(questions).toHaveLength(3);
      for (const each of questions) {
        expect(seen.has(each.question), each.question).toBe(false);
        seen.add(each.question);
        const answer = each.choices.findIndex(({ correct }) => correct);
        progress = answerCheckpoint(progress, milestone.id, each, answer, milestone.number);
      }
    }
  });

  it('starts with a lesson in which the learner missed a question', () => {
    const [missed] = listQuestions(findLesson('scheduler/resources'));
    const wrong = missed!.choices.findIndex(({ correct }) => !correct);
    const progress = answerQuestion(noProgress, 'scheduler/resources', missed!.id, wrong);
    expect(pick(outline.milestones[0]!, progress)[0]!.lesson).toBe('scheduler/resources');
  });

  it("continues a checkpoint that began with one of a lesson's own questions", () => {
    const milestone = outline.milestones[0]!;
    const former = { lesson: 'scheduler/resources', id: 'idle-node', choices: [] };
    const progress = answerCheckpoint(noProgress, milestone.id, former, 0, 1);
    expect(pick(milestone, progress)).toHaveLength(2);
  });

  it('falls back on the quiz of a lesson that reserves no questions', () => {
    const lesson = findLesson('etcd/overview');
    expect(listReviewQuestions([lesson])).toMatchObject(listQuestions(lesson));
  });
});
