import type { Assignment } from '../../inputs/assignment/assignment.ts';
import type { Question } from '../../store/questions.ts';
import { getDeadline, getPenalty } from '../../uploads/times/upload-time.ts';
import type { ClassSubmissions } from '../attempts/class-submissions.ts';
import { type GradeIssue, toQuestions } from '../attempts/grade-issues.ts';

/** Asks about times with an ambiguous time zone, if the late penalty depends on the answer. */
export function askAboutTimeZones(
  { learners }: ClassSubmissions,
  assignment: Assignment,
): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const issues = learners.flatMap((learner) =>
    learner.attempts.flatMap((attempt): GradeIssue[] => {
      const { zone, evidence, name, number } = attempt;
      if (!zone || !evidence.found || learner.person.submittedMs !== null) return [];
      const deadline = getDeadline(learner.person, assignment);
      const penalties = [evidence.found.ms, ...zone.othersMs].map((ms) => getPenalty(ms, deadline));
      if (new Set(penalties).size === 1) return [];
      const choices = zone.likely.map((one) => [one, 'the times are in this zone']);
      return [
        {
          subject: zone.subject,
          question: `Which time zone are the download's times in? They say ${zone.statedZone}, and the late penalty depends on the answer`,
          learner,
          exercises,
          attempt: number,
          evidence: `"${name}"`,
          choices: Object.fromEntries(choices),
          alternative: 'You can specify any other zone the same way.',
        },
      ];
    }),
  );
  return toQuestions(issues);
}
